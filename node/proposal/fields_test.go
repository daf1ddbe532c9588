package proposal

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
