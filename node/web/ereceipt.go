package web

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/ereceipt"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/printout"
	"motcua/node/text"
	"motcua/node/till"
)

// receiptPages show one money receipt: at the desk, and to whoever has its lookup code.
type receiptPages struct {
	acts     *office.Acts
	gate     *gate
	made     *madeFiles
	receipts *till.Receipts
}

func receiptPath(r ereceipt.Receipt) string { return "/desk/receipts/" + r.Payment.String() }

func receiptPage(c *call, r ereceipt.Receipt, at string) page.TillPage {
	l := c.l
	out := page.TillPage{
		Heading: l.T("bl.one", r.Name()), Warnings: r.Remarks(l),
		Buttons: append(paperButtons(l, at), page.Link{URL: at + "/xml", Label: l.T("bl.xml")}),
		Rows: []page.Row{
			{Label: l.T("bl.issuer"), Value: r.Issuer.Name}, {Label: l.T("bl.payer"), Value: r.Payer.Name},
			{Label: l.T("bl.dossier"), Value: r.Code}, {Label: l.T("takings.at"), Value: l.Time(time.UnixMilli(r.At))},
			{Label: l.T("bl.total"), Value: l.Money(r.Amount) + ", " + meansName(l, r.Means)},
			{Label: l.T("bl.signature"), Value: r.Signature(l)},
		},
	}
	if r.SignedAt == 0 {
		out.Text = l.T("bl.not_signed_yet")
	}
	return out
}

// lookUp asks for a lookup code and shows its receipt.
func (h *receiptPages) lookUp(c *call) error {
	h.gate.greet(c)
	f := page.Field{
		Name: "code", Label: c.l.T("bl.lookup_code"), Hint: c.l.T("bl.lookup_hint"), Kind: page.TextField, Auto: "off",
		Value: c.r.URL.Query().Get("code"),
	}
	out := page.TillPage{Heading: c.l.T("bl.lookup")}
	switch r, err := h.receipts.LookUp(f.Value); {
	case err == nil:
		return c.show(receiptPage(c, r, c.base()+"/receipts/"+r.Lookup))
	case directory.CodeOf(err) != directory.NotFound:
		return err
	case c.r.URL.Query().Has("code"):
		out.Problems = []page.Problem{{Field: "code", Text: c.l.T("bl.lookup_none")}}
	}
	out.Query = page.Beside([]page.Field{f}, out.Problems)
	return c.show(out)
}

func (h *receiptPages) file(c *call) error {
	r, err := h.receipts.LookUp(c.r.PathValue("code"))
	if err != nil {
		return err
	}
	return h.send(c, r)
}

func (h *receiptPages) send(c *call, r ereceipt.Receipt) error {
	switch paper, ok := printout.ParsePaper(c.r.URL.Query().Get("paper")); {
	case c.r.PathValue("format") == "xml":
		b, err := h.receipts.XML(c.r.Context(), r)
		if err != nil {
			return err
		}
		return h.made.send(c, r.FileName()+".xml", "application/xml", b)
	case c.r.PathValue("format") == "pdf" && ok:
		b, err := h.receipts.PDF(c.r.Context(), r, paper)
		if err != nil {
			return err
		}
		return sendPDF(c, r.FileName()+".pdf", b)
	}
	return errNotFound
}

// atDesk finds the receipt of the address for a handler.
func (h *receiptPages) atDesk(next func(*call, ereceipt.Receipt) error) func(*call, directory.Account) error {
	return func(c *call, a directory.Account) error {
		r, err := h.receipts.AtDesk(c.r.Context(), a, c.r.PathValue("payment"))
		if directory.CodeOf(err) == directory.NotFound {
			return h.seeConfirmation(c)
		}
		if err != nil {
			return err
		}
		return next(c, r)
	}
}

// seeConfirmation leads to the confirmation of a payment whose receipt was made elsewhere.
func (h *receiptPages) seeConfirmation(c *call) error {
	q := c.r.URL.Query()
	chain, n, err := h.receipts.PaymentOf(c.r.PathValue("payment"), q.Get("number"))
	if err != nil {
		return err
	}
	return c.see(fmt.Sprintf("/desk/sheets/%s/paid?n=%d&paper=%s", chain, n, url.QueryEscape(q.Get("paper"))))
}

func showDeskReceipt(c *call, r ereceipt.Receipt) error {
	at := c.base() + receiptPath(r)
	out := receiptPage(c, r, at)
	out.Back = c.base() + "/desk/dossiers/" + r.Chain.String()
	out.Rows = append(out.Rows, page.Row{Label: c.l.T("bl.lookup_code"), Value: ereceipt.Grouped(r.Lookup)})
	if r.CancelledAt == 0 {
		out.Links = []page.Link{
			{URL: at + "/replace", Label: c.l.T("bl.replace")}, {URL: out.Back + "/refund", Label: c.l.T("bl.cancel")},
		}
	}
	return c.show(out)
}

