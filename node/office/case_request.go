package office

import (
	"context"
	"errors"
	"slices"
	"time"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// requestsWith gives the open requests of a dossier the dates that they would have had under another plan and due
// date. A consultation keeps the date that its officer chose.
func (bs Batches) requestsWith(s dossier.State, pl dossier.Plan, due int64) (moved []dossier.Rescheduled, _ error) {
	days, err := bs.Acts.Days()
	if err != nil || due == s.Due || s.Extended {
		return nil, err
	}

	route := pl.Procedure.Route
	for _, c := range dossier.Pending(s) {
		inherited := bs.Acts.Routes.HeirFor(c.To, s.Submission, s.Answers()) == string(bs.Acts.Code)
		if c.Consults() || inherited {
			continue
		}

		next := dossier.Rescheduled{Child: c.ID, Due: due}
		budget := pl.Time(status.StepIndex(route, c.First), status.StepIndex(route, c.Last))
		if budget > 0 && c.Due < s.Due {
			asked := max(c.At, s.ClockFrom())
			earlier := func(x dossier.Stretch) bool { return x.From < asked }
			pauses := slices.DeleteFunc(dossier.Uncounted(s), earlier)
			deadline := status.Deadline{Days: days, Limit: pl.Procedure.Limit}
			byBudget := deadline.AfterAll(days.AddTime(time.UnixMilli(asked), budget), pauses)
			next.Due = min(due, byBudget.Unix())
		}
		moved = append(moved, next)
	}
	return moved, nil
}

// followCase adds to the change that stores a root chain what a corrected case means for this office's part.
func (ar *Arrivals) followCase(
	ctx context.Context, c *ledger.Change, chain []dossier.Signed, root dossier.State, asked dossier.Child,
) error {
	if root.Case == nil || asked.Noted {
		return nil
	}
	known, _, err := ar.Ledger.ChainHere(root.Chain)
	moves := func(e dossier.Signed) bool { return movesRequest(e.Event, asked) }
	if err != nil || !slices.ContainsFunc(chain[min(len(known), len(chain)):], moves) {
		return ledger.UnlessNotFound(err)
	}

	part, err := ar.reschedule(ctx, asked)
	if err != nil {
		return err
	}
	if len(part.Change.Events) > 0 {
		c.Beside(part.Change)
	} else {
		c.Also(func(t *store.Tx) error { return ar.Ledger.Relist(t, asked.ID) })
	}
	return nil
}

func movesRequest(e dossier.Event, asked dossier.Child) bool {
	if e.Kind != action.CaseCorrected {
		return false
	}
	b, _ := dossier.BodyOf[dossier.CaseCorrected](e) // its chain is verified
	return slices.ContainsFunc(b.Requests, func(r dossier.Rescheduled) bool { return r.Child == asked.ID })
}

// reschedule gives a part the date of its request. The batch has no event for a part that is not in progress here.
func (ar *Arrivals) reschedule(ctx context.Context, asked dossier.Child) (part ledger.Batch, _ error) {
	begun, err := ar.Ledger.HasChain(asked.ID)
	if err != nil || !begun {
		return part, err
	}
	part.Held, err = ar.Ledger.Load("follow the case", asked.ID)
	if err != nil {
		return part, err
	}

	e, err := dossier.Reschedule(part.State, ar.System(), asked)
	if _, refused := errors.AsType[*dossier.Rule](err); refused {
		return part, nil
	}
	if err == nil {
		err = ar.Acts.Add(ctx, &part, e)
	}
	return part, err
}
