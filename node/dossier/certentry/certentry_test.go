package certentry

import (
	"strings"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/golden"
	"motcua/directory"
	"motcua/node/dossier/land"
)

func TestNumberInANote(t *testing.T) {
	for note, want := range map[string]uint32{
		"7431": 7431, " 007 ": 7, "Số 125, quyển 01/2026-SCT/BS": 125, "SỐ CHỨNG THỰC: 125": 125, "125/2026": 125,
		"Quyển số 01/2026, số 125": 125, "quyển 2 số chứng thực 9": 9,
		"": 0, "chị Lan ký": 0, "quyển số 01": 0, "quyển 01/2026-SCT/BS": 0, "056185000123": 0, "ký lúc 9 giờ": 0,
	} {
		if got := NumberIn(note); got != want {
			t.Errorf("%q has the number %d, want %d", note, got, want)
		}
	}
}

func FuzzParseRef(f *testing.F) {
	for _, seed := range []string{
		"2026-copies-125", "2026-copies-0", "2026-copies", "-", "", "2026-x-1", "02026-copies-1",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		NumberIn(text)
		if r, ok := ParseRef(text); ok != (text == r.String() && r.Valid() && r.Number > 0) {
			t.Errorf("%q is read as %+v, %v", text, r, ok)
		}
	})
}

func sale() Entry {
	return Entry{
		Kind: Transaction, Paper: "Hợp đồng chuyển nhượng", Pages: 4, Copies: 3,
		Persons: []Person{
			{Name: "Lê Hai", Identity: "056080000001", Way: Signed, Side: "A"},
			{Name: "Lê Ba", Identity: "056080000002", Way: Fingerprint, Side: "B"},
		},
		Deed: &Deed{Sheets: 2, Plots: []land.Plot{{Serial: "CS 123456"}}},
	}
}

func TestAnEntryHasAllThatItsFormulaSays(t *testing.T) {
	const today = directory.Date("2026-11-25")
	witnesses := []Person{{Name: "Võ Tư", Identity: "056080000003"}, {Name: "Võ Năm", Identity: "056080000004"}}
	estate := func(from, to directory.Date) func(*Entry) {
		return func(e *Entry) {
			e.Kind, e.Deed.Deceased, e.Deed.Posting = Division, "Lê Một", directory.Period{From: from, To: to}
		}
	}
	for i, c := range []struct {
		want   Fault
		change func(*Entry)
	}{
		{"", func(*Entry) {}},
		{NoPaper, func(e *Entry) { e.Paper = "" }},
		{NoPerson, func(e *Entry) { e.Persons = nil }},
		{NoIdentity, func(e *Entry) { e.Persons[1].Identity = "" }},
		{"", func(e *Entry) { e.Kind, e.Persons[0].Identity = Copy, "" }},
		{NoCount, func(e *Entry) { e.Kind, e.Pages = Copy, 0 }},
		{NoCount, func(e *Entry) { e.Deed.Sheets = 5 }},
		{NoSides, func(e *Entry) { e.Persons = e.Persons[:1] }},
		{NamedTwice, func(e *Entry) { e.Deed.Witnesses = e.Persons[:1] }},
		{NoProperty, func(e *Entry) { e.Deed.Plots = nil }},
		{NoProperty, func(e *Entry) { e.Deed.Plots[0] = land.Plot{Area: "120"} }},
		{NoWitnesses, func(e *Entry) { e.Persons[0].Way, e.Deed.Witnesses = Unable, witnesses[:1] }},
		{"", func(e *Entry) { e.Persons[0].Way, e.Deed.Witnesses = Unable, witnesses }},
		{NoAmended, func(e *Entry) { e.Kind = Amendment }},
		{NoDeceased, func(e *Entry) { e.Kind = Disclaimer }},
		{"", estate("", "")},
		{PostingShort, estate("2026-11-10", "2026-11-24")},
		{PostingRunning, estate("2026-11-10", "2026-11-25")},
		{"", estate("2026-11-09", "2026-11-24")},
		{NoLanguage, func(e *Entry) { e.Kind, e.Translation = OwnTranslation, &Language{From: "Anh", To: "anh"} }},
		{NoLanguage, func(e *Entry) { e.Kind, e.Translation = Translation, &Language{From: "Anh", To: "Việt"} }},
		{TooLong, func(e *Entry) { e.Place = strings.Repeat("ế", MaxLine+1) }},
	} {
		e, days := sale(), 0
		if c.change(&e); e.Kind == Division {
			days = 15
		}
		if got := e.Check(today, days); got != c.want {
			t.Errorf("case %d: the fault is %q, want %q", i, got, c.want)
		}
	}
}

// The books are kept for ever.
func TestGoldenEntry(t *testing.T) {
	e := sale()
	e.Ref, e.Volume, e.At, e.Place = Ref{Series{2026, Transactions}, 125}, 2, 1_795_000_000_000, "Bệnh viện tỉnh"
	e.Translation = &Language{"Anh", "Việt", Person{Name: "Võ Tư"}}
	e.Deed = &Deed{
		Property: "nhà", Plots: e.Deed.Plots, Deceased: "Lê Một", Witnesses: e.Persons[:1], Interpreter: e.Persons[1],
		Posting: directory.Period{From: "2026-11-09", To: "2026-11-24"}, Amends: "12", Sheets: 2, Warned: 1,
	}
	e.Code, e.Fee, e.Receipt = "H32.22327-261125-0001", 50_000, "26TAA 00000001"
	e.Clerk, e.Signer, e.SignedAt = Official{"a", "Lan", ""}, Official{"b", "Vinh", "Chủ tịch"}, e.At+1
	e.Struck, e.Typed, e.Doubled, e.Replaces = &Strike{"sai", "Vinh", e.At + 2}, true, e.At-1, Ref{e.Ref.Series, 124}
	b, err := cbor.Marshal(e)
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "entry", b)
}
