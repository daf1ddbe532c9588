package casework_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/integration/dataset"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

func next(n *officetest.Node, r dataset.Request) (dataset.Batch, error) {
	return dataset.Source{Env: n.Env, Ledger: &n.Ledger, Looks: &n.Looks}.Next(n.Province.T.Context(), r)
}

func TestPersonalDataLeavesByPurposeAndTheApplicantSeesIt(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	n := p.Offices[officetest.Commune]
	birth := n.ReceivesBirth()
	p.Returned()
	for i, purpose := range dataset.Purposes() {
		terms := dataset.Terms{Purpose: purpose, Recipient: "Sở Tư pháp", Basis: "Luật Hộ tịch"}
		officetest.MustOf(next(n, dataset.Request{Terms: terms}))
		p.Now = p.Now.Add(time.Hour)
		sent := fmt.Sprint(officetest.MustOf(next(n, dataset.Request{Terms: terms})))
		for data, allowed := range map[string][]dataset.Purpose{
			"Nữ":                   dataset.Purposes(),
			"Trần Thị Sáu":         {dataset.Register, dataset.Survey},
			"0905123456":           {dataset.Survey},
			"056150000123":         {dataset.Register},
			"Bảo An":               {dataset.Register},
			"2026-11-02":           {dataset.Register},
			"Người cao tuổi":       {dataset.Register},
			"tờ khai.pdf":          {dataset.Register},
			p.Officer(n.Code).Name: {dataset.Register},
		} {
			if got := strings.Contains(sent, data); got != slices.Contains(allowed, purpose) {
				t.Errorf("%s has %q: %v", purpose, data, got)
			}
		}
		officetest.Must(t, n.Store.View(func(tx *store.Tx) error {
			looks := officetest.MustOf(ledger.LooksAt(tx, birth.Chain))
			if len(looks) != i+1 || looks[0].Name != "Sở Tư pháp – Luật Hộ tịch" {
				t.Fatalf("%+v", looks)
			}
			_, err := i18n.VI.Message("look." + looks[0].Purpose)
			return err
		}))
	}
	for why, terms := range map[string]dataset.Terms{
		"--basis": {Purpose: dataset.Register, Recipient: "Sở", Basis: " "}, "no purpose": {Purpose: "all"},
		"dat_dai": {Purpose: dataset.Statistics, Fields: []string{"đất"}},
	} {
		if _, err := next(n, dataset.Request{Terms: terms}); err == nil || !strings.Contains(err.Error(), why) {
			t.Errorf("%v, want %q", err, why)
		}
	}
	land, _ := next(n, dataset.Request{Purpose: dataset.Statistics, Fields: []string{" ĐẤT ĐAI"}})
	portal, _ := next(p.Offices[officetest.Island], dataset.Request{Purpose: dataset.Statistics})
	if land.Dossiers > 0 || portal.Dossiers > 0 || land.Sweep == nil || portal.Sweep == nil {
		t.Errorf("%d dossiers of another field, %d at the portal", land.Dossiers, portal.Dossiers)
	}
}

func TestWhatComesDuringASweepIsNotMissed(t *testing.T) {
	n := officetest.NewProvince(t).WithFields().Offices[officetest.Commune]
	missing, r := map[string]bool{}, dataset.Request{Purpose: dataset.Statistics}
	const batchSize = 200
	for range batchSize + 5 {
		missing[n.ReceivesBirth().Code] = true
	}
	for b := (dataset.Batch{More: true}); b.More; r.Cursor = b.Cursor {
		missing[n.ReceivesBirth().Code] = true
		b = officetest.MustOf(next(n, r))
		for _, row := range b.Tables[0].Rows {
			delete(missing, row[1])
		}
	}
	if len(missing) > 0 {
		t.Error(missing)
	}
}

func TestAScanThatIsStruckOutKeepsItsRow(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	_, _, other, _ := p.UnderWay()
	n, officer := p.Offices[officetest.Commune], p.Officer(officetest.Commune)
	birth, scan := n.ReceivesBirth(), dossier.Scanned{
		File: other.State.Papers()[0], Source: dossier.FromScanner, Pages: 1,
		Paper: dossier.Particulars{Title: "Giấy chứng sinh", Owner: "Trần Thị Sáu"},
	}
	scan.File.Requirement = ""
	expect := func(valid string) {
		terms := dataset.Terms{Purpose: dataset.Statistics, Fields: []string{"ho_tich"}}
		b := officetest.MustOf(next(n, dataset.Request{Terms: terms}))
		rows := b.Tables[4].Rows
		if len(rows) != 1 || rows[0][4] != valid || !strings.HasPrefix(rows[0][5], birth.Code) {
			t.Errorf("want a scan that holds: %s; got %q", valid, rows)
		}
	}
	officetest.Must(t, n.Acts.AddScan(t.Context(), officer, birth.Chain, scan, ""))
	expect("true")
	wrong := dossier.Struck{Scan: officetest.MustOf(n.Ledger.Load("test", birth.Chain)).State.Head, Reason: "Mờ"}
	officetest.Must(t, n.Acts.Strike(t.Context(), officer, birth.Chain, wrong, ""))
	expect("false")
}

func TestAPublishedRateReplacesTheFeeOfTheProcedure(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	p.Procedures[0].Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 20_000}}
	n, r := p.Offices[officetest.Commune], dataset.Request{Purpose: dataset.Statistics}
	p.Accepted(p.Submit(n.Code, p.Citizen("anh")))
	expect := func(fee string) {
		t.Helper()
		b := officetest.MustOf(next(n, r))
		all := b.Tables[0]
		i := slices.IndexFunc(all.Columns, func(c dataset.Column) bool { return c.Name == "phi_phai_thu" })
		if r.Cursor = b.Cursor; len(all.Rows) != 1 || all.Rows[0][i] != fee {
			t.Errorf("want the fee %q: %q", fee, all.Rows)
		}
	}
	expect("20000")
	p.Annexes = []directory.Annex{{
		Name: tariff.Annex, Body: []byte(`{"rates": [{"procedures": ["1.001776"], "amount": 0, "basis": "Mẫu"}]}`),
	}}
	expect("") // until the desk says it
	r.Cursor = ""
	expect("")
}
