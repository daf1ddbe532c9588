package national_test

import (
	"encoding/json"
	"testing"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/integration/national"
	"motcua/node/testkit/mock/nationmock"
)

func TestTheNationsEntriesBecomeDraftsWithTheirTerms(t *testing.T) {
	tables := catalogue.Tables{
		Levels: khanhhoa.Levels(), Offices: khanhhoa.Offices(), Fields: khanhhoa.Fields(), On: "2019-06-03",
	}
	client := national.NewClient(national.Settings{
		URL: "http://127.0.0.1" + nationmock.AdapterPath, Secret: fileWith(t, secret), Unit: "H32",
	})
	client.HTTP.Transport = served{nationmock.New(nationmock.Config{
		Secret: secret, Procedures: khanhhoa.Procedures(), Offices: tables.Offices, Fields: tables.Fields,
	})}

	for _, want := range khanhhoa.Procedures() {
		entry, err := client.Procedure(t.Context(), want.Code)
		if err != nil {
			t.Fatal(err)
		}
		b, _ := json.Marshal(entry.Record())
		c, err := catalogue.Read("nation.jsonl", b, catalogue.NewMap(tables), nil)
		if err != nil {
			t.Fatal(err)
		}
		if j := catalogue.Judge(c, tables, nil, nil); len(j.Held.Entries) > 0 {
			t.Errorf("%s is held back: %v", want.Code, j.Findings)
		}

		got := c.Entries[0]
		for what, pair := range map[string][2]any{
			"level": {got.Level, want.Level}, "office": {got.Office, want.Office}, "limit": {got.Limit, want.Limit},
			"fees": {len(got.Fees), len(want.Fees)}, "acts": {len(got.LegalBasis), len(want.LegalBasis)},
			"documents": {len(got.Requirements), len(want.Requirements)},
		} {
			if pair[0] != pair[1] {
				t.Errorf("%s: %s = %v, want %v", want.Code, what, pair[0], pair[1])
			}
		}
	}
}
