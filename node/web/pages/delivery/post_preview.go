package delivery

import (
	"strings"

	"motcua/directory/catalogue"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/result/delivery/mailroom"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// previewPage asks about each contradiction, and lists the other changes. Doubts beyond [maxLines] are only listed.
func previewPage(
	l i18n.Lang, base string, report carrierReport, changes []mailroom.Change, strange []mailroom.Line,
) ui.TillPage {
	ask := &ui.TillForm{Button: l.T("post.record"), Hidden: ui.Hidden("confirm", "1")}
	list := ui.TillList{Title: l.T("post.changes"), Empty: l.T("post.no_changes"), Heads: ui.Heads(l,
		"post.head_name", "post.head_before", "post.head_told", "post.head_after", "post.head_rows")}

	proposed := 0
	for _, change := range changes {
		if isProposed(&change) {
			proposed++
		}
		if doubtWords(l, &change) != "" && !change.Stale() && len(ask.Fields) < maxLines {
			ask.Fields = append(ask.Fields, doubtField(l, &change))
		} else {
			list.Rows = append(list.Rows, changeRow(l, &change))
		}
	}

	said := []string{l.T("post.file_done", l.Number(int64(proposed)))}
	if ask.Fields != nil {
		said = append(said, l.T("post.to_decide", l.Number(int64(len(ask.Fields)))))
	}

	if changes == nil {
		ask = nil
	} else {
		said = append(said, l.T("import.not_stored"))
	}

	var harmless []string
	for _, o := range report.Left {
		if !o.Why.LosesRecords() && o.Why != catalogue.HeadingRow {
			harmless = append(harmless, o.Words().In(string(l)))
		}
	}
	page := ui.TillPage{
		Heading: l.T("import.preview") + ": " + report.name, Back: base + postPath,
		Text:     strings.Join(said, " "),
		Warnings: unreadWords(l, report.Report, strange),
		Rows:     present.FilledRows(l, "import.left_out", strings.Join(harmless, " ")),
		Ask:      ask,
	}
	if list.Rows != nil || changes == nil {
		page.Lists = []ui.TillList{list}
	}
	return page
}

// isProposed tells whether the preview records a change unless the officer says otherwise.
func isProposed(change *mailroom.Change) bool {
	return change.Holds && !mailroom.Mistyped(change.Number)
}

// doubtWords say why a change is doubtful, "" if it is not.
func doubtWords(l i18n.Lang, change *mailroom.Change) string {
	var why []string
	if change.Doubt != "" {
		why = append(why, l.T(string(change.Doubt)))
	}
	if mailroom.Mistyped(change.Number) {
		why = append(why, l.T("post.mistyped"))
	}
	return strings.Join(why, " ")
}

// toldWords say the states that a file gives an item, and the day of the last.
func toldWords(l i18n.Lang, change *mailroom.Change) string {
	var states []string
	for _, s := range change.Told() {
		states = append(states, stateWords(l, s))
	}

	day := ""
	if at := change.Lines[len(change.Lines)-1].At; !at.IsZero() {
		day = l.Date(at)
	}
	return i18n.Address(change.Number, strings.Join(states, " → "), day)
}

func doubtField(l i18n.Lang, change *mailroom.Change) ui.Field {
	i := change.Item
	options := []ui.Option{{
		Value: string(change.To), Label: i18n.Address(change.Number, stateWords(l, change.To)),
		Chosen: isProposed(change),
	}}
	if change.Doubt == mailroom.WayBack {
		options = append(options, site.Choices(l, "import.is.", mailroom.CameBack)...)
	}

	recorded := i18n.Address(i.State.Mail.Item, stateWords(l, i.Place()))
	return ui.Field{
		Name: outcomePrefix + i.Row.Chain.String(), Label: i18n.Address(i.Recipient().Name, i.Row.Code),
		Hint: doubtWords(l, change) + " " + l.T("post.versus", recorded, toldWords(l, change)),
		Kind: ui.SelectField, Options: options, Unchosen: l.T("post.no_news"),
	}
}

func changeRow(l i18n.Lang, change *mailroom.Change) []ui.Cell {
	i := change.Item
	after := ui.Cell{Text: l.T("post.no_news"), Small: doubtWords(l, change), SmallLate: true}
	if isProposed(change) {
		after.Text = stateWords(l, change.To)
	}

	return []ui.Cell{
		{Text: i.Recipient().Name, Small: i.Row.Code},
		{Text: stateWords(l, i.Place()), Small: i.State.Mail.Item},
		{Text: toldWords(l, change)},
		after,
		{Text: rowList(change.Lines, func(mailroom.Line) bool { return true })},
	}
}

// rowList names the rows of the lines that fit, "" for none.
func rowList(lines []mailroom.Line, fits func(mailroom.Line) bool) string {
	var rows []int
	for _, line := range lines {
		if fits(line) {
			rows = append(rows, line.Row)
		}
	}
	sorting.Sort(rows)
	return catalogue.RowList(rows)
}

// unreadWords say what a file has that is not recorded, and why.
func unreadWords(l i18n.Lang, report mailroom.Report, strange []mailroom.Line) (out []string) {
	if report.Undecided {
		out = append(out, l.T("post.undecided"))
	}
	if report.MonthFirst {
		out = append(out, l.T("post.month_first"))
	}
	for _, o := range report.Left {
		if o.Why.LosesRecords() {
			out = append(out, l.T("import.not_read", o.Words().In(string(l))))
		}
	}

	add := func(key string, lines []mailroom.Line, fits func(mailroom.Line) bool) {
		if rows := rowList(lines, fits); rows != "" {
			out = append(out, l.T(key, rows))
		}
	}
	add("post.rows_unknown", report.Lines, func(line mailroom.Line) bool { return line.Unknown })
	add("post.rows_blank", report.Lines, mailroom.Line.Blank)
	add("post.rows_strange", strange, func(mailroom.Line) bool { return true })
	add("post.rows_mistyped", strange, func(line mailroom.Line) bool { return mailroom.Mistyped(line.Number) })
	return out
}
