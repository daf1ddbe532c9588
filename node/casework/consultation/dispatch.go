package consultation

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// recentDossiers is how many dossiers of a field of work are searched for the last addressee.
const recentDossiers = 40

// ProposeDispatch is to whom a dossier would be handed over on paper, and until when. It is zero if it cannot be.
func (l *Service) ProposeDispatch(chain digest.Digest) (Addressee, error) {
	h, err := l.Ledger.Load("propose a dispatch", chain)
	if err != nil {
		return Addressee{}, err
	}

	first, last, ok := h.Plan.DispatchSteps(h.State)
	if !ok {
		return Addressee{}, nil
	}
	p, err := l.proposeLetter(h, first, last)
	if err != nil {
		return Addressee{}, err
	}

	usual, err := l.lastAddressee(h, h.Plan.Places[first])
	p.Name = cmp.Or(usual, p.Name)
	return p.Addressee, err
}

// lastAddressee is who last took this dossier for an office, or else another of its field of work; "" for nobody.
func (l *Service) lastAddressee(h ledger.Held, office string) (string, error) {
	if own := lastDispatch(h, office); own.Body != "" {
		return own.Body, nil
	}

	sameField := func(r store.Row) bool {
		p, _ := l.Catalogue.Procedure(r.Procedure, r.ProcVersion)
		return p.Field == h.Plan.Procedure.Field
	}
	var rows []store.Row
	err := l.Store.View(func(t *store.Tx) (err error) {
		rows, _, err = t.Rows().List(store.List{Names: []string{store.ListOwn}, Sees: sameField}, "", recentDossiers)
		return err
	})
	if err != nil {
		return "", fmt.Errorf("list recent dossiers: %w", err)
	}

	var latest dossier.Referral
	for _, row := range rows {
		other, err := l.Ledger.Load("propose a dispatch", row.Chain)
		if err != nil {
			continue // what has no readable chain suggests nothing
		}
		if r := lastDispatch(other, office); r.At > latest.At {
			latest = r
		}
	}
	return latest.Body, nil
}

func lastDispatch(h ledger.Held, office string) dossier.Referral {
	for _, r := range slices.Backward(h.State.Referrals) {
		first := h.Plan.FirstStepOf(h.State, r)
		if r.IsDispatch() && first >= 0 && h.Plan.Places[first] == office {
			return r
		}
	}
	return dossier.Referral{}
}

// Dispatch hands a dossier over on paper: see [dossier.Dispatch]. The same commit finishes the desk's check.
func (l *Service) Dispatch(ctx context.Context, on On, to Addressee, documents string) error {
	return l.Acts.Do(ctx, on.Actor, action.Referred, on.Chain, on.Token, func(b *ledger.Batch, a dossier.Act) error {
		days, err := l.Days()
		if err != nil {
			return err
		}
		if why := l.RefusesDay(to.Day); why != nil {
			return why
		}
		if err := l.finishDeskCheck(ctx, b, a); err != nil {
			return err
		}

		q := dossier.Question{To: env.Visible(to.Name), Text: env.Visible(documents), Due: days.End(to.Day).Unix()}
		e, err := dossier.Dispatch(b.State, b.Plan, a, q)
		if err != nil {
			return err
		}
		return l.Acts.Add(ctx, b, e)
	})
}

func (l *Service) finishDeskCheck(ctx context.Context, b *ledger.Batch, a dossier.Act) error {
	next, _ := b.Plan.Next(b.State)
	if first, _, ok := b.Plan.DispatchSteps(b.State); !ok || first == next {
		return nil
	}

	e, err := dossier.Record(action.StepDone, b.State, b.Plan, a, "")
	if err != nil {
		return err
	}
	return l.Acts.Add(ctx, b, e)
}

// RecordTaxNotice records the tax notice for a dispatched dossier, in the place of any that is not settled. The clock
// stands until [Service.Settle]. The Referral and the Verdict of in are not read.
func (l *Service) RecordTaxNotice(ctx context.Context, on On, in CheckedAnswer) error {
	return l.Acts.Do(ctx, on.Actor, action.Answered, on.Chain, on.Token, func(b *ledger.Batch, a dossier.Act) error {
		if dossier.Stands(b.State) == 0 {
			e, err := dossier.RelayDuty(b.State, b.Plan, a, i18n.VI.T("liaison.tax_office"))
			if err != nil {
				return err
			}
			if err := l.Acts.Add(ctx, b, e); err != nil {
				return err
			}
		}

		in.Referral = dossier.OpenDuty(b.State).ID
		in.Opinion.Verdict = dossier.Agrees
		return l.addAnswer(ctx, b, a, in)
	})
}
