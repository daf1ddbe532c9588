package approval

import (
	"cmp"
	"context"
	_ "embed"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/warnings"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/docx"
	"motcua/node/document/letterhead"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/letter"
	"motcua/node/result"
	"motcua/node/result/outgoing"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
)

// The notice of a rejection has the layout of Decree 30/2020, annex I. It serves every kind of result.
var (
	//go:embed refusal/document.xml
	noticeDocument string
	//go:embed refusal/styles.xml
	noticeStyles string
)

// notice is the draft of a rejection: the file that was uploaded for it, or else one made from its reason.
func (ds *Drafts) notice(ctx context.Context, c *Case) (name string, b []byte, err error) {
	if p := c.Proposal; p.Source == FromNotice && p.Stage != Outdated {
		b, err = ds.Templates.read(ctx, p.File)
		return p.File.Name, b, err
	}
	if b, err = docx.Pack(noticeDocument, noticeStyles); err == nil {
		b, err = ds.fillNotice(ctx, c, b)
	}
	return "thong-bao-" + c.Root.Code + ".docx", b, err
}

func (ds *Drafts) fillNotice(ctx context.Context, c *Case, b []byte) ([]byte, error) {
	values := valuesOf(ds.noticeFields(c))
	err := withFilled(ctx, ds.Templates, b, nil, values, func(f *docx.File, _ []string) (err error) {
		b, err = f.Bytes()
		return err
	})
	return b, err
}

func (ds *Drafts) noticeFields(c *Case) (out []Field) {
	vi, p, root := i18n.VI, c.Plan.Procedure, c.Root
	head, who := ds.Templates.head(), root.Submission.Applicant
	above, issuer := letterhead.Letterhead(head.Name, head.Above)
	person := []string{who.Name}
	if who.Identity != "" {
		person[0] = vi.T("refusal.person", who.Name, vi.Identity(who.Identity))
	}
	if who.Address != "" {
		person = append(person, vi.T("refusal.address", resulttemplate.InAddresses(who.Address)))
	}
	subject := p.Name.VI
	if matter := party.About(root.Submission).Beside(); matter != "" {
		subject += ": " + matter
	}
	about := vi.T("refusal.text", root.Code, strings.Join(person, ", "), vi.Date(time.UnixMilli(root.AcceptedAt())),
		subject, head.Name)
	for _, f := range [][2]string{
		{"cơ quan chủ quản", above}, {"địa danh", i18n.Upper(head.Place)},
		{"cơ quan ban hành", issuer},
		{"họ tên", who.Name}, {"mã hồ sơ", root.Code}, {"căn cứ", ds.legalBasis(c)}, {"hồ sơ", about},
		{"lý do", cmp.Or(c.Proposal.Reason, blank)}, {"khiếu nại", ds.rightToComplain(head)},
	} {
		out = append(out, Field{Name: f[0], Value: f[1]})
	}
	return out
}

// legalBasis cites the laws of a case, one a line.
func (ds *Drafts) legalBasis(c *Case) string {
	laws := c.document.Bases
	if laws == nil {
		laws = withoutCirculars(c.Plan.Procedure.LegalBasis)
	}
	return ds.Templates.cite(laws)
}

// withoutCirculars shortens the catalogue's list, which names every circular on forms and fees and would fill a page.
// A procedure that rests on circulars alone keeps them.
func withoutCirculars(laws []string) []string {
	higher := slices.DeleteFunc(slices.Clone(laws), func(law string) bool { return strings.Contains(law, "/TT-") })
	if len(higher) == 0 {
		return laws
	}
	return higher
}

func (ts *Templates) cite(laws []string) string {
	basis := ts.documents().Cite(laws, ts.Today())
	for i, law := range basis {
		basis[i] = i18n.VI.T("proposal.basis", withKind(law))
	}
	return strings.Join(basis, "\n")
}

// withKind puts its kind before a law that the catalogue names by its number alone.
func withKind(law string) string {
	switch {
	case strings.IndexFunc(law, unicode.IsDigit) != 0:
		return law
	case strings.Contains(law, "/NĐ-"):
		return i18n.VI.T("refusal.decree", law)
	case strings.Contains(law, "/TT-"):
		return i18n.VI.T("refusal.circular", law)
	}
	return i18n.VI.T("refusal.law", law)
}

// rightToComplain is in the words of the forms in force.
func (ds *Drafts) rightToComplain(head letter.Head) string {
	forms, _ := printtemplate.On(ds.Catalogue, ds.Today()) // whole in any case
	forms.Forms = map[letter.Kind]printtemplate.Form{letter.Reject: {Subtitle: "{complaint}"}}
	return forms.Fill(letter.Reject, head, ds.Now(), nil, nil).Subtitle
}

