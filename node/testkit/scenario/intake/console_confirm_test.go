package intake_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/summary"
	"motcua/directory/catalogue/tariff"
	"motcua/node/office/console"
)

const marriageAgain, birthAgain = "1.004746", "1.004884" // their fees are left to the council

// carded is the State of 2019 with three cards, a listed entry and two marks.
func carded() catalogue.Tables {
	written := func(short string, rank int) summary.Summary {
		return summary.Summary{
			Short: directory.Text{VI: short}, Rank: rank, Doubts: directory.Text{VI: "Lệ phí?"}, ModelWritten: true,
		}
	}
	cards := summary.Body{
		Cards: []summary.Entry{
			{Procedure: birthRegistration, Summary: written("Khai sinh", 2)},
			{Procedure: civilExtract, Summary: written("Bản sao", 1)},
			{Procedure: "1.004873", Summary: written("Độc thân", 0)},
		},
		Listed: []summary.Listed{{
			Code: "L.000003", Name: directory.Text{VI: "Mở nhóm trẻ"}, Field: "education", Level: "commune",
			Card: written("Nhóm trẻ", 0),
		}},
	}
	marks := `{"marks": [{"procedure": "1.001193", "version": 1, "check": ["fee"]},
		{"procedure": "1.004884", "version": 1, "check": ["route"]}]}`
	s := khanhhoa.ThreeTiers
	return catalogue.Tables{
		Levels: s.Levels(), Offices: s.Offices(), Fields: s.Fields(), Procedures: s.Procedures(), On: "2026-11-25",
		Annexes: append(cards.Annexes(), directory.Annex{Name: catalogue.MarksAnnex, Body: []byte(marks)}),
	}
}

func unconfirmed(t catalogue.Tables) (codes []string) {
	for _, r := range console.Records(t) {
		if r.Unconfirmed() {
			codes = append(codes, r.Code)
		}
	}
	return codes
}

func recordOf(t catalogue.Tables, code string) console.Record {
	all := console.Records(t)
	return all[slices.IndexFunc(all, func(r console.Record) bool { return r.Code == code })]
}

// publishedTables returns the tables after a draft.
func publishedTables(t *testing.T, d *console.Draft, tables catalogue.Tables) catalogue.Tables {
	t.Helper()
	d.Role = directory.Editor
	p, err := d.Prepare(t.Context(), directoryOf{tables: tables}, tables.On.Time())
	if err != nil || !p.Sound() {
		t.Fatal(err, p.Findings, p.Refusal)
	}
	tables.Annexes = slices.Concat(tables.Annexes, p.Order.Annexes)
	return tables
}

func TestTheMostUsedAreToBeConfirmedFirst(t *testing.T) {
	tables := carded()
	tables.Open = []directory.OpenDossiers{{Counts: []directory.OpenCount{{Procedure: birthAgain, Version: 1, Open: 4}}}}
	want := []string{civilExtract, birthRegistration, birthAgain, "1.004873", "L.000003"}
	if got := unconfirmed(tables); !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}

func TestAConfirmationEndsMarksAndDoubtsAndUndoesNoOtherEditorsWork(t *testing.T) {
	tables := carded()
	var mine, theirs console.Draft
	mine.Confirm(recordOf(tables, birthRegistration))
	mine.Confirm(recordOf(tables, "L.000003"))
	theirs.Edits.Put(console.CardEdit{Code: "1.004873",
		Card: &summary.Summary{Short: directory.Text{VI: "Giấy độc thân"}}})
	theirs.Confirm(recordOf(tables, birthAgain))
	tables = publishedTables(t, &mine, publishedTables(t, &theirs, tables)) // both change cards_3 and the marks
	if got := unconfirmed(tables); !slices.Equal(got, []string{civilExtract}) {
		t.Errorf("still to confirm: %v", got)
	}
	if c := recordOf(tables, birthRegistration).Card; c.Short.VI != "Khai sinh" || c.Doubts.VI != "" {
		t.Errorf("the confirmed card is %+v", c)
	}
	if c := recordOf(tables, "1.004873").Card; c.Short.VI != "Giấy độc thân" {
		t.Errorf("the other editor's card is %+v", c)
	}
}

