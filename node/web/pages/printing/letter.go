package printing

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/payment/receipt"
	"motcua/node/result"
	"motcua/node/result/printing"
	"motcua/node/store/env"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/payment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// letterPages give out the sheets about one dossier. These are in Vietnamese whatever the reader's language.
type letterPages struct {
	desk  *query.Desk
	press *printing.Printer
}

// printLink offers a sheet on A4, and a slip or receipt also on a roll. N is 0 for the last of its kind.
func printLink(label, address string, k letter.Kind, n int) ui.Print {
	out := ui.Print{Label: label, A4: address, Roll: address + "?paper=80"}
	if n > 0 {
		out.A4 += "?n=" + strconv.Itoa(n)
		out.Roll = out.A4 + "&paper=80"
	}
	if !slices.Contains([]letter.Kind{letter.Receipt, letter.Rectified, letter.Paid, letter.Refunded}, k) {
		out.Roll = ""
	}
	return out
}

func DeskPrint(c *site.Request, chain digest.Digest, k letter.Kind, n int) ui.Print {
	return printLink(c.Lang.T("letter."+string(k)), c.Base()+"/desk/sheets/"+chain.String()+"/"+string(k), k, n)
}

// letterLabel names a letter. Several of one kind have number and time.
func letterLabel(c *site.Request, all []letter.Letter, l letter.Letter) (label string, several bool) {
	label = c.Lang.T("letter." + string(l.Kind))
	if _, several = letter.Find(all, l.Kind, 2); several {
		label = c.Lang.T("letter.nth", label, l.N, c.Lang.Time(l.At))
	}
	return label, several
}

// hasElectronicReceipt tells whether a payment needs no confirmation.
func hasElectronicReceipt(p dossier.Paid) bool {
	_, numbered := receipt.RefOf(p)
	_, collected := receipt.CollectionOf(p)
	return numbered || collected
}

// letterLinks are all that the desk can print of a dossier.
func letterLinks(c *site.Request, v query.Dossier) (out []ui.Print) {
	for _, l := range withoutPlainRejection(v, v.Letters) {
		if l.Kind == letter.Paid && hasElectronicReceipt(l.Payment) {
			continue
		}
		label, several := letterLabel(c, v.Letters, l)
		if !several {
			l.N = 0
		}
		p := DeskPrint(c, v.Chain, l.Kind, l.N)
		p.Label, p.Page = label, strings.Replace(p.A4, "/sheets/", "/letters/", 1)
		if l.Kind == letter.Receipt {
			p.Page = c.Base() + "/desk/slips/" + v.SlipCode()
		}
		out = append(out, p)
	}
	if v.IsChild || !v.Accepted.IsZero() {
		out = append(out, DeskPrint(c, v.Chain, letter.Control, 0))
	}
	switch {
	case v.IsChild:
	case printing.HasCover(v.Status):
		out = append(out, DeskPrint(c, v.Chain, letter.Cover, 0))
	case v.Withdrawable():
		p := DeskPrint(c, v.Chain, letter.Withdraw, 0)
		p.Label = c.Lang.T("letter.withdraw_blank")
		out = append(out, p)
	}
	return append(out, OfferDeskForm(c, v)...)
}

// myLetterLinks are the letters of a dossier for its applicant. A portal knows them from the history alone.
func myLetterLinks(c *site.Request, code string, v query.Dossier) (out []ui.Print) {
	var all []letter.Letter
	var lastVoid letter.Letter // among the receipts
	for _, e := range v.History {
		if e.Child && e.Kind == action.StopAsked {
			continue
		}
		if e.Kind == action.SlipRenewed {
			lastVoid, _ = letter.Find(all, letter.Receipt, 0)
		}
		for _, k := range letter.KindsOf(e.Kind, e.Outcome, e.Cause) {
			if last, _ := letter.Find(all, k, 0); k != letter.Rectified || len(all) > 0 {
				all = append(all, letter.Letter{Kind: k, N: last.N + 1, At: e.At.Time()})
			}
		}
	}

	for _, l := range withoutPlainRejection(v, all) {
		if dossier.OwnFrom(v.Corrections) > 0 && l.At.Before(env.Millis(v.Corrections[0].At)) {
			continue // it was written to another person
		}
		if l.Kind == letter.Receipt && l.N <= lastVoid.N || !l.Kind.ForApplicant() {
			continue
		}
		label, _ := letterLabel(c, all, l)
		address := c.Base() + "/dossiers/" + url.PathEscape(code) + "/sheets/" + string(l.Kind)
		out = append(out, printLink(label, address, l.Kind, l.N))
	}
	return out
}

