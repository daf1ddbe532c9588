//go:build e2e

package api

import (
	"testing"

	ot "motcua/node/office/officetest"
	"motcua/node/printout/printtest"
)

func TestAProgramPrintsTheFormFilledAndBlank(t *testing.T) {
	p := ot.NewProvince(t)
	c := p.Citizen("anh")
	at := "/dossiers/" + p.Submit(ot.Commune, c)
	p.Cut[ot.Commune] = true
	g := newProgram(p, ot.Commune)
	code := g.post(at+"/accept", `{}`).is(200).at("code")
	printtest.Says(t, g.get(at+"/print").is(200).Body.Bytes(), code, "Kính gửi: UBND phường Vĩnh Hòa", c.Name)
	procedure := "/procedures/" + g.get(at).at("procedure")
	printtest.Says(t, g.get(procedure+"/print").is(200).Body.Bytes(), "Kính gửi: ....")
}
