package console

import (
	"encoding/json"
	"net/url"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/khanhhoa"
	"motcua/node/centre"
	"motcua/node/internal/catalogue/branch"
)

func TestTwoBranchesCannotServeOneCommune(t *testing.T) {
	tables := catalogue.Tables{On: "2026-11-25", Offices: append(khanhhoa.Offices2025(),
		directory.Office{Code: "H32.10.1", Parent: "H32.10"}, directory.Office{Code: "H32.10.2", Parent: "H32.10"})}
	m := branch.Map{On: tables.On, Find: branch.Among(tables.Offices)}
	serve := func(office directory.OfficeCode, communes ...string) error {
		m.Book = withBranch(m, office, nil, url.Values{servedField: communes})
		file, err := json.Marshal(map[string]any{"annex": directory.BranchesAnnex, "body": m.Book})
		if err != nil {
			t.Fatal(err)
		}
		return new(centre.Draft).AddFile("branches.json", file, tables)
	}

	if err := serve("H32.10.1", "H32.22651"); err != nil {
		t.Fatal(err)
	}
	if err := serve("H32.10.2", "H32.22651"); err == nil || !strings.Contains(err.Error(), "served twice") {
		t.Errorf("a second claim: %v, want a refusal", err)
	}
	if err := serve("H32.10.1"); err != nil {
		t.Errorf("after the first branch has given it up: %v", err)
	}
}
