package payment

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// receiptPages show one money receipt: at the desk, and to whoever has its lookup code.
type receiptPages struct {
	acts     *office.Acts
	auth     *site.Auth
	made     *site.Downloads
	receipts *payment.Receipts
	standing *payment.Reporter
}

func receiptPath(r receipt.Receipt) string { return "/desk/receipts/" + r.Payment.String() }

// lacksXML tells whether a receipt was inherited unsigned. Its keeper cannot sign for the office that issued it.
func lacksXML(tl *payment.Service, r receipt.Receipt) bool {
	books, _ := tl.BooksOf(r) // the download reports the error
	return r.SignedAt == 0 && !books.AreOwn()
}

func receiptPage(c *site.Request, tl *payment.Service, r receipt.Receipt, at string) ui.TillPage {
	l := c.Lang
	if r.AtProvider() {
		return collectionPage(l, r, at)
	}
	out := ui.TillPage{
		Heading: l.T("bl.one", r.Name()), Warnings: r.Remarks(l),
		Buttons: paperButtons(l, at),
		Rows:    append(paymentRows(l, r), ui.Row{Label: l.T("bl.signature"), Value: r.Signature(l)}),
	}
	if lacksXML(tl, r) {
		return out
	}

	out.Buttons = append(out.Buttons, link(l, "bl.xml", at+"/xml"))
	if r.SignedAt == 0 {
		out.Text = l.T("bl.not_signed_yet")
	}
	return out
}

func paymentRows(l i18n.Lang, r receipt.Receipt) []ui.Row {
	return ui.Rows(l,
		"bl.issuer", r.Issuer.Name,
		"bl.payer", r.Payer.Name,
		"bl.dossier", r.Code,
		"takings.at", l.Time(time.UnixMilli(r.At)),
		"bl.total", l.Money(r.Amount)+", "+meansName(l, r.Means))
}

// lookUp asks for a lookup code and shows its receipt.
func (h *receiptPages) lookUp(c *site.Request) error {
	h.auth.Greet(c)
	f := ui.Field{
		Name: "code", Label: c.Lang.T("bl.lookup_code"), Hint: c.Lang.T("bl.lookup_hint"), Kind: ui.TextField, Auto: "off",
		Value: c.Param("code"),
	}
	out := ui.TillPage{Heading: c.Lang.T("bl.lookup")}
	switch r, err := h.receipts.LookUp(f.Value); {
	case err == nil:
		return c.Show(receiptPage(c, h.receipts.Service, r, c.Base()+"/receipts/"+r.Lookup))
	case directory.CodeOf(err) != directory.NotFound:
		return err
	case c.HasParam("code"):
		out.Problems = ui.FaultAt(c.Lang, "code", "bl.lookup_none")
		former, err := h.receipts.Former()
		if err != nil {
			return err
		}
		for _, b := range slices.DeleteFunc(former, payment.Books.AreHere) {
			out.Warnings = append(out.Warnings, keeperWords(c, h.receipts.Service, b))
		}
	}
	out.Query = ui.Beside([]ui.Field{f}, out.Problems)
	return c.Show(out)
}

func (h *receiptPages) file(c *site.Request) error {
	r, err := h.receipts.LookUp(c.R.PathValue("code"))
	if err != nil {
		return err
	}
	return h.send(c, r)
}

func (h *receiptPages) send(c *site.Request, r receipt.Receipt) error {
	switch paper, ok := layout.ParsePaper(c.Param("paper")); {
	case c.R.PathValue("format") == "xml":
		b, err := h.receipts.XML(c.R.Context(), r)
		if err != nil {
			return err
		}
		return h.made.Send(c, r.FileName()+".xml", "application/xml", b)
	case c.R.PathValue("format") == "pdf" && ok:
		b, err := h.receipts.PDF(c.R.Context(), r, paper)
		if err != nil {
			return err
		}
		return site.SendPDF(c, r.FileName()+".pdf", b)
	}
	return site.ErrNotFound
}

// atDesk finds the receipt of the address for a handler.
func (h *receiptPages) atDesk(
	next func(*site.Request, receipt.Receipt) error,
) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		r, err := h.receipts.AtDesk(c.R.Context(), a, c.R.PathValue("payment"))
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
func (h *receiptPages) seeConfirmation(c *site.Request) error {
	q := c.R.URL.Query()
	chain, n, err := h.receipts.PaymentOf(c.R.PathValue("payment"), q.Get("number"))
	if err != nil {
		return err
	}
	books, err := h.receipts.BooksOfPayment(chain, n)
	if err != nil {
		return err
	}
	confirmation := fmt.Sprintf("/desk/sheets/%s/paid?n=%d&paper=%s", chain, n, url.QueryEscape(q.Get("paper")))
	if books.AreHere() || books.Keeper() == books.Office() || c.R.PathValue("format") != "" {
		return c.Redirect(confirmation)
	}
	return c.Show(ui.TillPage{
		Heading: c.Lang.T("bl.title"), Text: keeperWords(c, h.receipts.Service, books),
		Buttons: []ui.Link{c.Link(confirmation, "bl.confirmation")},
	})
}

