package payment

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The pages of a payment whose receipts a provider numbers: how they stand, and what a clerk does about them.

// receiptsPath is the list of receipts, below the closing of the cash.
const receiptsPath = "/desk/receipts#receipts"

// collectionPage shows a payer or a clerk how each receipt stands. At is the address of its files.
func collectionPage(l i18n.Lang, r receipt.Receipt, at string) ui.TillPage {
	out := ui.TillPage{
		Heading: l.T("bl.of_collection", r.Ref.Digits()), Warnings: r.Remarks(l), Rows: paymentRows(l, r),
		Buttons: []ui.Link{
			link(l, "bl.advice_a4", at+"/pdf"), link(l, "bl.advice_roll", at+"/pdf?paper=80"),
		},
	}
	if r.IsAwaited() && r.CancelledAt == 0 {
		out.Text = l.T("bl.awaited_text")
	}
	for _, p := range r.Parts {
		value := strings.TrimSuffix(p.State(l)+". "+p.Lookup(l), ". ")
		out.Rows = append(out.Rows, ui.Row{Label: p.Fees() + ", " + l.Money(p.Amount()), Value: value})
	}
	return out
}

// deskCollectionPage adds why a receipt waits, and what a clerk can do. Base begins all addresses.
func deskCollectionPage(l i18n.Lang, base string, r receipt.Receipt, s payment.ProviderStanding) ui.TillPage {
	at := base + receiptPath(r)
	out := collectionPage(l, r, at)
	out.Back, out.Text, out.Rows = base+receiptsPath, "", paymentRows(l, r)
	toDossier := ui.Link{URL: base + "/desk/dossiers/" + r.Chain.String(), Label: l.T("label.dossier") + " " + r.Code}
	out.Links = []ui.Link{toDossier}
	out.Rows = append(out.Rows, ui.Row{Label: l.T("bl.own_code"), Value: receipt.Grouped(r.Lookup)})
	list := ui.TillList{
		Title: l.T("takings.receipt"), Heads: ui.Heads(l, "bl.fee", "col.state", "bl.to_do", "takings.sum"),
	}
	for _, p := range r.Parts {
		if why := partWarning(l, r, p, s); why != "" && !slices.Contains(out.Warnings, why) {
			out.Warnings = append(out.Warnings, why)
		}
		list.Rows = append(list.Rows, []ui.Cell{
			{Text: p.Fees()}, {Text: p.State(l), Small: p.Lookup(l)}, partAction(l, at, r, p, s.Name),
			{Text: l.Number(int64(p.Amount()))},
		})
		list.Notes = append(list.Notes, partHistory(l, p)...)
	}
	out.Lists = []ui.TillList{list}
	if r.CancelledAt > 0 {
		return out
	}
	out.Links = append(out.Links, correctionLinks(l, at, toDossier.URL)...)
	if slices.ContainsFunc(r.Parts, func(p receipt.Part) bool { return payment.MayRetry(p, s.Name) }) {
		out.Buttons = slices.Insert(out.Buttons, 0, ui.Link{URL: at + "/retry", Label: l.T("bl.retry", s.Name.Words(l))})
	}
	return out
}

// partWarning says why a receipt needs a person or has to wait, "" if it does not.
func partWarning(l i18n.Lang, r receipt.Receipt, p receipt.Part, s payment.ProviderStanding) string {
	switch {
	case r.CancelledAt > 0 && p.Stands():
		return l.T("bl.still_stands", p.Issued.Ref.String())
	case p.Trouble != "" && p.Detail != "":
		return p.Trouble.Words(l, p.Provider) + " (" + p.Detail + ")"
	case p.Trouble != "":
		return p.Trouble.Words(l, p.Provider)
	case !p.IsAwaited():
		return ""
	case p.SentAt > 0 && p.Provider != s.Name:
		return l.T("bl.may_exist", p.Provider.Words(l), p.Key)
	case p.IsByHand(s.Name):
		return ""
	case !s.Connected:
		return l.T("bl.warn_unconnected", s.Name.Words(l))
	case s.Trouble != "":
		return s.Trouble.Words(l, s.Name)
	}
	return ""
}

