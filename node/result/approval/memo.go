package approval

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// A memo is drafted, signed and numbered like an approval. Its own conclusion is in [Proposal.Memo], and its
// [Case.Decision] is the step at which the chain stands when it is issued.

// IsMemo tells that the case leads to a memorandum or a written opinion, and to no decision of this office.
func (c *Case) IsMemo() bool { return c.memo.To != "" }

// findMemo looks for a question to this office, or for another office's decision behind its own checks.
func (ds *Drafts) findMemo(c *Case) error {
	here, route := string(ds.Code), c.Plan.Procedure.Route
	if c.State.Ended() || !c.State.Holds(here) {
		return ErrNoDecision
	}

	c.Final = true
	if c.State.Question != "" {
		_, asker, err := ds.Ledger.RequestHere(c.Root, c.State.Chain)
		c.memo.To = ds.Routes.AddresseeOf(asker, c.Root)
		c.Decision.ID = store.OpinionStep
		return err
	}

	next, left := c.Plan.Next(c.State)
	i := next
	for ; left && c.Plan.Places[i] == here; i++ {
		if ledger.MemoGoesWithReport(ds.Env, c.Held, i) { // the check stays open, or the chain would return by itself
			c.memo = dossier.Memo{To: c.Plan.Places[i+1], Step: ledger.MemoDecision(c.Plan, i+1)}
			c.Decision = route[i]
			c.Checks = i - next
			c.reports = true
			return nil
		}
		left = route[i].Kind == directory.StepCheck && route[i].ID != c.State.Last && i+1 < len(route)
	}
	if !left || ledger.MemoDecision(c.Plan, i) == "" || c.Plan.Places[i-1] != here || c.Plan.Away(c.State, i) {
		return ErrNoDecision
	}

	c.memo = dossier.Memo{To: c.Plan.Places[i], Step: ledger.MemoDecision(c.Plan, i)}
	c.Decision = route[i]
	c.Checks = i - next
	return nil
}

// action is what issuing the proposal does.
func (c *Case) action() action.Kind {
	switch {
	case !c.IsMemo():
		return action.Decided
	case c.memo.Step == "":
		return action.Opined
	case c.reports:
		return action.Reported
	}
	return action.Requested
}

// signedAt are the steps whose signatories sign the proposal.
func (c *Case) signedAt() []directory.Step {
	if c.IsMemo() {
		return c.Plan.Procedure.Route
	}
	return []directory.Step{c.Decision}
}

// signing is the actor with the roles that count for issuing the proposal.
func (ds *Drafts) signing(actor directory.Account, c *Case) dossier.Act {
	if c.IsMemo() {
		return ds.Rights.ActOn(actor, account.WorksFor(action.MemoIssued, c.Plan, c.State)...)
	}
	return ds.actAt(actor, c.Held)
}

var errNotSignatory = &dossier.Rule{Code: dossier.RuleRole, Message: directory.Text{
	VI: "Văn bản này do người ký duyệt ký.", EN: "A signatory signs this document.",
}}

// signed is what the signatures say of the dossier. Without a reference, no check takes a memo for a result.
func (c *Case) signed() result.Case {
	out := result.CaseOf(c.Held)
	if c.IsMemo() {
		out.Ref = ""
	}
	return out
}

func (ds *Drafts) officeName(code string) string { return ds.Ref(code, ds.Today()).Name.VI }

// addMemo adds the events that record a memo and send it.
func (ds *Drafts) addMemo(ctx context.Context, b *ledger.Batch, d decision, document dossier.Attachment) error {
	document.Requirement = dossier.MemoSigned
	if !d.digital {
		document.Requirement = dossier.MemoPrint
	}

	m, by := d.Proposal.Memo, ds.signing(d.signatory, d.Case)
	m.Files = append([]dossier.Attachment{document}, m.Files...)
	m.Opinion.Number = i18n.VI.T("memo.number", d.Proposal.Title, d.numberText(), i18n.VI.Day(d.number.Day()))
	if err := ds.encloseText(ctx, &m); err != nil {
		return err
	}
	e, err := dossier.IssueMemo(b.State, by, m)
	if err != nil {
		return err
	}

	if err := ds.Acts.Add(ctx, b, e); err != nil {
		return err
	}
	if m.IsPrint() && d.Plan.WithoutNode[m.To] == "" && ds.Issuer.SignsCopies(ctx) {
		return nil // see [Drafts.SendMemo]
	}
	return ds.send(ctx, b, d.Case, by, m)
}

func (ds *Drafts) send(ctx context.Context, b *ledger.Batch, c *Case, by dossier.Act, m dossier.Memo) error {
	if c.reports {
		return ds.report(ctx, b, by)
	}
	return ds.Memos.Send(ctx, b, by, m)
}

// report finishes the last check of a child chain, and sends the chain back.
func (ds *Drafts) report(ctx context.Context, b *ledger.Batch, by dossier.Act) error {
	for _, k := range []action.Kind{action.StepDone, action.Reported} {
		e, err := dossier.Record(k, b.State, b.Plan, by, "")
		if err != nil {
			return err
		}
		if err := ds.Acts.Add(ctx, b, e); err != nil {
			return err
		}
	}
	return nil
}

// adoptDraft begins the proposal for a decision with what the last memorandum recommends and encloses. An enclosed
// draft is a whole decision, so it takes the place of the procedure's template.
func (ds *Drafts) adoptDraft(c *Case) error {
	if !c.State.IsChild || c.IsMemo() || c.Plan.Register.Step == c.Decision.ID {
		return nil
	}

	chains, err := ledger.MemoChains(ds.Store, c.Root)
	var last dossier.Memo
	for _, m := range ledger.MemosInForce(chains) {
		if m.Step == c.Decision.ID {
			last = m.Memo
		}
	}

	file := slices.IndexFunc(last.Files, func(a dossier.Attachment) bool { return a.Requirement == dossier.MemoDraft })
	isTyped := func(a dossier.Attachment) bool { return a.Requirement == dossier.MemoTypedDraft }
	if file >= 0 || slices.ContainsFunc(last.Files, isTyped) {
		c.document = resulttemplate.Document{}
	}

	switch p := &c.Proposal; {
	case p.Stage != Missing:
	case last.Opinion.Verdict == dossier.Objects:
		p.Outcome, p.Reason = dossier.Rejected, last.Opinion.Text
	default:
		p.Text = ds.enclosedText(last)
		if file >= 0 {
			p.Source, p.File, p.Own = FromFile, last.Files[file], true
		}
	}
	return err
}

// HasMemoDraft tells whether somebody has begun a memo for the step at hand.
func (ds *Drafts) HasMemoDraft(h ledger.Held) (bool, error) {
	c := &Case{Held: h}
	if ds.findMemo(c) != nil {
		return false, nil
	}

	err := ds.readProposal(c)
	c.judgeProposal()
	return c.Proposal.Stage != Missing, err
}
