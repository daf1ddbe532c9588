package casework_test

import (
	"os"
	"path/filepath"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/account/apikey"
	"motcua/node/integration/dataset"
	"motcua/node/integration/events/cloudevent"
	"motcua/node/testkit/officetest"
)

// TestWhatTheFirstReleaseStoredIsFedAndExported opens the store of xã Diên An as release 0.1 left it.
func TestWhatTheFirstReleaseStoredIsFedAndExported(t *testing.T) {
	const office = "H32.22693"
	dir := t.TempDir()
	testenv.Unpack(t, "f54de65-demo.tar.zst", dir, "data/"+office)
	n := officetest.NewProvince(t).WithFields().Offices[commune]
	n.Close()
	own := filepath.Join(n.Dir, "store")
	must(t, os.RemoveAll(own), os.Rename(filepath.Join(dir, "data", office, "store"), own))
	n.Open(office)

	source := dataset.Source{Env: n.Env, Ledger: &n.Ledger, Looks: &n.Looks}
	b, err := source.Next(t.Context(), dataset.Request{Purpose: dataset.Statistics})
	must(t, err)
	all, dossiers := readAs(n, apikey.PersonalAll), map[string][]cloudevent.Event{}
	returned := ""
	for _, e := range all {
		if dossiers[e.Subject] = append(dossiers[e.Subject], e); e.Data.Code == "H32.22693-261219-0002" {
			returned = types(dossiers[e.Subject])
		}
	}
	if returned != "handed_in accepted step_done requested received decided reported noted returned" {
		t.Errorf("the returned dossier: %s", returned)
	}
	if acts := len(b.Tables[1].Rows); len(dossiers) != 7 || b.Dossiers != 7 || len(all) != acts+7 {
		t.Errorf("%d events of %d dossiers, and rows for %d acts of %d", len(all), len(dossiers), acts, b.Dossiers)
	}
}
