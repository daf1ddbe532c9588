package result

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/filetype"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result/approval"
	"motcua/node/result/outgoing"
	"motcua/node/signing/signer"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/correction"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/scan"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// proposalPages are those on which a result is drafted, proposed, and read by the signatory.
type proposalPages struct {
	drafts       *approval.Drafts
	queue        *approval.Queue
	made         *site.Downloads
	files        *query.Desk
	trails       *desk.Trails
	dossierPages *desk.DossierPages
}

const (
	SigningPath   = "/desk/signing"
	TemplatesPath = "/desk/templates"
)

// proposalRequest is a request about the proposal of one dossier.
type proposalRequest struct {
	*site.Request
	*proposalPages
	actor directory.Account
	shown query.Dossier
	item  approval.Item
}

func (h *proposalPages) about(do func(*proposalRequest) error) site.DeskHandler {
	return func(c *site.Request, a directory.Account) (err error) {
		x := &proposalRequest{Request: c, proposalPages: h, actor: a}
		if x.shown, err = h.dossierPages.Load(c, a); err == nil {
			x.item, err = h.queue.Item(a, x.shown.Chain)
		}
		if err != nil {
			c.Drain()
			return err
		}
		return do(x)
	}
}

// withButton adds drafting or reading the proposal to the buttons of a dossier. It leads once there is a draft.
func (h *proposalPages) withButton(c *site.Request, a directory.Account, v query.Dossier, acts []ui.Act) []ui.Act {
	if v.Code == "" || v.Status.Ended() {
		return acts
	}
	k, err := h.drafts.Case(a, v.Chain)
	if err != nil || k.WhyNotDraft != nil {
		return acts
	}
	if all, ok := withEntryFirst(c, k, v, acts); ok {
		return all
	}
	stage := k.Proposal.Stage
	button := ui.Act{Label: draftHeading(c.Lang, k), URL: c.Base() + proposalPath(k)}
	if k.AtPen {
		return append(acts, ui.Act{Label: c.Lang.T("memo.draft_again"), URL: button.URL, Rare: true})
	}
	if k.Reviewable() {
		button.Label = c.Lang.T("proposal.head_review")
	}
	if k.Signable() {
		button.Label = c.Lang.T("proposal.review")
	}
	if stage == approval.Missing {
		button.URL = c.DeskURL(v.Chain) + "/draft"
	} else {
		button.Why = caseTag(c.Lang, k).Label
	}
	if optionalMemo(h.drafts, k) {
		return slices.Insert(acts, min(1, len(acts)), button)
	}
	mayDecide := stage == approval.Missing && k.WhyNotDecide == nil && !k.IsMemo() && !k.Proposal.Own
	if len(acts) > 0 && (mayDecide || stepsFirst(k, v)) {
		return slices.Insert(acts, 1, button)
	}
	withActor := k.Signable() || k.Reviewable() && k.AwaitsReview()
	button.Main = stage != approval.Proposed && stage != approval.Signed || withActor
	return desk.Leading(acts, button)
}

// stepsFirst tells whether something else must happen before the result of a case can be proposed or recorded.
func stepsFirst(k *approval.Case, v query.Dossier) bool {
	return k.Checks > 1 || stepWaits(v) || k.State.Paused() || len(v.Wished) > 0
}

// stepWaits tells that proposing cannot finish the step at hand: a posting lasts, or another body has to answer.
func stepWaits(v query.Dossier) bool {
	why, _ := desk.Allowed(v, action.StepDone)
	waits := []dossier.RuleCode{dossier.RulePosted, dossier.RuleOutside, dossier.RuleWaiting, dossier.RuleDuty}
	return why != nil && slices.Contains(waits, why.Code)
}

// proposalPath is the page on which the actor of a case goes on with it.
func proposalPath(k *approval.Case) string {
	s := k.Proposal.Stage
	nothingToSign := s == approval.Missing || s == approval.Outdated || s == approval.Signed
	if k.Signable() || k.Reviewable() || k.WhyNotDecide == nil && nothingToSign && !k.IsMemo() {
		return reviewPath(k.State.Chain)
	}
	return "/desk/dossiers/" + k.State.Chain.String() + "/draft"
}

func reviewPath(chain digest.Digest) string { return "/desk/dossiers/" + chain.String() + "/review" }

func caseTag(l i18n.Lang, k *approval.Case) ui.Tag {
	if k.AtPen {
		return site.Tag(l, "by_hand.pile", i18n.Wait)
	}
	if k.AwaitsReview() {
		return site.Tag(l, "proposal.stage.review", i18n.Quiet)
	}
	return stageTag(l, k.Proposal.Stage)
}

func stageTag(l i18n.Lang, s approval.Stage) ui.Tag {
	tone := i18n.Quiet
	if s == approval.SentBack || s == approval.Outdated {
		tone = i18n.Bad
	}
	return site.Tag(l, "proposal.stage."+string(s), tone)
}

func handWords(l i18n.Lang, h approval.Hand) string {
	return h.Name + ", " + l.Time(time.UnixMilli(h.At))
}

func proposalWarnings(l i18n.Lang, p approval.Proposal) (out []string) {
	if p.Stage == approval.SentBack {
		out = append(out, handWords(l, p.BackBy)+": "+p.BackFor)
	}
	return out
}

