package figures_test

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/url"
	"reflect"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/figures"
	"motcua/node/ledger"
	"motcua/node/office"
	"motcua/node/office/officetest"
	"motcua/node/people"
	"motcua/node/premises"
	"motcua/node/report"
	"motcua/node/store"
	"motcua/node/view"
)

// busy is xa after some weeks in which anything happened to its dossiers, whatever was allowed.
func busy(p *officetest.Province, dossiers int) {
	p.T.Helper()
	r := rand.New(rand.NewPCG(1, 2))
	ctx, o, c := p.T.Context(), p.Offices[xa], p.Citizen("anh")
	var chains []digest.Digest
	for range dossiers {
		p.Now = p.Now.Add(time.Duration(r.IntN(8)) * time.Hour)
		id, err := o.Drafts.Start(ctx, c, "1.001776", xa)
		must(p.T, err)
		_, err = o.Drafts.SaveAnswers(ctx, c, id, url.Values{"reason": {"Người cao tuổi"}})
		must(p.T, err)
		alias, err := o.Drafts.Submit(ctx, c, id, "vi")
		must(p.T, err)
		code, err := o.Acts.Accept(ctx, p.Officer(xa), alias, alias)
		must(p.T, err)
		chains = append(chains, o.ChainOf(code))
	}
	for n := range dossiers * 12 {
		p.Now = p.Now.Add(time.Duration(r.IntN(200)) * time.Minute)
		err := anything(p, r, chains[r.IntN(dossiers)], fmt.Sprint("n", n))
		if _, forbidden := errors.AsType[*dossier.Rule](err); err != nil && !forbidden &&
			directory.CodeOf(err) != directory.NotFound {
			p.T.Fatal(err)
		}
	}
}

func anything(p *officetest.Province, r *rand.Rand, chain digest.Digest, token string) error {
	ctx, o, who := p.T.Context(), p.Offices[xa], p.Officer(xa)
	switch r.IntN(12) {
	case 0, 1:
		return o.Acts.FinishStep(ctx, who, chain, "", token)
	case 2, 3:
		return o.Acts.Forward(ctx, who, chain, "", token)
	case 4, 5, 6:
		return districtWorks(p, token)
	case 7, 8:
		return o.Acts.Return(ctx, who, chain, dossier.AtDesk, token)
	case 9:
		return o.Acts.Ask(ctx, who, chain,
			office.Demand{Wants: []dossier.Want{{Title: "Sổ", Reason: "thiếu"}}, Until: o.Acts.NextDay(3)}, token)
	case 10:
		return o.Acts.Complete(ctx, who, chain, url.Values{"note": {"đủ"}}, func() (*blob.Upload, error) {
			return nil, nil
		}, token)
	}
	if r.IntN(2) == 0 {
		return o.Acts.Extend(ctx, who, chain, o.Acts.NextDay(20), "bận", token)
	}
	return o.Acts.Stop(ctx, who, chain, dossier.Withdrawn, "", token)
}

// districtWorks does all that huyen was asked.
func districtWorks(p *officetest.Province, token string) error {
	ctx, o, who := p.T.Context(), p.Offices[huyen], p.Officer(huyen)
	p.Carry()
	page, err := o.Lists.List(ctx, who, view.Filter{Bucket: ledger.BucketArrived})
	for i, l := range page.Lines {
		t := fmt.Sprint(token, i)
		err = errors.Join(err, o.Acts.Receive(ctx, who, l.Chain, t+"r"),
			o.Acts.Decide(ctx, who, l.Chain, dossier.Approved, "", &blob.Upload{Name: "a.pdf",
				Body: bytes.NewReader(officetest.PDF)}, t+"d"), o.Acts.Report(ctx, who, l.Chain, "", t+"b"))
	}
	p.Carry()
	return err
}

// TestEveryNumberIsItsList, also for rows of release 0.1 that have no figures.
func TestEveryNumberIsItsList(t *testing.T) {
	p := officetest.ProvinceOf(t, true)
	busy(p, 24)
	root, district := p.Offices[xa], p.Offices[huyen]
	first, last := directory.Date("2026-11-25"), directory.DateOf(p.Now)
	for _, in := range []figures.Query{{From: first, To: last}, {From: first.AddDays(10), To: first.AddDays(20)},
		{From: first, To: first.AddDays(12)}, {From: last.AddDays(1), To: last.AddDays(9)},
		{From: first, To: last, Field: "social"}} {
		root.CheckFigures(in)
	}
	whole := figures.Query{From: first, To: last}
	n := root.CheckFigures(whole)
	if n[report.Received] != 24 || n[report.Late] == 0 || n[report.Before] == 0 || n[report.Open] == 0 ||
		n[report.Ended] == 0 || n[report.Apologised] == 0 {
		t.Fatalf("too little has happened: %v", n)
	}
	if n := district.CheckFigures(whole); n[report.Received] != 0 {
		t.Errorf("the district counts %d dossiers of others as its own", n[report.Received])
	}
	whole.Requests = true
	if n := district.CheckFigures(whole); n[report.Settled] == 0 || n[report.Settled] > 24 {
		t.Errorf("the district has settled %d requests", n[report.Settled])
	}
	for _, n := range []*officetest.Node{root, district} {
		p.FirstRelease = true
		forgetsFigures(p, n)
	}
}

