package casework_test

import (
	"bytes"
	"net/url"
	"os"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/integration/migrate"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

const inProgress, waiting, ready, refused = "000.12.31.H32-261116-0007", "H32.22327-261117-0002", "118/2026/TN",
	"119/2026/TN"

func november(day, hour, minute int) time.Time {
	return time.Date(2026, 11, day, hour, minute, 0, 0, directory.Zone)
}

func prepared(t *testing.T) (*ot.Province, *ot.Node, migrate.Order) {
	p, b := ot.NewProvince(t), &migrate.Book{Kind: migrate.OfDossiers}
	p.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 20000}}
	for _, name := range []string{"history.csv", "dossiers.csv", "papers.csv"} {
		ot.Must(t, b.Read(name, ot.MustOf(os.ReadFile("../../../integration/migrate/testdata/"+name))))
	}
	n, all := p.Offices[ot.Commune], migrate.Dossiers(b, p.Now)
	all[0].Papers[0].Sealed = new(ot.MustOf(n.Mover.Seal(t.Context(), bytes.NewReader(ot.PDF))))
	return p, n, migrate.Order{System: "Hệ thống thử", By: "Người chuyển", Dossiers: all}
}

func TestDossiersGoOnWhereTheSystemBeforeLeftThem(t *testing.T) {
	p, n, order := prepared(t)
	ctx, officer := t.Context(), p.Officer(ot.Commune)
	p.Cut[ot.Commune] = true
	codes := ot.MustOf(n.Mover.Move(ctx, order))
	p.Cut[ot.Commune] = false
	chain := n.ChainOf(codes[inProgress])
	v := ot.MustOf(n.Desk.Dossier(ctx, officer, chain))
	if !v.Accepted.Time().Equal(november(16, 8, 30)) || !v.Due.Time().Equal(november(30, 8, 30)) ||
		v.Bill.Owed() != 5000 || !v.Papers[0].Here || v.Earlier.History[0].What != "Tiếp nhận" {
		t.Errorf("moved in as %+v", v.Overview)
	}
	for _, e := range v.History {
		if e.Actor != "" || e.At.Time().Before(p.Now) {
			t.Errorf("an event in somebody's name, or dated back: %+v", e)
		}
	}
	ot.Must(t, n.Acts.Forward(ctx, officer, chain, "", ""))
	p.Carry()
	p.Decided(p.Offices[ot.District].Only(ledger.BucketArrived).Chain)
	p.Carry()
	ot.Must(t, n.Acts.ReturnUnpaid(ctx, officer, chain, dossier.AtDesk, "Thu sau", ""),
		n.Acts.Return(ctx, officer, n.ChainOf(codes[ready]), dossier.AtDesk, ""),
		n.Acts.Return(ctx, officer, n.ChainOf(codes[refused]), dossier.AtDesk, ""))

	known := p.Chart()
	info, r, err := n.Prover.EvidenceOf(ctx, chain)
	report := ot.CheckEvidence(t, known, info, r, err)
	says := func(f evidence.Finding) bool { return f.Code == evidence.NoteEarlier }
	if !report.Good || !slices.ContainsFunc(report.Notes, says) {
		t.Errorf("evidence: %+v %+v", report.Faults, report.Notes)
	}
}

func TestClockHasStoodSinceTheSystemBeforeAsked(t *testing.T) {
	p, n, order := prepared(t)
	ctx, officer := t.Context(), p.Officer(ot.Commune)
	ot.MustOf(n.Mover.Move(ctx, order))
	chain := n.ChainOf(waiting) // a code of the office's own stays the dossier's only one
	none := func() (*blob.Upload, error) { return nil, nil }
	ot.Must(t, n.Acts.Complete(ctx, officer, chain, url.Values{"note": {"Đã ký"}}, none, ""))
	if v := ot.MustOf(n.Desk.Dossier(ctx, officer, chain)); directory.DateOf(v.Due.Time()) != "2026-12-03" {
		t.Errorf("due %v, want two days after 1 December", v.Due.Time())
	}
}

func TestEarlierCodesAreFoundAtEveryOffice(t *testing.T) {
	p, n, order := prepared(t)
	ctx := t.Context()
	codes := ot.MustOf(n.Mover.Move(ctx, order))
	p.Report()
	for code, digits := range map[string]string{inProgress: "0111", waiting: "0222", ready: "1236"} {
		for at, office := range p.Offices {
			if got, err := office.Portal.Track(ctx, code+". ", digits); err != nil || got.Code != codes[code] {
				t.Errorf("%s at %s: %q %v", code, at, got.Code, err)
			}
			if _, err := office.Portal.Track(ctx, code, "9999"); directory.CodeOf(err) != directory.Denied {
				t.Errorf("%s at %s with wrong digits: %v", code, at, err)
			}
		}
		if found := ot.MustOf(n.Lists.List(ctx, p.Officer(ot.Commune), query.Filter{Search: code})); found.Total != 1 {
			t.Errorf("the desk finds %s %d times", code, found.Total)
		}
	}
}

func TestNothingIsMovedInTwice(t *testing.T) {
	p, n, order := prepared(t)
	ctx, half := t.Context(), order
	half.Dossiers = order.Dossiers[:2]
	ot.MustOf(n.Mover.Move(ctx, half))
	if rest := ot.MustOf(n.Mover.Move(ctx, order)); len(rest) != 2 || len(n.Rows()) != 4 {
		t.Errorf("then came %v, and there are %d", rest, len(n.Rows()))
	}
	order.Dossiers[0].Due = november(27, 0, 0)
	r := ot.MustOf(n.Mover.Check(ctx, order))
	if r.Unchanged != 4 || len(r.Findings) != 1 || r.Findings[0].Code != "differs" {
		t.Errorf("again: %+v", r)
	}
	p.Report()
	r = ot.MustOf(p.Offices[ot.Island].Mover.Check(ctx, order))
	if r.Errors() != 4 || r.Findings[0].Code != "moved_elsewhere" {
		t.Errorf("at another office: %+v", r)
	}
}

func TestAnErrorKeepsAllOut(t *testing.T) {
	_, n, order := prepared(t)
	all := order.Dossiers
	all[0].Step, all[1].Procedure, all[2].Office = "9", "9.999999", string(ot.Island)
	r := ot.MustOf(n.Mover.Check(t.Context(), order))
	if _, err := n.Mover.Move(t.Context(), order); err == nil || len(n.Rows()) > 0 || r.Errors() != 2 ||
		r.Elsewhere != 1 {
		t.Errorf("%v, %d rows, %+v", err, len(n.Rows()), r)
	}
}

func TestANameOfTwoStepsIsNotGuessed(t *testing.T) {
	p, n, order := prepared(t)
	v, _ := p.Tables().Procedure("1.001776", 1)
	v.Route[0].Name.VI, v.Route[1].Name.VI = "Thẩm định (xã)", "Thẩm định (huyện)"
	p.Procedures = append(p.Procedures, v)
	order.Dossiers = order.Dossiers[:1]
	for step, want := range map[string]string{"Thẩm định (huyện)": "step_elsewhere", "Thẩm định": "no_step"} {
		order.Dossiers[0].Step = step
		r := ot.MustOf(n.Mover.Check(t.Context(), order))
		if append(r.Findings, migrate.Finding{})[0].Code != want {
			t.Errorf("%s: %+v, want %s", step, r, want)
		}
	}
}
