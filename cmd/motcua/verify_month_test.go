package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator/published"
	"motcua/node/dossier/letter"
	"motcua/node/testkit/officetest"
)

// TestVerifyCatchesAnOfficeThatMiscounts, from files alone: by the receipt of a late dossier, and by its evidence.
func TestVerifyCatchesAnOfficeThatMiscounts(t *testing.T) {
	p, dir := officetest.NewProvince(t), t.TempDir()
	province, ctx := p.Chart().String(), t.Context()
	o, who, citizen := p.Offices[officetest.Commune], p.Officer(officetest.Commune), p.Citizen("anh")
	save := func(name string, b []byte) string {
		officetest.Must(t, os.WriteFile(filepath.Join(dir, name), b, 0o600))
		return filepath.Join(dir, name)
	}
	var code string
	for range 5 {
		alias := p.Filed(citizen)
		code = officetest.MustOf(o.Acts.Accept(ctx, who, alias, alias))
	}
	chain := o.ChainOf(code)
	printed := officetest.MustOf(o.Press.Print(ctx, who, chain, letter.Which{Kind: letter.Receipt}, layout.A4))
	p.Now = time.Date(2026, 12, 11, 9, 0, 0, 0, directory.Zone)
	officetest.Must(t, o.Acts.Stop(ctx, who, chain, dossier.Withdrawn, "", "s"))
	p.Now = p.Now.AddDate(0, 1, 4)
	officetest.Must(t, o.Public.Sign(ctx))
	signed := officetest.MustOf(o.Public.File(o.Code, 202612))
	lie := func(name string, change func(*published.Draft)) string {
		p.Now = p.Now.Add(time.Hour)
		return save(name, officetest.Miscount(t, o.Office, 202612, change))
	}
	const week = 7 * 24 * 3600
	var (
		receipt, honest = save("receipt.pdf", printed.Bytes), save("honest.month", signed)
		next            = save("next.month", officetest.MustOf(o.Public.File(o.Code, 202701)))
		changed         = save("changed.month", append(bytes.Clone(signed[:len(signed)-1]), 2))
		keys            = save("motcua.keys", officetest.MustOf(officetest.MustOf(o.Checker.KeyFile()).Encode()))
		left            = lie("left.month", officetest.LeavingOut(code))
		moved           = lie("moved.month", officetest.Changing(code, func(e *published.Entry) { e.Due += week }))
		paused          = lie("paused.month", officetest.Changing(code, func(e *published.Entry) {
			e.Due, e.Moves = e.Due+week, published.Waited
		}))
	)
	half := officetest.MustOf(o.Public.Draft(202701))
	half.At = time.Date(2026, 12, 20, 9, 0, 0, 0, directory.Zone)
	early := save("early.month", officetest.MustOf(officetest.MustOf(half.Sign(o.Key())).Encode()))
	_, r, err := o.Prover.EvidenceOf(ctx, chain)
	officetest.Must(t, err)
	evidence := save("dossier.motcua", officetest.ReadAll(t, r))
	for _, x := range []struct {
		args []string
		exit int
		says string
	}{
		{[]string{honest, next}, 0, "its list bears out its statistics.\n    Carried over: 0\n    Received: 5"},
		{[]string{honest, receipt}, 0, "Counted: settled late"},
		{[]string{evidence, honest}, 0, "Counted: settled late"},
		{[]string{left, receipt}, 1, "✗ The dossier was left out"},
		{[]string{left, evidence}, 1, "✗ The dossier was left out"},
		{[]string{moved, receipt}, 1, "✗ The due date was moved. Signed: 09/12/2026 09:00. In the statistics: 16/12/2026"},
		{[]string{paused, receipt}, 3, "! The due date was moved"},
		{[]string{paused, evidence}, 1, "✗ The due date was moved"},
		{[]string{left, honest}, 0, "Signed on 15/01/2027 09:00: received 5"},
		{[]string{next, receipt}, 3, "The statistics of the month that ends on 14/12/2026 are not at hand"},
		{[]string{early}, 3, "it was signed on 20/12/2026 09:00, before its end"},
		{[]string{changed}, 1, "The file is damaged or was changed"},
		{[]string{honest, receipt, evidence}, 2, "one receipt or one evidence"},
		{[]string{honest, keys}, 1, "motcua.keys"},
	} {
		exit, out, errs := typed(t, append([]string{"verify", "--lang", "en", "--province", province, "--edition", keys},
			x.args...)...)
		if exit != x.exit || !strings.Contains(out+errs, x.says) {
			t.Errorf("%v: exit %d, want %d and %q:\n%s%s", x.args, exit, x.exit, x.says, out, errs)
		}
	}
	if exit, _, errs := typed(t, "verify", honest); exit != 2 || !strings.Contains(errs, "--edition") {
		t.Errorf("without keys: exit %d, %s", exit, errs)
	}
	var got struct {
		Good    bool
		Months  []struct{ Figures map[string]*int }
		Dossier struct{ Verdict, State string }
	}
	_, out, _ := typed(t, "verify", "--json", honest, evidence) // which brings the keys
	if err := json.Unmarshal([]byte(out), &got); err != nil || !got.Good || got.Dossier.State != "late" ||
		*got.Months[0].Figures["received"] != 5 || got.Months[0].Figures["late"] != nil {
		t.Errorf("%v: %s", err, out)
	}
}
