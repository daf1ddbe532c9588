package entered

import (
	"context"
	"fmt"

	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/dossier/localterms"
	"motcua/node/store"
	"motcua/node/store/peer"
)

// find returns this office's entry of a code. It returns none or one.
func (m *Memory) find(code string) (found []Remembered, err error) {
	err = m.Store.View(func(t *store.Tx) error {
		r, has, err := latest.Get(t, code)
		if has {
			found = []Remembered{r}
		}
		return err
	})
	return found, err
}

// Of returns what an office has entered for a code. It is false if that is nothing, or the office does not answer.
func (m *Memory) Of(ctx context.Context, office, code string) (Remembered, bool) {
	var told []Remembered
	if office == string(m.Code) {
		told, _ = m.find(code)
	} else {
		told, _ = peer.Glance[[]Remembered](ctx, m.Asker, office, topic, code)
	}

	for _, r := range told { // release 0.6 tells all its entries
		if r.Entry.Code == code && r.Entry.Validate() == nil {
			return r, true
		}
	}
	return Remembered{}, false
}

// WithTerms returns a submission as this office would accept it today. One that was filed without terms gets those of
// the catalogue, if that has the procedure by now, and else the office's entry. Without either, the error is a
// *[dossier.Rule].
func (m *Memory) WithTerms(s dossier.Submission) (dossier.Submission, error) {
	if s.ProcVersion != localterms.Unentered {
		return s, nil
	}
	if p, inForce := m.Catalogue.Current(s.Procedure, m.Today()); inForce {
		s.ProcVersion = p.Version
		s.Local = nil
		return s, nil
	}

	found, err := m.find(s.Procedure)
	if err != nil {
		return s, fmt.Errorf("read entered procedure %s: %w", s.Procedure, err)
	}
	if len(found) == 0 {
		return s, label.Refusal(dossier.RuleProcedure, "unentered.refusal")
	}

	s.Local = &found[0].Entry
	s.ProcVersion = s.Local.Version()
	return s, nil
}
