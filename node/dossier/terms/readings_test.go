package terms_test

import (
	"testing"

	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/dossier/terms"
)

// definitions2025 are those of the 2025 data set, by code.
func definitions2025(t *testing.T) map[string]terms.Definition {
	t.Helper()
	tables := tablesOf2025(t)
	all := map[string]terms.Definition{}
	for _, p := range khanhhoa.TwoTiers.Procedures() {
		all[p.Code] = tables.Define(p)
	}
	return all
}

func TestTheEmbeddedFormsTellCaseAndPlace(t *testing.T) {
	const (
		city, island = "H32.22366", "H32.22736"
		inCity       = `{"site":{"commune":{"code":"22366"}}}`
		onIsland     = `{"site":{"commune":{"code":"22736"}}}`
	)
	definitions := definitions2025(t)

	for _, c := range []struct {
		code, office, answers string
		question, option      string
		days                  uint16
	}{
		{"1.013831", city, `{"kind":"sale"}`, "land_transfer", "transfer", 8},
		{"1.013831", island, `{"co_users":[{"name":"An"}]}`, "several_holders", "yes", 18},
		{"1.013831", island, `{"parcel":` + inCity + `}`, "", "", 8},
		{"1.013978", city, `{"requests":["register"]}`, "first_land_request", "register", 17},
		{"1.013978", city, `{"requests":["register","certificate"],"parcel":` + onIsland + `}`, "", "", 30},
		{"1.012784", city, `{"old":[` + onIsland + `]}`, "", "", 22},
		{"1.012784", city, `{"old":[]}`, "", "", 12},
		{"1.013225", city, `{"works":"house"}`, "works", "house", 7},
		{"1.013225", city, `{"works":"other"}`, "works", "other", 10},
		{"1.004859", city, `{"kind":"addition"}`, "civil_request", "addition", 0},
		{"1.001193", city, `{"parents":"mother"}`, "abandoned", "no", 0},
		{"2.000720", city, `{"changes":["name"]}`, "business_change", "details", 3},
		{"2.000720", city, `{"changes":["name","owner"],"owner_reason":"unable"}`, "business_change", "death", 3},
		{"2.000528", city, `{"parents":"mother","mother":{"nationality":{"code":"VNM"}}}`, "foreign_parent", "no", 1},
		{"2.002622", city, `{"funeral":"merit"}`, "funeral_scheme", "merit", 19},
	} {
		got := terms.Of(definitions[c.code], terms.Situation{Office: c.office, Answers: []byte(c.answers)})
		if days := got.Procedure.Limit.Amount; days != c.days {
			t.Errorf("%s %s: days = %d, want %d", c.code, c.answers, days, c.days)
		}
		if option := got.Chosen()[c.question]; option != c.option {
			t.Errorf("%s %s: %s = %q, want %q", c.code, c.answers, c.question, option, c.option)
		}
	}
}
