// Package correction handles corrections of a dossier's data: persons, contact, answers and papers received.
//
// A correction is an event of the root chain, with the old values, the new ones and a reason. An asked office cannot
// write there, so it sends a request. The root's node records that by itself, or answers why it does not. Until the
// root chain has come back, the asked office shows the old values, and says that its correction waits.
//
// A correction changes no result and no sheet that was printed. The fee follows the corrected answers.
//
// It does not reach an office that has closed, nor the successor of an office that had finished its part.
package correction

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/customer"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/terms"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/store/peer"
)

// Corrections is the room. It is safe for concurrent use.
type Corrections struct {
	*env.Env
	Ledger *ledger.Ledger
	Acts   interface {
		Do(ctx context.Context, actor directory.Account, k action.Kind, chain digest.Digest, token string,
			decide func(*ledger.Batch, dossier.Act) error) error
		Add(context.Context, *ledger.Batch, dossier.Event) error
	}
	Post interface {
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
	}
	// PriceAgain adds another bill to a batch, if the dossier costs something else than in an earlier state.
	PriceAgain func(ctx context.Context, b *ledger.Batch, by dossier.Act, before dossier.State) error

	Links *customer.Links
	Asker *peer.Asker
	// Books are those of certification. They may be nil.
	Books interface {
		FollowCorrection(*store.Tx, digest.Digest, dossier.Correction) error
	}
}

// Edit is what an officer has changed, from the details that were shown to those that are right.
type Edit struct {
	Was, Now dossier.Details
	Reason   string
	Outdated bool // the caller knows that the officer saw older details than Was
}

// The rules that this room adds to those of package dossier.
const (
	RulePerson  dossier.RuleCode = "person"
	RulePapers  dossier.RuleCode = "papers"
	RuleAnswers dossier.RuleCode = "answers"
	RuleWaits   dossier.RuleCode = "correction_waits"
)

// Correct records an edit on a root chain or submission, or sends it to the root from a child chain. The same token
// has no second effect. What the officer can mend is a *[dossier.Rule].
func (cs *Corrections) Correct(
	ctx context.Context, actor directory.Account, chain digest.Digest, e Edit, token string,
) error {
	defer cs.Links.Wake()
	in := dossier.Rectified{Was: e.Was, Now: e.Now, Reason: env.Visible(e.Reason)}
	return cs.Acts.Do(ctx, actor, action.Rectified, chain, token, func(b *ledger.Batch, by dossier.Act) error {
		if why := cmp.Or(cs.closed(b.State), dossier.MayRectify(b.State, by)); why != nil {
			return why
		}
		if e.Outdated {
			return dossier.ChangedMeanwhile()
		}
		if b.State.IsChild {
			return cs.request(ctx, b, by, in)
		}
		return cs.record(ctx, b, by, in)
	})
}

// closed forbids writing on a chain that has ended at an office that has closed: it goes to the successor as it is.
func (cs *Corrections) closed(s dossier.State) *dossier.Rule {
	if s.Ended() && cs.HasClosed() {
		return label.Refusal(dossier.RuleEnded, "rectify.closed")
	}
	return nil
}

// record adds a correction to a root chain.
func (cs *Corrections) record(ctx context.Context, b *ledger.Batch, by dossier.Act, in dossier.Rectified) error {
	body, err := cs.judge(b.State, in)
	if err != nil {
		return err
	}

	e, err := dossier.Rectify(b.State, by, body)
	if err != nil {
		return err
	}
	if b.State.Submission.Intake != nil { // another office may have confirmed an account of the right person
		b.Change.Also(func(t *store.Tx) error { return cs.Links.Expect(t, body.Now.Applicant) })
	}

	before := b.State
	if err := cs.Acts.Add(ctx, b, e); err != nil {
		return err
	}
	if err := cs.PriceAgain(ctx, b, by, before); err != nil || cs.Books == nil {
		return err
	}

	s := b.State
	last := s.Corrections[len(s.Corrections)-1]
	b.Change.Also(func(t *store.Tx) error { return cs.Books.FollowCorrection(t, s.Chain, last) })
	return nil
}

// judge returns the correction that an edit comes to, if the dossier and its procedure allow it.
func (cs *Corrections) judge(root dossier.State, in dossier.Rectified) (_ dossier.Rectified, err error) {
	if why := checkPeople(in.Was, in.Now, cs.Today()); why != nil {
		return in, why
	}
	body, why := dossier.Correcting(root, in, func(who dossier.Applicant) (id directory.AccountID) {
		id, err = cs.Links.AccountOf(who)
		return id
	})
	if why != nil {
		return in, why
	}
	p, known := cs.Catalogue.Procedure(root.Procedure, root.ProcVersion)
	switch {
	case err != nil:
		return in, err
	case !party.KeepsPersons(root, body.Now.Answers):
		return in, dossier.OtherPerson()
	case !known:
		return in, directory.Errorf("correct", directory.NotFound, "the catalogue here lacks the dossier's procedure")
	}

	listed := terms.Adjust(p, root.Submission.Filer, root.Case)
	if why := checkPapers(listed, body.Was.Papers, body.Now.Papers); why != nil {
		return in, why
	}
	return body, cs.checkAnswers(p, root.Submission, body.Now.Answers)
}

// checkPeople judges only what was changed: a dossier that was moved in may lack what a counter asks for.
func checkPeople(was, now dossier.Details, today directory.Date) *dossier.Rule {
	right := now.Authority
	switch {
	case now.Applicant.Name == "":
		return label.Refusal(RulePerson, "counter.no_name")
	case now.Filer.Name == "" && (right != dossier.Authority{} || now.Filer != dossier.Applicant{}):
		return label.Refusal(RulePerson, "rectify.no_filer")
	case now.Filer.Name != "" && right.Kind == 0:
		return label.Refusal(RulePerson, "rectify.no_ground")
	case right == was.Authority:
	case right.Kind == dossier.Related && right.Relation == "":
		return label.Refusal(RulePerson, "counter.no_relation")
	case right.Kind == dossier.Authorised && right.Number == "" && right.Date == "":
		return label.Refusal(RulePerson, "counter.no_authorisation")
	case right.Date > today:
		return label.Refusal(RulePerson, "rectify.future")
	}
	return nil
}

// checkPapers refuses a paper of another procedure, and one that is counted twice.
func checkPapers(p directory.Procedure, was, now []dossier.Handed) *dossier.Rule {
	for i, h := range now {
		same := func(o dossier.Handed) bool { return o.Requirement == h.Requirement }
		listed := slices.ContainsFunc(p.Requirements, func(r directory.Requirement) bool { return r.ID == h.Requirement })
		if h.Requirement != "" && !slices.Contains(was, h) && (!listed || slices.ContainsFunc(now[:i], same)) {
			return label.Refusal(RulePapers, "rectify.bad_paper")
		}
	}
	return nil
}

func (cs *Corrections) checkAnswers(p directory.Procedure, s dossier.Submission, answers []byte) error {
	if len(answers) == 0 || bytes.Equal(answers, s.Answers) {
		return nil
	}
	f, err := cs.FormOf(p)
	if err != nil {
		return err
	}
	problems, err := Problems(f, Filing{Day: env.Millis(s.At), Channel: s.Channel(), Answers: s.Answers}, answers)
	if len(problems) > 0 {
		return &dossier.Rule{Code: RuleAnswers, Message: problems[0].Message}
	}
	return err
}
