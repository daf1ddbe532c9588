package portal

import (
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// LifeForm asks once what the forms of a life event need.
type LifeForm struct {
	ui.Form
	Name, Back, Action string
	Fields             []ui.Field
	Begun              []Begun // the open drafts of its procedures
	Paged              bool    // it asks only for the offices, and the questions follow
}

func (LifeForm) PageFile() string             { return "life-form" }
func (LifeForm) PageTitle(l i18n.Lang) string { return l.T("guide.once") }
