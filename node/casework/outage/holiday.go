package outage

import (
	"cmp"
	"context"
	"errors"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/deadline"
	"motcua/node/store/ledger"
)

// PassHolidays moves the due dates that fall on a day which was declared off after they were given.
func (k *Clocks) PassHolidays(ctx context.Context) error {
	days, err := k.Days()
	if err != nil {
		return nil // without a calendar there is no due date
	}

	rows, failed := k.Ledger.InProgress()
	for _, r := range rows {
		if _, _, isOff := days.PastHoliday(time.Unix(r.Due, 0)); isOff && ledger.ClockRuns(r) {
			failed = cmp.Or(failed, ledger.UnlessDamaged(k.postpone(ctx, days, r.Chain)))
		}
	}
	return failed
}

func (k *Clocks) postpone(ctx context.Context, days *deadline.Calendar, chain digest.Digest) error {
	h, err := k.Ledger.Load("holiday", chain)
	if err != nil {
		return ledger.UnlessNotFound(err) // a request gets its chain when somebody takes it in hand
	}
	due, holiday, isOff := days.PastHoliday(time.Unix(h.State.Due, 0))
	if !isOff {
		return nil
	}

	e, err := dossier.Postpone(h.State, h.Plan, k.System(), holiday.VI, due.Unix())
	b := ledger.Batch{Held: h}
	if err == nil {
		err = k.Acts.Add(ctx, &b, e)
	}
	if _, refused := errors.AsType[*dossier.Rule](err); refused {
		return nil
	}
	if err != nil {
		return err
	}
	_, err = k.Post.Commit(ctx, b.Change)
	return err
}
