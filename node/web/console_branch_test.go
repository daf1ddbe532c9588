package web

import (
	"encoding/json"
	"net/url"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/i18n"
	"motcua/node/dossier/terms/branch"
	"motcua/node/office/console"
	consolepages "motcua/node/web/pages/console"
)

func TestTwoBranchesCannotServeOneCommune(t *testing.T) {
	tables := catalogue.Tables{On: "2026-11-25", Offices: append(khanhhoa.Offices2025(),
		directory.Office{Code: "H32.10.1", Parent: "H32.10"}, directory.Office{Code: "H32.10.2", Parent: "H32.10"})}
	m := branch.Map{On: tables.On, Find: branch.Among(tables.Offices)}
	serve := func(office directory.OfficeCode, communes ...string) error {
		m.Book = consolepages.WithBranch(m, office, nil, url.Values{consolepages.ServedField: communes})
		file, err := json.Marshal(map[string]any{"annex": directory.BranchesAnnex, "body": m.Book})
		if err != nil {
			t.Fatal(err)
		}
		return new(console.Draft).AddFile("branches.json", file, tables)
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

func TestTheReviewNamesBranchAndCommune(t *testing.T) {
	table := func(communes string) []directory.Annex {
		body := `{"branches": [{"code": "H32.10.1", "communes": [` + communes + `]}]}`
		return []directory.Annex{{Name: directory.BranchesAnnex, Body: []byte(body)}}
	}
	tables := catalogue.Tables{On: "2026-11-25", Offices: khanhhoa.Offices2025(), Annexes: table(`"H32.22651"`)}

	changes := consolepages.BranchChanges(i18n.VI, admin.Order{Annexes: table(`"H32.22651", "H32.22366"`)}, tables)
	if len(changes) != 1 || !strings.Contains(changes[0].Cells[1].Text, "Nha Trang") {
		t.Errorf("changes = %+v, want the added commune by its name", changes)
	}
}