func partAction(l i18n.Lang, at string, r receipt.Receipt, p receipt.Part, now receipt.Provider) ui.Cell {
	switch {
	case r.CancelledAt > 0 && p.Stands():
		return ui.Cell{Text: l.T("bl.explain"), URL: at + "/explain/" + p.Key}
	case !payment.MayType(p, now):
		return ui.Cell{}
	case p.IsIssued():
		return ui.Cell{Text: l.T("bl.correct"), URL: at + "/number/" + p.Key}
	}
	return ui.Cell{Text: l.T("bl.type"), URL: at + "/number/" + p.Key}
}

// partHistory says who has typed what.
func partHistory(l i18n.Lang, p receipt.Part) (out []string) {
	for _, is := range append(slices.Clone(p.Mistyped), p.Issued) {
		if is.By != "" {
			out = append(out, l.T("bl.typed_by", is.Ref.String(), is.By, l.Time(time.UnixMilli(is.At))))
		}
	}
	if p.Note != "" {
		out = append(out, l.T("bl.explained_by", p.Issued.Ref.String(), p.NoteBy, p.Note))
	}
	return out
}

// collectionRow is a payment in the list of a day.
func collectionRow(l i18n.Lang, base string, r receipt.Receipt, now receipt.Provider) []ui.Cell {
	var states []string
	state := ui.Cell{}
	for _, p := range r.Parts {
		if !slices.Contains(states, p.State(l)) {
			states = append(states, p.State(l))
		}
		if r.CancelledAt > 0 && p.Stands() {
			state.Small = l.T("bl.explain")
		} else if p.Trouble != "" {
			state.Small = l.T("bl.see_why")
		} else if p.IsByHand(now) {
			state.URL = base + receiptPath(r) + "/number/" + p.Key + "?list"
		}
	}
	if state.Text = strings.Join(states, "; "); state.Small == "" && r.CancelledAt > 0 {
		state.Small = l.T("takings.refunded", r.Reason)
	}
	if state.URL != "" { // the link says what it does
		state.Text, state.Small = l.T("bl.type"), state.Text
	}
	return []ui.Cell{
		{Text: r.Payer.Name, Small: r.Code},
		{Text: i18n.Upper(receipt.NameWords(l, r.Name())), URL: base + receiptPath(r), Small: l.Time(time.UnixMilli(r.At))},
		state, {Text: l.Number(int64(r.Amount)), Small: meansName(l, r.Means)},
	}
}

// collectionLines say on a dossier's page how the receipts of a payment stand.
func collectionLines(l i18n.Lang, r receipt.Receipt) (out []string) {
	for _, p := range r.Parts {
		out = append(out, strings.TrimSuffix(p.Fees()+": "+i18n.Lower(p.State(l))+". "+p.Lookup(l), " "))
	}
	return out
}

// providerForm is a form about the receipts of one payment.
type providerForm struct {
	page func(i18n.Lang, receipt.Receipt, receipt.Part, url.Values) ui.TillPage
	save func(*site.Request, directory.Account, receipt.Receipt, url.Values) error
	// complete adds to the form what the payment itself does not say. It may be nil.
	complete func(*site.Request, directory.Account, receipt.Receipt, url.Values, *ui.TillForm) error
}

// serve shows a form, and stores what is posted. The part is the one that the address names, if it names any.
func (h *receiptPages) serve(f providerForm) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		r, err := h.receipts.AtDesk(c.R.Context(), a, c.R.PathValue("payment"))
		if err != nil {
			return err
		}
		key := c.R.PathValue("key")
		i := slices.IndexFunc(r.Parts, func(p receipt.Part) bool { return key == "" || p.Key == key })
		if i < 0 {
			return site.ErrNotFound
		}

		back := receiptPath(r)
		if c.HasParam("list") {
			back = receiptsPath
		}

		var in url.Values
		var faults []ui.Problem
		if c.R.Method == http.MethodPost {
			if in, err = c.Post(); err != nil {
				return err
			}
			if err = f.save(c, a, r, in); err == nil {
				return c.Redirect(back)
			}
			if faults = typedFaults(c, err); faults == nil {
				return err
			}
		}
		out := f.page(c.Lang, r, r.Parts[i], in)
		out.Back = c.Base() + back
		if f.complete != nil {
			if err := f.complete(c, a, r, in, out.Ask); err != nil {
				return err
			}
		}

		out.Form = site.NewForm(faults...)
		out.Ask.Action = c.R.URL.RequestURI() // the query says where to go back
		out.Ask.Fields = ui.Beside(out.Ask.Fields, faults)
		return c.Show(out)
	}
}