// proposalFault words what a person can mend; any other error stays one.
func proposalFault(c *site.Request, err error) ([]ui.Problem, error) {
	if err == nil {
		return nil, nil
	}
	if faults, _ := site.FieldFaults(c, err); faults != nil {
		return faults, nil
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		control := map[dossier.RuleCode]string{outgoing.RuleNumber: "number"}[rule.Code]
		return []ui.Problem{{Field: control, Text: c.In(rule.Message)}}, nil
	}
	if why, ok := errors.AsType[signer.Refusal](err); ok {
		return ui.FaultAt(c.Lang, site.PINControl, "signer."+string(why)), nil
	}
	if _, lost := errors.AsType[*ledger.FileLost](err); lost {
		return ui.FaultAt(c.Lang, "", "papers.lost"), nil
	}
	if directory.CodeOf(err) == directory.Conflict {
		return proposalFault(c, approval.ErrChanged)
	}
	fault, err := c.FileFault(err, approval.MaxFile)
	return []ui.Problem{{Field: "file", Text: fault}}, err
}

// maxDrawn bounds the pages of a draft that are part of the page. A longer one is left to the browser's PDF viewer.
const maxDrawn = 6

// drawOther draws what a case would give with the other outcome.
func drawOther(
	c *site.Request, ds *approval.Drafts, a directory.Account, k *approval.Case, by approval.Signatory,
) *otherPaper {
	other := *k
	p, out := &other.Proposal, &otherPaper{Outcome: "rejected"}
	p.Outcome, p.Stage, p.Number = dossier.Rejected, approval.Outdated, "" // so it is made afresh
	if k.Proposal.Outcome == dossier.Rejected {
		p.Outcome, out.Outcome = dossier.Approved, "approved"
	}

	out.Pages, _ = ds.Drawings(c.R.Context(), a, &other, by) // saving says what is wrong with it
	return out
}

// showBeside shows a page with its draft, beside the dossier. The draft is shown as by would sign it, and seen is
// the address of that PDF; "" shows none.
func (x *proposalRequest) showBeside(out Proposal, by approval.Signatory, seen string, faults []ui.Problem) error {
	p := x.item.Proposal
	out.Form, out.Bar = site.NewForm(faults...), desk.DossierBar(x.Request, x.shown)
	out.Stage, out.Warnings = caseTag(x.Lang, x.item.Case), proposalWarnings(x.Lang, p)
	out.Warnings = append(out.Warnings, correction.DraftCorrections(x.Request, x.item.Case)...)
	out.Memos = memoLinks(x.Request, x.drafts, x.item.Case)
	switch {
	case x.putOrigin(&out):
	case !p.HasDocument() || seen == "":
		out.NoDraft = x.Lang.T("proposal.no_draft")
	default:
		pages, err := x.drafts.Drawings(x.R.Context(), x.actor, x.item.Case, by)
		if len(pages) <= maxDrawn {
			out.Pages = pages
		}
		unprintable, err := proposalFault(x.Request, err)
		if err != nil {
			return err
		}
		if out.PDF, out.Source = seen, x.url("/draft/source"); unprintable != nil {
			out.PDF, out.NoDraft = "", unprintable[0].Text
		}
	}
	if draft := x.item.Case.Proposal.File; x.Unscanned(draft.Blob) {
		out.Warnings = append(out.Warnings, x.MarkUnscanned(draft.Blob, draft.Name))
	}
	x.Embeds, x.InlinePictures = out.Pages == nil, true
	return x.dossierPages.ShowBeside(x.Request, x.actor, x.shown, desk.FormTab, out)
}

func (x *proposalRequest) url(below string) string {
	return x.DeskURL(x.shown.Chain) + below
}

// seenURL is the address of a draft as a signatory would sign it. It never shows another version.
func seenURL(c *site.Request, choice approval.Choice) string {
	return c.DeskURL(choice.Chain) + "/draft/pdf?seen=" + choice.Seen.String()
}

func (x *proposalRequest) pdf() error {
	ctx, by := x.R.Context(), approval.Signatory{Day: x.Date()}
	if seen := x.Param("seen"); seen != "" {
		if by = x.queue.Signatory(ctx, x.actor); x.item.Choice(by).Seen.String() != seen {
			return x.refuse(approval.ErrChanged)
		}
	}

	x.presetRefusal()
	b, err := x.drafts.PDF(ctx, x.actor, x.item.Case, by)
	if err != nil {
		return x.refuse(err)
	}
	return scan.ShowBytes(x.Request, blob.PDF, b)
}

func (x *proposalRequest) source() error {
	x.presetRefusal()
	name, b, err := x.drafts.Source(x.R.Context(), x.actor, x.item.Case)
	if err != nil {
		return x.refuse(err)
	}

	name = x.MarkUnscanned(x.item.Case.Proposal.File.Blob, name)
	if filetype.IsZIP(b) {
		return x.made.Send(x.Request, name, blob.DOCX, b)
	}
	return x.made.Send(x.Request, name, blob.PDF, b)
}

func (x *proposalRequest) refuse(err error) error {
	faults, err := proposalFault(x.Request, err)
	return cmp.Or(err, site.BrokenRule(x.Lang, http.StatusConflict, faults[0].Text))
}
