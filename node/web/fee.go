package web

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/tariff"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/till"
	"motcua/node/vietqr"
	"motcua/node/view"
)

// feePages let the office's admin name the bank account for fees.
type feePages struct {
	staff interface {
		Members(directory.Account) ([]directory.Account, error)
	}
	till interface {
		FeeAccounts() ([]till.AccountSet, bool, error)
		SetFeeAccount(context.Context, directory.Account, vietqr.Account) error
	}
}

// What a dossier costs: shown to its applicant and at the desk, set, taken and taken back there.

// billOf shows the fee of a dossier; nil for one that costs nothing.
func billOf(c *call, v view.Dossier) *page.Bill {
	if v.Bill == nil || v.IsChild {
		return nil
	}
	b := *v.Bill
	out := &page.Bill{State: billTag(c.l, b), Relief: b.Reason, Giro: giroOf(c.l, v.Giro)}
	if b.Owed() > 0 && c.door == page.Portal && c.framer.nation.Joined() {
		out.Online = c.base() + "/dossiers/" + v.Code + "/pay"
	}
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

// chargeFields ask what is to be paid of each fee that the catalogue has.
func chargeFields(x *actCall) (out []page.Field) {
	c, v, in := x.call, x.shown, x.typed
	if len(in) == 0 && v.Bill != nil {
		in = beforeRelief(c.l, v)
	}
	for i, f := range v.Procedure.Fees {
		q := page.Field{
			Name: "fee-" + strconv.Itoa(i), Label: c.in(f.Name), Hint: c.in(f.Note), Kind: page.NumberField, Width: "m",
		}
		if !f.ByRule {
			q.Hint = strings.TrimSpace(c.l.T("fee.item_hint", c.l.Money(f.Amount)) + " " + q.Hint)
		}
		n, _ := v.Fees.Line(i)
		if n.Listed {
			q.Hint = c.l.T("fee.item_hint", rateWords(c, n))
		}
		if n.Count > 0 {
			q.Hint = strings.TrimSuffix(q.Hint, ".") + ". " + quoteWords(c.l, n)
		}
		q.Value, q.Focus = in.Get(q.Name), i == 0 && len(x.typed) == 0
		if len(in) == 0 {
			q.Value = proposed(c.l, v, i)
		}
		out = append(out, q)
	}
	relief := page.Field{
		Name: "reason", Label: c.l.T("fee.relief"), Hint: c.l.T("fee.relief_hint"), Kind: page.TextField, Max: 1000,
		Optional: true,
	}
	relief.Value = in.Get("reason")
	if len(in) == 0 && v.Bill != nil {
		relief.Value = v.Bill.Reason
	}
	for _, l := range v.Fees.Lines {
		if len(in) == 0 && relief.Value == "" && l.Listed && l.Full == 0 {
			relief.Value = till.ZeroRateWords(l.Rate)
		}
	}
	return append(append(out, reliefFields(c, v.Fees.Reliefs, "relief", in)...), relief)
}

// beforeRelief fills in the form as it was when a relief was granted, so that it is not taken off twice. It is nil
// for a bill without one.
func beforeRelief(l text.Lang, v view.Dossier) url.Values {
	ch, ok := till.ChoiceOf(v.Bill.Charged, v.Fees)
	if !ok {
		return nil
	}
	in := url.Values{"relief": {ch.Relief}, "reason": {ch.Reason}}
	for place, amount := range ch.Amounts {
		in.Set("fee-"+strconv.Itoa(place), l.Number(int64(amount)))
	}
	return in
}

// charge says what is owed, less the relief that was chosen.
func charge(ctx context.Context, x *actCall, token string) error {
	owed := dossier.Charged{Items: x.got.charges, Reason: x.got.reason}
	if ch, _ := typedFeeChoice(x.l, x.shown.Procedure, x.typed, ""); ch.Relief != "" {
		var err error
		ch.Reason = x.got.reason
		if owed, _, err = ch.Charged(x.shown.Fees); err != nil {
			return err
		}
	}
	return x.acts.Charge(ctx, x.actor, x.shown.Chain, owed.Items, owed.Reason, token)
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

// proposed is the amount of a fee before anything is typed: what was said before, else that of the catalogue.
func proposed(l text.Lang, v view.Dossier, i int) string {
	if v.Bill != nil && v.Bill.Said {
		for _, x := range v.Bill.Items {
			if int(x.Fee) == i {
				return l.Number(int64(x.Amount))
			}
		}
		return ""
	}
	if line, ok := v.Fees.Line(i); ok && !line.Open && !line.LacksPages() {
		return l.Number(int64(line.Amount))
	}
	return ""
}

// typedCharges reads what is to be paid.
func typedCharges(l text.Lang, v view.Dossier, in url.Values) (out []dossier.Charge, faults []page.Problem) {
	for i, f := range v.Procedure.Fees {
		name := "fee-" + strconv.Itoa(i)
		if typed(in, name) == "" {
			continue
		}
		n, ok := typedMoney(in, name)
		if !ok {
			faults = append(faults, page.Problem{Field: name, Text: l.T("fault.money")})
		} else if n > 0 {
			out = append(out, dossier.Charge{Name: f.Name.VI, Amount: n, Fee: uint16(i)})
		}
	}
	return out, faults
}

// typedMoney reads an amount in đồng.
func typedMoney(in url.Values, name string) (uint64, bool) {
	n, ok := input.Money(in.Get(name))
	return n, ok && n <= dossier.MaxMoney
}

// payFields ask for a payment: all that is left, unless somebody says otherwise.
func payFields(x *actCall) []page.Field {
	c, v, in := x.call, x.shown, x.typed
	offer := x.till.Offer(x.actor, v.Procedure, tariff.Case{})
	if offer.Electronic {
		return electronicPayFields(c.l, left(v), in)
	}
	if len(in) > 0 {
		return page.PayFields(c.l, in.Get("amount"), in.Get("means"), in.Get("series"), in.Get("number"))
	}
	series := offer.Series
	out := page.PayFields(c.l, c.l.Number(int64(left(v))), "", series, "")
	for i := range out { // what is left to be typed, as a rule
		out[i].Focus = out[i].Name == "number" && series != "" || out[i].Name == "series" && series == ""
	}
	return out
}

func payLead(x *actCall, key string) string {
	if x.till.Offer(x.actor, x.shown.Procedure, tariff.Case{}).Electronic {
		key = "bl.pay_text"
	}
	return x.l.T(key, x.l.Money(left(x.shown)))
}

func left(v view.Dossier) uint64 {
	if v.Bill == nil {
		return 0
	}
	return v.Bill.Left()
}

// refundFields ask which payment is taken back.
func refundFields(x *actCall) []page.Field {
	l, v, in := x.l, x.shown, x.typed
	f := page.Field{Name: "payment", Label: l.T("fee.payment"), Kind: page.RadioField}
	var bill dossier.Bill // of a free procedure there is none
	if v.Bill != nil {
		bill = *v.Bill
	}
	for _, p := range bill.Payments {
		if p.Back == 0 {
			id := p.ID.String()
			label := l.Money(p.Amount) + ", " + meansName(l, p.Means) + ", " + l.T("fee.receipt", receipt(p.Paid))
			f.Options = append(f.Options, page.Option{Value: id, Label: label, Chosen: in.Get("payment") == id})
		}
	}
	return []page.Field{f}
}

// returnFields ask how a result is handed over, and why before the fee is settled.
func returnFields(x *actCall) []page.Field {
	l, v, in := x.l, x.shown, x.typed
	wish := deliveryFormOf(v).now
	out := []page.Field{page.MethodField(l, in.Get("method"))}
	if v.Intake != nil || v.Delivery.Method != "" {
		out[0] = page.MethodField(l, cmp.Or(in.Get("method"), wish.Method))
		out[0].Hint = l.T("delivery.wished", deliveryWords(x.call, wish, v.Office.Code)) + "."
		if v.Applicant.Account == "" {
			out[0].Hint += " " + l.T("counter.no_account")
		}
	}
	if v.Bill != nil && !v.Bill.Settled() {
		why := unpaidField(l, in)
		why.Hint = l.T("own_rate.why_only")
		out = append(append(out, settleFields(x)...), why)
	}
	return out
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
