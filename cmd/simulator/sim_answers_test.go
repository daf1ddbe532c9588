package simulator_test

import (
	"cmp"
	"encoding/json"
	"go/build"
	"net/url"
	"strings"
	"testing"

	"motcua/cmd/simulator/model"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/holiday"
)

func TestTheModelSharesNoCode(t *testing.T) {
	p, err := build.ImportDir("model", 0)
	if err != nil {
		t.Fatal(err)
	}

	for _, path := range p.Imports {
		top, _, _ := strings.Cut(path, "/")
		if top == "motcua" || strings.Contains(top, ".") {
			t.Errorf("the model imports %s: with the product's code it would repeat the product's errors", path)
		}
	}
}

// answersRecord is what the model needs beside the dossiers.
type answersRecord struct {
	tables   *model.Tables
	outages  []toldOutage
	handsets handsets
}

// answersTheme holds phases, due dates and counts against the model. [turn.checkDossiers] checks dates and warnings.
func answersTheme() theme {
	return theme{
		ordinary: []move{
			{name: "ask-due-date", weight: 4, do: (*turn).askDueDate},
			{name: "read-reports", weight: 2, do: (*turn).readReports},
			{name: "order-outage", weight: 2, do: (*turn).orderOutage},
			{name: "await-tax-office", weight: 2, do: (*turn).awaitTaxOffice},
			{name: "reopen-stopped", weight: 2, do: (*turn).reopenStopped},
			{name: "refuse-unsigned", weight: 1, do: (*turn).refuseUnsigned},
			{name: "waive-fee", weight: 1, do: (*turn).waiveFee},
			{name: "leave-unsigned", weight: 3, do: (*turn).leaveUnsigned},
		},
		afterStep: (*turn).readTellers,
		laws: []law{
			{name: "phase, holder and punctuality are right", check: (*turn).checkPositions},
			{name: "the month's counts are right", check: (*turn).checkEveningCounts},
			{name: "the year's counts are right", atRest: true, check: (*turn).checkYearCounts},
			{name: "a filtered list has just what fits", atRest: true, check: (*turn).checkLists},
		},
	}
}

// published are the tables as the model reads them.
func (s *simulation) published() *model.Tables {
	if s.answers.tables == nil {
		tables, err := model.Read(s.tables)
		s.fatal(err)
		tables.Calendar = s.calendarOfCentury()
		s.answers.tables = tables
	}
	return s.answers.tables
}

// calendarOfCentury is the published calendar, with the days off that the law gives in the years that are not
// announced. Package holiday has its own tests of those, so the model takes them as a table.
func (s *simulation) calendarOfCentury() (c model.Calendar) {
	var years []int
	for ahead := range 100 {
		years = append(years, firstDay.Time().Year()+ahead)
	}

	table, err := json.Marshal(holiday.Complete(khanhhoa.Calendar(), years...))
	s.fatal(err)
	s.fatal(json.Unmarshal(table, &c))
	return c
}

// filingOf is what was typed to file a dossier, before any correction.
func (s *simulation) filingOf(d *toldDossier) model.Filing {
	byPortal := d.alias != ""
	named := cmp.Or(string(d.inCharge), d.filed.Get("office"), string(d.office))
	f := model.Filing{
		Procedure: s.termsOf(d),
		Office:    cmp.Or(s.termsOf(d).Office, named),
		Form:      url.Values{},
		Complete:  byPortal,
	}

	for control, values := range d.filed {
		field, ofForm := strings.CutPrefix(control, "form-") // a portal's controls have no prefix
		if ofForm || byPortal {
			f.Form[field] = values
		}
	}
	return f.With(d.filed)
}
