package catalogue

import (
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// LifeEvent is a life event in a list.
type LifeEvent struct{ ID, Name, Icon string }

// GuideQuestions asks the few questions of a life event, or whether a procedure fits.
type GuideQuestions struct {
	ui.Form
	Name      string
	Procedure bool       // Name is that of a procedure
	Service   ui.Service // that procedure
	Back      string
	Action    string
	Fields    []ui.Field
	Hidden    []ui.Row     // name and value
	Possible  []ui.Service // all that the event may need
}

func (GuideQuestions) PageFile() string { return "guide-questions" }
func (p GuideQuestions) PageTitle(l i18n.Lang) string {
	if p.Procedure {
		return l.T("guide.fit")
	}
	return p.Name
}

// Answered repeats the answers that a piece of advice rests on.
type Answered struct {
	Rows   []ui.Row
	Change string // address of the questions
}

// Fit says whether a procedure fits, and what it takes.
type Fit struct {
	Procedure  ui.Service
	Answered   Answered
	Why        string // it does not fit; "" if it does
	Conditions string
	Instead    []ui.Service
	Papers     []Paper
	Fees       []ui.Row
	Unsure     ui.Unsure
	Way        Way

	Times    []ui.Row // the limit of the case, and those of its results
	OpenCase string   // what limit and fee still depend on
}

func (Fit) PageFile() string { return "guide-fit" }
func (p Fit) PageTitle(l i18n.Lang) string {
	if p.Why != "" {
		return l.T("guide.unfit")
	}
	return l.T("guide.fits")
}

// LifePlan lists what a life event takes, in order.
type LifePlan struct {
	Name     string
	Answered Answered
	Steps    []LifeStep
	Start    string // address of the joint form; "" if nothing is left to begin
	Begun    bool

	WholeForm string // address of the joint form on a single page
	Resume    string // address of its pages, once it is begun
}

// LifeStep is a procedure, or else a Matter.
type LifeStep struct {
	Procedure ui.Service
	Matter    ui.Matter
	Note      string
	Papers    []Paper
	Fees      []ui.Row
	Fit       string // address of its own questions
	Draft     string // id of the draft that was begun for it
	AtDesk    bool   // no office in charge can be reached from here
}

func (LifePlan) PageFile() string             { return "life-plan" }
func (LifePlan) PageTitle(l i18n.Lang) string { return l.T("guide.plan") }
