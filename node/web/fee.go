package web

import (
	"errors"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/tariff"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/till"
	"motcua/node/vietqr"
	"motcua/node/view"
)

// feePages let the office's admin name the bank account for fees.
type feePages struct {
	staff *people.Staff
	till  *till.Till
}

// What a dossier costs: shown to its applicant and at the desk, set, taken and taken back there.

// billOf shows the fee of a dossier; nil for one that costs nothing.
func billOf(c *call, v view.Dossier) *page.Bill {
	if v.Bill == nil || v.IsChild {
		return nil
	}
	b := *v.Bill
	out := &page.Bill{State: billTag(c.l, b), Relief: b.Reason, Giro: giroOf(c.l, v.Giro)}
	switch {
	case b.Over && b.Left() > 0 && v.Status != dossier.StatusStopped:
		out.Note = c.l.T("fee.closed", c.l.Money(b.Left()), c.name(v.FeeHelp))
	case !b.Said && !b.Over:
		out.Note = c.l.T("fee.unsaid_text")
	}
	for _, x := range b.Items {
		out.Items = append(out.Items, page.Row{Label: feeName(c, v.Procedure, x), Value: c.l.Money(x.Amount)})
	}
	if len(b.Items) > 1 {
		out.Items = append(out.Items, page.Row{Label: c.l.T("fee.due"), Value: c.l.Money(b.Total())})
	}
	for _, p := range b.Payments {
		x := page.Payment{
			At: time.UnixMilli(p.At), Amount: p.Amount, Means: meansName(c.l, p.Means), Receipt: receipt(p.Paid),
			Links: paymentLinks(c, v.Code, p),
		}
		if p.Back > 0 {
			x.Back = c.l.T("fee.back", c.l.Time(time.UnixMilli(p.Back)), p.Reason)
		}
		out.Payments = append(out.Payments, x)
	}
	return out
}

// feeAdvice adds to what an applicant had best do that there is something to be paid, and stands in the place of
// having to do nothing.
func feeAdvice(l text.Lang, v view.Dossier, already string) string {
	if v.Bill == nil || v.Bill.Owed() == 0 {
		return already
	}
	key := "fee.do"
	if v.Giro != nil {
		key = "fee.do_transfer"
	}
	pay := l.T(key, l.Money(v.Bill.Owed()))
	switch v.Status {
	case dossier.StatusSupplement, dossier.StatusDone, dossier.StatusReturned:
		return already + " " + pay
	}
	return pay
}

// billTag says in short how a fee stands.
func billTag(l text.Lang, b dossier.Bill) page.Tag {
	switch {
	case b.Over && !b.Settled():
		return page.Tag{Label: l.T("fee.over_now"), Tone: text.Quiet}
	case !b.Said:
		return page.Tag{Label: l.T("fee.unsaid"), Tone: text.Quiet}
	case b.Left() > 0:
		return page.Tag{Label: l.T("fee.owing", l.Money(b.Left())), Tone: text.Wait}
	case b.Received() > b.Total():
		return page.Tag{Label: l.T("fee.over", l.Money(b.Received()-b.Total())), Tone: text.Wait}
	case b.Total() == 0:
		return page.Tag{Label: l.T("fee.exempt"), Tone: text.Good}
	}
	return page.Tag{Label: l.T("fee.settled"), Tone: text.Good}
}

// feeName is a fee of the catalogue in the reader's language, with its case where several have one name.
func feeName(c *call, p directory.Procedure, x dossier.Charge) string {
	if int(x.Fee) >= len(p.Fees) {
		return x.Name
	}
	f := p.Fees[x.Fee]
	same := func(g directory.Fee) bool { return g.Name == f.Name && g.Note != f.Note }
	if slices.ContainsFunc(p.Fees, same) && f.Note.VI != "" {
		return c.in(f.Name) + " (" + c.in(f.Note) + ")"
	}
	return c.in(f.Name)
}

