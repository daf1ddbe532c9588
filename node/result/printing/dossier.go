package printing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/slip"
	"motcua/node/catalogue/contact"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/layout"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/status"
	"motcua/node/result/registry"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// draft is a sheet before it is worded.
type draft struct {
	name    string // under which it is kept
	kind    letter.Kind
	office  string // in whose name it speaks
	at      time.Time
	formsOf time.Time // the day whose forms it takes, if not that of at
	values  printtemplate.Values
	rows    []printtemplate.Values

	actor  dossier.Actor // of the event that a letter tells of
	signer layout.Sign   // see [Printer.signerOf]

	due, until time.Time // the values of these names, for the stamp
	amount     uint64
	ref        string        // finds the dossier in the published figures; the stamp of its receipt has it
	secretOf   digest.Digest // the dossier whose secret it bears; zero for none
	slipFrom   uint64        // which of its secrets
	toFormer   bool          // it names a person whom a correction has replaced
	inAccount  bool          // its dossier is in an account

	edition string         // of a letter that is given anew; it follows the subtitle
	more    []layout.Block // follow those of the form
}

// Sheet is a sheet about a dossier or submission, for the desk's screen.
func (p *Printer) Sheet(ctx context.Context, actor directory.Account, chain digest.Digest,
	w letter.Which) (layout.Sheet, error) {
	d, err := draftForDesk(ctx, p, actor, chain, w)
	if err != nil {
		return layout.Sheet{}, err
	}
	return p.worded(ctx, d.name, p.wording(d))
}

// Print is the same sheet as PDF.
func (p *Printer) Print(ctx context.Context, actor directory.Account, chain digest.Digest, w letter.Which,
	paper layout.Paper) (File, error) {
	d, err := draftForDesk(ctx, p, actor, chain, w)
	if err != nil {
		return File{}, err
	}
	return printDraft(ctx, p, d, paper)
}

func (p *Printer) print(ctx context.Context, root digest.Digest, w letter.Which, paper layout.Paper) (File, error) {
	d, err := p.draft(root, w)
	if err != nil {
		return File{}, err
	}
	return printDraft(ctx, p, d, paper)
}

func printDraft(ctx context.Context, p *Printer, d draft, paper layout.Paper) (File, error) {
	b, err := p.Keep(ctx, d.name, paper, p.wording(d))
	return File{fileName(d.values["code"], d.kind), b}, err
}

func fileName(code string, k letter.Kind) string { return code + "-" + string(k) + ".pdf" }

// head returns the letterhead of the office in whose name a sheet speaks, and gives the draft its signer.
func (p *Printer) head(d *draft) (head letter.Head, err error) {
	d.signer, err = p.signerOf(*d)
	return letter.HeadAt(directory.OfficeCode(d.office), d.at, contact.Finder(p.Env)), err
}

// wording returns what words a draft, for when no sheet of its name is kept.
func (p *Printer) wording(d draft) func() (layout.Sheet, error) {
	return func() (layout.Sheet, error) {
		head, err := p.head(&d)
		if err != nil {
			return layout.Sheet{}, err
		}
		return p.fill(d, head)
	}
}

// fill fills the form and stamps it. Of the applicant, the stamp gets only values that the form shows.
func (p *Printer) fill(d draft, head letter.Head) (layout.Sheet, error) {
	var node directory.Node
	if p.Nodes != nil {
		node, _ = p.Nodes.Node(head.Code)
	}
	d.values["portal"] = contact.PortalOf(p.Env, node.Portal).Address()

	forms := p.formsFor(d)
	f := forms.Fill(d.kind, head, d.at, d.values, d.rows)
	if i := slices.IndexFunc(forms.Forms[d.kind].Signs, signsForOffice); i >= 0 {
		p.entitle(&f.Signs[i], d, head)
	}
	if !d.secretOf.IsZero() {
		secret, err := slip.Issue(context.Background(), p.Env, d.secretOf, d.slipFrom)
		if err != nil {
			return layout.Sheet{}, err
		}
		f.Blocks = append(f.Blocks, layout.Block{Label: i18n.VI.T("letter.secret"), Text: secret, Bold: true})
	}
	if d.edition != "" {
		f.Subtitle, f.Blocks = strings.TrimSpace(f.Subtitle+" ("+d.edition+")"), append(f.Blocks, d.more...)
	}
	c := signedqr.Claim{
		Kind: string(d.kind), Number: f.Shown["number"], Code: f.Shown["code"], Procedure: f.Shown["procedure_code"],
		Identity: f.Shown["identity"], Name: f.Shown["name"], At: d.at, Amount: d.amount,
	}
	if d.kind == letter.Receipt {
		c.Ref = d.ref
	}
	if f.Shown["until"] != "" {
		c.Due = d.until
	} else if f.Shown["due"] != "" {
		c.Due = d.due
	}
	s, err := signedqr.Put(p.Key(), f.Sheet, c)
	if d.office != string(p.Code) {
		s.Caption += "\n" + i18n.VI.T("sheet.copy", p.officeName(string(p.Code), p.Now()))
	}
	return s, err
}

