package main

import (
	"encoding/json"
	"testing"

	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/integration/national/bridge"
)

func TestARunningProvinceGetsTheNationalCodesForItsBridge(t *testing.T) {
	tables := catalogue.Tables{On: "2026-11-25", Offices: khanhhoa.Offices2025()}
	published := []directory.Annex{{Name: bridge.Annex, Body: []byte(`{"codes": {"H32.77": "H32.02"}}`)}}
	codes := provincecmd.NationalCodes(tables, khanhhoa.NationalOffices())
	next, err := provincecmd.WithNationalCodes(nil, published, codes)
	if err != nil {
		t.Fatal(err)
	}

	var terms bridge.Terms
	if err := json.Unmarshal(next[0].Body, &terms); err != nil {
		t.Fatal(err)
	}
	for theirs, want := range map[directory.OfficeCode]directory.OfficeCode{
		"H32.229": "H32.22651", "H32.13": "H32.08", "H32.19": "H32.13",
		"H32.77": "H32.02", "H32.16": "", // the province's own entry stays
		"H32.265": "H32.22736", "H32.21.13": "H32.01",
	} {
		if got := terms.Codes[theirs]; got != want {
			t.Errorf("%s leads to %q, want %q", theirs, got, want)
		}
	}
}
