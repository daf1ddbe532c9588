package consultation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/store/peer"
)

// Service does the acts that involve other offices and outside bodies.
type Service struct {
	*env.Env
	Ledger *ledger.Ledger
	Asker  *peer.Asker
	Acts   interface {
		Do(
			ctx context.Context, actor directory.Account, k action.Kind, chain digest.Digest, token string,
			decide func(*ledger.Batch, dossier.Act) error,
		) error
		Add(context.Context, *ledger.Batch, dossier.Event) error
		Seal(context.Context, blob.Upload) (dossier.Attachment, error)
	}
	Post interface {
		Commit(context.Context, ledger.Change) (string, error)
	}
}

// On is who acts, on which chain, and with the token of which form.
type On struct {
	Actor directory.Account
	Chain digest.Digest
	Token string
}

// decision makes the event of an act, with the files that it encloses.
type decision func(ledger.Held, dossier.Act, []dossier.Attachment) (dossier.Event, error)

// do does an act of one event.
func (l *Service) do(ctx context.Context, on On, k action.Kind, file *blob.Upload, decide decision) error {
	return l.Acts.Do(ctx, on.Actor, k, on.Chain, on.Token, func(b *ledger.Batch, a dossier.Act) error {
		return l.add(ctx, b, a, file, decide)
	})
}

// add asks the rules before it reads the file, which is nil for none: a form that is refused keeps it.
func (l *Service) add(ctx context.Context, b *ledger.Batch, a dossier.Act, file *blob.Upload, decide decision) error {
	e, err := decide(b.Held, a, nil)
	rule, _ := errors.AsType[*dossier.Rule](err)
	wantsFile := rule != nil && (rule.Code == dossier.RuleSource || rule.Code == dossier.RuleResult)
	if file != nil && (err == nil || wantsFile) {
		var sealed dossier.Attachment
		if sealed, err = l.Acts.Seal(ctx, *file); err == nil {
			e, err = decide(b.Held, a, []dossier.Attachment{sealed})
		}
	}
	if err != nil {
		return err
	}
	return l.Acts.Add(ctx, b, e)
}

// Consult asks several offices for their opinions: all of them, or none.
func (l *Service) Consult(ctx context.Context, on On, question string, offices ...Addressee) error {
	if len(offices) == 0 {
		offices = []Addressee{{}} // which the rules refuse in their words
	}
	return l.Acts.Do(ctx, on.Actor, action.Consulted, on.Chain, on.Token, func(b *ledger.Batch, a dossier.Act) error {
		for _, to := range offices {
			if err := l.consult(ctx, b, a, to, question); err != nil {
				return err
			}
		}
		return nil
	})
}

func (l *Service) consult(ctx context.Context, b *ledger.Batch, a dossier.Act, to Addressee, text string) error {
	if to.Name != "" && !l.Routes.IsOpen(directory.OfficeCode(to.Name)) {
		return &dossier.Rule{Code: dossier.RuleWhom, Message: directory.Text{
			VI: fmt.Sprintf("Không có cơ quan nào đang hoạt động với mã %.40q.", to.Name),
			EN: fmt.Sprintf("No office with the code %.40q is open.", to.Name),
		}}
	}
	q, err := l.question(action.Consulted, b.Held, to, text)
	if err != nil {
		return err
	}
	e, err := dossier.Consult(b.State, b.Plan, a, q)
	if err != nil {
		return err
	}
	return l.Acts.Add(ctx, b, e)
}

// Opine answers a consultation.
func (l *Service) Opine(ctx context.Context, on On, o dossier.Opinion, file *blob.Upload) error {
	decide := func(h ledger.Held, a dossier.Act, files []dossier.Attachment) (dossier.Event, error) {
		return dossier.Opine(h.State, h.Plan, a, dossier.Opined{Opinion: visible(o), Files: files})
	}
	return l.do(ctx, on, action.Opined, file, decide)
}

func visible(o dossier.Opinion) dossier.Opinion {
	o.Text, o.Number = env.Visible(o.Text), env.Visible(o.Number)
	return o
}

// Refer records a letter to an outside body. K is action.Referred or action.DutyAsked. What is left empty is as in
// [Service.Propose].
func (l *Service) Refer(ctx context.Context, on On, k action.Kind, to Addressee, question string) error {
	return l.do(ctx, on, k, nil, func(h ledger.Held, a dossier.Act, _ []dossier.Attachment) (dossier.Event, error) {
		q, err := l.question(k, h, to, question)
		if err != nil {
			return dossier.Event{}, err
		}
		return dossier.Refer(k, h.State, h.Plan, a, q)
	})
}

// Settle ends a financial duty, and moves the due date by as long as the clock stood.
func (l *Service) Settle(ctx context.Context, on On, how dossier.Settlement, proof string, scan *blob.Upload) error {
	decide := func(h ledger.Held, a dossier.Act, files []dossier.Attachment) (dossier.Event, error) {
		resume, err := l.Ledger.Resume(h.Plan.Procedure)
		if err != nil {
			return dossier.Event{}, err
		}
		in := dossier.DutySettled{How: how, Proof: env.Visible(proof), Files: files}
		return dossier.Settle(h.State, h.Plan, a, in, resume)
	}
	return l.do(ctx, on, action.DutySettled, scan, decide)
}

// ReturnPart hands one result to the applicant before the rest. Card is the identity number of who takes it. It is
// needed only where nobody has checked the applicant.
func (l *Service) ReturnPart(ctx context.Context, on On, in dossier.PartReturned, card string) error {
	in.Note = env.Visible(in.Note)
	decide := func(h ledger.Held, a dossier.Act, _ []dossier.Attachment) (dossier.Event, error) {
		e, err := dossier.ReturnPart(h.State, h.Plan, a, in)
		if err != nil {
			return e, err
		}
		if err := l.Routes.CheckDelivery(h.State, dossier.Delivery{Method: in.Method}); err != nil {
			return e, err
		}

		showsCard := func(c dossier.Collector) bool { return card != "" && cmp.Or(c.Identity, card) == card }
		if l.Routes.NeedsCard(h.State) && !slices.ContainsFunc(party.Entitled(h.State.Submission), showsCard) {
			return e, label.Refusal(dossier.RuleCollector, "delivery.needs_card")
		}
		return e, nil
	}
	return l.do(ctx, on, action.PartReturned, nil, decide)
}
