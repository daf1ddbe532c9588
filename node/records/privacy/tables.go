package privacy

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Record is a row of any table, without the other persons in it.
type Record struct {
	Kind  string               `cbor:"1,keyasint"`
	Title directory.Text       `cbor:"2,keyasint"` // of its table, which the asking office may not have
	At    Moment               `cbor:"3,keyasint,omitempty"`
	Code  string               `cbor:"4,keyasint,omitempty"`
	What  directory.Text       `cbor:"5,keyasint,omitzero"`
	Files []overview.File      `cbor:"6,keyasint,omitempty"`
	From  directory.OfficeCode `cbor:"7,keyasint,omitempty"` // the closed office whose book has it
	Keep  Keep                 `cbor:"8,keyasint,omitzero"`
	Term  directory.Text       `cbor:"9,keyasint,omitzero"` // in the place of Keep, where no schedule applies
}

func (x *search) addTables(ctx context.Context) error {
	for _, table := range x.service.LifeCycles.All() {
		records, err := x.find(ctx, table.Persons.Search)
		if err != nil {
			return fmt.Errorf("search the %s: %w", table.Place, err)
		}
		for _, r := range records {
			added, err := x.addInOwnForm(r)
			if err != nil {
				return err
			}
			if !added {
				x.addRecord(table, r)
			}
		}
	}
	return nil
}

// find returns the records of a table that name the person, and counts those that may be somebody else's.
func (x *search) find(ctx context.Context, in lifecycle.Search) (own []lifecycle.Record, _ error) {
	if in.Of == nil {
		return nil, nil
	}
	found, err := in.Of(ctx, x.service.Store, x.subject())
	if err != nil && !errors.Is(err, lifecycle.ErrCut) && !errors.Is(err, store.ErrDamaged) {
		return nil, err
	}
	x.Cut = x.Cut || err != nil || len(found) >= MaxListed
	hasNumber := func(p dossier.Applicant) bool { return p.Identity != "" && p.Identity == x.who.Identity }
	for _, r := range found[:min(len(found), MaxListed)] {
		switch {
		case r.Namesake:
			x.Namesakes++
		case slices.ContainsFunc(r.Persons, x.who.is):
			own = append(own, r)
		case slices.ContainsFunc(r.Persons, hasNumber):
			x.OtherName++
		}
	}
	return own, nil
}

func (s Subject) is(p dossier.Applicant) bool {
	return slices.Contains(s.Accounts, p.Account) || s.names(p.Identity, p.Name)
}

func (x *search) subject() lifecycle.Subject {
	s := lifecycle.Subject{Accounts: x.who.Accounts, Name: x.who.Name, Identity: x.who.Identity, AtDesk: x.who.AtDesk()}
	for _, l := range x.Dossiers {
		if l.Tie != AsFiler {
			s.Dossiers = append(s.Dossiers, l.Chain)
		}
	}
	return s
}

func (x *search) addRecord(table lifecycle.Table, r lifecycle.Record) {
	out := Record{
		Kind: table.Persons.Search.Kind, Title: table.Title, At: Moment(r.At), Code: r.Code, What: r.What,
		Files: overview.Files(r.Files), From: directory.OfficeCode(r.From), Term: TermOf(table),
	}
	if table.Kept.Kind == lifecycle.KeptScheduled {
		var day directory.Date
		if r.At != 0 {
			day = directory.DateOf(out.At.Time())
		}
		out.Keep = KeepOf(x.schedule.OfBook(table.Kept.Class), day)
	}
	x.Records = append(x.Records, out)
	x.logs = append(x.logs, r.Readers.Log)
}

// recordFiles are the files of the person's record that has the file of a wish. The access is recorded first.
func (s *Service) recordFiles(ctx context.Context, from string, w wish) ([]dossier.Attachment, error) {
	if err := s.check(from, w.Subject); err != nil {
		return nil, err
	}
	x, err := s.searchDossiers(w.Subject)
	if err != nil {
		return nil, err
	}
	r, err := x.recordWith(ctx, w.Kind, w.Blob)
	if err != nil {
		return nil, err
	}
	if err := s.admit(ctx, from, w.Subject); err != nil {
		return nil, err
	}
	if w.Kind == "certified_copy" && unpaid.OfChain(s.Ledger, r.Readers.Dossier).Holds() {
		return nil, errNotTheirs
	}
	logs := []digest.Digest{r.Readers.Log}
	if slices.Contains(x.subject().Dossiers, r.Readers.Dossier) { // a destroyed one has no log
		logs = append(logs, r.Readers.Dossier)
	}
	return r.Files, s.record(ctx, from, w.Subject, logs...)
}

func (x *search) recordWith(ctx context.Context, kind string, file digest.Digest) (lifecycle.Record, error) {
	for _, table := range x.service.LifeCycles.All() {
		if table.Persons.Search.Kind != kind {
			continue
		}
		records, err := x.find(ctx, table.Persons.Search)
		if err != nil {
			return lifecycle.Record{}, err
		}
		for _, r := range records {
			if slices.ContainsFunc(r.Files, func(a dossier.Attachment) bool { return a.Blob == file }) {
				return r, nil
			}
		}
	}
	return lifecycle.Record{}, errNotTheirs
}