// typedFaults puts a refusal beside its field, nil for any other error.
func typedFaults(c *site.Request, err error) []ui.Problem {
	fault, ok := errors.AsType[*payment.FieldRule](err)
	if !ok {
		return nil
	}
	return []ui.Problem{{Field: fault.Field, Text: c.In(fault.Message)}}
}

// numberPage has all that a clerk enters at the provider, and asks for what the provider gives.
func numberPage(l i18n.Lang, r receipt.Receipt, p receipt.Part, in url.Values) ui.TillPage {
	out := ui.TillPage{
		Heading: l.T("bl.type"), Ask: &ui.TillForm{Text: l.T("bl.type_text"), Button: l.T("bl.save_number")},
	}
	if p.IsIssued() {
		out.Heading, out.Ask.Text = l.T("bl.correct"), l.T("bl.correct_text")
	}
	if in == nil && p.IsIssued() {
		in = url.Values{"series": {p.Issued.Ref.Series}, "number": {p.Issued.Ref.Digits()}, "code": {p.Issued.Code}}
	}
	if p.SentAt > 0 {
		out.Warnings = []string{l.T("bl.may_exist", p.Provider.Words(l), p.Key)}
	}
	out.Rows = present.FilledRows(l,
		"bl.payer", r.Payer.Name, "bl.tax_code", r.Payer.TaxCode, "bl.address", r.Payer.Address,
		"bl.dossier", r.Code, "bl.fee", p.Fees(), "bl.total", l.Money(p.Amount())+", "+meansName(l, r.Means))
	field := func(name, label string, kind ui.FieldKind) ui.Field {
		return ui.Field{Name: name, Label: l.T(label), Kind: kind, Value: in.Get(name), Width: "m", Auto: "off"}
	}
	code := field("code", "bl.provider_code", ui.TextField)
	code.Optional = true
	out.Ask.Fields = []ui.Field{
		field("series", "fee.series", ui.TextField), field("number", "fee.number", ui.NumberField), code,
	}
	return out
}

func (h *receiptPages) retry(c *site.Request, a directory.Account, _ receipt.Receipt, in url.Values) error {
	return h.receipts.Retry(c.R.Context(), a, c.R.PathValue("payment"), typedPayer(in))
}

func retryPage(l i18n.Lang, r receipt.Receipt, _ receipt.Part, in url.Values) ui.TillPage {
	if in == nil {
		in = url.Values{"payer": {r.Payer.Name}, "tax_code": {r.Payer.TaxCode}, "address": {r.Payer.Address}}
	}
	out := ui.TillPage{
		Heading: l.T("bl.retry_title"),
		Ask:     &ui.TillForm{Text: l.T("bl.retry_text"), Button: l.T("bl.retry_do"), Fields: payerFields(l, in)},
	}
	out.Ask.Fields[0].Hint, out.Ask.Fields[0].Optional = "", false
	for _, p := range r.Parts {
		if why := partWarning(l, r, p, payment.ProviderStanding{}); why != "" && !slices.Contains(out.Warnings, why) {
			out.Warnings = append(out.Warnings, why)
		}
	}
	return out
}

func (h *receiptPages) explain(c *site.Request, a directory.Account, _ receipt.Receipt, in url.Values) error {
	return h.receipts.Explain(c.R.Context(), a, c.R.PathValue("payment"), c.R.PathValue("key"), in.Get("note"))
}

func explainPage(l i18n.Lang, r receipt.Receipt, p receipt.Part, in url.Values) ui.TillPage {
	note := ui.Field{
		Name: "note", Label: l.T("bl.note"), Hint: l.T("bl.note_hint"), Kind: ui.TextField, Value: in.Get("note"),
		Max: receipt.MaxText,
	}
	return ui.TillPage{
		Heading: l.T("bl.one", p.Issued.Ref.String()), Text: l.T("bl.explain_text"), Rows: paymentRows(l, r),
		Ask: &ui.TillForm{Button: l.T("bl.explain"), Fields: []ui.Field{note}},
	}
}

// PrintLabel names the sheet of a payment that the desk prints.
func PrintLabel(l i18n.Lang, p dossier.Payment) string {
	if _, ok := receipt.CollectionOf(p.Paid); ok {
		return l.T("bl.print_advice")
	}
	return l.T("counter.print_money")
}
