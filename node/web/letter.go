package web

import (
	"bytes"
	"cmp"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/letter"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/press"
	"motcua/node/printout"
	"motcua/node/view"
)

// letterPages give out the sheets about one dossier. These are in Vietnamese whatever the reader's language.
type letterPages struct {
	desk  *view.Desk
	press *press.Press
}

// printLink offers a sheet on both papers. N is 0 for the last of its kind.
func printLink(label, address string, n int) page.Print {
	if n == 0 {
		return page.Print{Label: label, A4: address, Roll: address + "?paper=80"}
	}
	address += "?n=" + strconv.Itoa(n)
	return page.Print{Label: label, A4: address, Roll: address + "&paper=80"}
}

func deskPrint(c *call, chain digest.Digest, k letter.Kind, n int) page.Print {
	return printLink(c.l.T("letter."+string(k)), c.base()+"/desk/sheets/"+chain.String()+"/"+string(k), n)
}

// letterLabel names a letter. Several of one kind have number and time.
func letterLabel(c *call, all []letter.Letter, l letter.Letter) (label string, several bool) {
	label = c.l.T("letter." + string(l.Kind))
	if _, several = letter.Find(all, l.Kind, 2); several {
		label = c.l.T("letter.nth", label, l.N, c.l.Time(l.At))
	}
	return label, several
}

// letterLinks are all that the desk can print of a dossier.
func letterLinks(c *call, v view.Dossier) (out []page.Print) {
	for _, l := range withoutPlainRejection(v, v.Letters) {
		label, several := letterLabel(c, v.Letters, l)
		if !several {
			l.N = 0
		}
		p := deskPrint(c, v.Chain, l.Kind, l.N)
		p.Label, p.Page = label, strings.Replace(p.A4, "/sheets/", "/letters/", 1)
		if l.Kind == letter.Receipt {
			p.Page = c.base() + "/desk/slips/" + v.SlipCode()
		}
		out = append(out, p)
	}
	if v.IsChild || !v.Accepted.IsZero() {
		out = append(out, deskPrint(c, v.Chain, letter.Control, 0))
	}
	switch {
	case v.IsChild:
	case press.HasCover(v.Status):
		out = append(out, deskPrint(c, v.Chain, letter.Cover, 0))
	case v.Withdrawable():
		p := deskPrint(c, v.Chain, letter.Withdraw, 0)
		p.Label = c.l.T("letter.withdraw_blank")
		out = append(out, p)
	}
	return append(out, offerDeskForm(c, v)...)
}

// myLetterLinks are the letters of a dossier for its applicant. A portal knows them from the history alone.
func myLetterLinks(c *call, code string, v view.Dossier) (out []page.Print) {
	var all []letter.Letter
	for _, e := range v.History {
		if e.Child && e.Kind == act.StopAsked {
			continue
		}
		for _, k := range letter.KindsOf(e.Kind, e.Outcome, e.Cause) {
			if last, _ := letter.Find(all, k, 0); k != letter.Rectified || len(all) > 0 {
				all = append(all, letter.Letter{Kind: k, N: last.N + 1, At: e.At.Time()})
			}
		}
	}
	for _, l := range withoutPlainRejection(v, all) {
		label, _ := letterLabel(c, all, l)
		out = append(out, printLink(label, c.base()+"/dossiers/"+url.PathEscape(code)+"/sheets/"+string(l.Kind), l.N))
	}
	return out
}

// askedSheet reads from the address which sheet is meant, and on which paper.
func askedSheet(c *call) (letter.Which, printout.Paper, error) {
	q := c.r.URL.Query()
	n, err := strconv.Atoi(cmp.Or(q.Get("n"), "0"))
	paper, ok := printout.ParsePaper(q.Get("paper"))
	if err != nil || n < 0 || !ok {
		return letter.Which{}, "", errNotFound
	}
	return letter.Which{Kind: cmp.Or(letter.Kind(c.r.PathValue("letter")), letter.Receipt), N: n}, paper, nil
}

// sendPDF lets the browser show and print a PDF that an office has made. It is not for files that people handed in.
func sendPDF(c *call, name string, b []byte) error {
	h := c.w.Header()
	h.Set("Content-Type", blob.PDF)
	h.Set("Content-Security-Policy", viewerPolicy)
	h.Set("Content-Disposition", strings.Replace(disposition(name), "attachment", "inline", 1))
	h.Set("ETag", `"`+digest.Of(b).String()+`"`)
	http.ServeContent(c.w, c.r, "", time.Time{}, bytes.NewReader(b))
	return nil
}

// viewerPolicy allows what browsers need to put their viewer around a PDF.
const viewerPolicy = "default-src 'none'; object-src 'self'; style-src 'unsafe-inline'; frame-ancestors 'none'"

func (h *letterPages) pdf(c *call, a directory.Account) error {
	chain, err := digest.Parse(c.r.PathValue("chain"))
	if err != nil {
		return errNotFound
	}
	return h.send(c, a, chain)
}

func (h *letterPages) slipPDF(c *call, a directory.Account) error {
	v, err := h.desk.Slip(c.r.Context(), a, c.r.PathValue("code"))
	if err != nil {
		return err
	}
	return h.send(c, a, v.Chain)
}

func (h *letterPages) send(c *call, a directory.Account, chain digest.Digest) error {
	w, paper, err := askedSheet(c)
	if err != nil {
		return err
	}
	f, err := h.press.Print(c.r.Context(), a, chain, w, paper)
	if err != nil {
		return err
	}
	return sendPDF(c, f.Name, f.Bytes)
}

func (h *letterPages) mine(c *call, who premises.Citizen) error {
	w, paper, err := askedSheet(c)
	if err != nil {
		return err
	}
	f, err := h.press.Mine(c.r.Context(), who, c.r.PathValue("code"), w, paper)
	if k := directory.CodeOf(err); k == directory.NoLeader || k == directory.Newer {
		return &stop{http.StatusServiceUnavailable, page.Unreached(c.l)}
	}
	if err != nil {
		return err
	}
	return sendPDF(c, f.Name, f.Bytes)
}

// letter shows a sheet as a page.
func (h *letterPages) letter(c *call, a directory.Account) error {
	chain, err := digest.Parse(c.r.PathValue("chain"))
	if err != nil {
		return errNotFound
	}
	out, err := h.asPage(c, a, chain)
	if err != nil {
		return err
	}
	return c.show(out)
}

// slip shows the receipt as a page, with a stub that says how the fee stands today.
func (h *letterPages) slip(c *call, a directory.Account) error {
	v, err := h.desk.Slip(c.r.Context(), a, c.r.PathValue("code"))
	if err != nil {
		return err
	}
	out, err := h.asPage(c, a, v.Chain)
	if err != nil {
		return err
	}
	if v.Bill != nil {
		out.Stub = &page.Stub{Code: v.Code, Fee: slipFee(*v.Bill, v.Giro), Owed: v.Bill.Owed() > 0}
		if g := giroOf(c.l, v.Giro); g != nil {
			out.Stub.Pay = &g.QR
		}
	}
	return c.show(out)
}

func (h *letterPages) asPage(c *call, a directory.Account, chain digest.Digest) (out page.Letter, err error) {
	w, _, err := askedSheet(c)
	if err != nil {
		return out, err
	}
	if out.Sheet, err = h.press.Sheet(c.r.Context(), a, chain, w); err != nil {
		return out, err
	}
	out.Back, out.Print = c.base()+"/desk/dossiers/"+chain.String(), deskPrint(c, chain, w.Kind, w.N)
	out.QR, err = page.NewQR(out.Sheet.QR)
	return out, err
}
