package catalogue

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Subject is a topic or a field of work, with the number of its procedures.
type Subject struct {
	ID, Name string
	Count    int
}

// Search lists the procedures that match a query, or a field of work.
type Search struct {
	ui.Form
	Query  string
	Fields []ui.Option
	Hits   []ui.Service
	Total  int
	First  bool   // Hits are the first part
	More   string // address of the next part, "" for none

	Answers []PortalAnswer
	Matters []ui.Matter
	Events  []LifeEvent
	// Near is set if nothing fits: Hits are the nearest, and the topics are offered to Browse.
	Near     bool
	Unsure   bool // Hits fit only weakly
	Browse   []Subject
	Narrowed bool // to one field
}

func (Search) PageFile() string { return "search" }
func (p Search) PageTitle(l i18n.Lang) string {
	if p.Query != "" {
		return l.T("search.title_for", p.Query)
	}
	return l.T("search.title")
}

// Procedure is all there is to know before filing.
type Procedure struct {
	Elsewhere ui.Link // as in [Way]
	Obstacle  Obstacle
	Start     string
	NoOffice  bool

	Blank   *ui.Print // its form
	Summary Summary
	Took    *ui.Row // how long this office has really taken; nil where it has had too few dossiers

	HasQuestions   bool // "Is this for me?" is offered
	MayBeAbolished bool // its Conditions say why

	Code, Name, Field, Where string // Where: which office decides
	Limit                    directory.Limit
	Today                    *ui.Due // the due date if filed now; nil when unknown
	Total                    uint64  // đồng, 0 when a rule sets it
	Each                     string  // what Total is the price of, "" for the whole dossier
	Fees                     []ui.Fee
	Reliefs                  []string // exemptions and reductions
	Who, Conditions          string
	Papers                   []Paper
	Route                    []RouteStep
	Result                   string
	Origin                   string // where the result comes from
	Legal                    []string
	Version                  uint32
	Decision                 string
	From                     directory.Date
	// Ends is the day from which the procedure is withdrawn, on the decision EndedBy; EndNote says what takes its
	// place. Once it has Ended it is shown for reading and cannot be begun.
	Ends             directory.Date
	Ended            bool
	EndedBy, EndNote string

	Back string // the search or plan that led here, "" for none

	ResultTimes []ui.Row // of the results that have a limit of their own

	Limits   []ui.Row // by case and place
	InPerson string   // who must come
	Extras   []ui.Fee // for what is asked beside the result
	Bookable bool     // this office offers appointments
	Record   string   // the address of the national record, "" for none
}

// Paper is one paper to hand in. Count says how many originals and copies.
type Paper struct {
	Name, Count, Note string
	Optional          bool
	FormFile          ui.Link // see [site.Request.FormFiles]
}

// PapersIf returns the papers that only some cases need, or else those that all need.
func (p Procedure) PapersIf(optional bool) []Paper {
	return slices.DeleteFunc(slices.Clone(p.Papers), func(x Paper) bool { return x.Optional != optional })
}

// RouteStep is one step of the way a dossier will go.
type RouteStep struct {
	Name, Where string
	Budget      int    // quarters of a working day
	Time        string // shown instead, where the step has minutes
}

// Undecided tells that no decision has published the procedure yet: its place in the catalogue then says so, in
// Vietnamese.
func (p Procedure) Undecided() bool {
	return strings.HasPrefix(strings.ToLower(p.Decision), "chưa có")
}

// DecisionUnknown tells that the catalogue says, in Vietnamese, that it does not know the publishing decision.
func (p Procedure) DecisionUnknown() bool {
	return strings.HasPrefix(strings.ToLower(p.Decision), "chưa rõ")
}

func (Procedure) PageFile() string               { return "procedure" }
func (p Procedure) PageTitle(l i18n.Lang) string { return p.Name }
