package server

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/replication"
	"motcua/replication/bundle"
)

// TestABundleForEveryOfficeCanBeRead: what is gathered for all offices of a large province stays within what a reader
// takes, and no office is left out of it.
func TestABundleForEveryOfficeCanBeRead(t *testing.T) {
	for _, offices := range []int{0, 1, 20, 170, 1000, maxBundleAll} {
		n := bundleShare(offices)
		if n < 1 || n > maxBundleOne || offices*n > bundle.MaxParts {
			t.Errorf("%d of each for %d offices", n, offices)
		}
	}
	if bundleShare(1) != maxBundleOne {
		t.Error("one office is given less than it has room for")
	}
}

// TestWhomABundleIsFor: one that has nothing for this office says where to carry it.
func TestWhomABundleIsFor(t *testing.T) {
	n := offline(t, time.Date(2026, 11, 24, 12, 0, 0, 0, directory.Zone))
	for _, c := range []struct {
		what    string
		index   bundle.Index
		foreign string
	}{
		{"for us too", bundle.Index{To: []replication.Name{"H32.7", replication.Name(own)}}, ""},
		{"a newer edition", bundle.Index{To: []replication.Name{"H32.7"}, Edition: 2}, ""},
		{"for others", bundle.Index{To: []replication.Name{"H32.7", "H32.8"}, Edition: 1}, "carry it to H32.7, H32.8"},
		{"an edition that is here", bundle.Index{Edition: 1}, "an edition alone"},
	} {
		err := sink{n: n}.Index(c.index)
		if errors.Is(err, bundle.ErrForeign) != (c.foreign != "") ||
			err != nil && !strings.Contains(err.Error(), c.foreign) {
			t.Errorf("%s: %v", c.what, err)
		}
	}
}

// TestRetryOfNobody: an office that is not there was mistyped, and nobody waits for what was never tried.
func TestRetryOfNobody(t *testing.T) {
	n := offline(t, time.Date(2026, 11, 24, 12, 0, 0, 0, directory.Zone))
	w := httptest.NewRecorder()
	n.settings.adminRetry(w, httptest.NewRequest("POST", "/retry", strings.NewReader(`{"To":"H32.9999"}`)))
	if w.Code != http.StatusUnprocessableEntity || !strings.Contains(w.Body.String(), "no office H32.9999") {
		t.Errorf("%d %s", w.Code, w.Body)
	}
}
