package destruction

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store"
	"motcua/node/store/tombstone"
	"motcua/replication/job"
)

// Jobs carry out the lists whose wait is over.
func (s *Service) Jobs() []job.Job {
	return []job.Job{{Name: "records/lists", Do: s.CarryOut, Delay: 10 * time.Minute, Every: time.Hour, Records: true}}
}

// CarryOut destroys what is on the lists whose wait is over. After a crash it goes on where it was. It also asks other
// offices for their complaints and holds: while a list is open, and until it has heard that those have ended.
func (s *Service) CarryOut(ctx context.Context) error {
	var open []List
	var heldElsewhere bool
	err := s.Store.View(func(t *store.Tx) (err error) {
		if open, err = openLists(t); err == nil {
			heldElsewhere, err = s.heardOfAny(t)
		}
		return err
	})
	if err != nil || len(open) == 0 && !heldElsewhere || !s.Clock.MaySweep() {
		return err
	}
	due := slices.DeleteFunc(open, func(l List) bool { return !s.isDue(l) })
	if len(due) == 0 && s.Now().Sub(s.heard).Abs() < hearEvery {
		return nil
	}
	s.heard = s.Now()
	silent, err := s.hear(ctx)
	if err = cmp.Or(err, s.Compare(ctx)); err != nil {
		return err
	}
	for _, l := range due {
		r := run{service: s, number: l.Number, silent: silent}
		if errList := r.all(ctx); errList != nil && !errors.Is(errList, errNotDue) {
			err = errors.Join(err, fmt.Errorf("list %s: %w", l.Number, errList))
		}
	}
	return err
}

// hearEvery is how often other offices are asked while no list is due.
const hearEvery = 24 * time.Hour

// isDue tells whether a list is to be carried out now. One that was called off half way still needs its certificate.
func (s *Service) isDue(l List) bool {
	if !l.Open() {
		return l.State() == Destroying
	}
	return !l.From().IsZero() && !s.Now().Before(l.From())
}

// errNotDue ends a run: since it began, the clock has come into doubt, or the list has lost its approvals.
var errNotDue = errors.New("the list is not due")

// run is the destruction of one list.
type run struct {
	service *Service
	number  string
	silent  int
	list    List // as the last commit has left it
	// unanswered are the offices that have not told their holds. Waits says that the part at hand concerns one.
	unanswered []directory.OfficeCode
	waits      bool
}

func (r *run) all(ctx context.Context) error {
	defer r.service.surveys.forget()
	err := r.step(ctx, func(t *store.Tx) (_ bool, err error) {
		r.list.Begun, r.list.Silent = cmp.Or(r.list.Begun, r.service.Now().UnixMilli()), r.silent
		r.unanswered, err = r.service.unheard(t, r.list)
		return true, err
	})
	for i := 0; err == nil && i < len(r.list.Parts); i++ {
		if !r.list.Parts[i].Done {
			err = r.part(ctx, i)
		}
	}
	if err != nil || slices.ContainsFunc(r.list.Parts, func(p Part) bool { return !p.Done }) {
		return err
	}
	return r.step(ctx, func(t *store.Tx) (bool, error) {
		r.list.Ended = r.service.Now().UnixMilli()
		return true, r.service.certify(t, r.list)
	})
}

// check reads the list, and fails unless it is due beyond doubt.
func (r *run) check(t *store.Tx) (err error) {
	if status, err := tombstone.StatusIn(t); !status.CaughtUp() { // a hold may be missing
		return cmp.Or(err, errNotDue)
	}
	if r.list, err = getList(t, r.number); err == nil && !(r.service.Clock.MaySweep() && r.service.isDue(r.list)) {
		return errNotDue
	}
	return err
}

// step is one commit, which stores the list if fn says that it has changed it.
func (r *run) step(ctx context.Context, fn func(*store.Tx) (changed bool, err error)) error {
	r.service.changing.Lock()
	defer r.service.changing.Unlock()
	return r.commit(ctx, fn)
}

func (r *run) commit(ctx context.Context, fn func(*store.Tx) (bool, error)) error {
	return r.service.Store.Update(ctx, func(t *store.Tx) error {
		if err := r.check(t); err != nil {
			return err
		}
		if changed, err := fn(t); err != nil || !changed {
			return err
		}
		return putList(t, r.list)
	})
}

func (r *run) part(ctx context.Context, i int) (err error) {
	p := r.list.Parts[i]
	r.waits = false
	for first := 0; err == nil && first < p.blocks(); first += blocksAtOnce {
		err = r.dossiers(ctx, i, first)
	}
	var walks []bookWalk
	if err == nil {
		err = r.service.Store.View(func(t *store.Tx) (err error) { walks, err = r.service.walks(t, p.Book); return err })
	}
	for _, walk := range walks {
		if slices.Contains(r.unanswered, walk.from) {
			r.waits = true
			continue
		}
		for from, more := "", true; err == nil && more; {
			from, more, err = r.entries(ctx, i, walk, from)
		}
	}
	if err != nil || r.waits {
		return err
	}
	return r.step(ctx, func(*store.Tx) (bool, error) { r.list.Parts[i].Done = true; return true, nil })
}

