package mandate

import (
	"context"
	"errors"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/replication/job"
)

// The end of a mandate is final. A directory that shows it in force again was recovered from an older state.

// end is what an office remembers of an ended mandate until its last day. It names nobody.
type end struct {
	Code     string         `cbor:"1,keyasint"`
	At       int64          `cbor:"2,keyasint"` // Unix milliseconds
	Until    directory.Date `cbor:"3,keyasint"`
	Recovery uint64         `cbor:"4,keyasint,omitempty"` // the last one after which the directory had it
}

const ends = store.Book[end]("mandate/ends") // by code

// byOffice stands in a deed where the office repeats an end.
const byOffice directory.AccountID = "office"

// keepEnded remembers the ends in the directory's answer, and adds those that it lacks.
func (r *Register) keepEnded(ctx context.Context, all []directory.Mandate) error {
	var unknown []end
	err := r.Store.View(func(t *store.Tx) error {
		for i, m := range all {
			e, known, err := ends.Get(t, m.Code)
			switch {
			case err != nil:
				return err
			case known && m.Ended.At == 0:
				all[i].Ended.At = e.At
			case !known && m.Ended.At != 0 && m.Valid.To >= r.Today():
				unknown = append(unknown, end{m.Code, m.Ended.At, m.Valid.To, r.Reach.Recovery()})
			}
		}
		return nil
	})
	if err != nil || len(unknown) == 0 {
		return err
	}
	return r.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) (err error) {
		for _, e := range unknown {
			err = errors.Join(err, ends.Put(t, e.Code, e))
		}
		return err
	})
}

func (r *Register) endAgainJob() job.Job {
	return job.Job{Name: "mandates/ended", Do: r.EndAgain, Every: 5 * time.Minute, Quiet: true}
}

// EndAgain tells a recovered directory of the mandates that this office knows to be ended, once for each recovery.
// It forgets those that have run out.
func (r *Register) EndAgain(ctx context.Context) error {
	epoch := r.Reach.Recovery()
	for start := ""; ; {
		var due end
		err := r.Store.View(func(t *store.Tx) error {
			return ends.Each(t, "", start, func(_ string, e end) (bool, error) {
				if e.Recovery < epoch || r.ranOut(e) {
					due = e
				}
				return due.Code == "", nil
			})
		})
		if err != nil || due.Code == "" {
			return err
		}
		if err := r.settleEnd(ctx, due, epoch); err != nil {
			return err
		}
		start = due.Code
	}
}

func (r *Register) ranOut(e end) bool { return e.Until < r.Today() && r.Clock.MaySweep() }

func (r *Register) settleEnd(ctx context.Context, e end, epoch uint64) error {
	if r.ranOut(e) {
		return r.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return ends.Delete(t, e.Code) })
	}
	here, _ := r.Directory.Office(r.Code)
	by := directory.Deed{Office: r.Code, Account: byOffice, Name: here.NameOn(r.Today()).VI}
	if by.Validate() != nil { // too long for a person's name
		by.Name = string(r.Code)
	}
	err := r.Reach.Insist(ctx, env.CallTime, func(ctx context.Context) error {
		return r.Servers.ChangeMandate(ctx, command.ChangeMandate{Code: e.Code, By: by, End: true})
	})
	if err != nil && directory.CodeOf(err) != directory.NotFound {
		return err
	}
	// A crash here has it filed again, which changes nothing.
	e.Recovery = epoch
	return r.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return ends.Put(t, e.Code, e) })
}