func (p *Printer) officeName(code string, at time.Time) string {
	return letter.HeadAt(directory.OfficeCode(code), at, p.Directory.Office).Name
}

// tree reads a dossier. A submission that nobody has touched has no events.
func (p *Printer) tree(root digest.Digest) (ledger.Tree, error) {
	d, err := p.Ledger.ReadTree(op, root)
	if directory.CodeOf(err) != directory.NotFound {
		return d, err
	}
	d = ledger.Tree{Root: dossier.State{Chain: root}}
	missing := p.Store.View(func(t *store.Tx) (err error) {
		d.Root.Submission, err = ledger.SubmissionOf(t, root)
		return err
	})
	if errors.Is(missing, store.ErrNotFound) {
		return d, err
	}
	d.Root.Office = d.Root.Submission.Office
	return d, missing
}

func (p *Printer) draft(root digest.Digest, w letter.Which) (draft, error) {
	t, err := p.tree(root)
	if err != nil {
		return draft{}, err
	}
	all := letter.All(t.Chain, t.Kids)
	l, ok := letter.Find(all, w.Kind, w.N)
	holdsFrom := max(t.Root.SlipFrom, dossier.OwnFrom(t.Root.Corrections))
	if ok && l.Kind == letter.Receipt && w.N == 0 && uint64(l.Length) <= holdsFrom {
		l, ok = letter.Find(all, letter.Rectified, 0) // the last receipt names another person
	}
	switch {
	case ok && l.Kind == letter.Rectified:
		return correctedLetter(p, t, all, l)
	case ok:
		return p.letter(t, l)
	}
	switch s := t.Root; {
	case w.N != 0:
	case w.Kind == letter.Control && s.Code != "":
		return p.control(t)
	case w.Kind == letter.Cover && s.Code != "" && HasCover(t.Summary().Code):
		return p.cover(t), nil
	case w.Kind == letter.Withdraw && !s.Ended() && s.DecidedAt == 0: // to be signed before the desk records it
		d := p.about(s, w.Kind, s.Office, p.Now())
		d.name += fmt.Sprintf("blank/%s/%s", p.Today(), s.Code) + correctedName(s)
		delete(d.values, "filer")
		return d, nil
	}
	return draft{}, noSuchSheet()
}

// HasCover tells whether a dossier of this status has a result to hand out.
func HasCover(s dossier.Status) bool { return status.Phase(s).HasResult() }

func (p *Printer) cover(t ledger.Tree) draft {
	s := t.Root
	d := p.about(s, letter.Cover, s.Office, env.Millis(cmp.Or(s.DecidedAt, s.DoneAt)))
	d.values["outcome"], d.values["decided"] = i18n.Upper(label.Outcome(i18n.VI, s.Outcome)), printtemplate.Moment(d.at)
	if s.Outcome == dossier.Approved {
		d.values["result"] = t.Plan.Procedure.Result.VI
	}
	valid := t.ValidResults()
	if len(valid) == 0 && len(t.Issues()) > 0 {
		d.values["outcome"] = signedqr.Recalled.Words(i18n.VI).Label
	}
	var files []byte
	for _, a := range valid {
		item := env.FileName(a.Name, a.MediaType)
		if registry.IsNote(a.Name) { // the applicant signs for the paper
			item = i18n.VI.T("entry.original")
		}
		d.rows = append(d.rows, printtemplate.Values{"item": item})
		files = append(files, a.Plain[:]...)
	}
	if n := s.Choices + s.Reopenings; n > 0 {
		d.name += fmt.Sprintf("%d/", n)
	}
	d.name += digest.Of(files).String() + correctedName(s) // other results get another cover
	return d
}