// receipt names the receipt of a payment on one line.
func receipt(p dossier.Paid) string { return strings.ReplaceAll(p.Receipt(), " ", "\u00a0") }

func meansName(l text.Lang, m dossier.Means) string {
	if m == dossier.Transfer {
		return l.T("method.transfer")
	}
	return l.T("method.cash")
}

// moneyWords is what an event about the fee says of it.
func moneyWords(l text.Lang, e sheet.Event) string {
	if e.Receipt == "" {
		return l.Money(e.Amount)
	}
	return l.Money(e.Amount) + ", " + l.T("method."+e.Method) + ", " + l.T("fee.receipt", e.Receipt)
}

// giroOf draws the code of a transfer, with the same in words.
func giroOf(l text.Lang, g *till.Giro) *page.Giro {
	if g == nil {
		return nil
	}
	qr, err := page.NewQR(g.Code)
	if err != nil {
		return nil
	}
	return &page.Giro{QR: qr, Rows: []page.Row{
		{Label: l.T("giro.bank"), Value: vietqr.BankName(g.Bank)}, {Label: l.T("giro.number"), Value: g.Number},
		{Label: l.T("giro.holder"), Value: g.Holder},
		{Label: l.T("giro.amount"), Value: l.Money(g.Amount)}, {Label: l.T("giro.purpose"), Value: g.Purpose},
	}}
}

// deskBill is bill with what an officer may do about it.
func deskBill(c *call, v view.Dossier) *page.Bill {
	out := billOf(c, v)
	if out == nil {
		return nil
	}
	out.Note = recountNote(c.l, v.Bill.Recount(v.Fees))
	due := !v.Bill.Over && !v.Bill.Settled()
	for _, a := range v.Allowed {
		if e := act.Of(a.Kind); e.Group == act.Fee && a.Why == nil {
			out.Acts = append(out.Acts, page.Act{
				Label: c.l.T(e.Words().Label), URL: c.base() + actPath(v, e.Kind), Main: len(out.Acts) == 0 && due,
			})
		}
	}
	if at := rateURL(c, v.Procedure, v.Fees); at != "" && len(out.Acts) > 0 {
		out.Acts = append(out.Acts, page.Act{Label: c.l.T("own_rate.enter"), URL: at})
	}
	return out
}

// feeUnit says what a fee is counted by, "" for one that is not counted.
func feeUnit(l text.Lang, f directory.Fee) string {
	switch t, counted := tariff.Of(f); {
	case t.ByPage:
		return l.T("fee.each_page")
	case counted:
		return l.T("fee.each_copy")
	}
	return ""
}

// recountNote tells an officer that the form gives other amounts than were set, "" if it does not.
func recountNote(l text.Lang, quotes []tariff.Line) string {
	if len(quotes) == 0 {
		return ""
	}
	note := l.T("fee.recount")
	for _, q := range quotes {
		note += " " + quoteWords(l, q)
	}
	return note
}

// quoteWords says how a fee was counted.
func quoteWords(l text.Lang, q tariff.Line) string {
	count := l.N("fee.copies", int(q.Count))
	if q.Pages > 0 {
		count += " × " + l.N("fee.pages", int(q.Pages))
	}
	return l.T("fee.quote", count, l.Money(q.Amount))
}

// typedMoney reads an amount in đồng.
func typedMoney(in url.Values, name string) (uint64, bool) {
	n, ok := input.Money(in.Get(name))
	return n, ok && n <= dossier.MaxMoney
}

// feeAccount asks the office's admin for the account to which fees are transferred.
func (h *feePages) feeAccount(c *call, a directory.Account) error {
	if _, err := h.staff.Members(a); err != nil { // no admin
		return err
	}
	var now vietqr.Account
	all, _, err := h.till.FeeAccounts()
	if err != nil {
		return err
	}
	if len(all) > 0 {
		now = all[0].Account
	}
	return h.askFeeAccount(c, now, nil)
}

