package approval

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/casework/team"
	"motcua/node/casework/warnings"
	"motcua/node/casework/warnings/personfact"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/label"
	"motcua/node/result"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication/job"
)

// Drafts is the specialist's side. It is safe for concurrent use.
type Drafts struct {
	*env.Env
	Ledger    *ledger.Ledger
	Looks     *ledger.Looks
	Rights    *account.Rights
	Team      *team.Team
	Templates *Templates
	Outgoing  *outgoing.Register
	Persons   *personfact.Finder
	Issuer    *result.Issuer
	Acts      interface {
		Add(context.Context, *ledger.Batch, dossier.Event) error
	}
	Memos interface {
		Send(context.Context, *ledger.Batch, dossier.Act, dossier.Memo) error
	}
	Post interface {
		Commit(context.Context, ledger.Change) (string, error)
	}

	unindexed job.Signal // wakes the job that indexes persons
}

// Edit is a change of a proposal.
type Edit struct {
	Content
	Version uint64       // that the actor has changed
	File    *blob.Upload // a DOCX or PDF that becomes the draft; nil for none
	Propose bool         // else it is kept, and leaves the signatory's queue
	Checks  int          // [Case.Checks] as the actor saw it
	Token   string       // the same token has no second effect
	Memo    *MemoEdit    // nil for a decision
}

// Save keeps a draft, or proposes it. A proposal also finishes the check before the decision, if that is the step at
// hand. What the actor can mend is [motcua/node/dossier/form.Problems].
func (ds *Drafts) Save(ctx context.Context, actor directory.Account, chain digest.Digest, e Edit) error {
	e.Token = ledger.ActToken("draft", e.Token)
	_, err := ds.Ledger.OnlyOnce(e.Token, func() (string, error) {
		c, err := ds.Case(actor, chain)
		if err != nil {
			return "", err
		}
		if err := cmp.Or(c.WhyNotDraft, c.whyNotChange()); err != nil {
			return "", err
		}
		defer ds.indexDraft(ctx, c.Row)

		if err := ds.editMemo(ctx, c, &e); err != nil {
			return "", err
		}
		if err := e.fits(c); err != nil {
			return "", err
		}
		if e.Outcome == dossier.Rejected {
			return ds.saveRejection(ctx, actor, c, e)
		}
		if err := cmp.Or(ds.checkOrigin(ctx, c, &e), e.check(c)); err != nil {
			return "", err
		}
		p, err := ds.edited(ctx, c, e)
		if err == nil && e.Propose {
			err = ds.checkNumber(ctx, actor, c, p)
		}
		if err != nil {
			return "", err
		}
		return ds.commit(ctx, actor, c, p, e)
	})
	return err
}

// fits refuses an edit of any outcome that is stale, too long, or proposed too early.
func (e *Edit) fits(c *Case) error {
	switch {
	case e.Version != c.Proposal.Version, e.Propose && e.Checks < c.Checks:
		return form.Wrong("", "proposal.other_saved")
	case len(e.Typed) > maxTyped:
		return form.Wrong("", "draft_field.too_long")
	case e.Propose && c.Checks > 1:
		return form.Wrong("", "proposal.checks_left")
	}
	return nil
}

func (e *Edit) check(c *Case) error {
	if e.File != nil {
		e.Source = FromFile
	}
	switch {
	case e.Outcome != dossier.Approved:
		return form.Wrong("outcome", "fault.outcome")
	case e.Source == FromFile && (e.File != nil || c.Proposal.Own), e.Source == NoDraft && !c.Final:
	case e.Source == FromRegister:
	case e.Source != FromTemplate:
		return form.Wrong("file", "proposal.need_file")
	}
	if e.Propose && e.HasDraft() && e.Title == "" {
		return form.Wrong("title", "proposal.need_title")
	}
	return nil
}

