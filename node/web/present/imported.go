package present

import (
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/web/ui"
)

// earlierGroups show what the previous system recorded of a dossier, apart from what is signed here.
func earlierGroups(l i18n.Lang, e *dossier.Earlier) []ui.Group {
	history := ui.Group{Title: l.T("earlier.history")}
	for _, a := range e.History {
		line := ui.Row{Label: earlierTime(l, a.At), Value: strings.TrimSpace(a.What + "\n" + a.By)}
		history.Rows = append(history.Rows, line)
	}
	return []ui.Group{{Title: l.T("earlier.title"), Rows: FilledRows(l,
		"earlier.code", e.Code, "earlier.system", e.System, "movein.column.accepted", earlierTime(l, e.Accepted),
		"movein.column.note", e.Note, "earlier.by", e.By, "earlier.proof", l.T("earlier.unsigned"),
	)}, history}
}

// earlierTime leaves out midnight, which stands for a time that was not given.
func earlierTime(l i18n.Lang, millis int64) string {
	t := time.UnixMilli(millis)
	if t.Equal(directory.DateOf(t).Time()) {
		return l.Date(t)
	}
	return l.Time(t)
}