func TestTheFirstConfirmationKeepsTheOtherBuiltInCards(t *testing.T) {
	tables := carded()
	tables.Annexes = nil
	before := unconfirmed(tables)
	var d console.Draft
	d.Confirm(recordOf(tables, birthRegistration))
	after := unconfirmed(publishedTables(t, &d, tables))
	want := slices.DeleteFunc(before, func(code string) bool { return code == birthRegistration })
	if !slices.Equal(after, want) ||
		!slices.Contains(after, "1.004873") {
		t.Errorf("to confirm: %v, want %v", after, want)
	}
}

func TestTheCouncilsRatesReplaceEarlierOnes(t *testing.T) {
	tables := carded()
	enter := func(from directory.Date, amount, online uint64, codes ...string) {
		var d console.Draft
		for _, code := range codes {
			d.Edits.Rates = append(d.Edits.Rates, console.CouncilRate{
				Procedure: code, Fee: console.FeesByRule(recordOf(tables, code).Procedure)[0].Name.VI, Amount: amount,
				Online: online, From: from, Basis: "Nghị quyết thử",
			})
		}
		tables = publishedTables(t, &d, tables)
	}
	enter("2026-01-01", 20_000, 0, marriageAgain, birthAgain)
	enter("2026-06-01", 99_000, 99_000, marriageAgain)
	enter("2026-06-01", 30_000, 30_000, marriageAgain) // a correction
	a, _ := directory.AnnexOn(tables.Annexes, tariff.Annex, tables.On)
	book, err := tariff.Parse(a.Body)
	var got []uint64
	for _, code := range []string{marriageAgain, birthAgain} {
		for _, channel := range []tariff.Channel{tariff.Direct, tariff.Online} {
			offer := book.Propose(recordOf(tables, code).Procedure, tariff.Case{On: tables.On, Channel: channel})
			if got = append(got, offer.Total()); offer.Open() {
				t.Errorf("%s, %s: the amount is open", code, channel)
			}
		}
	}
	if err != nil || fmt.Sprint(got) != "[30000 30000 20000 0]" || len(book.Reliefs) == 0 {
		t.Errorf("fees %v with %d reliefs: %v", got, len(book.Reliefs), err)
	}
}

func TestAnAnnexOfCardsIsLinted(t *testing.T) {
	for body, want := range map[string]string{
		`{"cards": [{"procedure": "1.001193", "short": {"vi": "Khai sinh"}}]}`: "",
		`{"cards": [{"procedure": "1.001193", "shrot": {}}]}`:                  "shrot",
		`{"cards": [{"procedure": "1.000894"}]}`:                               "belongs in the configuration table cards_4",
		`{"cards": [{"procedure": "1.001193"}, {"procedure": "1.001193"}]}`:    "repeated",
		`{"cards": [{"procedure": "1.001193", "short": {"vi": "bản sao"}}]}`:   "same name as procedure 2.000635",
		`{"cards": [{"procedure": "9.999993"}]}`:                               "has no",
		`{"cards": [{"procedure": "1.001193", "online": "whole"}]}`:            "does not go with",

		`{"listed": [{"code": "L.000013",
			"name": {"vi": "A"}, "field": "x", "level": "commune"}]}`: `no field "x"`,
	} {
		f, err := console.ReadAnnex("a.json", []byte(`{"annex": "cards_3", "body": `+body+`}`))
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		f.From = "2026-11-25"
		for _, x := range console.AnnexFindings([]console.AnnexFile{f}, carded()) {
			got += x.Words("en")
		}
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: %q, want %q", body, got, want)
		}
	}
}

func TestWhatTheListLacksIsToBeConfirmed(t *testing.T) {
	const removed = "1.000894"
	tables := carded()
	row := summary.Row{Code: "1.099991", Name: "Mở nhóm trẻ", Field: "education", Levels: []directory.LevelID{"commune"}}
	row.KnownAs = "L.000003"
	tables.Annexes = append(tables.Annexes,
		summary.List{Rows: []summary.Row{row}, Removed: []string{removed}}.Annexes()...)
	if got := unconfirmed(tables); !slices.Contains(got, removed) {
		t.Fatalf("to confirm: %v, want %s among them", got, removed)
	}

	var d console.Draft
	d.Confirm(recordOf(tables, removed))
	d.Confirm(recordOf(tables, row.KnownAs))
	if got := unconfirmed(publishedTables(t, &d, tables)); slices.Contains(got, removed) ||
		slices.Contains(got, row.KnownAs) {
		t.Errorf("still to confirm: %v", got)
	}
}
