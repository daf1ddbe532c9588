package web

import (
	"net/url"

	"motcua/directory"
	"motcua/directory/catalogue/sheet"
	"motcua/directory/fold"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/text"
	"motcua/node/till"
)

// takingsPages show the fees that were paid and refunded in a period.
type takingsPages struct {
	made   *madeFiles
	lookup *lookup
	till   *till.Till
}

// takings shows what the desk has taken, today unless another period is asked for.
func (h *takingsPages) takings(c *call, a directory.Account) error {
	q := c.r.URL.Query()
	from, to, faults := typedRange(c, q)
	out := page.Takings{Form: page.Form{Problems: faults}}
	if len(faults) == 0 {
		lines, whole, err := h.till.Takings(a, from, to)
		if err != nil {
			return err
		}
		all, doubtful, err := h.till.FeeAccounts()
		if err != nil {
			return err
		}
		if out.Accounts = accountLines(c.l, all); doubtful {
			out.Doubt = c.l.T("giro.doubtful_desk")
		}
		if !whole {
			out.Part = c.l.T("takings.part")
		}
		out.Heading = h.lookup.periodHeading(c, from, to)
		out.Sums = sumRows(c.l, lines)
		for _, t := range lines {
			out.Lines = append(out.Lines, takingRow(c, t))
		}
		out.Table = c.base() + "/desk/takings/table?" + url.Values{"from": {c.l.Day(from)}, "to": {c.l.Day(to)}}.Encode()
	}
	out.Fields = periodFields(c.l, q, from, to, faults)
	return c.show(out)
}

// periodFields ask for the days of a period.
func periodFields(l text.Lang, q url.Values, from, to directory.Date, faults []page.Problem) []page.Field {
	day := func(name, label string, d directory.Date) page.Field {
		f := page.DayField(l, name, label, q.Get(name))
		f.Hint = "" // there is a day in it
		if f.Value == "" {
			f.Value = l.Day(d)
		}
		return f
	}
	return page.Beside([]page.Field{day("from", "takings.from", from), day("to", "takings.to", to)}, faults)
}

// typedRange reads the days from and to, today for each that is not said.
func typedRange(c *call, q url.Values) (from, to directory.Date, faults []page.Problem) {
	day := func(name string) directory.Date {
		if typed(q, name) == "" {
			return c.date()
		}
		d, bad := typedDay(c.l, q, name)
		faults = append(faults, bad...)
		return d
	}
	from, to = day("from"), day("to")
	if len(faults) == 0 && (to < from || to >= from.AddDays(till.MaxTakingDays)) {
		faults = []page.Problem{{Field: "to", Text: c.l.T("fault.period", till.MaxTakingDays)}}
	}
	return from, to, faults
}

func takingRow(c *call, t till.Taking) page.Taking {
	out := page.Taking{
		Payment: page.Payment{
			At: t.At, Amount: t.Amount, Means: meansName(c.l, t.Means), Receipt: receipt(t.Paid), By: t.By,
		},
		Code: t.Code, URL: c.base() + "/desk/dossiers/" + t.Chain.String(), Applicant: t.Applicant, Sum: c.l.Number(t.Sum),
	}
	if t.Sum < 0 {
		out.Back = c.l.T("takings.refunded", t.Reason)
	}
	return out
}

// sumRows are those by which cashiers close the day: of each means, of all, and the cash of each of them where there
// are several, who may have one name.
func sumRows(l text.Lang, lines []till.Taking) []page.Row {
	var all int64
	by, cash := map[dossier.Means]int64{}, map[directory.AccountID]int64{}
	var cashiers []till.Taking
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
	out := []page.Row{
		{Label: l.T("fee.in_cash"), Value: dongWords(l, by[dossier.Cash])},
		{Label: l.T("takings.transfers"), Value: dongWords(l, by[dossier.Transfer])},
		{Label: l.T("takings.all"), Value: dongWords(l, all)},
	}
	if len(cashiers) > 1 {
		fold.SortPeople(cashiers, func(t till.Taking) string { return t.By })
		for _, t := range cashiers {
			out = append(out, page.Row{Label: l.T("takings.cash_of", t.By), Value: dongWords(l, cash[t.Cashier])})
		}
	}
	return out
}

// dongWords is a sum that may be below 0.
func dongWords(l text.Lang, n int64) string {
	if n < 0 {
		return "−" + l.Money(uint64(-n))
	}
	return l.Money(uint64(n))
}

// takingsTable sends the same as a workbook.
func (h *takingsPages) takingsTable(c *call, a directory.Account) error {
	from, to, faults := typedRange(c, c.r.URL.Query())
	if len(faults) > 0 {
		return errNotFound
	}
	lines, whole, err := h.till.Takings(a, from, to)
	if err != nil {
		return err
	}
	var head []string
	for _, key := range []string{"takings.at", "fee.series", "fee.number", "takings.sum", "fee.means", "col.code",
		"col.applicant", "col.procedure", "takings.by", "takings.note"} {
		head = append(head, c.l.T(key))
	}
	var rows [][]any
	if !whole {
		rows = append(rows, []any{"", "", "", "", "", "", "", c.l.T("takings.part")})
	}
	for _, t := range lines {
		x := takingRow(c, t)
		rows = append(rows, []any{
			c.l.Time(t.At), t.Series, t.Number, t.Sum, x.Means, t.Code, t.Applicant, c.in(t.Procedure), t.By, x.Back,
		})
	}
	b, err := sheet.Table(c.l.T("takings.sheet"), head, []float64{18, 14, 12, 16, 14, 26, 30, 50, 24, 40}, rows)
	if err != nil {
		return err
	}
	return h.made.send(c, string(c.here)+" "+string(from)+" "+string(to)+".xlsx", workbook, b)
}

// workbook is the media type of a spreadsheet.
const workbook = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
