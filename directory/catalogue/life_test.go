package catalogue_test

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// law publishes the procedure with another limit for a day to come, and returns the tables with it.
func law(t *testing.T, tb catalogue.Tables, days uint16, from directory.Date) catalogue.Tables {
	t.Helper()
	p := tb.Current(tb.On)[0]
	p.Limit.Amount = days
	plan := planOf(tb, from, p)
	if len(plan.Procedures()) != 1 {
		t.Fatalf("%d days from %s: %+v", days, from, plan)
	}
	tb.Procedures = append(slices.Clone(tb.Procedures), plan.Procedures()...)
	return tb
}

func planOf(tb catalogue.Tables, from directory.Date, all ...directory.Procedure) catalogue.Plan {
	var c catalogue.Catalogue
	for _, p := range all {
		c.Entries = append(c.Entries, catalogue.Entry{Procedure: p})
	}
	return catalogue.PlanOf(c, tb, nil, from, "QĐ "+string(from))
}

// limits are the limits that hold on days.
func limits(tb catalogue.Tables, days ...directory.Date) (out []uint16) {
	for _, on := range days {
		out = append(out, tb.Current(on)[0].Limit.Amount)
	}
	return out
}

// TestWhatIsDecidedForALaterDayStillComes: an editor who mends what holds today, from an export of today, does not
// undo what is published for the days to come.
func TestWhatIsDecidedForALaterDayStillComes(t *testing.T) {
	tb := law(t, law(t, published(), 7, "2027-01-01"), 9, "2027-07-01")
	exported := tb.Current(today)[0]
	for _, from := range []directory.Date{today, "2026-12-15", "2027-01-01", "2027-03-01"} {
		if plan := planOf(tb, from, exported); len(plan.Changes) != 0 || plan.Unchanged != 1 {
			t.Errorf("what was exported and left alone is published from %s on: %+v", from, plan.Changes)
		}
	}
	typo := exported
	typo.Name.VI += " (sửa)"
	plan := planOf(tb, today, typo)
	next := plan.Procedures()[0]
	if want := (directory.Period{From: today, To: "2026-12-31"}); next.Valid != want || next.Version != 5 ||
		len(plan.Changes[0].Differs) != 1 {
		t.Errorf("version %d holds %+v, want %+v; it says\n%s", next.Version, next.Valid, want,
			strings.Join(plan.Changes[0].Words("vi"), "\n"))
	}
	for lang, want := range map[string]string{"vi": "đến hết ngày trước 01/01/2027",
		"en": "until the day before 01/01/2027"} {
		if words := strings.Join(plan.Changes[0].Words(lang), "\n"); !strings.Contains(words, want) {
			t.Errorf("%s is not said:\n%s", want, words)
		}
	}
	tb.Procedures = append(tb.Procedures, next)
	if got := limits(tb, today, "2026-12-31", "2027-01-01", "2027-07-01"); !slices.Equal(got, []uint16{5, 5, 7, 9}) {
		t.Errorf("limits are %v", got)
	}
	if plan := planOf(tb, today, tb.Current(today)...); len(plan.Changes) != 0 {
		t.Errorf("an export differs from what it was made of: %+v", plan.Changes)
	}
}

// TestAVersionForALaterDayIsReplacedByOneForThatDay, which is how it is changed or taken back.
func TestAVersionForALaterDayIsReplacedByOneForThatDay(t *testing.T) {
	tb := law(t, published(), 7, "2027-01-01")
	back := tb.Current(today)[0]
	back.Valid.From = "2027-01-01"
	plan := planOf(tb, today, back)
	if len(plan.Changes) != 1 || plan.Procedures()[0].Valid.To != "" {
		t.Fatalf("%+v", plan)
	}
	tb.Procedures = append(tb.Procedures, plan.Procedures()...)
	if got := limits(tb, today, "2027-01-01", "2028-01-01"); !slices.Equal(got, []uint16{5, 5, 5}) {
		t.Errorf("limits are %v", got)
	}
}

