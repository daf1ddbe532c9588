package present

import (
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/ui"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/view"
)

// earlierGroups show what the system before had recorded of a dossier, apart from what is signed here.
func earlierGroups(l text.Lang, e *dossier.Earlier) []ui.Group {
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
func earlierTime(l text.Lang, millis int64) string {
	t := time.UnixMilli(millis)
	if t.Equal(directory.DateOf(t).Time()) {
		return l.Date(t)
	}
	return l.Time(t)
}

// EventTitle names an event. The acceptance of a dossier that was moved in is that move.
func EventTitle(l text.Lang, v view.Dossier, e sheet.Event) string {
	if e.Kind == act.Accepted && v.Earlier != nil {
		return l.T("earlier.moved", v.Earlier.Code)
	}
	return l.Act(e.Kind)
}