func (h *feePages) askFeeAccount(c *call, in vietqr.Account, faults []page.Problem) error {
	all, doubtful, err := h.till.FeeAccounts()
	if err != nil {
		return err
	}
	bank := page.Field{Name: "bank", Label: c.l.T("giro.bank"), Kind: page.SelectField}
	for _, b := range vietqr.Banks() {
		bank.Options = append(bank.Options, page.Option{Value: b.BIN, Label: b.Name, Chosen: b.BIN == in.Bank})
	}
	out := page.Ask{
		Heading: c.l.T("giro.account"), Text: c.l.T("giro.lead"), Button: c.l.T("giro.save"), Back: c.base() + "/desk/staff",
		Fields: []page.Field{bank,
			{Name: "number", Label: c.l.T("giro.number"), Kind: page.TextField, Width: "m", Value: in.Number, Auto: "off"},
			holderField(c.l, in.Holder)},
	}
	if len(all) > 0 {
		out.Help = c.l.T("giro.set_by", all[0].By, c.l.Time(time.UnixMilli(all[0].At)))
	}
	if doubtful {
		out.Warning = c.l.T("giro.doubtful")
	}
	return c.askForm(out, faults)
}

func holderField(l text.Lang, holder string) page.Field {
	return page.Field{Name: "holder", Label: l.T("giro.holder_as"), Kind: page.TextField, Value: holder,
		Max: 100, MaxBytes: vietqr.MaxHolder, Auto: "off"}
}

// accountLines are the lines of all changes of the account, for the whole desk.
func accountLines(l text.Lang, all []till.AccountSet) (out []string) {
	for _, x := range all {
		what := l.T("giro.no_account")
		if x.Account != (vietqr.Account{}) {
			what = vietqr.BankName(x.Bank) + " " + x.Number + ", " + x.Holder
		}
		out = append(out, what+" – "+l.T("giro.set_by", x.By, l.Time(time.UnixMilli(x.At))))
	}
	return out
}

func (h *feePages) feeAccountDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	in := vietqr.Account{Bank: typed(v, "bank"), Number: input.Plain(v.Get("number")), Holder: typed(v, "holder")}
	if faults := page.Overlong(c.l, holderField(c.l, in.Holder)); faults != nil {
		return h.askFeeAccount(c, in, faults)
	}
	err = h.till.SetFeeAccount(c.r.Context(), a, in)
	for fault, key := range map[error]string{vietqr.ErrBank: "fault.bank", vietqr.ErrNumber: "fault.number",
		vietqr.ErrHolder: "fault.holder"} {
		if errors.Is(err, fault) {
			return h.askFeeAccount(c, in, []page.Problem{{Field: strings.TrimPrefix(key, "fault."), Text: c.l.T(key)}})
		}
	}
	if err != nil {
		return err
	}
	return c.seeDone("/desk/staff", "account")
}

// slipFee is what the stub below the receipt slip says of the fee, in Vietnamese.
func slipFee(b dossier.Bill, g *till.Giro) string {
	vi := text.VI
	var words, receipts []string
	for _, p := range b.Payments {
		if p.Back == 0 {
			receipts = append(receipts, vi.T("fee.receipt", receipt(p.Paid)))
		}
	}
	if len(receipts) > 0 {
		words = append(words, vi.T("fee.received", vi.Money(b.Received()), strings.Join(receipts, ", ")))
	}
	switch {
	case b.Owed() > 0:
		words = append(words, text.Lower(vi.T("fee.owing", vi.Money(b.Owed()))))
	case !b.Said && !b.Over:
		words = append(words, text.Lower(vi.T("fee.unsaid")))
	case b.Total() == 0:
		words = append(words, text.Lower(vi.T("fee.exempt")))
	case b.Settled():
		words = append(words, text.Lower(vi.T("fee.settled")))
	default:
		words = append(words, text.Lower(vi.T("fee.over_now")))
	}
	if g != nil {
		words = append(words, vi.T("giro.line", vietqr.BankName(g.Bank), g.Number, g.Purpose))
	}
	return text.Upper(strings.Join(words, "; "))
}
