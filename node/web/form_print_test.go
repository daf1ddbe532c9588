package web

import (
	"strings"
	"testing"
)

func TestNoTwoControlsOfTheCounterShareAKey(t *testing.T) {
	t.Parallel()
	_, n := officialProvince(t)
	xa := n.officer(t, "xa").link("/desk/counter").enter("identity", hoaCard).enter("q", statusCode)
	for _, key := range []string{"k", "i"} {
		if got := strings.Count(xa.body, `accesskey="`+key+`"`); got != 1 {
			t.Errorf("%d controls have the key %s", got, key)
		}
	}
}
