package escalation

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/oversight/complaint"
	"motcua/node/oversight/escalation/stall"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/replication"
	"motcua/replication/job"
)

const (
	sweepEvery = time.Minute
	perCommit  = 200 // cases
)

// cases has all that were ever raised here, by the chain of their row and the ID of their stall.
const cases store.Book[stall.Case] = "watch/cases"

// Service looks after the work of one office. It is safe for concurrent use.
type Service struct {
	*env.Env
	Ledger *ledger.Ledger
	Asker  *peer.Asker
	Post   interface {
		Commit(context.Context, ledger.Change) (string, error)
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
	}
	Team   interface{ Roster() (*team.Roster, error) }
	Rights interface {
		Sees(directory.Account, directory.Procedure) bool
	}
	Complaints interface {
		Overdue() ([]complaint.Case, error)
	}
	// Offices are those that have a node; it may be nil.
	Offices func() []replication.Name

	sweeping sync.Mutex
	portal   portalScan

	mu   sync.Mutex
	last survey // replaced, never changed
}

// survey is what a sweep has found.
type survey struct {
	rows   map[digest.Digest]*watched
	byCode map[string][]*watched // those with cases
}

// watched is a row with its waits, and those of them that are raised.
type watched struct {
	row    *store.Row
	stamp  stamp
	stalls []stall.Stall
	cases  []stall.Case
	// unsure is set while a request is not delivered: its receipt changes the waits, but not the row.
	unsure bool
}

func (w *Service) survey() survey {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.last
}

// Jobs sweep.
func (w *Service) Jobs() []job.Job {
	return []job.Job{job.Every("oversight/escalation", sweepEvery, w.Sweep)}
}

// Sweep raises what is due, and tells the offices above. A dossier that cannot be read does not stop the others.
func (w *Service) Sweep(ctx context.Context) error {
	w.sweeping.Lock()
	defer w.sweeping.Unlock()
	rows, err := w.Ledger.InProgress()
	if err != nil {
		return err
	}
	sent, failed := w.sentElsewhere(ctx)
	before := w.survey()
	next := survey{map[digest.Digest]*watched{}, map[string][]*watched{}}
	round := climb{watch: w, now: w.Now().UnixMilli(), above: map[string]string{}, changed: map[string]stall.Case{}}
	all, err := w.lateComplaints()
	failed = cmp.Or(failed, err)
	for _, r := range append(rows, sent...) {
		x, err := w.look(r, before.rows[r.Chain], w.Today())
		if all, failed = append(all, x), cmp.Or(failed, err); ctx.Err() != nil {
			return ctx.Err()
		}
	}
	for _, x := range all {
		failed = cmp.Or(failed, round.raise(x))
		if next.rows[x.row.Chain] = x; len(x.cases) > 0 {
			next.byCode[x.cases[0].Code] = append(next.byCode[x.cases[0].Code], x)
		}
	}
	if err := w.keep(ctx, round.changed); err != nil {
		return err
	}
	w.mu.Lock()
	w.last = next
	w.mu.Unlock()
	return cmp.Or(w.tellAbove(ctx, next), failed)
}

// climb is the raising of one sweep.
type climb struct {
	watch   *Service
	now     int64
	above   map[string]string     // by office
	changed map[string]stall.Case // by name in the book
}

// raise brings the cases of a row up to date.
func (c climb) raise(x *watched) error {
	known := x.cases
	x.cases = nil
	for _, s := range x.stalls {
		if s.Due[stall.Officer] >= c.now {
			continue
		}
		name := x.row.Chain.String() + s.ID()
		old, err := c.caseOf(name, s, known)
		if err != nil {
			return err
		}
		if _, found := c.above[s.Office]; !found {
			c.above[s.Office] = c.watch.officeAbove(s.Office)
		}
		raised := stall.Case{
			Stall: s, Code: ledger.LineCode(*x.row), Procedure: x.row.Procedure, Version: x.row.ProcVersion,
			By: string(c.watch.Code), Above: c.above[s.Office], Raised: old.Raised,
		}.Climb(c.now)
		if x.cases = append(x.cases, raised); raised != old {
			c.changed[name] = raised
		}
	}
	return nil
}

// caseOf is what was raised of a stall before; zero for nothing.
func (c climb) caseOf(name string, s stall.Stall, known []stall.Case) (old stall.Case, err error) {
	if i := slices.IndexFunc(known, func(k stall.Case) bool { return k.Stall == s }); i >= 0 {
		return known[i], nil
	}
	old, err = lifecycle.Get(c.watch.Store, cases, name)
	return old, ledger.UnlessDamaged(err)
}

func (w *Service) keep(ctx context.Context, changed map[string]stall.Case) error {
	for names := range slices.Chunk(slices.Collect(maps.Keys(changed)), perCommit) {
		err := w.Store.Update(ctx, func(t *store.Tx) (err error) {
			for _, name := range names {
				err = cmp.Or(err, cases.Put(t, name, changed[name]))
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}
