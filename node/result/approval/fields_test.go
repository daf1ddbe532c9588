package approval

import (
	"strings"
	"testing"
)

func TestTwoTypedValuesSideBySideMakeNoField(t *testing.T) {
	for _, pair := range [][2]string{{"{", "{số}}"}, {"a{{{\n", "{số}}"}, {"", "{{{số}}"}} {
		if both := asText(pair[0]) + asText(pair[1]); strings.Contains(both, "{{") {
			t.Errorf("%q have become %q", pair, both)
		}
	}
}

func TestCircularsAreCitedOnlyWhereNothingStandsAboveThem(t *testing.T) {
	for laws, want := range map[string]string{
		"52/2014/QH13 85/2019/TT-BTC 123/2015/NĐ-CP": "52/2014/QH13 123/2015/NĐ-CP",
		"85/2019/TT-BTC": "85/2019/TT-BTC",
	} {
		if got := strings.Join(withoutCirculars(strings.Fields(laws)), " "); got != want {
			t.Errorf("%s: %s are cited, want %s", laws, got, want)
		}
	}
}
