package messaging

import (
	"motcua/node/base/i18n"
	"motcua/node/web/pages/desk"
	"motcua/node/web/ui"
)

// conversation is a thread with the form that adds to it. The template "conversation" draws it.
type conversation struct {
	ui.Thread
	Closed string // why the reader cannot write

	Once, Action string
	Seen         int
	Text, File   ui.Field // zero where there is no form
	Means        string   // what a message is not
	Instead      ui.Link  // to the real request to supplement
	Settle       string   // where the mark "needs no answer" is posted; "" if nothing waits
}

// answerPage is a dossier's page at the desk, with the faults of its reply box.
type answerPage struct {
	desk.DeskDossier
	ui.Form
}

// threadPage shows an applicant all messages of a dossier.
type threadPage struct {
	ui.Form
	Conversation      conversation
	About, Code, Back string
}

// Uploads tells that the page takes files.
func (threadPage) Uploads() bool { return true }

func (threadPage) PageFile() string             { return "messages" }
func (threadPage) PageTitle(l i18n.Lang) string { return l.T("messages.title") }

// listPage lists the dossiers that wait for an answer.
type listPage struct {
	Table ui.Table
	Pages ui.Pager
}

func (listPage) PageFile() string             { return "unanswered" }
func (listPage) PageTitle(l i18n.Lang) string { return l.T("messages.title") }
