package indicator

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/dossier"
)

// outage has the last hours taken out by the head's order.
func (l *life) outage(hours time.Duration) bool {
	s := l.root()
	o := dossier.OutageOrder{System: "Điện", Number: "1", From: l.now.Add(-hours).UnixMilli(), To: l.now.UnixMilli()}
	due := time.Unix(s.Due, 0)
	for _, x := range dossier.LostTo(s, o) {
		due = l.days.Resume(l.plan.Procedure.Limit, due, minute(x.From), minute(x.To))
	}
	return l.add(dossier.Interrupt(s, l.plan.Asked(s), dossier.Act{At: o.To, Office: xa}, o, due.Unix()))
}

func (l *life) legs() []Leg {
	legs, err := Legs(l.chain, l.plan.Asked(l.root()), l.days, 0, l.now.UnixMilli())
	if err != nil {
		l.t.Fatal(err)
	}
	return legs
}

func TestWhoHadIt(t *testing.T) {
	l := accepted(t, at("2026-12-01", 8), directory.Limit{Amount: 5, Unit: directory.WorkingDay}, 1)
	for i, what := range []string{"step", "forward", "answer", "ask", "reply"} {
		l.now = at("2026-12-01", 24*[]int{0, 1, 3, 6, 8}[i]+8)
		l.do(what)
	}
	l.now = at("2026-12-09", 10)
	l.outage(26 * time.Hour) // for most of which the applicant had it
	l.now = at("2026-12-11", 8)
	got, whole := Holds(l.legs())
	want := []Hold{
		{Keeper{Here, ""}, 30 * time.Hour}, {Keeper{Another, huyen}, 16 * time.Hour},
		{Keeper{Applicant, ""}, 16 * time.Hour}, {Keeper{System, "Điện"}, 2 * time.Hour},
	}
	if !slices.Equal(got, want) || whole != 64*time.Hour {
		t.Errorf("%v of %v, want %v", got, whole, want)
	}
	if c, _ := Cause(l.legs()); c.Party != Here || c.Step != "decide" || c.Time.Round(time.Minute) != 22*time.Hour {
		t.Errorf("the cause is %+v", c)
	}
}

func TestThePartsAddUpToTheWhole(t *testing.T) {
	testenv.Property(t, func(t *rapid.T) {
		l := accepted(t, at("2026-09-01", 9), directory.Limit{Amount: 15, Unit: directory.WorkingDay}, 0)
		for range rapid.IntRange(1, 30).Draw(t, "acts") {
			l.now = l.now.Add(time.Duration(rapid.IntRange(1, 86_400).Draw(t, "after")) * time.Second)
			l.do(rapid.SampledFrom(acts).Draw(t, "act"))
			if hours := rapid.IntRange(-100, 50).Draw(t, "outage"); hours > 0 {
				l.outage(time.Duration(hours) * time.Hour)
			}
		}
		i := OfDossier(l.root(), l.plan, l.days)
		var sum, counted time.Duration
		holds, whole := Holds(l.legs())
		for _, h := range holds {
			sum += h.Time
		}
		if want := left(l.days, i.Begun, min(i.Settled, l.now.UnixMilli())).Round(time.Minute); sum != want ||
			whole != want {
			t.Fatalf("%v add up to %v, want %v", holds, sum, want)
		}
		for _, leg := range l.legs() {
			if leg.Counts {
				counted += leg.Time
			}
		}
		if i.Settled != Never && counted != i.Worked {
			t.Fatalf("%v count, but the figures say %v", counted, i.Worked)
		}
	})
}

func builtinDefinitions(t *testing.T) (d Definitions) {
	t.Helper()
	if err := json.Unmarshal(Builtin(), &d); err != nil || Lint(Builtin(), catalogue.Tables{}) != nil {
		t.Fatal(err, d.Validate())
	}
	return d
}

func TestTheIndexIsScoredByItsThresholds(t *testing.T) {
	x := builtinDefinitions(t).Index
	n := Numbers{"received": 200, "punctual": 190, "begun": 100, "wholly-online": 20, "reused": 90, Content: 162}
	var got []Score
	for _, g := range x.Groups {
		got = append(got, g.Score(n))
	}
	want := []Score{{0, 0, 1800}, {1900, 2000, 2000}, {480, 1200, 1200}, {0, 0, 1000}, {200, 200, 2200}, {540, 600, 1800}}
	if !slices.Equal(got, want) || x.Score(n) != (Score{3120, 4000, 10000}) {
		t.Errorf("%v, in all %v", got, x.Score(n))
	}
}

func TestTheFormInForce(t *testing.T) {
	d := builtinDefinitions(t)
	old, now := d.FormOn("2026-07-31"), d.FormOn("2026-08-01")
	if !strings.Contains(old.Basis.VI, "01/2020") || !strings.Contains(now.Basis.VI, "09/2026") ||
		now.Unconfirmed.VI == "" || !slices.Equal(CellsOf(now.Columns...), Columns()) {
		t.Errorf("%+v, then %+v", old, now)
	}
	for right, wrong := range map[string]string{
		`"carried"`: `"carry"`, `"punctual"`: `"quick"`, `"2026-08-01"`: `"1/8/2026"`, `"shorter"`: `"short"`,
		`"Biểu II.06a"`: `"II.06a/VPCP"`, `"points": 20`: `"points": 0`,
	} {
		if Lint([]byte(strings.Replace(builtin, right, wrong, 1)), catalogue.Tables{}) == nil {
			t.Errorf("%s passes", wrong)
		}
	}
}

func TestASecondRequestCountsAsLateUntilItIsSettled(t *testing.T) {
	l := accepted(t, at("2026-12-01", 8), directory.Limit{Amount: 5, Unit: directory.WorkingDay}, 1)
	var got []bool
	for _, what := range []string{"ask", "reply", "ask", "withdraw"} {
		l.do(what)
		cells := Days("2026-12-01", "2026-12-31", at("2026-12-02")).Cells(OfDossier(l.root(), l.plan, l.days))
		got = append(got, cells.Has(Punctual))
	}
	if !slices.Equal(got, []bool{true, true, false, true}) {
		t.Errorf("punctual: %v", got)
	}
}
