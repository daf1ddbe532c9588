package server

import (
	"encoding/json"
	"net/http/httptest"
	"strings"
	"testing"

	"motcua/node/testkit/officetest"
)

func TestAKeysDaysCountFromTheOfficesDate(t *testing.T) {
	n := officetest.NewProvince(t).Offices[officetest.Commune]
	tl := &tools{&parts{office: n.Office}}
	const terms = `{"name": "a", "purpose": "b", "personal": "none", "until": "2020-01-01"}`
	w := httptest.NewRecorder()
	tl.adminProgramKey(w, httptest.NewRequest("POST", "/program-key?days=30", strings.NewReader(terms)))
	var made ProgramKey
	officetest.Must(t, json.Unmarshal(w.Body.Bytes(), &made))
	if got := officetest.MustOf(n.Keys.Check(t.Context(), made.Secret)).Until; got != n.Today().AddDays(30) {
		t.Errorf("the key ends on %s, want 30 days after %s", got, n.Today())
	}
}