// dossiers destroys those of some blocks, and notes what became of each.
func (r *run) dossiers(ctx context.Context, part, first int) error {
	r.service.changing.Lock()
	defer r.service.changing.Unlock()
	var all []Item
	err := r.service.Store.View(func(t *store.Tx) (err error) {
		if err = r.check(t); err == nil {
			all, err = getBlocks(t, r.list, part, first, blocksAtOnce)
		}
		return err
	})
	if err != nil || !slices.ContainsFunc(all, Item.waits) {
		return err
	}
	kept, err := r.destroy(ctx, all)
	if err != nil {
		return err
	}
	// A crash here leaves graves that the list does not count yet. The next run finds them by the list's number.
	return r.commit(ctx, func(t *store.Tx) (bool, error) {
		for i := range all {
			g, buried, err := t.Grave(all[i].Chain)
			switch {
			case err != nil:
				return false, err
			case all[i].Destroyed:
			case buried && g.Number == r.number && g.Office == string(r.service.Code):
				if all[i].Kept == TakenOut { // too late: between that crash and this run
					r.list.Parts[part].Out--
				}
				all[i].Destroyed, all[i].Kept = true, ""
				r.list.Parts[part].Destroyed++
			case kept[all[i].Chain] == Unanswered:
				r.waits = true
			default:
				all[i].Kept = cmp.Or(all[i].Kept, kept[all[i].Chain], Gone)
			}
		}
		return true, putBlocks(t, r.number, part, first, all)
	})
}

// destroy hands the dossiers that wait to the eraser, and returns why some were kept.
func (r *run) destroy(ctx context.Context, all []Item) (map[digest.Digest]Reason, error) {
	var chains []digest.Digest
	listed, kept := map[digest.Digest]Item{}, map[digest.Digest]Reason{}
	for _, item := range all {
		if item.waits() {
			chains, listed[item.Chain] = append(chains, item.Chain), item
		}
	}
	var judged *store.Tx
	var j *judge
	spare := func(t *store.Tx, chain digest.Digest) (_ bool, err error) {
		if t != judged {
			if j, err = r.service.judge(t); err != nil {
				return true, err
			}
			if judged, err = t, r.check(t); err != nil {
				return true, err
			}
		}
		if kept[chain], err = j.dossier(t, listed[chain], r.unanswered); !r.list.Open() {
			kept[chain] = Stopped
		}
		return kept[chain] != "", err
	}
	if _, err := r.service.Eraser.Destroy(ctx, r.list.decision(), chains, spare); err != nil {
		return nil, err
	}
	// The eraser passes over a dossier that is open again, and does not ask about it.
	return kept, r.service.Store.View(func(t *store.Tx) error {
		for _, chain := range chains {
			if row, err := t.Rows().Get(chain); err == nil && kept[chain] == "" && r.service.Ledger.AnswersFor(row) {
				kept[chain] = Open
			}
		}
		return nil
	})
}

// approvers are the two approvals under which a list was begun.
func (l List) approvers() []Approval {
	if len(l.Approvals) == 2 || len(l.Voided) < 2 {
		return l.Approvals
	}
	return l.Voided[len(l.Voided)-2:]
}

func (l List) decision() erasure.Decision {
	d := erasure.Decision{Number: l.Number, Basis: l.Decision, Proposer: l.Proposer.Name}
	for _, a := range l.approvers() {
		d.Approvers, d.Decided = append(d.Approvers, a.By.Name), a.By.At
	}
	return d
}

// The bounds of one commit in a book, for acts wait behind it.
const (
	readAtOnce    = 1000
	deletedAtOnce = 100
)

// entries deletes some records of a book from a place on, and returns the place from which to go on.
func (r *run) entries(
	ctx context.Context, part int, walk bookWalk, from string,
) (next string, more bool, err error) {
	err = r.step(ctx, func(t *store.Tx) (bool, error) {
		p := &r.list.Parts[part]
		if !r.list.Open() || !r.service.schedule().Year(p.Book, p.Year).Over(r.service.Today()) {
			return false, nil
		}
		var found []store.Aged
		read := 0
		err := walk.each(t, from, func(place string, a store.Aged) bool {
			if next, more = place, read == readAtOnce || len(found) == deletedAtOnce; more {
				return false
			}
			if read++; a.At != 0 && yearOf(a.At) == p.Year {
				found = append(found, a)
			}
			return true
		})
		if err != nil || len(found) == 0 {
			return false, err
		}
		n, err := r.delete(t, found, walk.from)
		p.Destroyed += n
		return n > 0, err
	})
	return next, more, err
}

// delete removes the records that nothing holds, and counts them.
func (r *run) delete(t *store.Tx, all []store.Aged, from directory.OfficeCode) (n int, err error) {
	j, err := r.service.judge(t)
	held := map[digest.Digest]bool{}
	for i := 0; err == nil && i < len(all); i++ {
		var keeps bool
		if keeps, err = j.keeps(t, all[i], from, held); !keeps {
			n, err = n+1, all[i].Delete()
		}
	}
	if err != nil || n == 0 {
		return 0, err
	}
	return n, t.WantRewrite()
}
