package resulttemplate

import (
	"testing"

	"motcua/directory"
)

func TestAPensionIsHeldAgainstItsRateAndAge(t *testing.T) {
	const pension, today = "1.014027.H32", directory.Date("2026-12-10")
	const from75, from70 = "Từ đủ 75 tuổi trở lên", "Từ đủ 70 đến dưới 75 tuổi, thuộc hộ nghèo"
	document, _ := builtin().For(pension)
	rule := builtin().AllowanceFor(pension)
	for _, c := range []struct {
		born, group, amount, month string
		young, off                 bool
	}{
		{"02/02/1945", from75, "540.000", "12/2026", false, false},
		{"15/03/1985", from75, "5.400.000", "12/2026", true, true},
		{"31/12/1951", from75, "500.000", "", false, true},
		{"01/01/1952", from75, "", "", true, false},
		{"01/01/1952", from75, "540.000", "01/2027", false, false},
		{"1951", from75, "500.000", "09/2026", false, false},
		{"1954", from70, "540.000", "12/2026", false, false},
		{"1957", "Khoản 2 Điều 21", "540.000", "12/2026", true, false},
	} {
		typed := map[string]string{"born": c.born, "group": c.group, "amount": c.amount, "month": c.month}
		entries := document.Entries(Facts{Today: today}, typed)
		if _, _, young := rule.TooYoung(entries, today); young != c.young {
			t.Errorf("%v: too young = %v", typed, young)
		}
		if _, off := rule.OffRate(entries, today); off != c.off {
			t.Errorf("%v: off the rate = %v", typed, off)
		}
	}
	for day, want := range map[directory.Date]string{"2025-06-30": "", "2026-10-04": "500000", "2026-10-05": "540000"} {
		entries := document.Entries(Facts{Today: day, Rate: rule.RateOn(day)}, nil)
		if got := readOf(entries, AmountField); got != want {
			t.Errorf("amount on %s = %q, want %q", day, got, want)
		}
	}
}

func TestAnAmountThatDependsOnThePersonHasBounds(t *testing.T) {
	const allowance, today = "1.001776", directory.Date("2026-12-10")
	document, _ := builtin().For(allowance)
	rule := builtin().AllowanceFor(allowance)
	for amount, want := range map[string]bool{"750.000": false, "1.620.000": false, "7.500.000": true, "75.000": true} {
		entries := document.Entries(Facts{Today: today}, map[string]string{"amount": amount})
		if _, off := rule.OffRate(entries, today); off != want {
			t.Errorf("%s: off the rate = %v", amount, off)
		}
	}

	entries := document.Entries(Facts{Today: today, Rate: rule.RateOn(today)}, nil)
	if got := readOf(entries, AmountField); got != "" {
		t.Errorf("the amount is guessed: %s", got)
	}
}