// edited is the proposal with the content and file of an edit.
func (ds *Drafts) edited(ctx context.Context, c *Case, e Edit) (Proposal, error) {
	p := c.Proposal
	p.Content, p.Doubts = e.Content, nil
	if p.Outcome == dossier.Approved {
		p.Reason = "" // that of a rejection which was proposed before
	}
	if !p.HasDraft() {
		return p, nil
	}
	f := ds.newFiller(c, p.Content)
	name, draft, err := ds.unfilled(ctx, c, p, e.File)
	if err == nil {
		draft, err = ds.fillIn(ctx, draft, f)
	}
	entries := f.entries()
	p.Own, p.Filled = p.Source == FromFile, !slices.ContainsFunc(entries, hasFault)
	switch {
	case err != nil:
	case e.Propose && f.losesText(c, p.Content):
		err = form.Wrong("content", "draft_field.no_place")
	case e.Propose && !p.Filled:
		err = &Unfilled{entries}
	case !p.Filled:
		err = ds.printable(ctx, c, p, draft)
	case e.Propose || p.Own:
		p.Doubts, err = ds.proofread(ctx, c, draft, p.Number)
	}
	if p.Own && e.File == nil && !slices.Contains(p.Doubts, OldValue) && c.uploadIsOld() {
		p.Doubts = append(p.Doubts, OldFile)
	}
	if err == nil {
		p.File, err = ds.Templates.seal(ctx, name, draft)
	}
	return p, err
}

func (ds *Drafts) proofread(ctx context.Context, c *Case, draft []byte, number string) ([]Doubt, error) {
	doubts, err := ds.Templates.proofread(ctx, draft, c.Root, number)
	if err != nil {
		return nil, err
	}
	blanks, err := ds.proofreadBlanks(ctx, c, draft, nil)
	return append(doubts, blanks...), err
}

// printable refuses an upload with unfilled fields that could not be printed once they are filled.
func (ds *Drafts) printable(ctx context.Context, c *Case, p Proposal, draft []byte) error {
	if !p.Own {
		return nil
	}
	_, err := ds.Templates.print(ctx, draft, ds.newMarker(c, p.Content), ds.Templates.trialValues(p.Number))
	return err
}

// unfilled is what the dossier's data are filled into: an upload, the file that was uploaded before, or the template.
func (ds *Drafts) unfilled(
	ctx context.Context, c *Case, p Proposal, u *blob.Upload,
) (name string, b []byte, err error) {
	switch {
	case u != nil:
		name = u.Name
		b, err = readUpload(*u)
	case p.Source == FromFile:
		name = p.File.Name
		b, err = ds.Templates.read(ctx, p.File)
	case c.IsMemo():
		name = "van-ban-" + c.Root.Code + ".docx"
		b, err = memoTemplate(c)
	case ds.templateFault(c, p.Content) != nil:
		err = ds.templateFault(c, p.Content)
	default:
		name = "du-thao-" + c.Root.Code + ".docx"
		facts, typed := ds.facts(c), p.Typed.Values()
		d := c.document.Addressing(facts, typed)
		b, err = ds.Templates.choose(ctx, c.State.Procedure, d, d.Entries(facts, typed), p.Content)
	}
	return name, b, err
}

func (ds *Drafts) commit(ctx context.Context, actor directory.Account, c *Case, p Proposal, e Edit) (string, error) {
	b := &ledger.Batch{Held: c.Held}
	if e.Propose {
		recordWarnings, err := warnings.Follow(ctx, ds.Ledger, c.State.Chain, warnings.Propose)
		if err != nil {
			return "", err
		}
		b.Change.Also(recordWarnings)
	}
	if e.Propose && c.Checks > 0 {
		done, err := dossier.Record(action.StepDone, c.State, c.Plan, ds.actAt(actor, c.Held), "")
		if err == nil {
			err = ds.Acts.Add(ctx, b, done)
		}
		if b.Root = c.Root; err != nil {
			return "", err
		}
	}
	p.By, p.Length, p.Papers = ds.Templates.hand(actor), len(b.Chain), basisOf(b.Held)
	p.Corrections = len(c.Root.Corrections)
	p.Reviewed = c.reviewOf(p.By)
	if e.Propose {
		p.Stage, p.Notes = Proposed, c.Row.Handling.Notes+1
	} else if p.Stage != SentBack {
		p.Stage = Drafted
	}
	b.Change.Token, b.Change.Answer = e.Token, "done"
	b.Change.Also(func(t *store.Tx) error {
		p := p // a transaction may run again
		if e.Propose {
			if err := cmp.Or(claimNumber(t, c, &p, ds.Today()), noteProposal(t, c, p)); err != nil {
				return err
			}
		}
		return put(t, c.State.Chain, p)
	})
	return ds.Post.Commit(ctx, b.Change)
}

