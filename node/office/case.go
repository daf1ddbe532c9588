package office

import (
	"context"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/tariff"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
	"motcua/node/internal/catalogue/terms"
	"motcua/node/ledger"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/till"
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

		before := b.Held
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
		return bs.chargeAgain(ctx, b, by, before)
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

// chargeAgain follows a case with other fees, where an officer has said what is owed. A relief stays. If the amount
// is not known, or the actor may not set fees, the bill stays, with a warning.
func (bs Batches) chargeAgain(ctx context.Context, b *ledger.Batch, by dossier.Act, before ledger.Held) error {
	was, fees := before.Plan.Propose(before.State), b.Plan.Propose(b.State)
	sameFee := func(x, y tariff.Line) bool { return x.Place == y.Place }
	mayCharge := reasonAgainst(dossier.Allowed(b.State, b.Plan, by), act.Charged) == nil
	if !b.State.Bill.Said || !mayCharge || slices.EqualFunc(was.Lines, fees.Lines, sameFee) {
		return nil
	}

	owed := dossier.Charged{Reason: text.VI.T("act.case_free")}
	if len(fees.Lines) > 0 {
		choice, ok := keptChoice(b.State.Bill.Charged, was, fees)
		if !ok {
			return nil
		}

		charged, known, unfit := choice.Charged(fees)
		if !known || unfit != nil {
			return nil
		}
		owed = charged
	}

	e, err := dossier.Impose(b.State, b.Plan, by, owed)
	if err != nil {
		return err
	}
	return bs.Add(ctx, b, e)
}

// keptChoice carries over from a bill its relief, and its amounts for quantities that the form does not have. It is
// false if an added fee is open or may need such a quantity: a bill records only amounts.
func keptChoice(bill dossier.Charged, was, fees tariff.Proposal) (till.Choice, bool) {
	granted, _ := till.ChoiceOf(bill, was)
	counted := map[int]uint64{}
	for _, item := range bill.Items {
		line, _ := was.Line(int(item.Fee))
		beforeRelief := max(item.Amount, granted.Amounts[line.Place])
		if line.Rate.Per != tariff.Once && beforeRelief > line.Full {
			counted[line.Place] = beforeRelief
		}
	}

	kept := till.Choice{Relief: granted.Relief, Amounts: map[int]uint64{}}
	for _, line := range fees.Grant(kept.Relief).Lines {
		_, stays := was.Line(line.Place)
		unpriced := !stays && (line.Open || line.Rate.Per != tariff.Once)
		if unpriced && len(counted) > 0 {
			return till.Choice{}, false
		}
		if amount, ok := counted[line.Place]; ok {
			kept.Amounts[line.Place] = amount
		}
	}
	return kept, true
}
