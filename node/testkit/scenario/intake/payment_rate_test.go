package intake_test

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/payment"
	"motcua/node/testkit/officetest"
)

func TestTheOfficesRateChargesWhatIsFiledOnline(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, ByRule: true}}
	d := &desk{Node: p.Offices[officetest.Commune], t: t, officer: p.Officer(officetest.Commune)}
	d.citizen = p.Citizen("anh")
	before := d.accept()
	rate := payment.OwnRate{Procedure: "1.001776", Fee: "Lệ phí", Amount: 25_000, From: d.Today(), Basis: "Văn bản thử"}
	specialist := p.Staff("chuyenvien", officetest.Commune, directory.Specialist)
	if err := d.Till.SetRate(t.Context(), specialist, rate); directory.CodeOf(err) != directory.Denied {
		t.Errorf("a specialist enters a rate: %v", err)
	}
	must(t, d.Till.SetRate(t.Context(), d.officer, rate), d.Till.SetRate(t.Context(), d.officer, rate))
	if all := officetest.MustOf(d.Till.OwnRates()); len(all) != 1 || all[0].By != d.officer.Name {
		t.Errorf("stored: %+v", all)
	}
	d.Routes.SetOwnRates(nil)
	d.Till.LoadRates() // as after a start
	after := d.accept()
	rate.Amount, rate.Channel = 0, tariff.Online
	must(t, d.Till.SetRate(t.Context(), d.officer, rate))
	free := d.accept()
	for i, chain := range []digest.Digest{before, after, free} {
		b := officetest.MustOf(d.Ledger.Load("test", chain)).State.Bill
		if b.Said != (i > 0) || b.Total() != []uint64{0, 25_000, 0}[i] {
			t.Errorf("dossier %d: %+v", i, b)
		}
	}
}
