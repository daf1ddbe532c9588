package printing

import (
	"bytes"
	"cmp"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/casework/query"
	"motcua/node/catalogue/formprint"
	"motcua/node/dossier/form"
	"motcua/node/office"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// formPrints give out the form of a procedure. They read its answers as the pages do, so rights and the record
// of looks are the same.
type formPrints struct {
	desk   *query.Desk
	drafts *office.Drafts
	portal *query.Portal
}

// AsDOCX follows the address of a printed form, and asks for its Word file.
const AsDOCX = "?format=docx"

func formPDF(c *site.Request, files formprint.Files, f formprint.Filing) (file []byte, err error) {
	err = c.Pool.Do(c.R.Context(), func(*workpool.Turn) (err error) {
		file, err = f.WithOriginal(files).PDF()
		return err
	})
	return file, err
}

// SendForm sends a form as PDF, or as DOCX if the address asks for that.
func SendForm(c *site.Request, files formprint.Files, f formprint.Filing) error {
	if c.Param("format") == "docx" {
		return SendDOCX(c, files, f)
	}
	return sendFormPDF(c, files, f)
}

func sendFormPDF(c *site.Request, files formprint.Files, f formprint.Filing) error {
	file, err := formPDF(c, files, f)
	if err != nil {
		return err
	}
	return site.SendPDF(c, f.Name(), file)
}

// SendDOCX sends the original with the answers. Without a usable original it sends the PDF, which says why.
func SendDOCX(c *site.Request, files formprint.Files, f formprint.Filing) error {
	var file []byte
	var unusable error
	err := c.Pool.Do(c.R.Context(), func(*workpool.Turn) error {
		file, unusable = f.WithOriginal(files).DOCX()
		return nil
	})
	if err != nil {
		return err
	}
	if unusable != nil {
		return sendFormPDF(c, files, f)
	}
	about := peer.File{Name: f.DOCXName(), MediaType: blob.DOCX, Size: int64(len(file))}
	site.ServeFile(c, digest.Of(file), about, bytes.NewReader(file))
	return nil
}

// sendBlankForm sends the form in force, for anybody.
func sendBlankForm(c *site.Request) error {
	p, ok := c.Lookup.Procedures.Current(c.R.PathValue("code"), c.Date())
	if !ok {
		return site.ErrNotFound
	}
	return SendForm(c, c.Lookup.Files.Read, formprint.Filing{Procedure: p})
}

func (h *formPrints) draft(c *site.Request, who env.Citizen) error {
	d, err := h.drafts.View(c.R.Context(), who, c.R.PathValue("id"))
	if err != nil {
		return err
	}
	f := formprint.Filing{Procedure: d.Procedure, Answers: d.Answers}
	subject, filer := d.For.People(who)
	if f.Applicant = subject; filer != nil {
		f.Filer = filer.Person
	}
	f = f.Addressed(d.Office.Code, d.Office.Code, c.Now(), c.Lookup.Offices.Office)
	return SendForm(c, c.Lookup.Files.Read, f)
}

func (h *formPrints) mine(c *site.Request, who env.Citizen) error {
	v, err := h.portal.MyDossier(c.R.Context(), who, c.R.PathValue("code"))
	switch code := directory.CodeOf(err); {
	case code == directory.Invalid:
		return site.ErrNotFound
	case code == directory.NoLeader, err == nil && len(v.Answers) == 0: // only where it stands is known here
		return site.Unreached(c)
	case err != nil:
		return err
	}
	return sendDossierForm(c, v)
}

func (h *formPrints) atDesk(c *site.Request, a directory.Account) error {
	chain, err := c.PathDigest("chain")
	if err != nil {
		return err
	}
	v, err := h.desk.Dossier(c.R.Context(), a, chain)
	if err != nil {
		return err
	}
	return sendDossierForm(c, v)
}

func sendDossierForm(c *site.Request, v query.Dossier) error {
	if _, err := form.Compile(v.Procedure.Form); err != nil {
		return site.ErrNotFound
	}
	return SendForm(c, c.Lookup.Files.Read, filingOf(c, v))
}

func filingOf(c *site.Request, v query.Dossier) formprint.Filing {
	office := cmp.Or(v.Asker.Code, v.Office.Code)
	return formprint.OfDossier(v.Overview, v.Procedure, office, c.Now(), c.Lookup.Offices.Office)
}

// OfferForm offers the print of a procedure's form, and says who signs it if several do. It is nil where this node
// cannot read the form.
func OfferForm(c *site.Request, label, address string, p directory.Procedure, answers []byte) *ui.Print {
	f, err := form.Compile(p.Form)
	if err != nil {
		return nil
	}
	out := &ui.Print{Label: label, A4: c.Base() + address}
	if _, ok := formprint.OriginalOf(p.Form); ok {
		out.DOCX = out.A4 + AsDOCX
	}
	var who []string
	if len(f.Values(answers)) == 0 {
		for _, role := range f.Roles() {
			who = append(who, c.In(role))
		}
		if len(who) > 1 {
			out.Hint = c.Lang.T("formprint.may_sign", strings.Join(who, "; "))
		}
		if f.About().Source == "" && out.DOCX == "" {
			out.Hint = strings.TrimSpace(out.Hint + " " + c.Lang.T("formprint.unofficial"))
		}
		return out
	}
	for _, s := range f.Signers(answers) {
		if who = append(who, c.In(s.Label)); s.Name != "" {
			who[len(who)-1] = s.Name + " (" + c.In(s.Label) + ")"
		}
	}
	if len(who) > 1 {
		out.Hint = c.Lang.T("formprint.must_sign", strings.Join(who, "; "))
	}
	return out
}

func offerDraftForm(c *site.Request, d query.Draft) *ui.Print {
	if d.Excerpt {
		return nil
	}
	return OfferForm(c, c.Lang.T("formprint.draft"), "/drafts/"+d.ID+"/print", d.Procedure, d.Answers)
}

func HasAnswers(v query.Dossier) bool {
	f, err := form.Compile(v.Procedure.Form)
	return err == nil && len(f.Values(v.Answers)) > 0
}

// HasFormToSign tells whether a counter has typed more of a form than whom it is about.
func HasFormToSign(v query.Dossier) bool {
	f, err := form.Compile(v.Procedure.Form)
	return err == nil && !form.OnlyIdentifies(f, f.Values(v.Answers))
}

// offerMyForm offers an applicant the form of a dossier, if it was typed.
func offerMyForm(c *site.Request, code string, v query.Dossier) *ui.Print {
	if !HasAnswers(v) {
		return nil
	}
	return OfferForm(c, c.Lang.T("formprint.draft"), "/dossiers/"+code+"/print", v.Procedure, v.Answers)
}

// OfferDeskForm offers the form of a dossier, also one that only its paper has filled in.
func OfferDeskForm(c *site.Request, v query.Dossier) []ui.Print {
	label := c.Lang.T("formprint.filled")
	if !HasAnswers(v) {
		label = c.Lang.T("formprint.blank_desk")
	}
	if p := OfferForm(c, label, "/desk/print/"+v.Chain.String(), v.Procedure, v.Answers); p != nil {
		return []ui.Print{*p}
	}
	return nil
}
