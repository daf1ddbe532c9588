package casework_test

import (
	"errors"
	"fmt"
	"reflect"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/query"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

// TestEveryNumberIsItsList, also for rows of release 0.1 that have no figures.
func TestEveryNumberIsItsList(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Busy(24)
	root, district := p.Offices[xa], p.Offices[huyen]
	first, last := directory.Date("2026-11-25"), directory.DateOf(p.Now)
	for _, in := range []statistics.Query{{From: first, To: last}, {From: first.AddDays(10), To: first.AddDays(20)},
		{From: first, To: first.AddDays(12)}, {From: last.AddDays(1), To: last.AddDays(9)},
		{From: first, To: last, Field: "social"}} {
		root.CheckFigures(in)
	}
	whole := statistics.Query{From: first, To: last}
	n := root.CheckFigures(whole)
	if n[indicator.Received] != 24 || n[indicator.Late] == 0 || n[indicator.Before] == 0 || n[indicator.Open] == 0 ||
		n[indicator.Ended] == 0 || n[indicator.Apologised] == 0 {
		t.Fatalf("too little has happened: %v", n)
	}
	if n := district.CheckFigures(whole); n[indicator.Received] != 0 {
		t.Errorf("the district counts %d dossiers of others as its own", n[indicator.Received])
	}
	whole.Requests = true
	if n := district.CheckFigures(whole); n[indicator.Settled] == 0 || n[indicator.Settled] > 24 {
		t.Errorf("the district has settled %d requests", n[indicator.Settled])
	}
	for _, n := range []*officetest.Node{root, district} {
		countsAnew(p, n)
	}
}

// countsAnew takes the figures from the rows of an office, and has them made anew.
func countsAnew(p *officetest.Province, n *officetest.Node) {
	p.T.Helper()
	who, all := p.Officer(n.Code), []statistics.Query{
		{From: "2026-11-25", To: "2027-02-01"}, {From: "2026-11-25", To: "2027-02-01", Requests: true},
	}
	var want []statistics.Table
	for _, in := range all {
		f, err := n.Figures.Count(who, in)
		must(p.T, err)
		want = append(want, f)
	}
	forgetFigures(n)
	if f, err := n.Figures.Count(who, all[0]); err != nil || len(f.Lines) > 0 {
		p.T.Fatalf("%s still has figures: %+v %v", n.Code, f, err)
	}
	relist(n)
	for i, in := range all {
		if f, err := n.Figures.Count(who, in); err != nil || !reflect.DeepEqual(f, want[i]) {
			p.T.Errorf("%s, counted anew: %+v, want %+v: %v", n.Code, f, want[i], err)
		}
	}
}

// TestFiguresAreForWhoWorksHere: of his fields of work, and of a period that can be read.
func TestFiguresAreForWhoWorksHere(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Busy(2)
	o, in := p.Offices[xa], statistics.Query{From: "2026-11-25", To: "2026-12-25"}
	for _, who := range []directory.Account{p.Staff("quan-tri", xa, directory.Admin), p.Officer(huyen)} {
		if _, err := o.Figures.Count(who, in); directory.CodeOf(err) != directory.Denied {
			t.Errorf("%s reads figures: %v", who.Login, err)
		}
	}
	land := p.Staff("dat", xa, directory.Signatory)
	land.Grants[0].Fields = []string{"land"}
	f, err := o.Figures.Count(land, in)
	_, total, errList := o.Figures.Counted(land, in, indicator.Received, 0, 9)
	if err != nil || errList != nil || f.Whole || f.Total[indicator.Received]+total != 0 {
		t.Errorf("of another field: %+v, %d: %v", f, total, errors.Join(err, errList))
	}
	for _, in := range []statistics.Query{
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
				f := indicator.Item{
					Begun: begun.UnixMilli(), Settled: begun.Add(9 * 24 * time.Hour).UnixMilli(),
					Due: begun.Add(10 * 24 * time.Hour).UnixMilli(), Worked: 40 * time.Hour, Marks: indicator.Early,
					Procedure: fmt.Sprintf("1.00%04d", i%70), Version: 1,
				}
				if f.Settled > now.UnixMilli() || i%500 == 0 {
					f.Settled, f.Marks = indicator.Never, 0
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
	at := env.New(env.Config{
		Code: xa, Store: s, Directory: public, Catalogue: public, Now: func() time.Time { return now },
	})
	lists := &query.Lists{Env: at, Ledger: &ledger.Ledger{Env: at}}
	counter := &statistics.Counter{Env: at, Lists: lists, Rights: &account.Rights{Env: at}}
	who := directory.Account{}
	for _, r := range []directory.Role{directory.DeskOfficer, directory.Specialist, directory.Signatory} {
		who.Grants = append(who.Grants, directory.Grant{Office: xa, Role: r})
	}
	for name, in := range map[string]statistics.Query{
		"this-quarter": {From: "2026-09-15", To: "2026-12-14"}, "this-year": {From: "2025-12-15", To: "2026-12-14"},
		"four-years-ago": {From: "2022-09-15", To: "2022-12-14"},
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if f, err := counter.Count(who, in); err != nil || f.Total[indicator.Received] == 0 {
					b.Fatal(f, err)
				}
			}
		})
		b.Run(name+"/list", func(b *testing.B) {
			for b.Loop() {
				if l, n, err := counter.Counted(who, in, indicator.Received, 0, 50); err != nil || n < 50 || len(l) != 50 {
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
	p.Busy(6)
	o, district, who := p.Offices[xa], p.Offices[huyen], p.Officer(huyen)
	for _, want := range []int{1, 1} {
		if err := tellFigures(o); err != nil || len(p.Months[xa]) != want {
			t.Fatalf("told %d times, want %d: %v", len(p.Months[xa]), want, err)
		}
	}
	o.Reach.SetRecovery(7)
	must(t, tellFigures(o))
	if len(p.Months[xa]) != 2 {
		t.Error("not told again after the directory was recovered")
	}
	year := indicator.TermOf("2026-12-01", indicator.Year, 0)
	f, err := o.Figures.Count(p.Officer(xa), statistics.Query{From: year.From, To: year.To})
	must(t, err)
	for _, cut := range []bool{false, true} {
		p.Cut[huyen] = cut
		all, at, err := district.Figures.Beneath(t.Context(), who, year)
		if err != nil || len(all) != 1 || all[0].Code != xa || all[0].At.IsZero() || !at.Equal(p.Now) {
			t.Fatalf("cut %v: %+v at %s: %v", cut, all, at, err)
		}
		for _, c := range indicator.Columns() {
			if all[0].Count[c] != f.Total[c] {
				t.Errorf("%s: %d from above, %d there", c, all[0].Count[c], f.Total[c])
			}
		}
	}
	if _, _, err := district.Figures.Beneath(t.Context(), who,
		indicator.TermOf("2026-12-01", indicator.Month, 0)); err == nil {
		t.Error("figures that were never read are known while the line is cut")
	}
	p.Cut[huyen], p.Now = false, indicator.TermOf("2026-12-01", indicator.Year, -1).From.Time().Add(8*time.Hour)
	for before, want := range []int{0, 1} {
		if all, _, err := district.Figures.Beneath(t.Context(), who,
			indicator.TermOf(directory.DateOf(p.Now), indicator.Year, before)); err != nil || len(all) != want {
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
		must(t, tellFigures(p.Offices[xa]))
		told := p.Months[xa][len(p.Months[xa])-1]
		if got := told[len(told)-1].InTime; got != open {
			t.Errorf("%d dossiers are in progress, %d were told", open, got)
		}
		p.HandOver(xa, moi)
		p.Now = p.Now.Add(p.Offices[xa].Figures.Jobs()[0].Every)
	}
}

// TestTheChartsCountWhatTheTableDoes, also when their cache is warm and the dossiers go on.
func TestTheChartsCountWhatTheTableDoes(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Busy(24)
	ct, who := &p.Offices[xa].Figures, p.Officer(xa)
	for round := range 2 {
		in := statistics.Query{From: "2026-11-25", To: directory.DateOf(p.Now)}
		n, sum := officetest.MustOf(ct.Count(who, in)).Total, officetest.MustOf(ct.Summary(who, in))
		settled := 0
		for _, w := range officetest.MustOf(ct.Weeks(who, in)) {
			week := officetest.MustOf(ct.Count(who, w.Query)).Total
			if settled += w.Timely + w.Late; w.Timely != week[indicator.Timely] || w.Late != week[indicator.Late] {
				t.Errorf("%+v, and its table has %v", w, week)
			}
		}
		delays, spent := officetest.MustOf(ct.Delays(who, in)), officetest.MustOf(ct.Spendings(who, in))
		if sum.Total != n || settled != n[indicator.Settled] || len(delays) != n[indicator.Late]+n[indicator.Overdue] ||
			len(spent.Each) != n[indicator.Decided] || len(delays)*len(spent.Each) == 0 {
			t.Fatalf("%d settled, %d late and %d replayed, and the table has %v", settled, len(delays), len(spent.Each), n)
		}
		var counted time.Duration
		for stage := range indicator.Stages {
			if _, d := spent.At(stage); stage != indicator.StageApplicant {
				counted += d
			}
		}
		if off := counted.Minutes() - sum.Pace.Took; max(off, -off) > float64(4*len(spent.Each)) {
			t.Errorf("the stages have %v, and the pace %v minutes", counted, sum.Pace.Took)
		}
		for _, d := range delays {
			want, _ := indicator.Cause(officetest.MustOf(ct.CourseOf(d.Chain)).Legs)
			if d.Cause != want {
				t.Errorf("round %d: the cause is %+v, want %+v", round, d.Cause, want)
			}
		}
		for _, d := range delays {
			if d.Lasts {
				p.Offices[xa].Acts.FinishStep(t.Context(), who, d.Chain, "", "") // refused where there is none to do
			}
		}
		p.Now = p.Now.Add(72 * time.Hour)
	}
}
