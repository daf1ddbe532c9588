package intake_test

import (
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/integration/national/bridge"
	"motcua/node/oversight/statistics"
	"motcua/node/store/consistency"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

var wholeWinter = statistics.Query{From: "2026-10-01", To: "2027-09-30"}

// countsAt lets the offices exchange their statistics, and wants the only dossier counted by one of them.
func countsAt(p *officetest.Province, want directory.OfficeCode) indicator.Count {
	p.T.Helper()
	p.Carry()
	for _, n := range p.Offices {
		for _, j := range n.FeatureJobs() {
			if j.Name == "oversight/mergers" {
				must(p.T, j.Do(p.T.Context()))
			}
		}
		n.Post.Watches.Sweep(p.T.Context())
	}
	p.Carry()
	p.Now = p.Now.Add(time.Second) // events of one moment are dated a millisecond apart

	var got []directory.OfficeCode
	for code, n := range p.Offices {
		for range n.CheckFigures(wholeWinter)[indicator.Received] {
			got = append(got, code)
		}
	}
	if !slices.Equal(got, []directory.OfficeCode{want}) {
		p.T.Fatalf("counted at %v, want %s", got, want)
	}
	return p.Offices[want].CheckFigures(wholeWinter)
}

func TestTheOfficeInChargeCountsItsDossier(t *testing.T) {
	p := counterProvince(t)
	ctx, here, there := t.Context(), p.Offices[island], p.Offices[commune]
	p.Cut[commune] = true
	s := forTheCommune(p, will)
	countsAt(p, island)

	p.Cut[commune] = false
	p.Now = p.Now.Add(time.Hour)
	countsAt(p, commune)
	p.Now = p.Now.AddDate(0, 0, 7)
	must(t, here.Acts.Extend(ctx, p.Officer(island), s.Chain, here.Acts.NextDay(5), "Mất mạng", ""))
	n := countsAt(p, commune)
	for _, cell := range []indicator.Cell{indicator.Counter, indicator.Overdue, indicator.LateHere,
		indicator.Apologised} {
		if n[cell] != 1 {
			t.Errorf("%s = %d, want 1", cell, n[cell])
		}
	}

	apart, requests := wholeWinter, wholeWinter
	apart.ForOthers, requests.Requests = true, true
	if got := here.CheckFigures(apart)[indicator.Overdue]; got != 1 {
		t.Errorf("shown apart at the counter = %d, want 1", got)
	}

	decideAtTheCommune(p, s.Children[0].ID)
	p.Carry()
	must(t, here.Acts.ReturnUnpaid(ctx, p.Officer(island), s.Chain, dossier.AtDesk, "x", ""))
	countsAt(p, commune)
	must(t, here.Ratings.Rate(ctx, here.SlipHolder(s.Code), s.Code, peer.Opinion{Grade: peer.Satisfied}))
	if got := countsAt(p, commune)[indicator.Late]; got != 1 {
		t.Errorf("settled late = %d, want 1", got)
	}
	for n, want := range map[*officetest.Node]int{here: 0, there: 1} {
		rated := officetest.MustOf(n.Ratings.Opinions(p.Officer(n.Code), wholeWinter.From, wholeWinter.To))
		if len(rated) != want {
			t.Errorf("ratings at %s = %d, want %d", n.Code, len(rated), want)
		}
	}
	if got := there.CheckFigures(requests)[indicator.Received]; got != 0 {
		t.Errorf("counted as work for others = %d, want 0", got)
	}
}

func TestASecondPartCountsNoSecondTime(t *testing.T) {
	p := counterProvince(t)
	ctx, here, there := t.Context(), p.Offices[island], p.Offices[commune]
	s := forTheCommune(p, allowance)
	countsAt(p, commune)

	wants := []dossier.Want{{Requirement: "form", Reason: "Chưa ký"}}
	must(t, there.Acts.SendBack(ctx, p.Officer(commune), s.Children[0].ID, wants, "", ""))
	countsAt(p, commune)
	must(t, here.Acts.Forward(ctx, p.Officer(island), s.Chain, "Đã ký", ""))
	countsAt(p, commune)

	requests := wholeWinter
	requests.Requests = true
	if got := there.CheckFigures(requests)[indicator.Received]; got != 0 {
		t.Errorf("counted as work for others = %d, want 0", got)
	}
}

func TestADossierForAnotherOfficeCountsOnceAfterAMerger(t *testing.T) {
	for name, c := range map[string]struct{ closes, heir, counts directory.OfficeCode }{
		"the counter closes":                     {island, district, commune},
		"the office in charge closes":            {commune, district, district},
		"the counter joins the office in charge": {island, commune, commune},
		"the office in charge joins the counter": {commune, island, island},
	} {
		t.Run(name, func(t *testing.T) {
			p := counterProvince(t)
			forTheCommune(p, will)
			countsAt(p, commune)
			p.Merge(c.closes, c.heir)
			countsAt(p, c.counts)
		})
	}
}

func TestAnUncollectedResultCountsOnceAfterBothOfficesClose(t *testing.T) {
	for name, countersHeir := range map[string]directory.OfficeCode{"together": district, "apart": officetest.Successor} {
		t.Run(name, func(t *testing.T) {
			p := counterProvince(t)
			s := forTheCommune(p, will)
			countsAt(p, commune)
			decideAtTheCommune(p, s.Children[0].ID)
			countsAt(p, commune)

			p.Merge(commune, district)
			countsAt(p, commune)
			p.Merge(island, countersHeir)
			countsAt(p, countersHeir)
		})
	}
}

func TestASuccessorDoesNotGoByAnEntryOfLongAgo(t *testing.T) {
	p := counterProvince(t)
	ctx, here, there := t.Context(), p.Offices[island], p.Offices[district]
	s := forTheCommune(p, will)
	countsAt(p, commune)
	p.Merge(commune, district)
	countsAt(p, district)

	p.UndoMerger(commune)
	must(t, here.Acts.Extend(ctx, p.Officer(island), s.Chain, here.Acts.NextDay(5), "Chờ xác minh", ""))
	countsAt(p, commune)

	p.Merge(commune, island)
	countsAt(p, island)
	part, officer := s.Children[0].ID, p.Officer(district)
	must(t, there.Acts.FinishStep(ctx, officer, part, "", ""),
		there.Acts.Decide(ctx, officer, part, dossier.Rejected, "Không đủ điều kiện", nil, ""),
		there.Acts.Report(ctx, officer, part, "", ""))
	countsAt(p, island)

	p.UndoMerger(commune)
	p.Merge(island, district)
	countsAt(p, commune)
}

func TestTheCounterCountsForANodeThatReadsNoEntries(t *testing.T) {
	p := counterProvince(t)
	p.Line = func(peer.Question) (time.Duration, error) {
		return 0, directory.Errorf("ask", directory.Newer, "the topic is not known")
	}
	forTheCommune(p, will)
	countsAt(p, island)
}

func TestOneOfficeCountsWhileTheFirstEntryTravels(t *testing.T) {
	for answered, want := range []directory.OfficeCode{island, island, commune} {
		p := counterProvince(t)
		forTheCommune(p, will)
		p.Line = func(peer.Question) (time.Duration, error) {
			answered--
			if answered < 0 {
				return 0, officetest.ErrLine
			}
			return 0, nil
		}
		p.Offices[island].Post.Watches.Sweep(t.Context())
		p.Line = nil
		p.Cut[commune] = true
		countsAt(p, want)

		p.Cut[commune] = false
		p.Now = p.Now.Add(time.Hour)
		countsAt(p, commune)
	}
}

func TestAReopenedDossierCountsOnceAsOpen(t *testing.T) {
	p := counterProvince(t)
	ctx, here := t.Context(), p.Offices[island]
	s := forTheCommune(p, will)
	countsAt(p, commune)
	must(t, here.Acts.Stop(ctx, p.Officer(island), s.Chain, dossier.Withdrawn, "", ""))
	p.Carry()
	countsAt(p, commune)

	must(t, here.Endings.Reopen(ctx, p.Officer(island), s.Chain, "", "Rút nhầm", ""))
	p.Now = p.Now.AddDate(0, 1, 0)
	if got := countsAt(p, commune)[indicator.Overdue]; got != 1 {
		t.Errorf("overdue = %d, want 1", got)
	}
}

func TestAnEnteredDossierCountsOnlyAsItsMirror(t *testing.T) {
	p := counterProvince(t)
	ctx, here, there := t.Context(), p.Offices[island], p.Offices[commune]
	s := forTheCommune(p, allowance)
	countsAt(p, commune)
	wants := []dossier.Want{{Requirement: "form", Reason: "Nhập lên bộ"}}
	must(t, there.Acts.SendBack(ctx, p.Officer(commune), s.Children[0].ID, wants, "", ""))
	countsAt(p, commune)

	lists := bridge.Lists{Env: here.Env}
	must(t, lists.Link(ctx, bridge.Mirror{Code: "B-001", System: "Bộ Thử", Own: s.Code, Worked: p.Now.UnixMilli()}))
	end := func(b *ledger.Batch, by dossier.Act) (dossier.Event, error) {
		return dossier.ContinueElsewhere(b.State, b.Plan, by, dossier.Continuation{}, "Đã nhập")
	}
	must(t, here.Endings.Perform(ctx, p.Officer(island), action.Stopped, s.Chain, "end", end))
	here.Post.Watches.Sweep(ctx)
	p.Carry()
	p.Now = p.Now.Add(time.Second)

	for code, n := range p.Offices {
		if got := n.CheckFigures(wholeWinter)[indicator.Received]; got != 0 {
			t.Errorf("own dossiers at %s = %d, want 0", code, got)
		}
	}
	var mirrored indicator.Count
	period := indicator.Days(wholeWinter.From, wholeWinter.To, p.Now)
	must(t, lists.EachCounted(period, func(_ bridge.Mirror, cells indicator.Cells) { mirrored.Add(cells) }))
	if got := mirrored[indicator.InTime]; got != 1 {
		t.Errorf("in progress in the other system = %d, want 1", got)
	}

	must(t, here.Endings.Reopen(ctx, p.Officer(island), s.Chain, "", "Ghi nhầm", ""))
	countsAt(p, commune)
}

func TestADossierThatWasTakenBackCountsAtItsCounter(t *testing.T) {
	p := counterProvince(t)
	here := p.Offices[island]
	s := forTheCommune(p, will)
	here.Post.Watches.Sweep(t.Context())

	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{commune: district})
	p.Book.Revoke(replication.Name(commune), p.Now)
	p.Cut[commune] = true
	must(t, here.Liaison.TakeBackStranded(t.Context()))
	countsAt(p, island)

	must(t, here.Acts.Forward(t.Context(), p.Officer(island), s.Chain, "", ""))
	countsAt(p, district)
}

