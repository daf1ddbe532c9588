package damage

import (
	"cmp"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
)

// mendedShown is for how long a mended damage is still reported: its disk may be failing.
const mendedShown = 7 * 24 * time.Hour

// Replayed is the Detail of an [OldCopy] that was brought up to its backup.
const Replayed = "replayed"

// Group is the damages of one kind that stand alike, as people are told of them.
type Group struct {
	Kind    Kind       `json:"kind"`
	State   State      `json:"state"`
	Count   int        `json:"count"`
	More    bool       `json:"more,omitempty"` // there may be more than a node keeps
	Since   time.Time  `json:"since"`          // when the first was found
	After   time.Time  `json:"after,omitzero"` // from when on an old copy may lack acts
	Codes   []string   `json:"codes"`          // of the dossiers concerned, as far as they are known
	Detail  string     `json:"detail,omitempty"`
	Mended  time.Time  `json:"mended,omitzero"` // when the last was
	Settled Settlement `json:"settled,omitzero"`
	// Replayed tells that an old copy was brought up to its backup, and nothing is known to be missing.
	Replayed bool `json:"replayed,omitempty"`
	// Records names each [Conflict].
	Records []directory.Text `json:"records,omitempty"`
}

// Groups sums damages up: the open ones first, then those mended within a week, then each settlement.
func Groups(all []Damage, now time.Time) []Group {
	out := []Group{}
	for _, d := range all {
		if !d.Open() {
			if now.Sub(d.Mended) > mendedShown {
				continue
			}
			d.Settled = Settlement{}
		}
		i := slices.IndexFunc(out, func(g Group) bool {
			return g.Kind == d.Kind && g.State == d.State() && g.Settled == d.Settled
		})
		if i < 0 {
			i = len(out)
			out = append(out, Group{
				Kind: d.Kind, State: d.State(), Since: d.Since, Codes: []string{}, Settled: d.Settled,
			})
		}
		out[i].add(d)
	}
	rank := func(g Group) int { return slices.Index([]State{Open, Mended, Settled}, g.State) }
	sorting.SortStableFunc(out, func(a, b Group) int { return cmp.Or(rank(a)-rank(b), a.Since.Compare(b.Since)) })
	return out
}

func (g *Group) add(d Damage) {
	replayed := d.Detail == Replayed
	g.Replayed = replayed && g.Count == 0
	if replayed {
		d.Detail = ""
	}
	if d.Kind == Conflict && d.Detail != "" {
		g.Records = append(g.Records, directory.Text{VI: d.Detail, EN: d.Key})
		d.Detail = ""
	}

	g.Count++
	g.After = cmp.Or(g.After, d.After)
	g.More = g.Count >= MaxNoted
	g.Detail = cmp.Or(g.Detail, d.Detail)
	if d.Since.Before(g.Since) {
		g.Since = d.Since
	}
	if d.Mended.After(g.Mended) {
		g.Mended = d.Mended
	}
	if i, listed := slices.BinarySearch(g.Codes, d.Code); !listed && d.Code != "" {
		g.Codes = slices.Insert(g.Codes, i, d.Code)
	}
	if g.Kind == OldCopy { // the note about the whole is no further loss
		g.Count = max(1, len(g.Codes))
	}
}
