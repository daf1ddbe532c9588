package personfact

import (
	"bytes"
	"context"
	"crypto/rand"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/subjects"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer/pointerset"
	"motcua/replication/job"
)

// Module declares the pointers to what offices have decided. Stored is the office with its drafts as they are stored.
func (x *Finder) Module(stored Office) module.Module {
	x.shared.Complete = func(ctx context.Context) bool {
		ready, _ := x.sharing(ctx, stored).Ready(ctx) // the job reports what fails
		return ready
	}
	jobs := func() []job.Job {
		share := func(ctx context.Context) error { return x.sharing(ctx, stored).CatchUp(ctx) }
		return append(x.shared.Jobs(), job.Job{
			Name: "persons/share", Do: share, Every: time.Hour, Wake: stored.Store.FeedGrown, Gather: 2 * time.Second,
		})
	}

	return module.Module{Name: "neighbours", Jobs: jobs, Questions: x.shared.Questions(), Tables: []lifecycle.Table{
		{
			Place:   lifecycle.Book(index.Pointers()),
			Indexes: index.Indexes(indexPointer, lifecycle.Book(tagged), lifecycle.Book(chained)),
			Title:   directory.Text{VI: "Chỉ mục hộ tịch và trợ cấp", EN: "Index of civil status and grants"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Loại việc, ngày và mã hồ sơ, đã mã hóa",
				EN: "The kind, day and code of a decision, encrypted",
			}, lifecycle.Unsearchable(directory.Text{
				VI: "Không ghi tên ai. Hồ sơ nằm ở cơ quan đã giải quyết.",
				EN: "It names nobody. The dossier is at the office that has decided.",
			})),
			Kept:   lifecycle.Permanent,
			Merger: lifecycle.NotNeeded,
			Loss:   lifecycle.Rebuilt, // from other offices
		},
		index.Hearings(),
	}}
}

// sharing follows the office's dossiers with their pointers. It adds no terms to the office's own index.
func (x *Finder) sharing(ctx context.Context, o Office) subjects.Follower {
	t, own := x.current(o)
	share := func(row store.Row) ([]string, int64, error) {
		if len(t.sourcesOf(row.Procedure)) == 0 {
			return nil, 0, nil
		}

		x.turn.Lock() // or an older state could be stored last
		defer x.turn.Unlock()
		return nil, 0, o.withChain(row.Chain, func(own, root *dossier.State) error {
			facts, err := o.stated(t, own, root)
			if err != nil {
				return err
			}
			return x.share(ctx, row.Chain, x.statements(t, root, facts))
		})
	}
	return subjects.Follower{Store: o.Store, Name: "shared " + own.Name, Terms: share}
}

// statements are what a dossier says, under each mark of its persons.
type statements map[secret]statement

// statements has only the facts that hold: anybody can ask for anything.
func (x *Finder) statements(t table, root *dossier.State, facts []fact) statements {
	all := statements{}
	for _, f := range facts {
		if !f.holds() || f.Fact == "" {
			continue
		}

		said := statedFact{Fact: f.Fact, Since: f.since, Dated: f.isDated}
		if spouse := x.secretsOf(f.other); t.Kinds[f.Fact].Mutual && len(spouse) > 0 {
			said.Spouse = spouse[0]
		}
		for _, s := range x.secretsOf(f.person) {
			all[s] = statement{
				Code: root.Code, Procedure: root.Procedure, Version: root.ProcVersion, Day: f.dossier.Day, At: f.at,
				Granted: f.standing == granted, Facts: append(all[s].Facts, said),
			}
		}
	}
	return all
}

func (all statements) seal(salt string) (entries []sealed) {
	for s, said := range all {
		entries = append(entries, s.seal(salt, said))
	}
	sorting.SortFunc(entries, func(a, b sealed) int { return bytes.Compare(a.Tag[:], b.Tag[:]) })
	return entries
}

func (all statements) areIn(p pointer) bool {
	same := func(a, b sealed) bool { return a.Tag == b.Tag && bytes.Equal(a.Body, b.Body) }
	return slices.EqualFunc(all.seal(p.Salt), p.Entries, same)
}

// share gives a chain one pointer with its statements, or none. It ends the others, also those of a closed office.
func (x *Finder) share(ctx context.Context, chain digest.Digest, said statements) error {
	here := x.shared.Env
	standing, err := x.standing(chained, chainName(chain))
	if err != nil {
		return err
	}

	var changes []pointer
	isShared := len(said) == 0
	for name, p := range standing {
		if !here.Routes.ActedFor(here.Code, p.Office, here.Now()) {
			continue
		}
		if said.areIn(p) {
			isShared = true
			continue
		}

		end, err := pointerset.NewEnd(here, name)
		if err != nil {
			return err
		}
		changes = append(changes, pointer{Head: end})
	}
	if !isShared {
		p := pointer{Office: here.Code, At: here.Now().UnixMilli(), Chain: chainName(chain), Salt: rand.Text()}
		p.Entries = said.seal(p.Salt)
		changes = append(changes, p)
	}
	if len(changes) == 0 {
		return nil
	}

	// A crash after this commit has the chain compared again, which changes nothing.
	return here.Store.Update(ctx, func(t *store.Tx) error {
		for _, p := range changes {
			if err := x.shared.Add(t, p); err != nil {
				return err
			}
		}
		return nil
	})
}
