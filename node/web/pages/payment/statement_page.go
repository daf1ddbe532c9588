package payment

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
	"motcua/node/payment/reconcile"
	"motcua/node/payment/statement"
	"motcua/node/web/present"
	"motcua/node/web/ui"
)

func uploadPage(l i18n.Lang, base string) ui.TillPage {
	return ui.TillPage{
		Heading: l.T("statement.title"), Back: base + "/desk/credits", Text: l.T("statement.about"),
		Ask: &ui.TillForm{Button: l.T("statement.read"), Fields: []ui.Field{{
			Name: "file", Kind: ui.FileField, Label: l.T("statement.file"),
			Hint: l.T("statement.file_hint", l.Size(int64(spreadsheet.Upload().File)), l.Number(statement.MaxLines)),
		}}},
	}
}

// previewPage shows every line as it was read, the new ones first.
func previewPage(l i18n.Lang, base string, u upload, forecasts []reconcile.Forecast) ui.TillPage {
	var fresh, known statement.Statement
	lists := []ui.TillList{previewList(l, "statement.new"), previewList(l, "statement.known")}
	for i, line := range u.Lines {
		part, list := &fresh, &lists[0]
		if forecasts[i].Known {
			part, list = &known, &lists[1]
		}
		part.Lines, list.Rows = append(part.Lines, line), append(list.Rows, previewRow(l, line, forecasts[i]))
		list.Searched = len(list.Rows) > 15
	}
	count := func(s statement.Statement) string {
		return l.T("statement.count", l.Number(int64(len(s.Lines))), l.Money(s.Sum()))
	}
	out := ui.TillPage{
		Heading: l.T("statement.preview"), Back: base + statementPath, Text: readAs(l, u),
		Lists: slices.DeleteFunc(lists, func(t ui.TillList) bool { return t.Rows == nil }),
		Rows: present.FilledRows(l, "statement.account", cmp.Or(u.Account, l.T("statement.no_account")),
			"statement.days", days(l, u.Lines), "statement.all", count(u.Statement), "statement.new", count(fresh),
			"statement.known", count(known), "statement.checks", checks(l, u.Statement),
			"import.left_out", strings.Join(u.LeftOut.In(string(l)), " ")),
	}
	for _, doubt := range u.Doubts {
		out.Warnings = append(out.Warnings, doubt.Words(l))
	}
	if fresh.Lines == nil {
		out.Text = l.T("statement.nothing_new") + " " + out.Text
		return out
	}
	out.Ask = &ui.TillForm{Text: l.T("statement.effect"), Button: l.T("statement.take", count(fresh))}
	if out.Warnings != nil {
		out.Ask.Fields = []ui.Field{{Name: "checked", Kind: ui.CheckField, Label: l.T("statement.checked")}}
	}
	return out
}

func readAs(l i18n.Lang, u upload) string {
	return l.T("statement.read_as", u.name, u.Headings[0], u.Headings[1], u.Headings[2], l.Number(int64(u.Outgoing)))
}

func days(l i18n.Lang, lines []statement.Line) string {
	byTime := func(a, b statement.Line) int { return a.At.Compare(b.At) }
	ends := []string{l.Date(slices.MinFunc(lines, byTime).At), l.Date(slices.MaxFunc(lines, byTime).At)}
	return strings.Join(slices.Compact(ends), " – ")
}

func checks(l i18n.Lang, s statement.Statement) string {
	var all []string
	if s.Totalled {
		all = append(all, l.T("statement.totalled"))
	}
	if s.Balanced {
		all = append(all, l.T("statement.balanced"))
	}
	return cmp.Or(strings.Join(all, " "), l.T("statement.unchecked"))
}

func previewList(l i18n.Lang, title string) ui.TillList {
	return ui.TillList{
		Title: l.T(title),
		Heads: ui.Heads(l, "statement.row", "credit.transaction", "credit.text", "col.code", "takings.sum"),
	}
}

func previewRow(l i18n.Lang, line statement.Line, f reconcile.Forecast) []ui.Cell {
	code := ui.Cell{Text: strings.Join(f.Codes, ", "), Code: len(f.Codes) == 1}
	if len(f.Codes) == 0 {
		code = ui.Cell{Text: l.T("statement.no_code"), Late: !f.Known}
	}
	return []ui.Cell{
		{Text: strconv.Itoa(line.Row)},
		{Text: creditTime(l, reconcile.Notice{At: line.At.UnixMilli()}), Small: line.Reference},
		{Text: line.Text}, code, {Text: l.Number(int64(line.Amount))},
	}
}

// creditTime shows no time of day where the bank gave none.
func creditTime(l i18n.Lang, n reconcile.Notice) string {
	if n.DayOnly() {
		return l.Date(time.UnixMilli(n.At))
	}
	return present.MomentOrNone(l, n.At)
}
