package portal

import (
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// DropDraft asks before a draft is deleted.
func DropDraft(l text.Lang, d ui.Draft, files int) ui.Ask {
	at := "/" + string(l) + "/drafts/" + d.ID
	p := ui.Ask{
		Heading: l.T("drop.title"), Text: d.Procedure, Warning: l.T("drop.text"), Button: l.T("tasks.drop"),
		Danger: true, Back: at, Action: at + "/drop",
	}
	if files > 0 {
		p.Warning = l.N("drop.files", files)
	}
	return p
}