func TestAReceiptFindsItsDossierInTheMonthOfTheOfficeInCharge(t *testing.T) {
	p := counterProvince(t)
	ctx, here, there := t.Context(), p.Offices[island], p.Offices[commune]
	s := forTheCommune(p, will)
	p.Carry()
	p.Now = p.Now.AddDate(0, 1, 0)
	must(t, here.Public.Sign(ctx), there.Public.Sign(ctx))

	// The dossier leaves a month that is signed.
	p.Now = p.Now.Add(time.Hour)
	countsAt(p, commune)
	monthsAgree(t, here, there)
	p.Now = p.Now.Add(time.Hour)
	must(t, here.Public.Sign(ctx), there.Public.Sign(ctx))
	monthsAgree(t, here, there)

	claim := officetest.MustOf(here.Public.ClaimOf(ctx, s.Code, "0123"))
	if got := officetest.MustOf(here.Public.Check(claim)); got.Verdict != published.Doubtful {
		t.Errorf("with the counter's month alone = %+v, want doubtful", got)
	}
	must(t, here.Public.Ask(ctx, commune))
	if got := officetest.MustOf(here.Public.Check(claim)); got.Verdict != published.Right ||
		got.Lines[0].Office != commune {
		t.Errorf("with both months = %+v, want counted at %s", got, commune)
	}
}

// monthsAgree runs the self-audit of the published months.
func monthsAgree(t *testing.T, nodes ...*officetest.Node) {
	t.Helper()
	scope := consistency.Scope{From: wholeWinter.From, To: wholeWinter.To}
	for _, n := range nodes {
		var found consistency.Findings
		must(t, n.Public.Module().Audits[0].Run(t.Context(), scope, &found))
		if len(found.Differences) > 0 {
			t.Errorf("self-audit at %s = %+v, want no difference", n.Code, found.Differences)
		}
	}
}
