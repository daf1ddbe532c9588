//go:build e2e

package main

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/internal/builtin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/server"
)

// releasedState is the State of 2025 as release 0.2 published it.
func releasedState(t *testing.T) (p server.Publication) {
	t.Helper()
	f, err := os.Open("../internal/builtin/earlier/1.json.gz")
	noError(t, err)
	defer f.Close()
	text, err := gzip.NewReader(f)
	noError(t, err)
	noError(t, json.NewDecoder(text).Decode(&p))
	now := builtin.TablesOf(khanhhoa.TwoTiers)
	p.Levels, p.Offices, p.Calendar = now.Levels, now.Offices, now.Calendar
	return p
}

func TestAReleasedProvinceTakesTheCorrections(t *testing.T) {
	const changed, untouched = "1.011444", "1.011443"
	dir, _ := startDirectoryWith(t, releasedState(t))
	file := filepath.Join(t.TempDir(), "all.json")
	worked(t, "catalogue", "export", "--data", dir, "--out", file)
	edit(t, file, func(c *catalogue.Catalogue) {
		for i, e := range c.Entries {
			if e.Code == changed {
				c.Entries[i].Limit.Amount, c.Entries[i].Check = 2, nil
			}
		}
	})
	// The rubbish that is published bars no change, not even of its own procedure.
	worked(t, "catalogue", "publish", "--data", dir, "--author", "Bình", "--decision", "QĐ 7", "--yes", file)

	state := func(command string) string {
		return worked(t, "catalogue", command, "--data", dir, "--state", "2025", "--lang", "en")
	}
	diff := state("diff")
	for _, want := range []string{
		"\n* " + untouched, "\n! " + changed, "the province: time limit from 3 working days to 2",
		"* configuration table guides",
		"correction: in charge: from Department of Justice",
	} {
		if !strings.Contains(diff, want) {
			t.Errorf("the diff lacks %q", want)
		}
	}
	state("publish")
	newest := catalogue.Tables{Procedures: publishedCatalogue(t, dir).Procedures}.Newest()
	if p := newest[untouched]; p.Version != 2 || p.Office == "H32.02" || newest[changed].Limit.Amount != 2 {
		t.Errorf("%s has version %d at %s; %s takes %v", untouched, p.Version, p.Office, changed, newest[changed].Limit)
	}
	if out := state("publish") + state("diff"); !strings.Contains(out, "changed: 0\n0 new, 0 changed") {
		t.Errorf("a second time: %.200s", out)
	}
}