// TestTheSameCommandAgainChangesNothing, so that a publication that was cut off is finished by it.
func TestTheSameCommandAgainChangesNothing(t *testing.T) {
	tb := published()
	p := tb.Current(today)[0]
	p.Limit.Amount = 7
	for _, from := range []directory.Date{"2027-01-01", today} {
		first := planOf(tb, from, p)
		after := tb
		after.Procedures = append(slices.Clone(tb.Procedures), first.Procedures()...)
		if again := planOf(after, from, p); len(first.Changes) != 1 || len(again.Changes) != 0 {
			t.Errorf("from %s: first %d changes, then\n%+v", from, len(first.Changes), again.Changes)
		}
	}
}

// TestAWithdrawalToComeStands while a file says of the procedure what holds today.
func TestAWithdrawalToComeStands(t *testing.T) {
	tb := law(t, published(), 7, "2027-01-01")
	exported := tb.Current(today)[0]
	tb.Withdrawn = []directory.Withdrawal{{Code: exported.Code, Version: 3, From: "2027-06-01", Decision: "QĐ 9"}}
	if plan := planOf(tb, today, exported); len(plan.Changes) != 0 {
		t.Errorf("it is revived: %+v", plan.Changes)
	}
	other := exported
	other.Code = "1.009999"
	tb.Procedures, tb.Withdrawn = append(tb.Procedures, other), nil
	plan := planOf(tb, today, other)
	if ended := plan.Whole(today, "QĐ 77"); len(ended) != 1 || ended[0].Version != 3 {
		t.Errorf("a version for a later day revives what is withdrawn: %+v", ended)
	}
}

// TestNothingIsPutInForceBeforeToday, whatever day is given.
func TestNothingIsPutInForceBeforeToday(t *testing.T) {
	p := published().Procedures[0]
	p.Valid.From = "2017-01-01"
	if plan := planOf(tables(), "2020-01-01", p); plan.Procedures()[0].Valid.From != today ||
		plan.Changes[0].From != today {
		t.Errorf("%+v", plan.Procedures()[0].Valid)
	}
}

// TestTwoEditorsDoNotUndoEachOther: what one has published stands when the other publishes a workbook that was
// exported before, and of a procedure that both have edited it is said.
func TestTwoEditorsDoNotUndoEachOther(t *testing.T) {
	tb := published()
	first, second := tb.Current(today)[0], tb.Current(today)[0]
	first.Limit.Amount = 7
	tb.Procedures = append(tb.Procedures, planOf(tb, today, first).Procedures()...)
	if plan := planOf(tb, today, second); len(plan.Changes) != 0 || plan.Older != 1 {
		t.Errorf("a row that was left alone undoes what is published since: %+v", plan)
	}
	second.Result.VI += " (bản sao)"
	plan := planOf(tb, today, second)
	for lang, want := range map[string]string{"vi": "sửa từ phiên bản 2, trong khi phiên bản 3",
		"en": "edited from version 2, and version 3"} {
		if words := strings.Join(plan.Changes[0].Words(lang), "\n"); !strings.Contains(words, want) {
			t.Errorf("%s is not said:\n%s", want, words)
		}
	}
	third := tb.Current(today)[0]
	third.Limit.Amount = 8
	if plan := planOf(tb, today, third); plan.Changes[0].Base != 0 {
		t.Errorf("an edit of the newest version: %+v", plan.Changes[0])
	}
	again := tb.Procedures[1] // version 2, from today on
	again.Valid.From = today
	if plan := planOf(tb, today, again); len(plan.Changes) != 1 || plan.Procedures()[0].Limit.Amount != 5 {
		t.Errorf("an earlier version with a new day: %+v", plan)
	}
}

// TestWhatIsWithdrawnSinceStaysSo when a workbook comes back in which nobody has edited it.
func TestWhatIsWithdrawnSinceStaysSo(t *testing.T) {
	tb := published()
	exported := tb.Current(today)[0]
	tb.Withdrawn = []directory.Withdrawal{{Code: exported.Code, Version: 2, From: today, Decision: "QĐ 9"}}
	if plan := planOf(tb, today, exported); len(plan.Changes) != 0 || plan.Older != 1 {
		t.Errorf("it is revived: %+v", plan.Changes)
	}
}