// forgetsFigures takes the figures from the rows of an office, and has them made anew.
func forgetsFigures(p *officetest.Province, n *officetest.Node) {
	p.T.Helper()
	who, all := p.Officer(n.Code), []figures.Query{
		{From: "2026-11-25", To: "2027-02-01"}, {From: "2026-11-25", To: "2027-02-01", Requests: true},
	}
	var want []figures.Table
	for _, in := range all {
		f, err := n.Figures.Count(who, in)
		must(p.T, err)
		want = append(want, f)
	}
	n.WithoutFigures()
	if f, err := n.Figures.Count(who, all[0]); err != nil || f.Ready || len(f.Lines) > 0 {
		p.T.Fatalf("%s still has figures: %+v %v", n.Code, f, err)
	}
	p.FirstRelease = false
	n.Close()
	n.Open(n.Code)
	n.Ledger.RenewRows(p.T.Context())
	for i, in := range all {
		if f, err := n.Figures.Count(who, in); err != nil || !reflect.DeepEqual(f, want[i]) {
			p.T.Errorf("%s, counted anew: %+v, want %+v: %v", n.Code, f, want[i], err)
		}
	}
}

// TestFiguresAreForWhoWorksHere: of his fields of work, and of a period that can be read.
func TestFiguresAreForWhoWorksHere(t *testing.T) {
	p := officetest.NewProvince(t)
	busy(p, 2)
	o, in := p.Offices[xa], figures.Query{From: "2026-11-25", To: "2026-12-25"}
	for _, who := range []directory.Account{p.Staff("quan-tri", xa, directory.Admin), p.Officer(huyen)} {
		if _, err := o.Figures.Count(who, in); directory.CodeOf(err) != directory.Denied {
			t.Errorf("%s reads figures: %v", who.Login, err)
		}
	}
	land := p.Staff("dat", xa, directory.Signatory)
	land.Grants[0].Fields = []string{"land"}
	f, err := o.Figures.Count(land, in)
	_, total, errList := o.Figures.Counted(land, in, report.Received, 0, 9)
	if err != nil || errList != nil || f.Whole || f.Total[report.Received]+total != 0 {
		t.Errorf("of another field: %+v, %d: %v", f, total, errors.Join(err, errList))
	}
	for _, in := range []figures.Query{
		{}, {From: "2026-11-25", To: "2026-11-24"}, {From: "2020-01-01", To: "2026-01-01"},
	} {
		if _, err := o.Figures.Count(p.Officer(xa), in); directory.CodeOf(err) != directory.Invalid {
			t.Errorf("%+v: %v", in, err)
		}
	}
}

// BenchmarkFigures is an office after years: 200,000 dossiers.
func BenchmarkFigures(b *testing.B) {
	s, err := store.Open(b.TempDir(), store.Options{})
	if err != nil {
		b.Fatal(err)
	}
	defer s.Close()
	const all, every = 200_000, 12 * time.Minute // in four years and a half
	now := time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone)
	for n := 0; n < all; n += 500 {
		err := s.Update(b.Context(), func(t *store.Tx) error {
			for i := n; i < n+500; i++ {
				begun := now.Add(-time.Duration(all-i) * every)
				f := report.Item{
					Begun: begun.UnixMilli(), Settled: begun.Add(9 * 24 * time.Hour).UnixMilli(),
					Due: begun.Add(10 * 24 * time.Hour).UnixMilli(), Worked: 40 * time.Hour, Marks: report.Early,
					Procedure: fmt.Sprintf("1.00%04d", i%70), Version: 1,
				}
				if f.Settled > now.UnixMilli() || i%500 == 0 {
					f.Settled, f.Marks = report.Never, 0
				}
				if err := t.Rows().Put(store.Row{Chain: digest.Of(fmt.Append(nil, i)), Kind: store.RowRoot,
					Figure: f.Pack()}); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			b.Fatal(err)
		}
	}
	public := (&officetest.Province{Version: 1}).Tables()
	at := premises.New(premises.Config{
		Code: xa, Store: s, Directory: public, Catalogue: public, Now: func() time.Time { return now },
	})
	lists := &view.Lists{Premises: at, Ledger: &ledger.Ledger{Premises: at}}
	counter := &figures.Counter{Premises: at, Lists: lists, Rights: &people.Rights{Premises: at}}
	who := directory.Account{}
	for _, r := range []directory.Role{directory.DeskOfficer, directory.Specialist, directory.Signatory} {
		who.Grants = append(who.Grants, directory.Grant{Office: xa, Role: r})
	}
	for name, in := range map[string]figures.Query{
		"this-quarter": {From: "2026-09-15", To: "2026-12-14"}, "this-year": {From: "2025-12-15", To: "2026-12-14"},
		"four-years-ago": {From: "2022-09-15", To: "2022-12-14"},
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if f, err := counter.Count(who, in); err != nil || f.Total[report.Received] == 0 {
					b.Fatal(f, err)
				}
			}
		})
		b.Run(name+"/list", func(b *testing.B) {
			for b.Loop() {
				if l, n, err := counter.Counted(who, in, report.Received, 0, 50); err != nil || n < 50 || len(l) != 50 {
					b.Fatal(n, err)
				}
			}
		})
	}
}

