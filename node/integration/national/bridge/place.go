package bridge

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/node/base/sorting"
	"motcua/node/casework/inbox"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/integration/national"
	"motcua/node/payment/reconcile"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/replication"
)

// placing is one letter on its way to an office. Its methods fail with a *Stray where the letter is at fault.
type placing struct {
	*Bridge
	national.Letter
	nation *Nation
	fresh  bool   // it is read for the first time
	id     string // of its stray
	// forced is the office that somebody has chosen. A filing then goes without the parts that cannot be taken.
	forced string
	change ledger.Change
	push   *keptPush // nil for a letter of the mailbox
}

// passed has the nation's code of each filing that was passed on or refused, by its submission code.
const passed store.Book[string] = "bridge/passed"

const maxPaper = 20 << 20

var codeForm = lazy.Regexp(`^[0-9A-Za-z][0-9A-Za-z._-]{3,49}$`)

// aliasOf is the submission code of a filing. It follows from the nation's code, so a repeat is known anywhere.
func aliasOf(code string) string {
	d := digest.Of([]byte("motcua national filing v1\n" + code))
	return dossier.SubmissionCode([8]byte(d[:8]))
}

func (p *placing) stray(why Cause, detail string) *Stray {
	id := digest.Of(slices.Concat([]byte(p.Kind+p.Letter.Code+p.Office), p.Body)).String() // the same for a double
	return Stray{
		ID: cmp.Or(p.id, id), Letter: p.Number, Kind: input.Short(p.Kind), Code: input.Short(p.Letter.Code),
		Office: input.Short(p.Office), Since: p.Now().UnixMilli(),
	}.because(why, detail)
}

func (p *placing) read(ctx context.Context) error {
	p.Office = TermsAt(p.Env).ownCode(p.Office)
	if !codeForm().MatchString(p.Letter.Code) {
		return p.stray(BadField, "MaHoSo")
	}
	switch p.Kind {
	case national.KindFiling:
		return readAs(ctx, p, func(ctx context.Context, f nestedFiling) error { return p.filing(ctx, f.flat()) })
	case national.KindWish:
		return readAs(ctx, p, func(ctx context.Context, w nestedWish) error { return p.wish(ctx, w.flat()) })
	case national.KindForeign:
		return readAs(ctx, p, p.foreign)
	case national.KindPayment:
		return readAs(ctx, p, p.payment)
	case kindTax:
		return readAs(ctx, p, p.tax)
	}
	return p.stray(BadField, "LoaiBanTin")
}

func readAs[T any](ctx context.Context, p *placing, pass func(context.Context, T) error) error {
	var body T
	if err := json.Unmarshal(p.Body, &body); err != nil {
		return p.stray(BadField, "NoiDung: "+err.Error())
	}
	return pass(ctx, body)
}

// requireFields names the fields that do not hold.
func requireFields(p *placing, holds map[string]bool) error {
	maps.DeleteFunc(holds, func(_ string, ok bool) bool { return ok })
	if len(holds) > 0 {
		return p.stray(BadField, strings.Join(sorting.Keys(holds), ", "))
	}
	return nil
}

// addressee is the office that stands for the letter's today.
func (p *placing) addressee() (string, error) {
	to := p.Routes.StandsFor(directory.OfficeCode(input.Code(cmp.Or(p.forced, p.Office))))
	if !slices.Contains(p.Offices(), replication.Name(to)) || p.IsClosed(to) {
		return "", p.stray(NoOffice, string(to))
	}
	return string(to), nil
}

func (p *placing) filing(ctx context.Context, f national.Filing) error {
	alias := aliasOf(p.Letter.Code)
	if code, err := lifecycle.Get(p.Store, passed, alias); err != nil || code != "" {
		return err
	}
	if err := p.findOffice(f); err != nil {
		return err
	}
	s, err := p.submission(ctx, f)
	if err != nil {
		return err
	}
	if s.Code = alias; s.Validate() != nil {
		return p.stray(BadField, s.Validate().Error())
	}
	inbox.Address(p.Env, &s)
	to := firstTaker(p, s)
	w := Waiting{Code: p.Letter.Code, Office: to, Since: p.Now().UnixMilli(), State: national.Filed, Inbound: true}
	closed := p.IsClosed(directory.OfficeCode(input.Code(p.Office))) // then what has ended may never be reported
	p.change.Also(func(t *store.Tx) error {
		_, reported, err := passed.Get(t, alias)
		if err == nil && !reported && !closed {
			err = inbound.Put(t, w.Code, w)
		}
		return cmp.Or(err, passed.Put(t, alias, w.Code))
	})
	return p.Post.Send(ctx, &p.change, to, topicFiling, filing{w.Code, s}, s.Attachments...)
}

