package web

import (
	"bytes"
	"cmp"
	"errors"
	"net/http"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/internal/outgoing"
	"motcua/node/ledger"
	"motcua/node/page"
	"motcua/node/proposal"
	"motcua/node/signer"
	"motcua/node/text"
	"motcua/node/view"
)

// proposalPages are those on which a result is drafted, proposed, and read by the signatory.
type proposalPages struct {
	drafts       *proposal.Drafts
	queue        *proposal.Queue
	made         *madeFiles
	trails       *trails
	dossierPages *dossierPages
}

const (
	signingPath   = "/desk/signing"
	templatesPath = "/desk/templates"
)

// proposalCall is a request about the proposal of one dossier.
type proposalCall struct {
	*call
	*proposalPages
	actor directory.Account
	shown view.Dossier
	item  proposal.Item
}

func (h *proposalPages) about(do func(*proposalCall) error) func(*call, directory.Account) error {
	return func(c *call, a directory.Account) (err error) {
		x := &proposalCall{call: c, proposalPages: h, actor: a}
		if x.shown, err = h.dossierPages.load(c, a); err == nil {
			x.item, err = h.queue.Item(a, x.shown.Chain)
		}
		if err != nil {
			c.drain()
			return err
		}
		return do(x)
	}
}

// withButton adds drafting or reading the proposal to the buttons of a dossier. It leads once there is a draft.
func (h *proposalPages) withButton(c *call, a directory.Account, v view.Dossier, acts []page.Act) []page.Act {
	if v.Next == nil || v.Forward.Code != "" {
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
	button := page.Act{Label: c.l.T("proposal.draft"), URL: c.base() + proposalPath(k)}
	if k.Origin.Entered() {
		button.Label = c.l.T("origin.propose")
	}
	if k.Signable() {
		button.Label = c.l.T("proposal.review")
	}
	if stage == proposal.Missing {
		button.URL = c.base() + deskPath(v) + "/draft"
	} else {
		button.Why = stageTag(c.l, stage).Label
	}
	mayDecide := stage == proposal.Missing && k.WhyNotDecide == nil
	if len(acts) > 0 && (k.Checks > 1 || stepWaits(v) || mayDecide || k.State.Paused() || len(v.Wished) > 0) {
		return slices.Insert(acts, 1, button)
	}
	for i := range acts {
		acts[i].Main = false
	}
	button.Main = stage != proposal.Proposed && stage != proposal.Signed || k.Signable()
	return slices.Insert(acts, 0, button)
}

// stepWaits tells that proposing cannot finish the step at hand: a posting lasts, or another body has to answer.
func stepWaits(v view.Dossier) bool {
	why, _ := allowed(v, act.StepDone)
	waits := []dossier.RuleCode{dossier.RulePosted, dossier.RuleOutside, dossier.RuleWaiting}
	return why != nil && slices.Contains(waits, why.Code)
}

// proposalPath is the page on which the actor of a case goes on with it.
func proposalPath(k *proposal.Case) string {
	s := k.Proposal.Stage
	nothingToSign := s == proposal.Missing || s == proposal.Outdated || s == proposal.Signed
	if k.Signable() || k.WhyNotDecide == nil && nothingToSign {
		return reviewPath(k.State.Chain)
	}
	return "/desk/dossiers/" + k.State.Chain.String() + "/draft"
}

func reviewPath(chain digest.Digest) string { return "/desk/dossiers/" + chain.String() + "/review" }

func stageTag(l text.Lang, s proposal.Stage) page.Tag {
	tone := text.Quiet
	if s == proposal.SentBack || s == proposal.Outdated {
		tone = text.Bad
	}
	return tag(l, "proposal.stage."+string(s), tone)
}

func handWords(l text.Lang, h proposal.Hand) string {
	return h.Name + ", " + l.Time(time.UnixMilli(h.At))
}

func proposalWarnings(l text.Lang, p proposal.Proposal) (out []string) {
	if p.Stage == proposal.SentBack {
		out = append(out, handWords(l, p.BackBy)+": "+p.BackFor)
	}
	for _, d := range p.Doubts {
		out = append(out, l.T("proposal.doubt."+string(d)))
	}
	return out
}

// proposalFault words what a person can mend; any other error stays one.
func proposalFault(c *call, err error) ([]page.Problem, error) {
	if err == nil {
		return nil, nil
	}
	if faults, _ := fieldFaults(c, err); faults != nil {
		return faults, nil
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		control := map[dossier.RuleCode]string{outgoing.RuleNumber: "number"}[rule.Code]
		return []page.Problem{{Field: control, Text: c.in(rule.Message)}}, nil
	}
	if why, ok := errors.AsType[signer.Refusal](err); ok {
		return []page.Problem{{Field: pinControl, Text: c.l.T("signer." + string(why))}}, nil
	}
	if _, lost := errors.AsType[*ledger.FileLost](err); lost {
		return []page.Problem{{Text: c.l.T("papers.lost")}}, nil
	}
	if directory.CodeOf(err) == directory.Conflict {
		return proposalFault(c, proposal.ErrChanged)
	}
	fault, err := c.fileFault(err, proposal.MaxFile)
	return []page.Problem{{Field: "file", Text: fault}}, err
}

// maxDrawn bounds the pages of a draft that are part of the page. A longer one is left to the browser's PDF viewer.
const maxDrawn = 6

// showBeside shows a page between the draft and the papers. The draft is shown as by would sign it, and seen is
// the address of that PDF; "" shows none.
func (x *proposalCall) showBeside(out page.Proposal, by proposal.Signatory, seen string, faults []page.Problem) error {
	p := x.item.Proposal
	out.Form, out.Bar = page.Form{Once: newOnce(), Problems: faults}, dossierBar(x.call, x.shown)
	out.Stage, out.Warnings, out.Groups = stageTag(x.l, p.Stage), proposalWarnings(x.l, p), x.dossierPages.groups(x.call, x.shown)
	out.Warnings = append(out.Warnings, draftCorrections(x.call, x.item.Case)...)
	switch {
	case x.putOrigin(&out):
	case !p.HasDocument() || seen == "":
		out.NoDraft = x.l.T("proposal.no_draft")
	default:
		pages, err := x.drafts.Drawings(x.r.Context(), x.actor, x.item.Case, by)
		if len(pages) <= maxDrawn {
			out.Pages = pages
		}
		unprintable, err := proposalFault(x.call, err)
		if err != nil {
			return err
		}
		if out.PDF, out.Source = seen, x.url("/draft/source"); unprintable != nil {
			out.PDF, out.NoDraft = "", unprintable[0].Text
		}
	}
	viewPapers(x.call, x.shown)
	out.Liaison = liaisonOf(x.call, x.shown)
	x.embeds, x.inlinePictures = out.Pages == nil, out.Pages != nil
	return x.show(out)
}

func (x *proposalCall) url(below string) string { return x.base() + deskPath(x.shown) + below }

// seenURL is the address of a draft as a signatory would sign it. It never shows another version.
func seenURL(c *call, choice proposal.Choice) string {
	return c.base() + "/desk/dossiers/" + choice.Chain.String() + "/draft/pdf?seen=" + choice.Seen.String()
}

func (x *proposalCall) pdf() error {
	ctx, by := x.r.Context(), proposal.Signatory{Day: x.date()}
	if seen := x.r.URL.Query().Get("seen"); seen != "" {
		if by = x.queue.Signatory(ctx, x.actor); x.item.Choice(by).Seen.String() != seen {
			return x.refuse(proposal.ErrChanged)
		}
	}
	b, err := x.drafts.PDF(ctx, x.actor, x.item.Case, by)
	if err != nil {
		return x.refuse(err)
	}
	return showBytes(x.call, blob.PDF, b)
}

func (x *proposalCall) source() error {
	name, b, err := x.drafts.Source(x.r.Context(), x.actor, x.item.Case)
	if err != nil {
		return x.refuse(err)
	}
	if bytes.HasPrefix(b, []byte("PK")) {
		return x.made.send(x.call, name, blob.DOCX, b)
	}
	return x.made.send(x.call, name, blob.PDF, b)
}

func (x *proposalCall) refuse(err error) error {
	faults, err := proposalFault(x.call, err)
	return cmp.Or(err, error(&stop{http.StatusConflict, page.BrokenRule(x.l, faults[0].Text)}))
}