// noteProposal keeps who proposed what among the notes of the office, where it outlasts the decision.
func noteProposal(t *store.Tx, c *Case, p Proposal) error {
	said := i18n.VI.T("proposal.noted", i18n.Lower(label.Outcome(i18n.VI, p.Outcome)))
	if c.IsMemo() {
		said = i18n.VI.T("proposal.noted", p.Title+", "+i18n.Lower(c.Conclusion(i18n.VI)))
	}
	return team.Write(t, c.State.Chain, team.Entry{
		At: p.By.At, By: p.By.Account, Text: strings.TrimSpace(said + " " + p.Note),
	})
}

// Source returns the draft as it is edited, DOCX or PDF, and records the look. Before a draft was saved, and once
// it is outdated or was sent back and corrected, it is what saving would give.
func (ds *Drafts) Source(ctx context.Context, actor directory.Account, c *Case) (name string, b []byte, err error) {
	name, b, f, err := ds.source(ctx, actor, c, nil)
	if err == nil {
		b, err = ds.fillIn(ctx, b, f)
	}
	return name, b, err
}

// source returns the draft unfilled, and its filler, nil if it needs none. A marker takes the filler's place.
func (ds *Drafts) source(
	ctx context.Context, actor directory.Account, c *Case, marker *filler,
) (name string, b []byte, _ *filler, err error) {
	if err := ds.Looks.Record(ctx, c.Root.Chain, actor, ds.Looks.AtDesk(ledger.LookFile)); err != nil {
		return "", nil, nil, err
	}
	p := c.Proposal
	if p.Outcome == dossier.Rejected {
		name, b, err = ds.notice(ctx, c)
		return name, b, nil, err
	}
	if p.File.Blob.IsZero() || p.Stage == Outdated || p.Stage == SentBack && p.Corrections < len(c.Root.Corrections) {
		f := marker
		if f == nil {
			f = ds.newFiller(c, p.Content)
		}
		name, b, err = ds.unfilled(ctx, c, p, nil)
		return name, b, f, err
	}
	b, err = ds.Templates.read(ctx, p.File)
	return p.File.Name, b, marker, err
}

// shown is the source as it is printed. A proposed draft is never marked: with a field left it cannot be printed, and
// so it cannot be signed.
func (ds *Drafts) shown(ctx context.Context, actor directory.Account, c *Case) ([]byte, *filler, error) {
	var marker *filler
	if p := c.Proposal; p.Stage != Proposed && p.Stage != Signed {
		marker = ds.newMarker(c, p.Content)
	}
	_, b, f, err := ds.source(ctx, actor, c, marker)
	return b, f, err
}

// PDF returns the draft as somebody would sign it, and records the look.
func (ds *Drafts) PDF(ctx context.Context, actor directory.Account, c *Case, by Signatory) ([]byte, error) {
	b, f, err := ds.shown(ctx, actor, c)
	if err != nil {
		return nil, err
	}
	return ds.Templates.print(ctx, b, f, c.shownValues(ds.Templates.titled(by)))
}

// Drawings is [Drafts.PDF] for the screen. A draft that came as a PDF has none.
func (ds *Drafts) Drawings(
	ctx context.Context, actor directory.Account, c *Case, by Signatory,
) (pages []layout.Drawing, err error) {
	b, f, err := ds.shown(ctx, actor, c)
	if err != nil || isPDF(b) {
		return nil, err
	}
	draw := func(d layout.Document) error { pages, err = d.Drawings(); return err }
	err = ds.Templates.laidOut(ctx, b, f, c.shownValues(ds.Templates.titled(by)), draw)
	return pages, err
}
