package recovery

import (
	"context"
	"encoding/binary"
	"errors"
	"sync"
	"time"

	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
)

// Without its backup target, a node cannot tell a restart from the start of an old disk image. But it knows how long
// its data have lain still, and only in that time can other numbers have been given. So it asks an officer: see
// [store.Doubt] and [Auditor.Answer].

// aliveName names the last time at which these data are known to have been the office's, in Unix milliseconds.
const aliveName = numbersPrefix + "alive"

func latest(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// BeginDoubt is for a node that has started or resumed without an answer of its backup target.
func (a *Auditor) BeginDoubt(ctx context.Context) error { return a.doubt(ctx, false) }

func (a *Auditor) doubt(ctx context.Context, waitsAnew bool) error {
	now, day := a.Now(), a.Today()
	year := day.Time().Year()
	return a.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		since, errSince := lastAlive(t, now)
		_, used, errUsed := (&count{}).standing(t, a.Env, day)
		d, err := store.DoubtOf(t)
		if err = errors.Join(ledger.UnlessDamaged(errSince), errUsed, err); err != nil {
			return err
		}

		if waitsAnew || d.Since == 0 || now.Sub(since) > store.DoubtWait { // an image can come with a doubt
			d.Since = now.UnixMilli()
		}
		d.Day = day
		d.Codes = used + numbering.Gap(year, latest(since, day.Time()), now, 0)
		d.Gap += numbering.Gap(year, since, now, 0)
		return errors.Join(d.Put(t), noteAlive(t, now))
	})
}

// ExtendDoubt is for when an office is told the time. Until then it went by the last time of its own data, so a doubt
// covers neither the real day nor the time between.
func (a *Auditor) ExtendDoubt(ctx context.Context) error {
	if doubts, err := a.doubts(); err != nil || !doubts {
		return err
	}
	return a.doubt(ctx, true)
}

func (a *Auditor) doubts() (bool, error) {
	d, err := lifecycle.View(a.Store, store.DoubtOf)
	return d.Gap != 0, err
}

// EndDoubt is for when the backup target has answered, and its later work is taken.
func (a *Auditor) EndDoubt(ctx context.Context) error {
	if doubts, err := a.doubts(); err != nil || !doubts {
		return err
	}
	defer a.answered.release()
	return a.Store.UpdateEvenIfFull(ctx, store.Doubt{}.Put)
}

// HoldRecords returns once the backup target has answered, or an officer has found the data to be current, and after
// a day at most. Until then the disk may be old, and a job would sign a second time what the backup has.
func (a *Auditor) HoldRecords(ctx context.Context) {
	for ctx.Err() == nil {
		answered := a.answered.next()
		q := numbering.QuestionOf(a.Store)
		if agrees := !q.IsOpen() && !q.IsOld(); agrees || !lifecycle.AwaitsBackup(a.Store, a.Now()) {
			return
		}

		select {
		case <-answered:
		case <-time.After(10 * time.Minute):
		case <-ctx.Done():
		}
	}
}

// waiters are woken together. The zero value is ready for use.
type waiters struct {
	mu       sync.Mutex
	released chan struct{}
}

// next returns a channel that the next release closes.
func (w *waiters) next() <-chan struct{} {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.released == nil {
		w.released = make(chan struct{})
	}
	return w.released
}

func (w *waiters) release() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.released != nil {
		close(w.released)
		w.released = nil
	}
}

func noteAlive(t *store.Tx, now time.Time) error {
	return t.Set(aliveName, binary.BigEndian.AppendUint64(nil, uint64(now.UnixMilli())))
}

// lastAlive returns the time of the last stop, report or action, or of a loss, which has its own gap.
func lastAlive(t *store.Tx, now time.Time) (last time.Time, _ error) {
	m, errReport := readBookmark(t)
	loss, errLoss := ledger.LastLoss(t)
	times := []int64{m.At, loss}

	newest, _, errRows := t.Rows().Newest("", 1)
	if len(newest) > 0 {
		times = append(times, newest[0].Updated)
	}
	stop, _, err := t.Get(aliveName)
	if len(stop) == 8 {
		times = append(times, int64(binary.BigEndian.Uint64(stop)))
	}

	for _, at := range times {
		last = latest(last, time.UnixMilli(min(at, now.UnixMilli())))
	}
	return last, errors.Join(errReport, errLoss, errRows, err)
}
