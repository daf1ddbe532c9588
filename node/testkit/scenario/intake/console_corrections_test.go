package intake_test

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/law"
	"motcua/directory/catalogue/tariff"
	"motcua/node/office/console"
)

func TestCorrectionsKeepTheProvincesActsAndRates(t *testing.T) {
	tables := twoTiers()
	own := law.Act{Number: "151/2025/NĐ-CP", Title: "Được kéo dài", To: "2028-12-31"}
	tables.Annexes = []directory.Annex{law.Book{Acts: []law.Act{own}}.Annex(), {
		Name: tariff.Annex, Body: []byte(`{"rates": [{"procedures": ["2.001064"], "amount": 7000, "basis": "NQ"}]}`),
	}}
	tables = publishedTables(t, &console.Draft{Correcting: true}, tables)
	if !console.Corrections(tables, tables.On).Empty() {
		t.Error("the corrections are offered again")
	}

	acts := law.Among(tables.Annexes, tables.On)
	if a, _ := acts.Act(own.Number); a.To != own.To || a.Citation == "" {
		t.Errorf("the province's act is %+v", a)
	}
	for number, want := range map[string]bool{"351/2025/NĐ-CP": true, "217/2026/NĐ-CP": false} {
		if _, listed := acts.Act(number); listed != want {
			t.Errorf("%s is listed = %v, want %v", number, listed, want)
		}
	}

	a, _ := directory.AnnexOn(tables.Annexes, tariff.Annex, tables.On)
	book, _ := tariff.Parse(a.Body)
	for code, want := range map[string][2]uint64{
		"2.001064": {7000, 7000}, "1.008905": {250_000, 500_000}, "1.004628": {162_500, 0},
	} {
		for i, day := range []directory.Date{"2026-12-31", "2027-01-01"} {
			got := book.Propose(tables.Newest()[code], tariff.Case{On: day, Channel: tariff.Direct})
			if got.Total() != want[i] || got.Open() != (want[i] == 0) {
				t.Errorf("%s on %s costs %d, want %d", code, day, got.Total(), want[i])
			}
		}
	}
}

func TestCorrectionsKeepTheProvincesDaysOff(t *testing.T) {
	festival := directory.DayOff{Date: "2027-10-01", Name: directory.Text{VI: "Lễ hội"}}
	for _, final := range []bool{false, true} {
		tables := carded()
		tables.Calendar = new(khanhhoa.Calendar())
		y := &tables.Calendar.Years[3]
		y.Final = final
		y.Off = append(slices.DeleteFunc(y.Off, func(d directory.DayOff) bool { return d.Date == "2027-07-27" }), festival)

		tables.Calendar = console.Corrections(tables, tables.On).Calendar
		if err := tables.Calendar.Check(); err != nil {
			t.Fatal(err)
		}
		if got := tables.Calendar.Years[3]; len(got.Off) != 14 || !slices.Contains(got.Off, festival) {
			t.Errorf("announced = %v: the days off are %v", final, got.Off)
		}
		if !console.Corrections(tables, tables.On).Empty() {
			t.Errorf("announced = %v: the calendar is offered again", final)
		}
	}
}

func TestTwoDepartmentsProposeSideBySide(t *testing.T) {
	before := carded()
	after := before
	for _, code := range []string{birthAgain, marriageAgain, birthRegistration} {
		r := recordOf(before, code)
		d := console.Draft{Role: directory.Editor}
		d.Confirm(r)
		if code != birthRegistration {
			fee := console.FeesByRule(r.Procedure)[0].Name.VI
			d.Edits.Rates = []console.CouncilRate{{Procedure: code, Fee: fee, From: before.On, Basis: "NQ"}}
		}
		p, err := d.Prepare(t.Context(), directoryOf{tables: before}, before.On.Time())
		if err != nil {
			t.Fatal(err)
		}

		merged, conflict := directory.MergeEdits(after.Annexes, p.Order.Annexes, p.Order.Edits)
		if conflict != "" {
			t.Fatalf("%s: a conflict in %s", code, conflict)
		}
		after.Annexes = slices.Concat(after.Annexes, merged)
	}

	if marks := after.OpenMarks().Marks; len(marks) != 0 {
		t.Errorf("still marked: %v", marks)
	}
	a, _ := directory.AnnexOn(after.Annexes, tariff.Annex, after.On)
	if book, _ := tariff.Parse(a.Body); len(book.Rates) != 2 {
		t.Errorf("rates = %v, want one of each proposal", book.Rates)
	}
}
