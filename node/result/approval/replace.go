package approval

import (
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/correction/replacement"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/status"
	"motcua/node/store/env"
)

// Replacements follows outdated results, and the replacements that wait to be collected.
func (ds *Drafts) Replacements() replacement.Service {
	return replacement.Service{Env: ds.Env, Ledger: ds.Ledger, Rights: ds.Rights, Acts: ds.Acts, Post: ds.Post}
}

// replaced is the result in whose place the document of a case is given.
type replaced struct {
	dossier.Issue
	sentence    string // that names it in its replacement
	why         string
	needsNumber bool // a records clerk gives the office's numbers
	laterStep   bool // the stored proposal is that of another step, and stays
}

func (r *replaced) take(in Direct) error {
	r.why = strings.TrimSpace(env.Visible(in.Why))
	if r.why == "" {
		return form.Wrong("reason", "replacement.need_reason")
	}
	if r.needsNumber && in.Number == "" {
		return form.Wrong("number", "direct.need_clerk")
	}
	return nil
}

// replacing loads the case of the decision that gave a file.
func (ds *Drafts) replacing(actor directory.Account, chain, file digest.Digest) (*Case, error) {
	h, err := ds.load(actor, chain)
	if err != nil {
		return nil, err
	}
	old, _ := dossier.IssueOf(h.State.Issues, file)
	decided, found := decisionOf(h.Chain, old)
	i := status.StepIndex(h.Plan.Procedure.Route, old.Step)
	if !found || i < 0 {
		return nil, ErrNoDecision
	}
	c := &Case{Held: h, replaces: &replaced{Issue: old}}
	c.setDecision(i)
	if err := ds.readProposal(c); err != nil {
		return nil, err
	}
	p := &c.Proposal
	if p.Step != old.Step {
		c.replaces.laterStep = p.Step != ""
		*p = Proposal{Version: p.Version, Step: old.Step}
	}
	if p.Outcome != decided.Outcome || p.Stage != Outdated { // else it has the reason of the last replacement
		p.Outcome, p.Reason = decided.Outcome, decided.Reason
	}
	if err := errors.Join(ds.judgeOrigin(c), c.readNumbering(ds)); err != nil {
		return nil, err
	}
	c.replaces.sentence, err = ds.replacementSentence(h, old)
	if err != nil {
		return nil, err
	}
	c.replaces.needsNumber = c.clerks
	c.clerks = false
	_, c.WhyNotDecide = ds.correction(actor, c, "-", old.Files)
	return c, nil
}

// decisionOf finds the decision that gave a result, or the first of those that it has replaced.
func decisionOf(chain []dossier.Signed, is dossier.Issue) (dossier.Decided, bool) {
	for _, e := range slices.Backward(chain) {
		if e.Event.Kind != action.Decided || e.Event.Seq > is.Seq {
			continue
		}
		if d, err := dossier.BodyOf[dossier.Decided](e.Event); err == nil && d.Step == is.Step {
			return d, true
		}
	}
	return dossier.Decided{}, false
}

// correction is the event that replaces the result of a case.
func (ds *Drafts) correction(
	actor directory.Account, c *Case, why string, files []dossier.Attachment,
) (dossier.Event, error) {
	if c.State.Ended() && ds.HasClosed() {
		return dossier.Event{}, form.Wrong("", "replacement.denied")
	}
	by := ds.Rights.ActOn(actor, account.WorksFor(action.Corrected, c.Plan, c.State)...)
	in := dossier.Decision{Reason: why, Results: files}
	return dossier.Amend(action.Corrected, c.State, c.Plan, by, c.replaces.Files[0].Blob, in)
}

// event decides a case, or replaces its result.
func (ds *Drafts) event(d decision, in dossier.Decision) (dossier.Event, error) {
	if d.replaces != nil {
		return ds.correction(d.signatory, d.Case, d.replaces.why, in.Results)
	}
	return dossier.Decide(d.State, d.Plan, ds.actAt(d.signatory, d.Held), in)
}