// saveRejection is [Drafts.Save] for a rejection. What was drafted for an approval stays, unless a file replaces it.
func (ds *Drafts) saveRejection(ctx context.Context, actor directory.Account, c *Case, e Edit) (string, error) {
	if e.Propose && e.Reason == "" {
		return "", form.Wrong("reason", "proposal.need_reason")
	}
	next := c.rejected(e.Reason, e.Number)
	p := &next.Proposal
	p.Note, p.Title, p.Text, p.Typed = e.Note, cmp.Or(e.Title, p.Title), e.Text, e.Typed
	if e.File != nil {
		if err := ds.takeNotice(ctx, next, e); err != nil {
			return "", err
		}
	}
	if e.Propose || p.Source == FromNotice {
		if err := ds.proofreadNotice(ctx, next); err != nil {
			return "", err
		}
	}
	if e.Propose {
		if err := ds.checkNumber(ctx, actor, next, *p); err != nil {
			return "", err
		}
	}
	return ds.commit(ctx, actor, c, *p, e)
}

// rejected is the case with a rejection as its proposal. A notice that was uploaded holds as long as its reason does.
// A number that was typed for another kind of document is left out.
func (c *Case) rejected(reason, number string) *Case {
	next := *c
	p := &next.Proposal
	if p.Source == FromNotice && (p.Reason != reason || p.Stage == Outdated) {
		p.Source, p.File = FromTemplate, dossier.Attachment{}
	}
	if p.Source == FromRegister {
		p.Source = FromTemplate
	}
	if outgoing.PlaceOf(number, result.RefusalTitle(), c.office).Kind != outgoing.Notice {
		number = ""
	}
	if p.Outcome, p.Reason, p.Number, p.Doubts = dossier.Rejected, reason, number, nil; p.Stage == Outdated {
		p.Stage, p.File, p.Own = Drafted, dossier.Attachment{}, false
	}
	return &next
}

func (ds *Drafts) takeNotice(ctx context.Context, c *Case, e Edit) error {
	b, err := readUpload(*e.File)
	if err == nil && !isPDF(b) {
		b, err = ds.fillNotice(ctx, c, b)
	}
	if err != nil {
		return err
	}
	p := &c.Proposal
	p.Source, p.Own = FromNotice, false
	p.File, err = ds.Templates.seal(ctx, e.File.Name, b)
	return err
}

// proofreadNotice prints the notice as it would be signed, and notes the doubts in the proposal.
func (ds *Drafts) proofreadNotice(ctx context.Context, c *Case) error {
	p := &c.Proposal
	_, b, err := ds.notice(ctx, c)
	if err == nil {
		p.Doubts, err = ds.Templates.proofread(ctx, b, c.Root, p.Number)
	}
	if p.Source != FromNotice {
		return atField("reason", err)
	}
	return err
}

// Rejection is what a signatory says who rejects without a proposal.
type Rejection struct{ Reason, Number, PIN string }

// rejecting loads the case of a signatory's own rejection.
func (q *Queue) rejecting(actor directory.Account, chain digest.Digest, r Rejection) (*Case, error) {
	c, err := q.Drafts.Case(actor, chain)
	if err != nil {
		return nil, err
	}
	if c.IsMemo() {
		return nil, ErrNoDecision
	}
	in := dossier.Decision{Outcome: dossier.Rejected, Reason: r.Reason}
	if _, err := dossier.Decide(c.State, c.Plan, q.Drafts.actAt(actor, c.Held), in); err != nil {
		return nil, err
	}
	c.Proposal.Stage = Outdated // it takes nothing from a specialist's draft
	c = c.rejected(r.Reason, r.Number)
	p := &c.Proposal
	p.Stage, p.By, p.Length, p.Note = Proposed, q.Drafts.Templates.hand(actor), len(c.Chain), ""
	p.Corrections = len(c.Root.Corrections)
	return c, nil
}

// NoticePDF shows the notice that [Queue.Reject] would sign, and records the look.
func (q *Queue) NoticePDF(
	ctx context.Context, actor directory.Account, chain digest.Digest, r Rejection,
) ([]byte, error) {
	c, err := q.rejecting(actor, chain, r)
	if err != nil {
		return nil, err
	}
	return q.Drafts.PDF(ctx, actor, c, q.Signatory(ctx, actor))
}

// Reject signs a rejection that nobody has proposed, with its notice. Without the PIN of a key at the node, the
// notice is to be signed by hand. The same token has no second effect.
func (q *Queue) Reject(
	ctx context.Context, actor directory.Account, chain digest.Digest, r Rejection, token string,
) (Done, error) {
	token = ledger.ActToken(action.Of(action.Decided).Name, token)
	answer, err := q.inTurn(ctx, token, func() (string, error) {
		c, err := q.rejecting(actor, chain, r)
		if err == nil {
			err = warnings.RequireStep(ctx, c.Held)
		}
		if err == nil {
			err = q.Drafts.proofreadNotice(ctx, c)
		}
		if err != nil {
			return "", err
		}
		b, err := q.newBatch(ctx, actor, r.PIN)
		if err != nil {
			return "", err
		}
		if r.PIN == "" && b.by.Place == signing.AtNode {
			b.by.Refusal = signer.ErrNoKey
		}
		return b.sign(ctx, c, token)
	})
	return doneOf(chain, answer), err
}

// atField moves the problems of an error to another field. Other errors stay as they are.
func atField(field string, err error) error {
	problems, ok := errors.AsType[form.Problems](err)
	if !ok {
		return err
	}

	moved := slices.Clone(problems)
	for i := range moved {
		moved[i].Field = field
	}
	return moved
}
