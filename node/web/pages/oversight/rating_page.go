package oversight

import (
	"time"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Opinions are what applicants have said in a period of how they were served.
type Opinions struct {
	ui.Form
	Fields          []ui.Field // of the period
	Terms           Terms
	Grades, Reasons ui.Chart
	All             string // address of all ratings, where Lines are only some
	Lines           []Opinion

	Pages ui.Pager
}

// Opinion is one applicant's rating.
type Opinion struct {
	At                                      time.Time
	Grade, Why, Words, Code, URL, Procedure string
	Bad                                     bool
	Note                                    string // that it does not count, or was worse before; "" for neither
}

func (Opinions) PageFile() string             { return "opinions" }
func (Opinions) PageTitle(l i18n.Lang) string { return l.T("opinions.title") }
