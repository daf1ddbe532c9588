package dualcontrol

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Record says who has acted in a person's name. It is stored. Keys are append only.
type Record struct {
	At         int64               `cbor:"1,keyasint"` // Unix milliseconds
	Kind       Kind                `cbor:"2,keyasint"`
	Name       string              `cbor:"3,keyasint,omitempty"` // "" for staff
	Identity   string              `cbor:"4,keyasint,omitempty"`
	Account    directory.AccountID `cbor:"5,keyasint,omitempty"`
	Officer    string              `cbor:"6,keyasint"`
	OfficerID  directory.AccountID `cbor:"7,keyasint,omitempty"`
	Second     string              `cbor:"8,keyasint,omitempty"`
	SecondID   directory.AccountID `cbor:"9,keyasint,omitempty"`
	ByCode     bool                `cbor:"10,keyasint,omitempty"`
	Submission digest.Digest       `cbor:"11,keyasint,omitzero"`
}

// records are by person, time and request. The person is the term of a number, or else an account.
const records = store.Book[Record]("behalf/records")

// In names the kind in a few words.
func (k Kind) In(l i18n.Lang) string { return l.T("behalf.kind." + string(k)) }

// By says who has acted, and who has confirmed it.
func (r Record) By(l i18n.Lang) string {
	switch {
	case r.Kind == UseOfferCode:
		return l.T("behalf.by_offer", r.Officer)
	case r.ByCode:
		return l.T("behalf.by_code", r.Officer)
	case r.Second != "":
		return l.T("behalf.by_two", r.Officer, r.Second)
	}
	return r.Officer
}

// standIn is the person of a record that has neither a number nor an account.
func standIn(submission string) directory.AccountID {
	return directory.AccountID(digest.Of([]byte(submission)).String())
}

func (r Request) rowName() string {
	person := string(cmp.Or(r.Account.ID, standIn(r.Submission)))
	if r.Identity != "" {
		person = ledger.SubjectTerm(r.Identity)
	}
	return fmt.Sprintf("%s/%015d/%s", person, r.At.UnixMilli(), r.nonce)
}

// Note records an action that needs no confirmation, and tells the person.
func (s *Service) Note(ctx context.Context, officer directory.Account, a Action) error {
	ctx = context.WithoutCancel(ctx) // closing the browser must not hide it
	defer s.queued.Send()
	return s.record(ctx, s.newRequest(ctx, officer, a))
}

func (s *Service) record(ctx context.Context, r Request) error {
	row := Record{
		At: s.Now().UnixMilli(), Kind: r.Kind, Identity: r.Identity, Account: r.Account.ID, ByCode: r.byCode,
		Officer: r.Officer.Name, OfficerID: r.Officer.ID, Second: r.second.Name, SecondID: r.second.ID,
	}
	if r.Account.Kind != directory.Staff {
		row.Name = r.Name
	}
	if r.Submission != "" {
		row.Submission = digest.Of([]byte(r.Submission))
	}
	return s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		to, err := r.contacts(t)
		if err != nil {
			return err
		}
		if r.alone {
			if err := s.noteAlone(t, r.Officer, i18n.BothFrom(r.Kind.In)); err != nil {
				return err
			}
		}

		m := message{At: row.At, Kind: r.Kind, Officer: row.Officer, To: to}
		if r.holder.ID == "" || r.holder.Masked != nil {
			m.Identity = r.Identity
		}
		return errors.Join(records.Put(t, r.rowName(), row), unsent.Put(t, r.rowName(), m))
	})
}

// withdraw deletes the record of an action that was refused.
func (s *Service) withdraw(ctx context.Context, r Request) error {
	return s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		return errors.Join(records.Delete(t, r.rowName()), unsent.Delete(t, r.rowName()))
	})
}

func recordsOf(t *store.Tx, identity string, accounts []directory.AccountID) (all []Record, err error) {
	if identity != "" {
		all, err = records.List(t, ledger.SubjectTerm(identity)+"/", lifecycle.MaxFound)
	}
	for _, id := range accounts {
		found, errList := records.List(t, string(id)+"/", lifecycle.MaxFound)
		all = append(all, found...)
		err = errors.Join(err, errList)
	}
	return all, err
}

// find reads own and inherited records.
func (s *Service) find(identity string, accounts ...directory.AccountID) (all []Record, _ error) {
	err := s.Store.View(func(t *store.Tx) error {
		books, err := t.WithInherited()
		for _, t := range books {
			found, errList := recordsOf(t, identity, accounts)
			all = append(all, found...)
			err = errors.Join(err, errList)
		}
		return err
	})
	return all, err
}

// Of lists what this office has done in the name of an account's owner.
func (s *Service) Of(a directory.Account) (own []Record, _ error) {
	all, err := s.find(a.Identity, append([]directory.AccountID{a.ID}, a.Former...)...)
	for _, r := range all {
		if a.Proved() || r.Account != "" && a.Is(r.Account) {
			own = append(own, r)
		}
	}
	return own, err
}
