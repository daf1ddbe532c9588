package web

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/form"
	"motcua/node/internal/formprint"
	"motcua/node/internal/heavy"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/view"
)

// formPrints give out the form of a procedure as PDF. They read its answers as the pages do, so rights and the record
// of looks are the same.
type formPrints struct {
	desk       *view.Desk
	drafts     *office.Drafts
	portal     *view.Portal
	offices    OfficeTables
	procedures ProcedureTables
}

func sendForm(c *call, f formprint.Filing) error {
	var file []byte
	err := c.pool.Do(c.r.Context(), func(*heavy.Turn) (err error) { file, err = f.PDF(); return err })
	if err != nil {
		return err
	}
	return sendPDF(c, f.Name(), file)
}

// blank is the form in force, for anybody.
func (h *formPrints) blank(c *call) error {
	p, ok := h.procedures.Current(c.r.PathValue("code"), c.date())
	if !ok {
		return errNotFound
	}
	return sendForm(c, formprint.Filing{Procedure: p})
}

func (h *formPrints) draft(c *call, who premises.Citizen) error {
	d, err := h.drafts.View(c.r.Context(), who, c.r.PathValue("id"))
	if err != nil {
		return err
	}
	f := formprint.Filing{Procedure: d.Procedure, Answers: d.Answers}
	subject, filer := d.For.People(who)
	if f.Applicant = subject; filer != nil {
		f.Filer = filer.Person
	}
	return sendForm(c, f.Addressed(d.Office.Code, d.Office.Code, c.now(), h.offices.Office))
}

func (h *formPrints) mine(c *call, who premises.Citizen) error {
	v, err := h.portal.MyDossier(c.r.Context(), who, c.r.PathValue("code"))
	switch code := directory.CodeOf(err); {
	case code == directory.Invalid:
		return errNotFound
	case code == directory.NoLeader, err == nil && len(v.Answers) == 0: // only where it stands is known here
		return &stop{http.StatusServiceUnavailable, page.Unreached(c.l)}
	case err != nil:
		return err
	}
	return h.dossier(c, v)
}

func (h *formPrints) atDesk(c *call, a directory.Account) error {
	chain, err := digest.Parse(c.r.PathValue("chain"))
	if err != nil {
		return errNotFound
	}
	v, err := h.desk.Dossier(c.r.Context(), a, chain)
	if err != nil {
		return err
	}
	return h.dossier(c, v)
}

func (h *formPrints) dossier(c *call, v view.Dossier) error {
	if _, err := form.Compile(v.Procedure.Form); err != nil {
		return errNotFound
	}
	root := cmp.Or(v.Asker.Code, v.Office.Code)
	return sendForm(c, formprint.OfDossier(v.Sheet, v.Procedure, root, c.now(), h.offices.Office))
}

// offerForm offers the print of a procedure's form, and says who signs it if several do. It is nil where this node
// cannot read the form.
func offerForm(c *call, label, address string, p directory.Procedure, answers []byte) *page.Print {
	f, err := form.Compile(p.Form)
	if err != nil {
		return nil
	}
	out := &page.Print{Label: label, A4: c.base() + address}
	var who []string
	if len(f.Values(answers)) == 0 {
		for _, role := range f.Roles() {
			who = append(who, c.in(role))
		}
		if len(who) > 1 {
			out.Hint = c.l.T("formprint.may_sign", strings.Join(who, "; "))
		}
		if f.About().Source == "" {
			out.Hint = strings.TrimSpace(out.Hint + " " + c.l.T("formprint.unofficial"))
		}
		return out
	}
	for _, s := range f.Signers(answers) {
		if who = append(who, c.in(s.Label)); s.Name != "" {
			who[len(who)-1] = s.Name + " (" + c.in(s.Label) + ")"
		}
	}
	if len(who) > 1 {
		out.Hint = c.l.T("formprint.must_sign", strings.Join(who, "; "))
	}
	return out
}

func offerDraftForm(c *call, d view.Draft) *page.Print {
	return offerForm(c, c.l.T("formprint.draft"), "/drafts/"+d.ID+"/print", d.Procedure, d.Answers)
}

func hasAnswers(v view.Dossier) bool {
	f, err := form.Compile(v.Procedure.Form)
	return err == nil && len(f.Values(v.Answers)) > 0
}

// offerMyForm offers an applicant the form of a dossier, if it was typed.
func offerMyForm(c *call, code string, v view.Dossier) *page.Print {
	if !hasAnswers(v) {
		return nil
	}
	return offerForm(c, c.l.T("formprint.draft"), "/dossiers/"+code+"/print", v.Procedure, v.Answers)
}

// offerDeskForm offers the form of a dossier, also one that only its paper has filled in.
func offerDeskForm(c *call, v view.Dossier) []page.Print {
	label := c.l.T("formprint.filled")
	if !hasAnswers(v) {
		label = c.l.T("formprint.blank_desk")
	}
	if p := offerForm(c, label, "/desk/print/"+v.Chain.String(), v.Procedure, v.Answers); p != nil {
		return []page.Print{*p}
	}
	return nil
}

// printControl is the button by which a counter prints the form before the dossier is received.
const printControl = "print"

// beforePrinting makes a post that asks for the form store nothing. What was filled in for the officer is printed too.
func beforePrinting(f *visitForm) {
	if f.values.Has(printControl) {
		f.values.Set("look", "1")
		f.values.Set(keepControl, "true")
	}
}

// printsVisit tells whether a post asks for the form and can have it. Else the page says what is in the way.
func printsVisit(f *visitForm) bool {
	if !f.posts || !f.values.Has(printControl) || f.err != nil || offerVisitForm(f) == nil || f.another {
		return false
	}
	wrong := slices.ContainsFunc(f.faults, func(p page.Problem) bool { return strings.HasPrefix(p.Field, formPrefix) })
	if wrong && f.values.Get(printControl) != "blank" {
		f.faults = append(f.faults, page.Problem{Text: f.l.T("formprint.mend_first")})
		return false
	}
	return true
}

func offerVisitForm(f *visitForm) *page.Print {
	return offerForm(f.call, f.l.T("formprint.to_sign"), "", f.procedure, f.visit.Answers)
}

func sendVisitForm(f *visitForm) error {
	out, madeAt := formprint.Filing{Procedure: f.procedure}, f.call.here
	if f.values.Get(printControl) == "blank" {
		madeAt = "" // it may be taken home
	} else {
		out.Answers, out.Applicant, out.Filer = f.visit.Answers, f.visit.Applicant, f.visit.Intake.Filer
	}
	return sendForm(f.call, out.Addressed(f.visit.InCharge, madeAt, f.call.now(), f.offices.Office))
}
