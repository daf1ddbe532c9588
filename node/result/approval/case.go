package approval

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Case is a chain of this office with the decision that lies ahead of it, and the proposal for that.
type Case struct {
	ledger.Held
	Proposal Proposal
	Decision directory.Step
	Checks   int    // steps that come before it
	Final    bool   // its approval needs a result
	Result   string // the name of that, where the dossier has several
	Origin   Origin
	AtPen    bool // its memo is issued, and leaves once it is signed by hand
	// WhyNotDraft and WhyNotDecide are what forbids the actor to; nil for nothing.
	WhyNotDraft, WhyNotDecide error

	document resulttemplate.Document // that the decision gives; zero for none
	replaces *replaced               // nil for a decision
	memo     dossier.Memo            // its To and Step; zero for a decision
	reports  bool                    // the memo leaves with the report of its chain
	numbering
	division
}

// ErrNoDecision refuses a dossier that does not come to a decision of this office next.
var ErrNoDecision = &dossier.Rule{Code: dossier.RuleKind, Message: directory.Text{
	VI: "Hồ sơ hiện không chờ quyết định của cơ quan mình. Về trang hồ sơ để xem.",
	EN: "The dossier does not wait for a decision of this office. Open it again to see where it is.",
}}

// Case loads a chain for somebody who may see it. It records no look.
func (ds *Drafts) Case(actor directory.Account, chain digest.Digest) (*Case, error) {
	h, err := ds.load(actor, chain)
	if err != nil {
		return nil, err
	}
	return ds.caseOf(actor, h)
}

func (ds *Drafts) caseOf(actor directory.Account, h ledger.Held) (c *Case, err error) {
	if c = (&Case{Held: h}); !c.findDecision(string(ds.Code)) {
		if err := ds.findMemo(c); err != nil {
			return nil, err
		}
	}
	err = errors.Join(ds.readProposal(c), c.readDivision(ds, actor))
	c.judgeProposal()
	if c.IsMemo() && c.Proposal.Stage == Outdated {
		_, c.AtPen = ds.UnsentMemo(h)
	}
	if err == nil {
		err = ds.adoptDraft(c)
	}
	if err = cmp.Or(err, ds.judgeOrigin(c), ds.Store.View(c.judgeCorrections)); err == nil {
		err = c.readNumbering(ds)
	}
	if !ds.MayDraft(actor, h.Plan.Procedure) {
		c.WhyNotDraft = errNotSpecialist
	}
	if c.IsMemo() && !hasRole(ds.Rights, actor, h.Plan.Procedure, c.signedAt(), directory.Signatory) {
		c.WhyNotDecide = errNotSignatory
	}
	for _, a := range dossier.Allowed(h.State, h.Plan, ds.signing(actor, c)) {
		forbidden := a.Why != nil && !(c.reports && a.Why.Code == dossier.RuleStepsLeft)
		if a.Kind == c.action() && forbidden {
			c.WhyNotDecide = a.Why
		}
	}
	return c, err
}

func (ds *Drafts) load(actor directory.Account, chain digest.Digest) (ledger.Held, error) {
	h, err := ds.Ledger.Load("draft", chain)
	if err != nil {
		return h, err
	}
	return h, ds.Rights.RequireSight("draft", actor, h.State.Procedure, h.State.ProcVersion)
}

// readProposal gives a case its document, and the proposal as it is stored.
func (ds *Drafts) readProposal(c *Case) error {
	c.findDocument(resulttemplate.On(ds.Catalogue, directory.DateOf(time.UnixMilli(c.Root.AcceptedAt()))))
	return ds.Store.View(func(t *store.Tx) (err error) {
		c.Proposal, _, err = proposals.Get(t, c.State.Chain.String())
		return err
	})
}

func (ds *Drafts) actAt(actor directory.Account, h ledger.Held) dossier.Act {
	return ds.Rights.ActOn(actor, account.WorkAt(h.Plan, h.State))
}

var errNotSpecialist = &dossier.Rule{Code: dossier.RuleRole, Message: directory.Text{
	VI: "Việc này do chuyên viên hoặc người ký duyệt của lĩnh vực này làm.",
	EN: "This is for a specialist or signatory of this field of work.",
}}