// paymentLinks lead to the receipt of a payment.
func paymentLinks(c *call, code string, p dossier.Payment) []page.Link {
	pdf := page.Link{URL: receiptURL(c, p), Label: c.l.T("bl.pdf")}
	more := page.Link{URL: strings.Replace(pdf.URL, "/pdf?", "?", 1), Label: c.l.T("bl.title")}
	if c.door != page.Desk {
		files := c.base() + "/dossiers/" + code + "/files/"
		pdf.URL = files + till.FileID(p.ID, "pdf").String()
		more = page.Link{URL: files + till.FileID(p.ID, "xml").String(), Label: c.l.T("bl.xml")}
	}
	if _, electronic := ereceipt.RefOf(p.Paid); electronic {
		return []page.Link{pdf, more}
	}
	return nil // the payer has the paper
}

// payerFields ask whom a receipt names.
func payerFields(l text.Lang, in url.Values) (out []page.Field) {
	for _, f := range [][2]string{{"payer", "bl.payer"}, {"tax_code", "bl.tax_code"}, {"address", "bl.address"}} {
		out = append(out, page.Field{
			Name: f[0], Label: l.T(f[1]), Kind: page.TextField, Value: in.Get(f[0]), Optional: true, Auto: "off",
			Max: ereceipt.MaxText,
		})
	}
	out[0].Hint = l.T("bl.payer_hint")
	return out
}

// typedTaxCode also reads 13 digits without their hyphen.
func typedTaxCode(in url.Values) string {
	code := strings.NewReplacer(" ", "", ".", "", "-", "").Replace(input.Plain(in.Get("tax_code")))
	if len(code) == 13 {
		return code[:10] + "-" + code[10:]
	}
	return code
}

// typedTender reads a payment and its payer.
func typedTender(l text.Lang, in url.Values) (out till.Tender, faults []page.Problem) {
	need := func(ok bool, field, key string) {
		if !ok {
			faults = append(faults, page.Problem{Field: field, Text: l.T(key)})
		}
	}
	amount, ok := typedMoney(in, "amount")
	out.Paid = dossier.Paid{
		Amount: amount, Means: map[string]dossier.Means{"1": dossier.Cash, "2": dossier.Transfer}[in.Get("means")],
		Series: input.Plain(in.Get("series")), Number: typedCode(in, "number"),
	}
	out.Payer = ereceipt.Party{Name: typed(in, "payer"), TaxCode: typedTaxCode(in), Address: typed(in, "address")}
	need(ok, "amount", "fault.money")
	need(out.Means != 0, "means", "fault.means")
	need(out.Payer.TaxCode == "" || ereceipt.IsTaxCode(out.Payer.TaxCode), "tax_code", "bl.bad_tax_code")
	return out, faults
}

// electronicPayFields ask for a payment whose receipt the node makes, unless one from elsewhere is typed.
func electronicPayFields(l text.Lang, owed uint64, in url.Values) []page.Field {
	out := page.PayFields(l, in.Get("amount"), in.Get("means"), in.Get("series"), in.Get("number"))
	if len(in) == 0 {
		out[0].Value, out[0].Focus = l.Number(int64(owed)), true
	}
	series, number := page.Named(out, "series"), page.Named(out, "number")
	series.Optional, number.Optional, series.Hint = true, true, l.T("bl.outside_hint")
	return slices.Insert(out, 2, payerFields(l, in)...)
}

func replaceForm(c *call, r ereceipt.Receipt) error {
	return askReplacement(c, r, url.Values{
		"amount": {c.l.Number(int64(r.Amount))}, "means": {fmt.Sprint(r.Means)},
		"payer": {r.Payer.Name}, "tax_code": {r.Payer.TaxCode}, "address": {r.Payer.Address},
	}, nil)
}

func replaceFields(l text.Lang, in url.Values) []page.Field {
	return slices.Concat(page.PayFields(l, in.Get("amount"), in.Get("means"), "", "")[:2], payerFields(l, in),
		[]page.Field{{Name: "reason", Label: l.T("bl.why"), Kind: page.TextField, Value: in.Get("reason"), Max: 255}})
}

func askReplacement(c *call, r ereceipt.Receipt, in url.Values, faults []page.Problem) error {
	return c.askForm(page.Ask{
		Heading: c.l.T("bl.replace"), Text: c.l.T("bl.replace_text", r.Name()), Button: c.l.T("bl.replace"),
		Back: c.base() + receiptPath(r), Fields: replaceFields(c.l, in),
	}, faults)
}

func (h *receiptPages) replace(c *call, a directory.Account) error {
	in, err := c.post()
	if err != nil {
		return err
	}
	r, err := h.receipts.AtDesk(c.r.Context(), a, c.r.PathValue("payment"))
	if err != nil {
		return err
	}
	tender, faults := typedTender(c.l, in)
	if faults = append(faults, page.Overlong(c.l, replaceFields(c.l, in)...)...); len(faults) == 0 {
		wrong := dossier.Refunded{Payment: r.Payment, Reason: typed(in, "reason")}
		err = h.acts.ReplaceReceipt(c.r.Context(), a, r.Chain, wrong, tender, c.token(a, in))
		faults = ruleFaults(c, err, map[dossier.RuleCode]string{
			dossier.RuleAmount: "amount", dossier.RuleReason: "reason",
		})
	}
	if len(faults) > 0 {
		return askReplacement(c, r, in, faults)
	}
	if err != nil {
		return err
	}
	return c.seeDone("/desk/dossiers/"+r.Chain.String(), act.Of(act.Paid).Name)
}
