package office

import (
	"context"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
	"motcua/node/internal/catalogue/terms"
	"motcua/node/ledger"
	"motcua/node/premises"
	"motcua/node/sheet"
)

// CorrectCase changes answers about the case of a dossier; the others stay. The dossier gets the documents, fees and
// due date that it would have had with them, and with its form as that reads today.
func (bs Batches) CorrectCase(
	ctx context.Context, actor directory.Account, chain digest.Digest, chosen map[string]string, reason, token string,
) error {
	return bs.Do(ctx, actor, act.CaseCorrected, chain, token, func(b *ledger.Batch, by dossier.Act) error {
		next := bs.Acts.Routes.Terms(b.Plan.Procedure, terms.Corrected(b.State, chosen))
		in := dossier.CaseCorrected{Reason: premises.Visible(reason)}
		if next.Case != nil {
			in.Case = *next.Case
		}
		if why := next.CheckChosen(chosen); why != nil {
			return why
		}

		due, err := bs.dueWith(b.Held, next.Procedure.Limit)
		if err != nil {
			return fmt.Errorf("due date of the corrected case: %w", err)
		}
		in.Due = due

		before := b.State
		corrected := b.Root
		corrected.Case = next.Case
		placed, err := bs.Acts.Routes.PlanOf(corrected)
		if err != nil {
			return fmt.Errorf("offices of the corrected case: %w", err)
		}

		b.Plan.Places, b.Plan.WithoutNode = placed.Places, placed.WithoutNode
		b.Plan.Procedure, b.Plan.Case = next.Procedure, next.Case
		in.Requests, err = bs.requestsWith(b.State, b.Plan, due)
		if err != nil {
			return err
		}

		e, err := dossier.CorrectCase(b.State, b.Plan, by, in)
		if err != nil {
			return err
		}
		if err := bs.Add(ctx, b, e); err != nil {
			return err
		}
		return bs.Acts.priceAgain(ctx, b, by, before)
	})
}

// dueWith is the due date of a dossier under a time limit, in Unix seconds. The same limit keeps the date, whatever
// has become of the calendar.
func (bs Batches) dueWith(h ledger.Held, limit directory.Limit) (int64, error) {
	if limit == h.Plan.Procedure.Limit {
		return h.State.Due, nil
	}

	days, err := bs.Acts.Days()
	if err != nil {
		return 0, err
	}
	restart, err := restartOf(h.Chain)
	if err != nil {
		return 0, err
	}

	var since dossier.State
	for _, pause := range dossier.Uncounted(h.State) {
		if pause.To > restart {
			since.Stood = append(since.Stood, dossier.Stretch{From: max(pause.From, restart), To: pause.To})
		}
	}

	due, _, err := days.Due(time.UnixMilli(max(h.State.ClockFrom(), restart)), limit)
	return sheet.AfterPauses(since, limit, due, days).Unix(), err
}

// restartOf is the minute in which a dossier was last reopened with the full time, in Unix milliseconds, or 0.
func restartOf(chain []dossier.Signed) (int64, error) {
	for i, e := range slices.Backward(chain) {
		if e.Event.Kind != act.Reopened {
			continue
		}

		before, err := dossier.Replay(chain[:i])
		if err != nil {
			return 0, err
		}
		reopened, _ := dossier.BodyOf[dossier.Reopened](e.Event) // its chain is verified
		if status.Ending(&before) == status.Returned && reopened.From != "" {
			return time.UnixMilli(e.Event.At).Truncate(time.Minute).UnixMilli(), nil
		}
	}
	return 0, nil
}
