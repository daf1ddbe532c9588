package web

import (
	"testing"

	"motcua/node/integration/dataset"
)

func TestTheApplicantSeesWhoGotAnExport(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	applicant := n.registered(t, "hai.nguyen")
	alias := file(t, applicant, "Vĩnh Hòa")
	n.officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	source := dataset.Source{Env: n.Office.Env, Ledger: &n.Office.Ledger, Looks: &n.Office.Looks}
	for _, terms := range []dataset.Terms{
		{Purpose: dataset.Statistics}, {Purpose: dataset.Register, Recipient: "Sở <Y tế>", Basis: "12/QĐ"},
	} {
		if _, err := source.Next(t.Context(), dataset.Request{Terms: terms}); err != nil {
			t.Fatal(err)
		}
	}
	applicant.get("/vi/dossiers/"+alias).
		sees("Cơ sở dữ liệu", "xuất số liệu thống kê", "Sở <Y tế> – 12/QĐ", "xuất vào cơ sở dữ liệu chuyên ngành")
}