func hasRole(
	rt *account.Rights, actor directory.Account, p directory.Procedure, at []directory.Step, roles ...directory.Role,
) bool {
	var works []directory.Work
	for _, st := range at {
		works = append(works, directory.Work{Field: p.Field, Procedure: p.Code, Step: st.ID, Kind: st.Kind})
	}
	by := rt.ActOn(actor, works...)
	for _, a := range by.Acting {
		by.Roles = append(by.Roles, a.Role)
	}
	return slices.ContainsFunc(by.Roles, func(r directory.Role) bool { return slices.Contains(roles, r) })
}

func decides(s directory.Step) bool { return s.Kind == directory.StepDecide }

// findDecision looks along the route as long as it stays on this chain and in this office.
func (c *Case) findDecision(office string) bool {
	next, left := c.Plan.Next(c.State)
	route := c.Plan.Procedure.Route
	for i := next; left && c.State.Holds(office) && i < len(route) && c.Plan.Places[i] == office; i++ {
		if decides(route[i]) {
			c.setDecision(i)
			c.Checks = i - next
			return c.Plan.How(i).Outside == ""
		}
		left = route[i].ID != c.State.Last
	}
	return false
}

func (c *Case) setDecision(i int) {
	route := c.Plan.Procedure.Route
	c.Decision, c.Result = route[i], c.Plan.How(i).Result.VI
	c.Final = c.Result != "" || !slices.ContainsFunc(route[i+1:], decides)
}

func (c *Case) findDocument(in resulttemplate.Set) {
	if c.IsMemo() {
		return
	}
	if d, ok := in.For(c.State.Procedure); ok && (d.Step == c.Decision.ID || d.Step == "" && c.Final) {
		c.document = d
	}
}

// InDocument tells whether an entry is a field of the procedure's document.
func (c *Case) InDocument(e resulttemplate.Entry) bool {
	return slices.ContainsFunc(c.document.Fields, func(f resulttemplate.Field) bool { return f.ID == e.ID })
}

// judgeProposal holds the stored proposal against what has happened to the dossier since.
func (c *Case) judgeProposal() {
	p := &c.Proposal
	if p.Step != c.Decision.ID || p.Memo.Step != c.memo.Step {
		*p = Proposal{Version: p.Version, Stage: Missing, Step: c.Decision.ID, Memo: c.memo,
			Outcome: dossier.Approved, Source: FromTemplate, Title: suggestedTitle(c)}
		return
	}
	if p.Memo.To != c.memo.To { // its addressee has closed
		p.Memo.To, p.Stage = c.memo.To, Outdated
	}
	for _, e := range c.Chain[min(p.Length, len(c.Chain)):] {
		k := e.Event.Kind
		outdates := k == action.Supplemented || k == action.CaseCorrected || k == c.action() || k.Undoes()
		if outdates && p.Stage != SentBack {
			p.Stage = Outdated
		}
	}
	if p.Stage == Proposed && p.HasDraft() && p.Source == FromTemplate && p.Text == "" && !p.Filled {
		p.Stage = Outdated // an earlier release has filled it in, and has left fields empty without a word
	}
	if p.Stage == Proposed && p.Papers != basisOf(c.Held) {
		p.Doubts = append(p.Doubts, MoreCame)
	}
	if p.Stage == Proposed && c.Row.Handling.Notes > p.Notes {
		p.Doubts = append(p.Doubts, NoteCame)
	}
}

// basisOf stands for all that a decision rests on: its chain, and the copy of the root.
func basisOf(h ledger.Held) digest.Digest {
	var last, root digest.Digest
	for _, e := range slices.Backward(h.Chain) {
		if dossier.BearsOnDecision(e.Event.Kind) {
			last = e.ID()
			break
		}
	}
	if h.State.IsChild {
		root = h.Root.LastAct()
	}
	return digest.Of(slices.Concat(last[:], root[:]))
}

// Signable tells whether the actor can decide as proposed.
func (c *Case) Signable() bool { return c.Proposal.Stage == Proposed && c.WhyNotDecide == nil }