// findOffice gives a pushed filing, which names none, the one office that is in charge of its procedure.
func (p *placing) findOffice(f national.Filing) error {
	if p.push == nil || p.forced != "" {
		return nil
	}
	proc, inForce := p.Catalogue.Current(f.Procedure, p.Today())
	if !inForce {
		return p.stray(NoProcedure, f.Procedure)
	}
	offices := slices.DeleteFunc(slices.Clone(p.Offices()), func(o replication.Name) bool {
		return p.IsClosed(directory.OfficeCode(o)) || !p.InCharge(proc, directory.OfficeCode(o))
	})
	if len(offices) != 1 {
		return p.stray(Undecided, proc.Code)
	}
	p.Office = string(offices[0])
	return nil
}

// firstTaker is the office that the letter names, if that has closed only since the filing. It may have the filing
// from a former bridge, and hands over what it has. Its successor would make a second dossier.
func firstTaker(p *placing, s dossier.Submission) string {
	named, _ := p.Directory.Office(directory.OfficeCode(input.Code(p.Office)))
	wasOpen := directory.DateOf(env.Millis(s.At)) <= named.Valid.To
	if p.forced == "" && s.InCharge == "" && wasOpen && slices.Contains(p.Offices(), replication.Name(named.Code)) {
		return string(named.Code)
	}
	return s.Office
}

func (p *placing) submission(ctx context.Context, f national.Filing) (s dossier.Submission, err error) {
	to, err := p.addressee()
	err = cmp.Or(err, requireFields(p, map[string]bool{
		"ChuHoSo": f.Applicant != "", "NgayNopHoSo": f.Filed.Millis() > 0,
	}))
	proc, inForce := p.Catalogue.Current(input.Code(f.Procedure), p.Today())
	switch {
	case err != nil:
		return s, err
	case !inForce:
		return s, p.stray(NoProcedure, f.Procedure)
	case !p.InCharge(proc, directory.OfficeCode(to)):
		return s, p.stray(NotInCharge, proc.Code)
	}
	s = dossier.Submission{
		Version: 1, Procedure: proc.Code, ProcVersion: proc.Version, Office: to, Portal: to, Lang: "vi",
		At: f.Filed.Millis(), Applicant: dossier.Applicant{
			Name: input.Line(f.Applicant), Identity: directory.NormalIdentity(f.Identity),
			Phone: directory.NormalPhone(f.Phone), Email: directory.NormalEmail(f.Email),
		},
	}
	s.Applicant.Address, _ = p.Routes.SharedLists().Address(input.Line(f.Address))
	questions, err := p.FormOf(proc)
	if err != nil {
		return s, p.stray(NoProcedure, proc.Code)
	}
	var bad []form.Problem // what is missing, the desk asks for
	s.Answers, bad = questions.Take(f.Answers, false)
	if len(bad) > 0 && p.forced == "" && p.push == nil { // a push has its answers in the signed notice too
		return s, p.stray(BadField, "ToKhai: "+faultyIDs(bad))
	}
	s.Attachments, err = p.papers(ctx, f.Papers, proc)
	return s, err
}

func (p *placing) papers(
	ctx context.Context, named []national.Paper, proc directory.Procedure,
) (out []dossier.Attachment, _ error) {
	if len(named) > dossier.MaxAttachments {
		return nil, p.stray(BadField, "TaiLieuNop")
	}
	for _, paper := range named {
		f, err := p.paper(ctx, paper)
		switch bad := national.IsRefusal(err) || isBadPaper(err); {
		case bad && p.forced != "":
			continue
		case bad:
			return nil, p.stray(BadPaper, paper.Name+": "+err.Error())
		case err != nil:
			return nil, p.stray(NotFetched, paper.Name+": "+err.Error())
		}
		meant := func(r directory.Requirement) bool { return r.ID == paper.Requirement }
		if slices.ContainsFunc(proc.Requirements, meant) {
			f.Requirement = paper.Requirement
		}
		if p.push != nil && paper.ID == national.MainPaper && len(proc.Requirements) > 0 {
			f.Requirement = proc.Requirements[0].ID
		}
		f.Name = env.FileName(paper.Name, f.MediaType)
		out = append(out, f)
	}
	return out, nil
}