func (h *receiptPages) show(c *site.Request, r receipt.Receipt) error {
	books, err := h.receipts.BooksOf(r)
	if err != nil {
		return err
	}
	out := deskReceiptPage(c, h.receipts.Service, r)
	if !books.AreOwn() {
		out.Text = keeperWords(c, h.receipts.Service, books) + " " + c.Lang.T("bl.inherited")
	} else if r.AtProvider() {
		s, err := h.standing.Standing()
		if err != nil {
			return err
		}
		out = deskCollectionPage(c.Lang, c.Base(), r, s.Provider)
	}
	if !h.receipts.HasDossier(r.Chain) {
		out.Back = c.Base() + "/desk/receipts"
		out.Links = nil
	}
	return c.Show(out)
}

func deskReceiptPage(c *site.Request, tl *payment.Service, r receipt.Receipt) ui.TillPage {
	at := c.Base() + receiptPath(r)
	out := receiptPage(c, tl, r, at)
	out.Back = c.DeskURL(r.Chain)
	out.Rows = append(out.Rows, ui.Row{Label: c.Lang.T("bl.lookup_code"), Value: receipt.Grouped(r.Lookup)})
	if r.CancelledAt == 0 {
		out.Links = correctionLinks(c.Lang, at, out.Back)
	}
	return out
}

// correctionLinks lead from the address of a receipt and that of its dossier to a replacement and to a refund.
func correctionLinks(l i18n.Lang, at, dossier string) []ui.Link {
	return []ui.Link{
		link(l, "bl.replace", at+"/replace"), link(l, "bl.cancel", dossier+"/refund"),
	}
}

// paymentLinks lead to the receipt of a payment.
func paymentLinks(c *site.Request, tl *payment.Service, code string, p dossier.Payment) []ui.Link {
	pdf := link(c.Lang, "bl.pdf", ReceiptURL(c, p))
	more := link(c.Lang, "bl.title", strings.Replace(pdf.URL, "/pdf?", "?", 1))
	if c.Site != ui.Desk {
		files := c.Base() + "/dossiers/" + code + "/files/"
		pdf.URL = files + payment.FileID(p.ID, "pdf").String()
		more = link(c.Lang, "bl.xml", files+payment.FileID(p.ID, "xml").String())
	}
	if _, ok := receipt.CollectionOf(p.Paid); ok {
		if pdf.Label = c.Lang.T("bl.advice_pdf"); c.Site != ui.Desk {
			return []ui.Link{pdf} // the signed file is the provider's
		}
		return []ui.Link{pdf, more}
	}
	if _, electronic := receipt.RefOf(p.Paid); electronic {
		if c.Site != ui.Desk {
			if r, _ := tl.Collected(p.ID); lacksXML(tl, r) {
				return []ui.Link{pdf}
			}
		}
		return []ui.Link{pdf, more}
	}
	return nil // the payer has the paper
}

