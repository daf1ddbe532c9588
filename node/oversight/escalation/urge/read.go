package urge

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/node/store/peer"
)

// Shown is an urge as somebody sees it.
type Shown struct {
	Urge
	Row         *store.Row // at which it stands; nil for a dossier that is not here
	ForReader   bool       // the reader holds the dossier, or leads who does
	Undelivered bool       // an office has not acknowledged it
}

// List returns the urges that stand here, and to a signatory those about dossiers below, the newest first.
// With the code "" it lists those of all dossiers.
func (s Service) List(a directory.Account, code string) (out []Shown, err error) {
	all, err := lifecycle.List(s.Store, records, code, math.MaxInt)
	if err != nil || len(all) == 0 {
		return nil, ledger.UnlessDamaged(err)
	}
	roster, err := s.Team.Roster()
	if err != nil {
		return nil, err
	}

	mine := roster.Mine(a)
	sorting.SortStableFunc(all, func(a, b Record) int { return cmp.Compare(b.At, a.At) })
	for _, r := range all {
		x, held, err := s.standing(r)
		switch {
		case err != nil:
			return nil, err
		case code != "" && r.Code != code:
		case x.Row != nil && s.Rights.SeesRow(a, *x.Row):
			x.ForReader = held && (mine(x.Row) || x.Row.Handling.Officer == a.ID || s.leads(roster, a, x.Row))
			out = append(out, x)
		case len(r.Places) == 0 && s.IsHead(a):
			out = append(out, x)
		}
	}
	return out, nil
}

// standing finds the row at which an urge still stands, and tells whether this office holds it.
func (s Service) standing(r Record) (x Shown, held bool, err error) {
	x.Urge = r.Urge
	err = s.Store.View(func(t *store.Tx) error {
		for _, p := range r.Places {
			if row, err := t.Rows().Get(p.Chain); err == nil && !held && stageOf(&row) == p.Stage {
				x.Row, held = &row, !p.Passed
			}
		}
		x.Undelivered = slices.ContainsFunc(r.Messages, func(id digest.Digest) bool {
			out, sent, err := ledger.LastSent(t, message.KindMessage, id)
			return err != nil || sent && !ledger.Acknowledged(out)
		})
		return nil
	})
	return x, held, err
}

// Officers asks offices below who holds their dossiers. For each office it returns the names by code, "" for the
// common queue, and nil if it does not answer at once.
func (s Service) Officers(ctx context.Context, offices []string) []map[string]string {
	ctx, cancel := context.WithTimeout(ctx, env.HurriedTime)
	defer cancel()

	names := make([]map[string]string, len(offices))
	var asking sync.WaitGroup
	for i, code := range offices {
		asking.Go(func() { names[i], _ = peer.Glance[map[string]string](ctx, s.Asker, code, officersTopic, "") })
	}
	asking.Wait()
	return names
}

// serveOfficers names the holders of what this office has escalated.
func (s Service) serveOfficers(_ context.Context, from, _ string) (map[string]string, error) {
	if !s.isBeneath(string(s.Code), from) {
		return nil, directory.Errorf("officers", directory.Denied, "only an office above may ask")
	}
	roster, err := s.Team.Roster()
	if err != nil {
		return nil, err
	}

	rows, err := s.Ledger.InProgress()
	names := map[string]string{}
	for _, r := range rows {
		if code := ledger.LineCode(*r); len(s.Watch.Here(code)) > 0 {
			names[code] = cmp.Or(roster.Holder(r), &directory.Account{}).Name
		}
	}
	return names, err
}
