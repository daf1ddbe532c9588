package destruction

import (
	"cmp"
	"context"
	"errors"
	"math"
	"time"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/records/destruction/certificate"
	"motcua/node/store"
	"motcua/node/store/custody"
)

const certificates store.Book[signed.Record] = "records/certificates" // by the number of the list

// Statement is what a list says, in the form of its certificate, with the codes of its dossiers: those that were
// destroyed, or before that those that wait.
func (s *Service) Statement(a directory.Account, l List) (st certificate.Statement, codes [][]string, err error) {
	if err := require(s.MayKeep(a)); err != nil {
		return st, nil, err
	}
	err = s.Store.View(func(t *store.Tx) error { st, codes, err = s.statement(t, l); return err })
	return st, codes, err
}

func (s *Service) statement(t *store.Tx, l List) (st certificate.Statement, codes [][]string, _ error) {
	number, office := custody.Split(l.Number)
	st = certificate.Statement{
		Office: cmp.Or(directory.OfficeCode(office), s.Code), Number: number,
		Decision: l.Decision, Begun: l.Begun, At: l.Ended,
		Proposer: certificate.Person{Name: l.Proposer.Name, At: l.Proposer.At},
	}
	approvals := l.Approvals
	if l.Ended != 0 {
		approvals = l.approvers()
	}
	for _, a := range approvals {
		st.Approvers = append(st.Approvers, certificate.Person{Name: a.By.Name, At: a.By.At})
	}
	codes = make([][]string, len(l.Parts))
	for i, p := range l.Parts {
		st.Parts = append(st.Parts, certificate.Part{
			Title: p.Title, Book: string(p.Book), Year: p.Year, Years: p.Years, Days: p.Days, Basis: p.Basis,
			Listed: p.Listed - p.Out, Destroyed: p.Destroyed,
		})
		all, err := getBlocks(t, l, i, 0, math.MaxInt)
		if err != nil {
			return st, nil, err
		}
		for _, item := range all {
			if item.Kept == "" {
				codes[i] = append(codes[i], item.Code)
			}
		}
	}
	return st, codes, nil
}

// certify signs the certificate of a list that was carried out, and enters it in the node's log.
func (s *Service) certify(t *store.Tx, l List) error {
	st, codes, err := s.statement(t, l)
	if err != nil {
		return err
	}
	signed, err := st.Sign(s.Key(), codes)
	if err != nil {
		return err
	}
	return store.PutSigned(t, certificates, l.Number, signed)
}

// Certificate returns the signed file of a list that was carried out.
func (s *Service) Certificate(a directory.Account, l List) ([]byte, error) {
	_, codes, err := s.Statement(a, l)
	if err != nil {
		return nil, err
	}
	var signed signed.Record
	err = s.Store.View(func(t *store.Tx) (err error) {
		var known bool
		number, office := custody.Split(l.Number)
		if signed, known, err = certificates.Get(t.Inherited(office), number); err == nil && !known {
			err = directory.Errorf(op, directory.NotFound, "list %s has not been carried out", l.Number)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	keys, err := s.KeyFile()
	if err != nil {
		return nil, err
	}
	return certificate.Encode(keys.Charter, keys.Edition, signed, codes)
}

// Status is what is due, held and destroyed, for whoever runs the node.
type Status struct {
	Survey
	Orders   int          `json:"orders"` // in force
	Lists    []ListStatus `json:"lists"`
	Erasure  Erasure      `json:"erasure"`
	ClockOff bool         `json:"clock_in_doubt"` // nothing is destroyed meanwhile
}

// ListStatus is a list in a [Status].
type ListStatus struct {
	Number string    `json:"number"`
	State  State     `json:"state"`
	From   time.Time `json:"from,omitzero"`
	Ended  time.Time `json:"destroyed_at,omitzero"`
	// Dossiers and Entries are on the list or, once it is carried out, were destroyed.
	Dossiers int `json:"dossiers"`
	Entries  int `json:"entries"`
}

// Erasure is [motcua/node/records/destruction/erasure.Standing] with the names that programs read.
type Erasure struct {
	Erasing     int  `json:"erasing"`
	Unpublished int  `json:"unpublished"`
	Rewritten   bool `json:"rewritten"`
	BackedUp    bool `json:"backed_up"`

	LastCopy time.Time `json:"last_copy,omitzero"`
}

// Status reads all records. It checks no rights.
func (s *Service) Status(ctx context.Context) (Status, error) {
	c, errCount := s.count(ctx, nil)
	standing, errStanding := s.Eraser.Standing()
	if err := errors.Join(errCount, errStanding); err != nil {
		return Status{}, err
	}
	out := Status{
		Survey: c.survey(s.Now()), Orders: c.own, Lists: []ListStatus{}, Erasure: Erasure(standing),
		ClockOff: !s.Clock.MaySweep(),
	}
	err := s.Store.View(func(t *store.Tx) error {
		all, err := allLists(t)
		for _, l := range all {
			out.Lists = append(out.Lists, l.Status())
		}
		return err
	})
	return out, err
}

// Status sums a list up.
func (l List) Status() ListStatus {
	st := ListStatus{Number: l.Number, State: l.State()}
	dossiers, dossiersGone := l.Count(true)
	entries, entriesGone := l.Count(false)
	if st.Dossiers, st.Entries = dossiers, entries; l.Ended != 0 {
		st.Dossiers, st.Entries, st.Ended = dossiersGone, entriesGone, time.UnixMilli(l.Ended).In(directory.Zone)
	} else if l.Open() {
		st.From = l.From()
	}
	return st
}