// payerFields ask whom a receipt names.
func payerFields(l i18n.Lang, in url.Values) (out []ui.Field) {
	for _, f := range [][2]string{{"payer", "bl.payer"}, {"tax_code", "bl.tax_code"}, {"address", "bl.address"}} {
		out = append(out, ui.Field{
			Name: f[0], Label: l.T(f[1]), Kind: ui.TextField, Value: in.Get(f[0]), Optional: true, Auto: "off",
			Max: receipt.MaxText,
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

// typedPayer reads the controls of payerFields.
func typedPayer(in url.Values) receipt.Party {
	return receipt.Party{Name: site.Typed(in, "payer"), TaxCode: typedTaxCode(in), Address: site.Typed(in, "address")}
}

// typedTender reads a payment and its payer.
func typedTender(l i18n.Lang, in url.Values) (out payment.Tender, faults []ui.Problem) {
	need := func(ok bool, field, key string) {
		if !ok {
			faults = append(faults, ui.FaultAt(l, field, key)...)
		}
	}
	amount, ok := site.TypedMoney(in, "amount")
	out.Paid = dossier.Paid{
		Amount: amount, Means: map[string]dossier.Means{"1": dossier.Cash, "2": dossier.Transfer}[in.Get("means")],
		Series: input.Plain(in.Get("series")), Number: site.TypedCode(in, "number"),
	}
	out.Payer = typedPayer(in)
	need(ok, "amount", "fault.money")
	need(out.Means != 0, "means", "fault.means")
	need(out.Payer.TaxCode == "" || receipt.IsTaxCode(out.Payer.TaxCode), "tax_code", "bl.bad_tax_code")
	if site.Typed(in, "lost-day") != "" {
		day, ok := input.Date(in.Get("lost-day"))
		need(ok, "lost-day", "fault.date")
		need(out.Number != "", "number", "lost.need_number")
		out.Day = directory.Date(day)
	}
	return out, faults
}

// electronicPayFields ask for a payment whose receipt the node makes, unless one from elsewhere is typed.
func electronicPayFields(l i18n.Lang, owed uint64, in url.Values) []ui.Field {
	out := PayFields(l, in.Get("amount"), in.Get("means"), in.Get("series"), in.Get("number"))
	if len(in) == 0 {
		out[0].Value, out[0].Focus = l.Number(int64(owed)), true
	}
	series, number := ui.Named(out, "series"), ui.Named(out, "number")
	series.Optional, number.Optional, series.Hint = true, true, l.T("bl.outside_hint")
	return slices.Insert(out, 2, payerFields(l, in)...)
}

func (h *receiptPages) replaceForm(c *site.Request, a directory.Account) error {
	return h.atDesk(func(c *site.Request, r receipt.Receipt) error {
		return h.askReplacement(c, r, h.offer(a), url.Values{
			"amount": {c.Lang.Number(int64(r.Amount))}, "means": {fmt.Sprint(r.Means)},
			"payer": {r.Payer.Name}, "tax_code": {r.Payer.TaxCode}, "address": {r.Payer.Address},
		}, nil)
	})(c, a)
}

// offer says how an officer's next receipt is made. It proposes no fee.
func (h *receiptPages) offer(a directory.Account) payment.Offer {
	return h.receipts.Service.Offer(a, directory.Procedure{}, tariff.Case{})
}

func replaceFields(l i18n.Lang, o payment.Offer, in url.Values) []ui.Field {
	isTyped := o.Provider == receipt.Typed
	out := PayFields(l, in.Get("amount"), in.Get("means"), "", "")[:2]
	if o.Electronic || isTyped { // the payer of a paper receipt is only on the paper
		out = append(out, payerFields(l, in)...)
	}

	if next := NextReceiptFields(l, o, in); next != nil {
		series, number := ui.Named(next, "series"), ui.Named(next, "number")
		series.Hint = l.T("bl.replace_series")
		series.Optional = isTyped
		number.Optional = isTyped
		out = append(out, next...)
	}

	reason := ui.Field{Name: "reason", Label: l.T("bl.why"), Kind: ui.TextField, Value: in.Get("reason"), Max: 255}
	return append(out, reason)
}

// replaceLead says what a replacement does. It names the wrong receipt only if one office makes both in the same way.
func replaceLead(l i18n.Lang, r receipt.Receipt, books payment.Books, o payment.Offer) string {
	sameWay := r.AtProvider() == (o.Provider != receipt.Own)
	linked := books.AreOwn() && sameWay
	switch {
	case linked && r.AtProvider():
		return l.T("bl.replace_provider")
	case linked && o.Electronic:
		return l.T("bl.replace_text", r.Name())
	}
	return l.T("bl.replace_unlinked")
}

func (h *receiptPages) askReplacement(
	c *site.Request, r receipt.Receipt, o payment.Offer, in url.Values, faults []ui.Problem,
) error {
	books, err := h.receipts.BooksOf(r)
	if err != nil {
		return fmt.Errorf("find the books of receipt %s: %w", r.Name(), err)
	}

	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("bl.replace"), Text: replaceLead(c.Lang, r, books, o), Help: c.Lang.T("bl.replace_minor"),
		Button: c.Lang.T("bl.replace"), Back: c.Base() + receiptPath(r), Fields: replaceFields(c.Lang, o, in),
	}, faults)
}

func (h *receiptPages) replace(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}
	r, err := h.receipts.AtDesk(c.R.Context(), a, c.R.PathValue("payment"))
	if err != nil {
		return err
	}

	offer := h.offer(a)
	fields := map[dossier.RuleCode]string{dossier.RuleAmount: "amount", dossier.RuleReason: "reason"}
	if AsksReceipt(offer) {
		fields[dossier.RuleReceipt] = "number"
	}

	tender, faults := typedTender(c.Lang, in)
	faults = append(faults, ui.Overlong(c.Lang, replaceFields(c.Lang, offer, in)...)...)
	if len(faults) == 0 {
		wrong := dossier.Refunded{Payment: r.Payment, Reason: site.Typed(in, "reason")}
		err = h.acts.ReplaceReceipt(c.R.Context(), a, r.Chain, wrong, tender, c.Token(a, in))
		faults = ruleFaults(c, err, fields)
	}
	if len(faults) > 0 {
		return h.askReplacement(c, r, offer, in, faults)
	}
	if err != nil {
		return err
	}
	return c.RedirectDone("/desk/dossiers/"+r.Chain.String(), action.Of(action.Paid).Name)
}
