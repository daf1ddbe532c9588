package ui

import (
	"net/url"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/dossier/warning"
)

// Warnings is the list of a dossier or a book entry. The template "warnings" shows it, and "warnings-shown" tells the
// handler of a form what it showed.
type Warnings struct {
	Lines []string
	IDs   string
}

// WarningsOf puts a list into words.
func WarningsOf(l i18n.Lang, list warning.List) Warnings {
	out := Warnings{IDs: strings.Join(list.IDs(), " ")}
	for _, w := range list {
		facts := make([]any, len(w.Facts))
		for i, fact := range w.Facts {
			facts[i] = fact
		}
		line := l.T("warning."+string(w.Kind), facts...)
		if d := w.Source; d.Code != "" {
			line += " " + l.T("warning.source", d.Code, l.Day(d.Day), d.Procedure.In(string(l)))
		}
		if office := w.Source.Office; office.VI != "" {
			line += " " + l.T("warning.source_at", office.In(string(l)))
		}
		out.Lines = append(out.Lines, line)
	}
	return out
}

// ShownField is the form field with the IDs of the warnings that its page showed.
const ShownField = "warnings-shown"

// WarningsShown returns the IDs that a form sent.
func WarningsShown(form url.Values) []string {
	return strings.Fields(strings.Join(form[ShownField], " "))
}
