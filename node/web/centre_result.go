package web

import (
	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/node/internal/resultkind"
	"motcua/node/page"
)

// resultKindRow tells the editor where the result of a procedure comes from, by the annex in force.
func resultKindRow(s stewardCall, p directory.Procedure, t editing.Tables) page.Row {
	a, _ := directory.AnnexOn(t.Annexes, resultkind.Annex, max(t.On, p.Valid.From))
	words := resultKindWords(s.call, resultkind.Read(a.Body), p)
	return page.Row{Label: s.l.T("origin.title"), Value: words + " " + s.l.T("origin.edit")}
}