// askedSheet reads from the address which sheet is meant, and on which paper.
func askedSheet(c *site.Request) (letter.Which, layout.Paper, error) {
	q := c.R.URL.Query()
	n, err := strconv.Atoi(cmp.Or(q.Get("n"), "0"))
	paper, ok := layout.ParsePaper(q.Get("paper"))
	if err != nil || n < 0 || !ok {
		return letter.Which{}, "", site.ErrNotFound
	}
	return letter.Which{Kind: cmp.Or(letter.Kind(c.R.PathValue("letter")), letter.Receipt), N: n}, paper, nil
}

func (h *letterPages) pdf(c *site.Request, a directory.Account) error {
	chain, err := c.PathDigest("chain")
	if err != nil {
		return err
	}
	return h.send(c, a, chain)
}

func (h *letterPages) slipPDF(c *site.Request, a directory.Account) error {
	v, err := h.desk.Slip(c.R.Context(), a, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	return h.send(c, a, v.Chain)
}

func (h *letterPages) send(c *site.Request, a directory.Account, chain digest.Digest) error {
	w, paper, err := askedSheet(c)
	if err != nil {
		return err
	}
	f, err := h.press.Print(c.R.Context(), a, chain, w, paper)
	if err != nil {
		return err
	}
	return site.SendPDF(c, f.Name, f.Bytes)
}

func (h *letterPages) mine(c *site.Request, who env.Citizen) error {
	w, paper, err := askedSheet(c)
	if err != nil {
		return err
	}
	f, err := h.press.Mine(c.R.Context(), who, c.R.PathValue("code"), w, paper)
	if directory.CodeOf(err) == directory.NoLeader {
		return site.Unreached(c)
	}
	if err != nil {
		return err
	}
	return site.SendPDF(c, f.Name, f.Bytes)
}

// letter shows a sheet as a page.
func (h *letterPages) letter(c *site.Request, a directory.Account) error {
	chain, err := c.PathDigest("chain")
	if err != nil {
		return err
	}
	out, err := h.asPage(c, a, chain)
	if err != nil {
		return err
	}
	return c.Show(out)
}

// slip shows the receipt as a page, with a stub that says how the fee stands today.
func (h *letterPages) slip(c *site.Request, a directory.Account) error {
	v, err := h.desk.Slip(c.R.Context(), a, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	out, err := h.asPage(c, a, v.Chain)
	if err != nil {
		return err
	}
	if v.Bill != nil {
		out.Stub = &Stub{Code: v.Code, Fee: payment.SlipFee(*v.Bill, v.Giro), Owed: v.Bill.Owed() > 0}
		if g := payment.GiroOf(c.Lang, v.Giro); g != nil {
			out.Stub.Pay = &g.QR
		}
	}
	return c.Show(out)
}

func (h *letterPages) asPage(c *site.Request, a directory.Account, chain digest.Digest) (out Letter, err error) {
	w, _, err := askedSheet(c)
	if err != nil {
		return out, err
	}
	if out.Sheet, err = h.press.Sheet(c.R.Context(), a, chain, w); err != nil {
		return out, err
	}
	out.Back, out.Print = c.DeskURL(chain), DeskPrint(c, chain, w.Kind, w.N)
	out.QR, err = ui.NewQR(out.Sheet.QR)
	return out, err
}

// withoutPlainRejection leaves out the unsigned letter of a rejection whose notice holds.
func withoutPlainRejection(v query.Dossier, all []letter.Letter) []letter.Letter {
	holds := func(f overview.File) bool { return f.Amended.IsZero() && result.IsRefusal(f.Name) }
	last, found := letter.Find(all, letter.Reject, 0)
	withheld := v.Summary().Phase == status.Decided && v.Outcome == dossier.Rejected && !v.IsChild // until it is signed
	if !found || !withheld && !slices.ContainsFunc(v.Results, holds) {
		return all
	}
	plain := func(l letter.Letter) bool { return l.Kind == last.Kind && l.N == last.N }
	return slices.DeleteFunc(slices.Clone(all), plain)
}

// cardFields let the clerk say that she has seen the card of an applicant whom nobody has checked.
func cardFields(x *desk.ActRequest) []ui.Field {
	if x.Dossier.CheckedBy() != dossier.Nobody {
		return nil
	}

	whose := x.Dossier.Applicant.Name
	if filer := x.Dossier.Details().Filer.Name; filer != "" && !x.Dossier.Details().Authority.Mandate {
		whose = filer
	}
	return []ui.Field{{
		Name: "card", Label: x.Lang.T("slip.card", whose), Hint: x.Lang.T("slip.card_hint"), Kind: ui.CheckField,
		Value: x.Typed.Get("card"), Optional: true,
	}}
}
