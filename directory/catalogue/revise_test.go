package catalogue_test

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// planned has a procedure that begins in January with 5 days, has 7 from March, 9 from May, and is withdrawn in July.
func planned() catalogue.Tables {
	tb := published()
	p := tb.Current(today)[0]
	tb.Procedures = nil
	for i, from := range []directory.Date{"2027-01-01", "2027-03-01", "2027-05-01"} {
		p.Version, p.Limit.Amount, p.Valid = uint32(i+1), uint16(5+2*i), directory.Period{From: from}
		tb.Procedures = append(tb.Procedures, p)
	}
	tb.Withdrawn = []directory.Withdrawal{{Code: p.Code, Version: 3, From: "2027-07-01", Decision: "QĐ 9"}}
	return tb
}

func TestWhatIsPublishedForADayIsTakenBackOrPutOff(t *testing.T) {
	for _, c := range []struct {
		on, to directory.Date
		limits []uint16 // from January to August, 0 where it is not in force
	}{
		{"2027-01-01", "", []uint16{0, 0, 7, 7, 9, 9, 0, 0}},
		{"2027-01-01", "2027-02-01", []uint16{0, 5, 7, 7, 9, 9, 0, 0}},
		{"2027-03-01", "", []uint16{5, 5, 5, 5, 9, 9, 0, 0}},
		{"2027-03-01", "2027-04-01", []uint16{5, 5, 5, 7, 9, 9, 0, 0}},
		{"2027-07-01", "", []uint16{5, 5, 7, 7, 9, 9, 9, 9}},
		{"2027-07-01", "2027-08-01", []uint16{5, 5, 7, 7, 9, 9, 9, 0}},
	} {
		tb, r := planned(), catalogue.Revision{On: c.on, To: c.to, Decision: "CV 1"}
		plan, ended, err := r.Plan(tb, nil)
		tb.Procedures, tb.Withdrawn = append(tb.Procedures, plan.Procedures()...), append(tb.Withdrawn, ended...)
		got := make([]uint16, 8)
		for month := range got {
			for _, p := range tb.Current(directory.DateOf(directory.Date("2027-01-01").Time().AddDate(0, month, 0))) {
				got[month] = p.Limit.Amount
			}
		}
		if err != nil || !slices.Equal(got, c.limits) {
			t.Errorf("%+v: %v, want %v: %v", r, got, c.limits, err)
		}
		if _, _, err := r.Plan(tb, nil); err == nil {
			t.Errorf("%+v is done twice", r)
		}
	}
}

func TestARevisionThatMakesNoSenseIsRefused(t *testing.T) {
	for why, r := range map[string]catalogue.Revision{
		"has come":                    {On: today},
		"is not after":                {On: "2027-03-01", To: "2027-02-01"},
		"changes again on 01/05/2027": {On: "2027-03-01", To: "2027-05-01"},
		"9.999999: nothing":           {On: "2027-03-01", Codes: []string{"9.999999"}},
	} {
		if _, _, err := r.Plan(planned(), nil); err == nil || !strings.Contains(err.Error(), why) {
			t.Errorf("%v, want %q", err, why)
		}
	}
}

func TestACorrectionOutlastsAVersionThatWasTakenBack(t *testing.T) {
	tables := planned()
	cancelled, _, err := catalogue.Revision{On: "2027-03-01", Decision: "CV 1"}.Plan(tables, nil)
	if err != nil {
		t.Fatal(err)
	}
	tables.Procedures = append(tables.Procedures, cancelled.Procedures()...)

	corrected := tables.Current("2027-02-01")[0]
	corrected.Limit.Amount, corrected.Valid = 6, directory.Period{}
	file := catalogue.Catalogue{Entries: []catalogue.Entry{{Procedure: corrected}}}
	plan := catalogue.PlanOf(file, tables, nil, "2027-02-01", "QĐ 2")
	tables.Procedures = append(tables.Procedures, plan.Procedures()...)

	for day, want := range map[directory.Date]uint16{"2027-02-01": 6, "2027-03-01": 6, "2027-05-01": 9} {
		if got := tables.Current(day)[0].Limit.Amount; got != want {
			t.Errorf("limit on %s = %d, want %d", day, got, want)
		}
	}
}

func TestComposingTheLettersOfANameIsNoChange(t *testing.T) {
	old := planned().Procedures[0]
	next := old
	old.Name.VI, next.Name.VI = "Ca\u0302\u0301p phe\u0301p", "Cấp phép"
	if differences := catalogue.Diff(old, next, planned()); len(differences) > 0 {
		t.Errorf("differences = %v, want none", differences)
	}
}
