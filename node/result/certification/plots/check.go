package plots

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/reuse"
	"motcua/node/dossier/land"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer/pointerset"
)

// Patience is how long a lookup waits for other offices.
const Patience = 2 * time.Second

// Findings are what the province knows of some plots.
type Findings struct {
	// Found has the stop notices that hold first, and then the latest acts.
	Found []Finding
	pointerset.Coverage
	// Unplaced are the communes that the list cannot identify. The search for their plots may be incomplete.
	Unplaced []string
}

// Finding is a transaction or a stop notice on a plot.
type Finding struct {
	Act
	Office directory.OfficeCode
	Plots  []int // which of those that were looked up
	By     Match // the surest of its matches
	// Lifted is when a stop notice was lifted. Holds says that it is neither lifted nor past its last day.
	Lifted time.Time
	Holds  bool
}

// Check looks plots up at all offices, and records the look. It waits for [Patience] at most, and needs no line. It
// leaves out the mentions with the given IDs, so that a transaction is not warned of itself.
//
// The error is [motcua/node/dossier/form.Problems] for a wrong plot, and has the code Exhausted after too many looks.
func (r *Register) Check(
	ctx context.Context, a directory.Account, on []land.Plot, except ...string,
) (Findings, error) {
	out := Findings{AsOf: r.Now()}
	if err := cmp.Or(r.RequireLooker(a), land.ValidateAll(on)); err != nil || len(on) == 0 {
		return out, err
	}
	if err := r.recordLook(ctx, a, on); err != nil {
		return out, err
	}
	r.AskAll(ctx)
	for _, plot := range on {
		plot = plot.Clean()
		if r.IsUnplaced(plot) && !slices.Contains(out.Unplaced, plot.Commune) {
			out.Unplaced = append(out.Unplaced, plot.Commune)
		}
	}
	sought := r.soughtFor(on)

	var err error
	if out.Coverage, err = r.Coverage(out.AsOf); err != nil {
		return out, err
	}
	out.Found, err = lifecycle.View(r.Store, func(t *store.Tx) ([]Finding, error) { return r.find(t, sought, except) })
	return out, err
}

// AskAll fetches the news of all offices at once. It sends them nothing of the plots.
func (r *Register) AskAll(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, Patience)
	defer cancel()
	r.Refresh(ctx)
}

// soughtFor returns the terms of each plot. That reads all earlier names of communes, so do it outside a snapshot.
func (r *Register) soughtFor(on []land.Plot) (sought [][]term) {
	for _, plot := range on {
		plot = plot.Clean()
		sought = append(sought, soughtTerms(plot, scopesToSeek(r.communes(), plot.Commune)))
	}
	return sought
}

// find looks the terms of each plot up under the keys of all offices.
func (r *Register) find(t *store.Tx, sought [][]term, except []string) (out []Finding, _ error) {
	hits, err := hitsOf(t, sought)
	for _, id := range except {
		name, _, errRead := mentioned.Get(t, id)
		delete(hits, name)
		err = errors.Join(err, errRead)
	}
	if err != nil {
		return nil, err
	}
	for _, name := range sorting.Keys(hits) {
		p, end, err := r.endedAct(t, name)
		if err != nil {
			return nil, err
		}
		if end.At != 0 && !p.Act.IsStop() {
			continue
		}
		f := hits[name]
		f.Act, f.Office, f.Lifted = *p.Act, p.Office, env.Millis(end.At)
		f.Holds = f.IsStop() && end.At == 0 && !f.hasRunOut(r.Today())
		sorting.Sort(f.Plots)
		f.Plots = slices.Compact(f.Plots)
		out = append(out, f)
	}
	sorting.SortStableFunc(out, func(a, b Finding) int {
		return cmp.Or(first(a.Holds, b.Holds), cmp.Compare(b.Day, a.Day), cmp.Compare(a.Number, b.Number))
	})
	return out, nil
}

func (a Act) hasRunOut(today directory.Date) bool { return a.Until != "" && a.Until < today }

// first orders true before false.
func first(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// hitsOf returns Plots and By of the findings, by the names of their pointers.
func hitsOf(t *store.Tx, sought [][]term) (map[string]Finding, error) {
	all, err := keys.List(t, "", math.MaxInt)
	hits := map[string]Finding{}
	for i, terms := range sought {
		for _, term := range terms {
			names, errRead := pointersWith(t, all, term)
			err = errors.Join(err, errRead)
			for _, name := range names {
				f, seen := hits[name]
				if !seen || term.by < f.By {
					f.By = term.by
				}
				f.Plots = append(f.Plots, i)
				hits[name] = f
			}
		}
	}
	return hits, err
}

// pointersWith names the pointers that have a term, under any of the keys.
func pointersWith(t *store.Tx, all []reuse.Secret, sought term) (names []string, err error) {
	for _, key := range all {
		prefix := tagPrefix(key.Tag(sought.text))
		err = errors.Join(err, tagged.Each(t, prefix, "", func(row string, _ bool) (bool, error) {
			name := row[len(prefix):]
			if sought.older {
				_, placed, err := tagged.Get(t, tagPrefix(key.Tag(placedTerm))+name)
				if placed || err != nil {
					return true, err
				}
			}
			names = append(names, name)
			return true, nil
		}))
	}
	return names, err
}
