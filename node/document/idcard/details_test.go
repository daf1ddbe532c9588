package idcard

import "testing"

func TestDetailsOfACard(t *testing.T) {
	for parts, want := range map[string]Details{
		"07051990|Nữ|Thôn 1|15042021":      {"1990-05-07", Female, "2021-04-15"},
		"07/05/1990|nAM|Thôn 1|15/04/2021": {"1990-05-07", Male, "2021-04-15"},
		"00031950|N?|Thôn 1|31022021":      {Born: "1950-03"},
		"00001950|Nam|Thôn 1|15042021":     {"1950", Male, "2021-04-15"},
		"1950|Nam|Thôn 1|15042021":         {"1950", Male, "2021-04-15"},
		"31021950|Nam|Thôn 1|15042021":     {"", Male, "2021-04-15"},
		"07051990|Nữ":                      {},
	} {
		if got := ReadDetails("056190000456||Lê Thị Hoa|" + parts); got != want {
			t.Errorf("%s is read as %v, want %v", parts, got, want)
		}
	}
	for number, want := range map[string]string{"056190000456": Female, "056205000456": Male, "0300588569": ""} {
		if got := SexOf(number); got != want {
			t.Errorf("the sex of %s is %q, want %q", number, got, want)
		}
	}
}
