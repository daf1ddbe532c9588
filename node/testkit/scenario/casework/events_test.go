package casework_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/integration/events/cloudevent"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

// read returns all events after a place, in small pages.
func read(n *officetest.Node, key, after string) (all []cloudevent.Event) {
	t := n.Province.T
	t.Helper()
	for more := true; more; {
		r, err := n.Feed.Open(key, after)
		must(t, err)
		var page []cloudevent.Event
		page, more, err = r.Read(t.Context(), 3)
		must(t, err)
		all, after = append(all, page...), r.Cursor()
	}
	return all
}

func readAs(n *officetest.Node, sees apikey.Personal, fields ...string) []cloudevent.Event {
	key, _ := n.ReadingKey(sees, fields...)
	return read(n, key, "")
}

func types(events []cloudevent.Event) string {
	var names []string
	for _, e := range events {
		names = append(names, strings.TrimPrefix(e.Type, cloudevent.TypePrefix))
	}
	return strings.Join(names, " ")
}

const wholeLife = "handed_in accepted step_done requested received decided reported noted returned"

func TestEachOfficeGetsItsPartOfADossierInOrder(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	_, code, h := p.Returned()
	for at, want := range map[directory.OfficeCode]string{
		commune: wholeLife, district: "requested received decided reported", island: "", // the portal
	} {
		if got := types(readAs(p.Offices[at], apikey.PersonalAll)); got != want {
			t.Errorf("%s: %s", at, got)
		}
	}
	n := p.Offices[commune]
	key, _ := n.ReadingKey(apikey.PersonalAll)
	all := read(n, key, "0")
	for i, e := range all {
		if e.Subject != h.State.Chain.String() || !bytes.Equal(read(n, key, fmt.Sprint(i))[0].Body, e.Body) {
			t.Errorf("event %d differs when it is read from its number: %s", i+1, e.Body)
		}
	}
	if e := all[1]; e.ID != h.Chain[0].ID().String() || e.Data.Status != "accepted" || e.Data.NextStep != "check" {
		t.Errorf("accepted: %s", e.Body)
	}
	d := all[5].Data
	if d.Code != code || d.Outcome != "approved" || len(d.Files) != 1 || d.Chain != all[3].Data.Part {
		t.Errorf("decided: %s", all[5].Body)
	}
	for _, bad := range []string{"10", "-1", "x", "3-abc", "1.5"} {
		if _, err := n.Feed.Open(key, bad); directory.CodeOf(err) != directory.Invalid {
			t.Errorf("after %q: %v", bad, err)
		}
	}
	if late := read(n, key, "now"); late != nil {
		t.Errorf("after now: %s", types(late))
	}
}

func TestARecallComesInOrderAlsoAtASuccessor(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	_, _, h := p.Returned()
	p.Recalls(h.State.Children[0].ID)
	const want = wholeLife + " recalled amendment_noted"
	all := readAs(p.Offices[commune], apikey.PersonalNone)
	if types(all) != want || all[9].Data.Amends == "" || all[9].Data.Amends != all[5].Data.Result {
		t.Errorf("%s: %s", types(all), all[9].Body)
	}
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{commune: officetest.Successor})
	p.HandOver(commune, officetest.Successor)
	p.Carry()
	if got := types(readAs(p.Offices[officetest.Successor], apikey.PersonalNone)); "handed_in "+got != want {
		t.Errorf("the successor: %s", got)
	}
}

func TestAKeyGetsWhatItMaySeeAndTheApplicantSeesTheKey(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	n := p.Offices[commune]
	birth := n.ReceivesBirth()
	if got := readAs(n, apikey.PersonalAll, "land"); got != nil {
		t.Errorf("another field: %s", types(got))
	}
	for degree, sees := range apikey.Degrees() {
		sent := string(officetest.MustOf(json.Marshal(readAs(n, sees, "civil_status"))))
		for secret, from := range map[string]int{birth.Code: 0, "Trần Thị Sáu": 1, "056150000123": 2, "Bảo An": 2} {
			if got := strings.Contains(sent, secret); got != (degree >= from) {
				t.Errorf("%s sees %s: %v", sees, secret, got)
			}
		}
	}
	key, _ := n.ReadingKey(apikey.PersonalNone)
	read(n, key, "")
	p.Now = p.Now.Add(time.Hour)
	read(n, key, "")
	must(t, n.Store.View(func(tx *store.Tx) error {
		looks, err := ledger.LooksAt(tx, birth.Chain)
		if len(looks) != 4 || looks[0].Name != "Phần mềm – Lập sổ" || looks[0].Purpose != ledger.LookEvents {
			t.Errorf("looks of four keys: %+v", looks)
		}
		return err
	}))
	r := officetest.MustOf(n.Feed.Open(key, ""))
	must(t, n.Keys.Revoke(t.Context(), p.Admin(commune), key))
	if _, _, err := r.Read(t.Context(), 1); !errors.Is(err, apikey.ErrRevoked) {
		t.Errorf("with a revoked key: %v", err)
	}
}

func TestADossierForAnotherOfficeIsDueFromItsArrival(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	p.Offices[island].ReceivesBirth()
	p.Carry()
	events := readAs(p.Offices[island], apikey.PersonalNone)
	for _, e := range events {
		if e.Data.Due.IsZero() == strings.HasSuffix(e.Type, ".arrived") {
			t.Errorf("%s", e.Body)
		}
	}
	if here, there := types(events), types(readAs(p.Offices[commune], apikey.PersonalNone)); !strings.HasSuffix(here,
		"requested arrived") || !strings.HasPrefix(there, "requested") {
		t.Errorf("at the counter: %s; in charge: %s", here, there)
	}
}

func TestACursorMissesNothingAtARestoredNode(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	n := p.Offices[commune]
	key, _ := n.ReadingKey(apikey.PersonalNone)
	last := func() string { all := read(n, key, ""); return all[len(all)-1].Cursor }
	n.ReceivesBirth()
	each, restore := len(read(n, key, "")), n.BackUp()
	n.ReceivesBirth()
	sameRun := last()
	n.Close()
	n.Open(commune)
	n.ReceivesBirth()
	laterRun := last()
	if got := len(read(n, key, sameRun)); got != each {
		t.Errorf("%d events after a restart, want %d", got, each)
	}
	restore()
	for range 3 {
		n.ReceivesBirth()
	}
	if a, b := len(read(n, key, sameRun)), len(read(n, key, laterRun)); a != 3*each || b != 4*each {
		t.Errorf("%d and %d events; want the %d since the backup, and all", a, b, 3*each)
	}
}

func TestADamagedDossierHoldsUpNoOther(t *testing.T) {
	n := officetest.NewProvince(t).WithFields().Offices[commune]
	lost, whole := n.ReceivesBirth(), n.ReceivesBirth()
	n.LosesEvent(lost.Chain)
	seen := map[string]bool{}
	for _, e := range readAs(n, apikey.PersonalNone) {
		if seen[e.Subject] = true; (e.Type == cloudevent.Unreadable) == (e.Subject == whole.Chain.String()) {
			t.Errorf("%s", e.Body)
		}
	}
	if len(seen) != 2 || readAs(n, apikey.PersonalNone, "land") != nil {
		t.Errorf("events of %d dossiers, or some for another field", len(seen))
	}
}