func isBadPaper(err error) bool {
	return errors.Is(err, blob.ErrKind) || errors.Is(err, blob.ErrTooLarge)
}

// paper stores a paper that a letter names.
func (p *placing) paper(ctx context.Context, paper national.Paper) (f dossier.Attachment, err error) {
	var b []byte
	switch {
	case p.push == nil:
		b, err = p.nation.Mail.File(ctx, paper.ID)
		healthOf(p.Bridge).note(err)
	case paper.URL == "":
		return p.push.Files[paper.ID], nil
	case p.fresh: // the nation waits for its answer
		err = errors.New("not asked for yet")
	default:
		b, err = p.nation.client.Fetch(ctx, paper.URL)
	}
	if err != nil {
		return f, err
	}
	return p.Blobs.PutPaper(ctx, bytes.NewReader(b), maxPaper)
}

// tax passes news of land tax to the office of its dossier.
func (p *placing) tax(ctx context.Context, lines []national.LandTax) error {
	r, err := lifecycle.Get(p.Store, records, p.Letter.Code)
	if err != nil {
		return err
	}
	if r.Chain.IsZero() || p.push == nil {
		return p.stray(NoDossier, "")
	}
	news := TaxNews{ID: p.id, Received: p.push.Received, Lines: lines}
	return p.Post.Send(ctx, &p.change, r.Office, topicTaxes, taxMessage{r.Chain, []TaxNews{news}})
}

func (p *placing) wish(ctx context.Context, w national.Wish) error {
	r, err := lifecycle.Get(p.Store, records, p.Letter.Code)
	if err = cmp.Or(err, requireFields(p, map[string]bool{"MaYeuCau": codeForm().MatchString(w.ID)})); err != nil {
		return err
	}
	if r.Chain.IsZero() {
		return p.stray(NoDossier, "")
	}
	proc, _ := p.Catalogue.Current(r.Dossier.Procedure, p.Today())
	out := wish{ID: w.ID, Answers: w.Answers, Stray: *p.stray(NotAllowed, "")}
	out.Reply = dossier.Reply{Version: 1, Chain: r.Chain, Note: input.Cut(w.Note, 500), Withdraw: w.Withdraw}
	if out.Reply.Attachments, err = p.papers(ctx, w.Papers, proc); err != nil {
		return err
	}
	return p.Post.Send(ctx, &p.change, r.Office, topicWish, out, out.Reply.Attachments...)
}

func (p *placing) foreign(ctx context.Context, f national.Foreign) error {
	to, err := p.addressee()
	begun := f.Accepted != "" || f.State == national.Accepted || f.State == national.Processing ||
		f.State == national.Done || f.State == national.Returned
	err = cmp.Or(err, requireFields(p, map[string]bool{
		"ChuHoSo": f.Applicant != "", "TrangThaiHoSo": f.State.Known(), "NgayCapNhat": f.Changed.Millis() > 0,
		"NgayTiepNhan": !begun || f.Accepted.Millis() > 0, "NgayHenTra": !begun || f.Due.Millis() > 0,
		"NgayKetThucXuLy": f.Settled == "" || f.Settled.Millis() > 0,
	}))
	if err != nil {
		return err
	}
	return p.Post.Send(ctx, &p.change, to, topicMirror, mirrorOf(p.Letter.Code, f))
}

func (p *placing) payment(ctx context.Context, m national.Payment) error {
	outcome, notNumber := strconv.Atoi(m.Outcome)
	if notNumber == nil && outcome != 0 {
		return nil // it failed, or the payer gave up
	}
	r, err := lifecycle.Get(p.Store, records, p.Letter.Code)
	p.Office = cmp.Or(r.Office, p.Office)
	to, errTo := p.addressee()
	err = cmp.Or(err, errTo, requireFields(p, map[string]bool{
		"MaGiaoDich": codeForm().MatchString(m.ID), "SoTien": m.Amount > 0 && m.Amount <= dossier.MaxMoney,
		"ThoiGianGD": m.At.Millis() > 0, "MaLoi": notNumber == nil,
	}))
	if err != nil {
		return err
	}
	return p.Post.Send(ctx, &p.change, to, topicPayment, reconcile.Notice{
		Source: reconcile.Platform, ID: m.ID, Amount: m.Amount, At: m.At.Millis(),
		Text: cmp.Or(r.Dossier.Slip, p.Letter.Code), Submission: aliasOf(p.Letter.Code),
	})
}
