package escalation

import (
	"context"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/oversight/escalation/stall"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

const maxShown = 64 // cases of one dossier

// Raised is a case as the desk sees it.
type Raised struct {
	stall.Case
	Row    *store.Row
	Holder string // the name of the officer who has it; "" in the common queue
}

// heads tells whether a head is one in the field of a case.
func (w *Service) heads(a directory.Account, c stall.Case) bool {
	p, _ := w.Catalogue.Procedure(c.Procedure, c.Version)
	return c.Stall.Kind == stall.Unheeded || w.Rights.Sees(a, p) && w.IsHead(a.In(p.Field))
}

// To returns what is raised to somebody, the oldest first: one's own work, and for a head all that has reached
// that level. What was done since the last sweep is left out.
func (w *Service) To(a directory.Account) (out []Raised, err error) {
	s := w.survey()
	if len(s.byCode) == 0 {
		return nil, nil
	}
	rows, err := w.Ledger.InProgress()
	if err != nil {
		return nil, err
	}
	roster, err := w.Team.Roster()
	if err != nil {
		return nil, err
	}
	mine, head, today := roster.Mine(a), w.IsHead(a), w.Today()
	if head {
		out, err = w.raisedComplaints()
	}
	for _, r := range rows {
		ofDivision := s.rows[r.Chain] != nil && len(s.rows[r.Chain].cases) > 0 && roster.Heads(a.ID, r)
		if !head && !ofDivision && !mine(r) {
			continue
		}
		for _, c := range w.standing(r, s.rows[r.Chain], today) {
			leads := ofDivision || head && w.heads(a, c)
			if !mine(r) && !(leads && c.Level() >= stall.Head) {
				continue
			}
			out = append(out, Raised{Case: c, Row: r})
			if holder := roster.Holder(r); holder != nil {
				out[len(out)-1].Holder = holder.Name
			}
		}
	}
	sorting.SortFunc(out, func(a, b Raised) int { return stall.Oldest(a.Case, b.Case) })
	return out, err
}

// standing are the cases of the last sweep that a row still has.
func (w *Service) standing(r *store.Row, before *watched, today directory.Date) []stall.Case {
	if before == nil || len(before.cases) == 0 {
		return nil
	}
	x, err := w.look(r, before, today)
	if err != nil {
		return before.cases
	}
	return x.cases
}

// Here returns the cases that this office has raised of the dossier with a code, or the complaint with a reference.
func (w *Service) Here(code string) (out []stall.Case) {
	for _, before := range w.survey().byCode[code] {
		if before.cases[0].Stall.Kind == stall.Unheeded {
			return before.cases
		}
		r, err := lifecycle.View(w.Store, func(t *store.Tx) (store.Row, error) {
			return t.Rows().Get(before.row.Chain)
		})
		if err == nil && (r.Bucket != "" || unanswered(r)) {
			out = append(out, w.standing(&r, before, w.Today())...)
		}
	}
	return out
}

// Serve is the [peer.Server] of Topic.
func (w *Service) Serve(_ context.Context, _, code string) ([]stall.Case, error) {
	return w.Here(code), nil
}

// Of returns the cases of a dossier: those raised here, and those of other offices that answer at once. The caller
// has checked who asks.
func (w *Service) Of(ctx context.Context, code string, offices ...directory.OfficeCode) []stall.Case {
	ctx, cancel := context.WithTimeout(ctx, env.HurriedTime)
	defer cancel()
	answers := make([][]stall.Case, len(offices))
	var asking sync.WaitGroup
	for i, office := range offices {
		if office != "" && office != w.Code && !slices.Contains(offices[:i], office) {
			asking.Go(func() { answers[i], _ = peer.Glance[[]stall.Case](ctx, w.Asker, string(office), Topic, code) })
		}
	}
	asking.Wait()
	all := stall.Merge(slices.Concat(append(answers, w.Here(code))...))
	return all[:min(len(all), maxShown)]
}

// Ever returns all that was raised of a chain here, in order. The caller has checked who asks.
func (w *Service) Ever(chain digest.Digest) ([]stall.Case, error) {
	return lifecycle.List(w.Store, cases, chain.String(), maxShown)
}
