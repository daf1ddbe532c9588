package payment

import (
	"cmp"
	"errors"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/records/selfaudit/money"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// takingsPages show the fees that were paid and refunded in a period. A single day also has its closings and
// receipts.
type takingsPages struct {
	made    *site.Downloads
	till    *payment.Service
	cash    *cashPages
	tax     *taxPages
	closing site.Slot[ClosingSlot]
}

// takings shows what the desk has taken, today unless another period is asked for.
func (h *takingsPages) takings(c *site.Request, a directory.Account) error {
	return h.show(c, a, c.R.URL.Query(), nil)
}

// lastDayControl stands for "to" beside the form of a closing, which has a field of that name.
const lastDayControl = "until"

// show takes an address, or the form of a closing with what was refused of it.
func (h *takingsPages) show(c *site.Request, a directory.Account, q url.Values, refused []ui.Problem) error {
	days := url.Values{
		"from": {cmp.Or(q.Get("day"), q.Get("from"))},
		"to":   {cmp.Or(q.Get("day"), q.Get("to"), q.Get(lastDayControl))},
	}
	from, to, faults := typedRange(c, days)
	choice, notes, err := h.notes(c, from, to)
	if err != nil {
		return err
	}
	out := Takings{Problems: faults, Notes: notes}
	out.Fields = append(present.PeriodFields(c.Lang, days, from, to, faults), choice...)
	if len(faults) == 0 {
		ui.Named(out.Fields, "to").Name = lastDayControl
	}
	books := chosenBooks(c, h.till)
	out.Elsewhere = !books.AreHere()
	if len(faults) > 0 || out.Elsewhere {
		return c.Show(out)
	}
	lines, whole, err := books.Takings(a, from, to)
	if from == to && ledger.UnlessDamaged(err) == nil {
		out.Problems = refused
		err = cmp.Or(h.addDay(c, a, from, lines, q, &out), err)
	}
	if errors.Is(err, store.ErrDamaged) { // the receipts must still reach the tax office
		out.Notes = append(out.Notes, c.Lang.T("takings.damaged"))
		out.Damaged = true
	} else if err != nil {
		return err
	}
	if !whole {
		out.Part = c.Lang.T("takings.part")
	}
	out.Sums = SumRows(c.Lang, lines)
	kinds := sumKinds(lines...)
	for _, name := range kinds.Names() {
		out.Sums = append(out.Sums, ui.Row{Label: name, Value: dongWords(c.Lang, kinds[name])})
	}
	for _, t := range lines {
		line := takingRow(c, t)
		line.URL = dossierURL(c, h.till, t.Chain)
		out.Lines = append(out.Lines, line)
	}
	period := url.Values{"from": {c.Lang.Day(from)}, "to": {c.Lang.Day(to)}}
	out.Table = inBooks(c, c.Base()+"/desk/takings/table?"+period.Encode())
	if !books.AreOwn() {
		days := c.Lang.T("takings.period", c.Lang.Day(from), c.Lang.Day(to))
		out.Heading = officeName(c, h.till, books.Office()) + ", " + days
		return c.Show(out)
	}
	out.Heading = c.Lookup.PeriodHeading(c, from, to)
	all, doubtful, err := h.till.FeeAccounts()
	if err != nil {
		return err
	}
	out.Accounts = accountLines(c.Lang, all)
	if doubtful {
		out.Doubt = c.Lang.T("giro.doubtful_desk")
	}
	return c.Show(out)
}

// addDay adds the receipts, the closings, and what does not agree.
func (h *takingsPages) addDay(
	c *site.Request, a directory.Account, day directory.Date, lines []payment.Taking, in url.Values, out *Takings,
) error {
	out.Receipts = &ui.TillPage{Form: site.NewForm()}
	out.Unfolded = site.PathOf(c) == "/desk/receipts"
	if err := h.tax.section(c, a, day, lines, out.Receipts); err != nil {
		return err
	}
	cash := &ui.TillPage{Form: site.NewForm()}
	if err := h.cash.section(c, a, day, in, cash); err != nil {
		return err
	}
	out.Cash = cash
	if !chosenBooks(c, h.till).AreOwn() {
		return nil
	}

	if err := h.closing.Fill(c, ClosingSlot{a, day, out}); err != nil {
		return err
	}
	err := h.addDifferences(c, out)
	if f := cash.Ask; f != nil {
		f.Fields[0].Focus = len(out.Findings) == 0 && !out.Unfolded // the focus would scroll past them
		f.Fields = ui.Beside(f.Fields, out.Problems)
		f.More = ui.Beside(f.More, out.Problems)
	}
	return err
}

// addDifferences names the money that corrections have left to refund or to take, whenever it was paid.
func (h *takingsPages) addDifferences(c *site.Request, out *Takings) error {
	matters, err := h.cash.money.Glance()
	for _, m := range matters {
		page := c.DeskURL(m.Chain)
		named := slices.ContainsFunc(out.Findings, func(l ui.Link) bool { return l.URL == page })
		if !named && (m.Kind == money.FeeOverpaid || m.Kind == money.FeeOwed) {
			out.Findings = append(out.Findings, ui.Link{URL: page, Label: m.Code + ": " + c.In(m.What())})
		}
	}
	return ledger.UnlessDamaged(err)
}

// notes is officeChoice with the warning that a period may lack payments.
func (h *takingsPages) notes(c *site.Request, from, to directory.Date) ([]ui.Field, []string, error) {
	books := chosenBooks(c, h.till)
	choice, notes, err := officeChoice(c, h.till)
	if err != nil || !books.AreHere() {
		return choice, notes, err
	}
	mayLack, err := books.MayLack(from, to)
	if mayLack {
		notes = append(notes, c.Lang.T("takings.may_lack"))
	}
	return choice, notes, err
}

// typedRange reads the days from and to, today for each that is not said.
func typedRange(c *site.Request, q url.Values) (from, to directory.Date, faults []ui.Problem) {
	day := func(name string) directory.Date {
		if site.Typed(q, name) == "" {
			return c.Date()
		}
		d, bad := site.TypedDay(c.Lang, q, name)
		faults = append(faults, bad...)
		return d
	}
	from, to = day("from"), day("to")
	if len(faults) == 0 && (to < from || to >= from.AddDays(payment.MaxTakingDays)) {
		faults = ui.FaultAt(c.Lang, "to", "fault.period", payment.MaxTakingDays)
	}
	return from, to, faults
}

func takingRow(c *site.Request, t payment.Taking) Taking {
	out := Taking{
		At: t.At, Amount: t.Amount, Means: meansName(c.Lang, t.Means), Receipt: receiptName(t.Paid), By: t.By,
		Code: t.Code, Applicant: t.Applicant,
		Sum: c.Lang.Number(t.Sum),
	}
	if _, ok := receipt.CollectionOf(t.Paid); ok {
		out.Receipt = c.Lang.T("bl.no_number_yet", t.Number)
	}
	if t.Payer != "" {
		out.Payer = c.Lang.T("bl.payer") + ": " + t.Payer
	}
	if t.Sum < 0 {
		out.Back = c.Lang.T("takings.refunded", t.Reason)
	}
	return out
}

// SumRows are those by which cashiers close the day: of each means, of all, and the cash of each of them where there
// are several, who may have one name.
func SumRows(l i18n.Lang, lines []payment.Taking) []ui.Row {
	var all int64
	by, cash := map[dossier.Means]int64{}, map[directory.AccountID]int64{}
	var cashiers []payment.Taking
	for _, t := range lines {
		by[t.Means] += t.Sum
		all += t.Sum
		if t.Means != dossier.Cash {
			continue
		}
		if _, known := cash[t.Cashier]; !known {
			cashiers = append(cashiers, t)
		}
		cash[t.Cashier] += t.Sum
	}
	out := ui.Rows(l,
		"fee.in_cash", dongWords(l, by[dossier.Cash]),
		"takings.transfers", dongWords(l, by[dossier.Transfer]),
		"takings.all", dongWords(l, all))
	if len(cashiers) > 1 {
		normalize.SortPeople(cashiers, func(t payment.Taking) string { return t.By })
		for _, t := range cashiers {
			out = append(out, ui.Row{Label: l.T("takings.cash_of", t.By), Value: dongWords(l, cash[t.Cashier])})
		}
	}
	return out
}

func sumKinds(lines ...payment.Taking) payment.FeeSums {
	all := payment.FeeSums{}
	for _, t := range lines {
		all.Add(t.Fees, t.Sum)
	}
	return all
}

// withKinds adds to a row of the workbook a cell for each kind of fee.
func withKinds(row []any, names []string, sums payment.FeeSums) []any {
	for _, name := range names {
		row = append(row, sums[name])
	}
	return row
}

// dongWords is a sum that may be below 0.
func dongWords(l i18n.Lang, n int64) string {
	if n < 0 {
		return "−" + l.Money(uint64(-n))
	}
	return l.Money(uint64(n))
}

// takingsTable sends the same as a workbook. Each kind of fee has a column, and its sum in the last row.
func (h *takingsPages) takingsTable(c *site.Request, a directory.Account) error {
	from, to, faults := typedRange(c, c.R.URL.Query())
	if len(faults) > 0 {
		return site.ErrNotFound
	}
	_, notes, err := h.notes(c, from, to)
	if err != nil {
		return err
	}
	books := chosenBooks(c, h.till)
	lines, whole, err := books.Takings(a, from, to)
	if err != nil {
		return err
	}
	head := ui.Heads(c.Lang, "takings.at", "fee.series", "fee.number", "takings.sum", "fee.means", "col.code",
		"col.applicant", "col.procedure", "takings.by", "takings.note")
	kinds := sumKinds(lines...)
	names := kinds.Names()
	widths := append([]float64{18, 14, 12, 16, 14, 26, 30, 50, 24, 40}, slices.Repeat([]float64{20}, len(names))...)
	var rows [][]any
	if !whole {
		notes = append(notes, c.Lang.T("takings.part"))
	}
	for _, note := range notes {
		rows = append(rows, []any{"", "", "", "", "", "", "", note})
	}
	for _, t := range lines {
		x := takingRow(c, t)
		rows = append(rows, withKinds([]any{
			c.Lang.Time(t.At), t.Series, t.Number, t.Sum, x.Means, t.Code, t.Applicant, c.In(t.Procedure), t.By,
			x.note(),
		}, names, sumKinds(t)))
	}
	if len(lines) > 0 {
		rows = append(rows, withKinds([]any{"", "", "", "", "", "", "", "", "", c.Lang.T("takings.by_kind")}, names, kinds))
	}
	b, err := spreadsheet.Table(c.Lang.T("takings.sheet"), append(head, names...), widths, rows)
	if err != nil {
		return err
	}
	if err := site.RecordList(c, h.made, lines, func(t payment.Taking) digest.Digest { return t.Chain }); err != nil {
		return err
	}
	return h.made.Send(c, string(books.Office())+" "+string(from)+" "+string(to)+".xlsx", site.WorkbookType, b)
}
