package api

import (
	"strings"
	"testing"

	"motcua/node/account/apikey"
	ot "motcua/node/testkit/officetest"
)

func TestDossiersAreFilteredByDate(t *testing.T) {
	p := ot.NewProvince(t)
	g := newProgram(p, ot.Commune)
	g.submitted()
	p.Now = p.Now.AddDate(0, 0, 1)
	g.submitted()
	g.get("/dossiers?received_to=2026-11-25").is(200, "total", "1", "items.0.code", "H32.22327-261125-0001")
	g.get("/dossiers?received_from=2026-11-26&list=work").is(200, "total", "1", "items.0.code", "H32.22327-261126-0001")
	const both = "/dossiers?received_from=2026-11-25&received_to=2026-11-26&limit=1"
	next := g.get(both).is(200, "total", "2").at("next_cursor")
	g.get(both+"&cursor="+next).is(200, "items.0.code", "H32.22327-261125-0001", "next_cursor", "")
	for _, wrong := range []string{"2026-02-30", "2026-11-25&q=anh", "2026-11-26&received_to=2026-11-25"} {
		g.get("/dossiers?received_from="+wrong).is(400, "code", "invalid")
	}
}

func TestOfficesAndFieldsAreListed(t *testing.T) {
	g := newProgram(ot.NewProvince(t).WithFields(), ot.Commune)
	for path, want := range map[string]string{"/offices": "code:" + string(ot.Island), "/fields": "id:land"} {
		if got := g.get(path).is(200).at("items"); !strings.Contains(got, want) {
			t.Errorf("%s = %s, want %s among them", path, got, want)
		}
	}
}

func TestAPhoneIsSoughtOnlyWithAllPersonalData(t *testing.T) {
	p := ot.NewProvince(t)
	g := newProgram(p, ot.Commune)
	g.submitted()
	g.get("/dossiers?q=0901234567").is(200, "total", "1")
	g.get("/dossiers?q=0901234568").is(200, "total", "0")
	names := newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Personal = apikey.PersonalName })
	names.get("/dossiers?q=0901234567").is(403, "code", "personal_data")
}