// TestMonthsAreToldAndReadFromAbove: when they have changed, and once more after the directory was recovered; the last
// answer stays while it is out of reach.
func TestMonthsAreToldAndReadFromAbove(t *testing.T) {
	p := officetest.NewProvince(t)
	busy(p, 6)
	o, district, who := p.Offices[xa], p.Offices[huyen], p.Officer(huyen)
	for _, want := range []int{1, 1} {
		if err := o.Figures.TellMonths(t.Context()); err != nil || len(p.Months[xa]) != want {
			t.Fatalf("told %d times, want %d: %v", len(p.Months[xa]), want, err)
		}
	}
	o.Reach.SetRecovery(7)
	must(t, o.Figures.TellMonths(t.Context()))
	if len(p.Months[xa]) != 2 {
		t.Error("not told again after the directory was recovered")
	}
	year := report.TermOf("2026-12-01", report.Year, 0)
	f, err := o.Figures.Count(p.Officer(xa), figures.Query{From: year.From, To: year.To})
	must(t, err)
	for _, cut := range []bool{false, true} {
		p.Cut[huyen] = cut
		all, at, err := district.Figures.Beneath(t.Context(), who, year)
		if err != nil || len(all) != 1 || all[0].Code != xa || all[0].At.IsZero() || !at.Equal(p.Now) {
			t.Fatalf("cut %v: %+v at %s: %v", cut, all, at, err)
		}
		for _, c := range report.Columns() {
			if all[0].Count[c] != f.Total[c] {
				t.Errorf("%s: %d from above, %d there", c, all[0].Count[c], f.Total[c])
			}
		}
	}
	if _, _, err := district.Figures.Beneath(t.Context(), who,
		report.TermOf("2026-12-01", report.Month, 0)); err == nil {
		t.Error("figures that were never read are known while the line is cut")
	}
	p.Cut[huyen], p.Now = false, report.TermOf("2026-12-01", report.Year, -1).From.Time().Add(8*time.Hour)
	for before, want := range []int{0, 1} {
		if all, _, err := district.Figures.Beneath(t.Context(), who,
			report.TermOf(directory.DateOf(p.Now), report.Year, before)); err != nil || len(all) != want {
			t.Errorf("%d years before: %+v %v, want %d offices: one that has told nothing since the year began is "+
				"not one without dossiers", before, all, err, want)
		}
	}
	if _, _, err := district.Figures.Beneath(t.Context(), p.Officer(xa),
		year); directory.CodeOf(err) != directory.Denied {
		t.Errorf("read by somebody of another office: %v", err)
	}
}

// TestAnOfficeThatHasClosedTellsSoon what it has handed over: that counts at its successor, and would count twice once
// the machine is switched off.
func TestAnOfficeThatHasClosedTellsSoon(t *testing.T) {
	p := officetest.NewProvince(t)
	p.UnderWay()
	p.Carry()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	for _, open := range []uint32{1, 0} {
		must(t, p.Offices[xa].Figures.TellMonths(t.Context()))
		told := p.Months[xa][len(p.Months[xa])-1]
		if got := told[len(told)-1].InTime; got != open {
			t.Errorf("%d dossiers are in progress, %d were told", open, got)
		}
		p.HandOver(xa, moi)
		p.Now = p.Now.Add(figures.CensusEvery)
	}
}
