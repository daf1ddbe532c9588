package office

import (
	"context"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// CorrectCase changes answers about the case of a dossier; the others stay. The dossier gets the documents, fees and
// due date that it would have had with them, and with its form as that reads today.
func (bs Batches) CorrectCase(
	ctx context.Context, actor directory.Account, chain digest.Digest, chosen map[string]string, reason, token string,
) error {
	return bs.Do(ctx, actor, action.CaseCorrected, chain, token, func(b *ledger.Batch, by dossier.Act) error {
		next := bs.Acts.Routes.Terms(b.Plan.Procedure, terms.Corrected(b.State, chosen))
		in := dossier.CaseCorrected{Reason: env.Visible(reason)}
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
	return status.Deadline{Days: days, Limit: limit}.Anew(h.Chain, &h.State)
}
