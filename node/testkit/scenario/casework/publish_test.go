package casework_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/node/backup/recovery"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/dossier/letter"
	"motcua/node/oversight/statistics"
	"motcua/node/oversight/statistics/publish"
	"motcua/node/store"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

const (
	december, january = published.Month(202612), published.Month(202701)
)

func of[T any](v T, err error) T { return officetest.MustOf(v, err) }

func day(month time.Month, n int) time.Time {
	year := 2026
	if month < time.November {
		year++
	}
	return time.Date(year, month, n, 9, 0, 0, 0, directory.Zone)
}

func latest(t *testing.T, at *officetest.Node, office directory.OfficeCode, m published.Month) published.Version {
	t.Helper()
	v, ok := of(at.Public.Held()).Offices[office].Latest(m)
	if !ok {
		t.Fatalf("%s does not hold month %s of %s", at.Code, m, office)
	}
	return v
}

func versionsAt(at *officetest.Node, m published.Month) int {
	return len(of(at.Public.Held()).Offices[commune].Months[m])
}

func rowOf(n *officetest.Node, chain digest.Digest) (r store.Row) {
	must(n.Province.T, n.Store.View(func(t *store.Tx) (err error) { r, err = t.Rows().Get(chain); return err }))
	return r
}

func byReceipt(n *officetest.Node, chain digest.Digest) published.Claim {
	ctx := n.Province.T.Context()
	sheet := of(n.Press.Sheet(ctx, n.Province.Officer(n.Code), chain, letter.Which{Kind: letter.Receipt}))
	return of(published.FromReceipt(of(n.Checker.Check(ctx, []byte(sheet.QR)))))
}

func byEvidence(n *officetest.Node, chain digest.Digest) (c published.Claim) {
	t := n.Province.T
	_, r, err := n.Prover.EvidenceOf(t.Context(), chain)
	must(t, err)
	must(t, n.Prover.OpenEvidence(t.Context(), officetest.ReadAll(t, r), func(o evidence.Opened) (err error) {
		c, err = published.FromEvidence(o)
		return err
	}))
	return c
}

// accepted has Commune accept some dossiers.
func accepted(p *officetest.Province, n int) (chains []digest.Digest) {
	o, who := p.Offices[commune], p.Citizen(fmt.Sprint("anh", len(p.Accounts)))
	for range n {
		alias := p.Filed(who)
		chains = append(chains, o.ChainOf(of(o.Acts.Accept(p.T.Context(), p.Officer(commune), alias, alias))))
	}
	return chains
}

// TestThePublishedNumbersAreTheDesks: whatever happened to the dossiers. Each is found as the desk counts it, and no
// receipt or evidence accuses the office.
func TestThePublishedNumbersAreTheDesks(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Chart()
	p.Now = day(time.November, 11)
	chains := p.Busy(24)
	ctx, o, portal := t.Context(), p.Offices[commune], p.Offices[island]
	for i, chain := range chains {
		if r := rowOf(o, chain); dossier.Status(r.Status).Ended() {
			must(t, o.Ratings.Rate(ctx, o.SlipHolder(r.Code), r.Code, peer.Opinion{Grade: peer.Grade(i%3 + 1)}))
		}
	}
	p.Now = day(time.December, 15)
	must(t, o.Public.Sign(ctx), portal.Public.Ask(ctx, commune))
	shown := map[string]int{}
	for _, m := range []published.Month{december.Add(-1), december} {
		want := atTheDesk(t, o, m)
		for _, c := range latest(t, portal, commune, m).Figures.Columns() {
			if shown[c.Name] += c.N; !c.Withheld && c.N != want[c.Name] {
				t.Errorf("%s, %s: %d is published, and the desk has %d", m, c.Name, c.N, want[c.Name])
			}
		}
	}
	for _, name := range []string{"received", "online", "on_time", "late", "overdue", "took_minutes", "satisfied"} {
		if shown[name] == 0 {
			t.Errorf("too little has happened to compare %s: %v", name, shown)
		}
	}
	p.Now = p.Now.Add(time.Hour)
	moved := 0
	for _, chain := range chains {
		item := of(indicator.Unpack(rowOf(o, chain).Figure))
		r := of(portal.Public.Check(byEvidence(o, chain)))
		if r.Verdict != published.Right || (r.State == published.Late) != (item.Marks&indicator.Tardy != 0) {
			t.Errorf("by its evidence: %+v, and the desk has %+v", r, item)
		}
		paper := of(portal.Public.Check(byReceipt(o, chain)))
		if paper.Verdict == published.Doubtful && r.Lines[0].Moves|r.Lines[len(r.Lines)-1].Moves == published.Waited {
			moved++
		} else if paper.Verdict != published.Right || paper.State != r.State {
			t.Errorf("by its receipt: %+v", paper)
		}
	}
	if moved == 0 {
		t.Error("no pause has moved a due date that mattered")
	}
}

func atTheDesk(t *testing.T, o *officetest.Node, m published.Month) map[string]int {
	who, in := o.Province.Officer(o.Code), statistics.Query{From: m.Term().From, To: m.Term().To}
	n, pace := of(o.Figures.Count(who, in)).Total, of(o.Figures.Quality(t.Context(), who, in)).Pace
	out := map[string]int{
		"carried": n[indicator.Carried], "received": n[indicator.Begun], "online": n[indicator.Online],
		"counter": n[indicator.Counter], "settled": n[indicator.Settled], "on_time": n[indicator.Timely],
		"late": n[indicator.Late],
		"open": n[indicator.Open], "in_time": n[indicator.InTime], "overdue": n[indicator.Overdue],
		"decided": pace.N, "took_minutes": int(pace.Took), "legal_minutes": int(pace.Legal),
	}
	for _, r := range of(o.Ratings.Opinions(who, in.From, in.To)) {
		if out["rated"]++; r.Grade != peer.Dissatisfied {
			out["satisfied"]++
		}
	}
	return out
}

// TestMiscountingIsCaught: a late dossier, and each way to make it look better.
func TestMiscountingIsCaught(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Chart()
	chain := accepted(p, 6)[2]
	ctx, o, who := t.Context(), p.Offices[commune], p.Officer(commune)
	code, receipt := rowOf(o, chain).Code, byReceipt(o, chain)
	p.Now = day(time.December, 11)
	must(t, o.Acts.Extend(ctx, who, chain, o.Acts.NextDay(9), "bận", "e"),
		o.Acts.Stop(ctx, who, chain, dossier.Withdrawn, "", "s"))
	early := byEvidence(o, chain)
	p.Now = day(time.December, 15)
	const week = 7 * 24 * 3600
	entry := func(change func(*published.Entry)) func(*published.Draft) { return officetest.Changing(code, change) }
	carriedOver := func(d *published.Draft) {
		entry(func(e *published.Entry) { e.Accepted -= 2 * week })(d)
		d.Codes = nil
	}
	for _, x := range []struct {
		name                    string
		change                  func(*published.Draft)
		flaw                    published.Flaw
		paper, before, evidence published.Verdict
	}{
		{"nothing", func(*published.Draft) {}, "", published.Right, published.Right, published.Right},
		{"left out", officetest.LeavingOut(code), published.LeftOut, published.Wrong, published.Wrong, published.Wrong},
		{"due later", entry(func(e *published.Entry) { e.Due += week }), published.DueLater, published.Wrong,
			published.Wrong, published.Wrong},
		{
			"a pause made up", entry(func(e *published.Entry) { e.Due, e.Moves = e.Due+week, published.Waited }),
			published.DueLater, published.Doubtful, published.Doubtful, published.Wrong,
		},
		{
			"accepted later", entry(func(e *published.Entry) { e.Accepted += week }),
			published.AcceptedLater, published.Wrong, published.Wrong, published.Wrong,
		},
		{"carried over", carriedOver, published.AcceptedSooner, published.Wrong, published.Wrong, published.Wrong},
		{
			"kept open", entry(func(e *published.Entry) { e.Settled = published.Never }),
			published.KeptOpen, published.Right, published.Doubtful, published.Wrong,
		},
		{
			"settled sooner", entry(func(e *published.Entry) { e.Settled -= week }),
			published.SettledSooner, published.Right, published.Wrong, published.Wrong,
		},
		{
			"another channel", entry(func(e *published.Entry) { e.Online = false }),
			published.WrongChannel, published.Right, published.Wrong, published.Wrong,
		},
	} {
		p.Now = p.Now.Add(time.Hour)
		officetest.Miscount(t, o.Office, december, x.change)
		must(t, p.Offices[island].Public.Ask(ctx, commune))
		check := func(c published.Claim) published.Result { return of(p.Offices[island].Public.Check(c)) }
		r := check(byEvidence(o, chain))
		if paper, before := check(receipt).Verdict, check(early).Verdict; r.Verdict != x.evidence ||
			paper != x.paper || before != x.before {
			t.Errorf("%s: %s by the receipt, %s by earlier evidence, by evidence %+v", x.name, paper, before, r)
		}
		if found := r.Lines[0].Findings; x.flaw == "" && r.State != published.Late ||
			x.flaw != "" && (len(found) != 1 || found[0].Flaw != x.flaw) {
			t.Errorf("%s: %+v", x.name, r)
		}
	}
}

// TestADossierThatStaysOpenIsFollowed: an office cannot drop it in a later month.
func TestADossierThatStaysOpenIsFollowed(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Chart()
	o, chain := p.Offices[commune], accepted(p, 6)[0]
	receipt := byReceipt(o, chain)
	must(t, o.Public.Sign(t.Context()))
	if r := of(o.Public.Check(receipt)); r.Verdict != published.Unknown || len(of(o.Public.Held()).Offices) != 0 {
		t.Fatalf("before the month has ended: %+v", r)
	}
	p.Now = day(time.January, 15)
	must(t, o.Public.Sign(t.Context()))
	if r := of(o.Public.Check(receipt)); r.Verdict != published.Right || len(r.Lines) != 2 ||
		r.State != published.Overdue {
		t.Errorf("open for two months: %+v", r)
	}
	p.Now = p.Now.Add(time.Hour)
	officetest.Miscount(t, o.Office, january, officetest.LeavingOut(receipt.Code.String()))
	if r := of(o.Public.Check(receipt)); r.Verdict != published.Wrong ||
		r.Lines[1].Findings[0].Flaw != published.LeftOut {
		t.Errorf("dropped in the second month: %+v", r)
	}
}

// TestAMonthIsSignedAgainOnlyWhenItChanges, or when another version has taken its place. All versions stay.
func TestAMonthIsSignedAgainOnlyWhenItChanges(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Chart()
	chains := accepted(p, 6)
	ctx, o, who := t.Context(), p.Offices[commune], p.Officer(commune)
	sign := func(want int, why string) {
		t.Helper()
		p.Now = p.Now.Add(time.Hour)
		if must(t, o.Public.Sign(ctx)); versionsAt(o, december) != want {
			t.Fatalf("%s: %d versions, want %d", why, versionsAt(o, december), want)
		}
	}
	p.Now = day(time.December, 15)
	sign(1, "the month has ended")
	must(t, o.Acts.Stop(ctx, who, chains[0], dossier.Withdrawn, "", "s"))
	sign(1, "a dossier was settled later")
	o.Close()
	o.Open(commune)
	p.Chart()
	sign(1, "after a start")

	p.Now = p.Now.Add(time.Hour)
	officetest.Miscount(t, o.Office, december, officetest.LeavingOut(rowOf(o, chains[1]).Code))
	next := of(machinekey.Generate())
	p.Book.Rotate(replication.Name(commune), o.Identity.Public(), next.Public())
	o.Ring.Replace(next)
	sign(3, "somebody else has signed it")
	must(t, p.Offices[island].Public.Ask(ctx, commune))
	all := of(p.Offices[island].Public.Held()).Offices[commune].Months[december]
	if len(all) != 3 || all[1].Figures.Received != 5 || all[2].Figures.Received != 6 || all[0].Signer == all[2].Signer {
		t.Errorf("at another portal, with two keys: %+v", all)
	}
}

// TestARestoredOfficeWaitsBeforeItSigns: a month without the dossiers that it has yet to regain would accuse it.
func TestARestoredOfficeWaitsBeforeItSigns(t *testing.T) {
	p := officetest.NewProvince(t)
	accepted(p, 5)
	ctx, o := t.Context(), p.Offices[commune]
	p.Now = day(time.December, 15)
	must(t, o.Store.Update(ctx, func(tx *store.Tx) error { return recovery.MarkRestored(tx, p.Now) }))
	sign := o.Public.Jobs()[0].Do
	if must(t, sign(ctx)); versionsAt(o, december) != 0 {
		t.Error("it signs at once")
	}
	p.Now = p.Now.Add(23 * time.Hour)
	if must(t, sign(ctx)); versionsAt(o, december) != 0 {
		t.Error("it signs within a day")
	}
	p.Now = p.Now.Add(time.Hour)
	if must(t, sign(ctx)); versionsAt(o, december) != 1 {
		t.Error("it does not sign after a day")
	}
}

// TestMonthsSpread: through third offices, while the line of theirs is cut. Two versions that were shown to two
// portals meet.
func TestMonthsSpread(t *testing.T) {
	p := officetest.NewProvince(t)
	accepted(p, 6)
	ctx, o, near, far := t.Context(), p.Offices[commune], p.Offices[district], p.Offices[island]
	p.Now = day(time.December, 15)
	must(t, o.Public.Sign(ctx), near.Public.Ask(ctx, commune))
	heard := p.Now
	p.Now, p.Cut[commune] = p.Now.Add(time.Hour), true
	if far.Public.Ask(ctx, commune) == nil || near.Public.Ask(ctx, commune) == nil {
		t.Fatal("an office answers with its line cut")
	}
	must(t, far.Public.Ask(ctx, district))
	if got := of(near.Public.Held()).Offices[commune].Heard; !got.Equal(heard) || versionsAt(far, december) != 1 {
		t.Fatalf("heard at %v; %d versions through a third office", got, versionsAt(far, december))
	}
	other := of(o.Public.Draft(december))
	other.Dossiers, other.Codes = other.Dossiers[1:], nil
	must(t, far.Public.Take(ctx, of(of(other.Sign(o.Key())).Encode())), near.Public.Ask(ctx, island))
	if versionsAt(near, december) != 2 || latest(t, near, commune, december).Figures.Received != 5 {
		t.Errorf("the second version has not spread: %d", versionsAt(near, december))
	}
	asked := 0
	p.Line = func(peer.Question) (time.Duration, error) { asked++; return 0, nil }
	if must(t, far.Public.Ask(ctx, district)); asked != 2 { // one for the months, one for the parts
		t.Errorf("with nothing to fetch, %d questions were asked", asked)
	}

	ahead, running := other, other
	ahead.At, running.Month = p.Now.AddDate(0, 0, 1), january
	for why, f := range map[string]published.File{
		"another office's key": of(other.Sign(near.Key())), "dated ahead": of(ahead.Sign(o.Key())),
		"a month that runs": of(running.Sign(o.Key())),
	} {
		if far.Public.Take(ctx, of(f.Encode())) == nil {
			t.Errorf("a file is taken: %s", why)
		}
	}
}

// TestTheJobsSpreadAMonth: an office that has signed is asked for it, and visitors have an office asked only once.
func TestTheJobsSpreadAMonth(t *testing.T) {
	p := officetest.NewProvince(t)
	accepted(p, 5)
	ctx, o, far := t.Context(), p.Offices[commune], p.Offices[island]
	o.Public.Offices = func() []directory.OfficeCode { return []directory.OfficeCode{commune, island} }
	p.Now = day(time.December, 15)
	must(t, o.Public.Jobs()[0].Do(ctx))
	of(o.Public.Jobs()[1].Step(ctx))
	gather := far.Public.Jobs()[1].Step // it knows no office, so it asks only those that wait
	if of(gather(ctx)); versionsAt(far, december) != 1 {
		t.Fatal("the month was not fetched")
	}
	asked := 0
	p.Line = func(peer.Question) (time.Duration, error) { asked++; return 0, errors.New("silent") }
	p.Now = p.Now.Add(time.Hour)
	for range 20 {
		if b, asking, err := far.Public.Board(commune); err != nil || !asking || !b.AsOf().Equal(day(time.December, 15)) {
			t.Fatalf("an old board: %+v %v %v", b, asking, err)
		}
		of(gather(ctx))
	}
	if asked != 1 {
		t.Errorf("twenty visitors had the office asked %d times", asked)
	}
}

// TestAnOfficeCloses: it signs its last month at once. A dossier that it hands over is found at the successor.
func TestAReopenedOfficeSignsItsLastMonthAgain(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, o, portal := t.Context(), p.Offices[commune], p.Offices[island]
	for _, chain := range accepted(p, 2) {
		must(t, o.Acts.Stop(ctx, p.Officer(commune), chain, dossier.Withdrawn, "", chain.String()))
	}
	p.Merge(commune, officetest.Successor)
	must(t, o.Public.Sign(ctx))
	p.UndoMerger(commune)
	p.Chart()
	p.Now = day(time.December, 15)
	must(t, o.Public.Sign(ctx), portal.Public.Ask(ctx, commune))
	if latest(t, portal, commune, december).Early() {
		t.Error("the month stays as it was signed before its end")
	}
}

func TestAnOfficeCloses(t *testing.T) {
	p := officetest.NewProvince(t)
	chains := accepted(p, 11)
	ctx, o := t.Context(), p.Offices[commune]
	for _, chain := range chains[:5] {
		must(t, o.Acts.Stop(ctx, p.Officer(commune), chain, dossier.Withdrawn, "", chain.String()))
	}
	p.Chart()
	ended, open := byReceipt(o, chains[0]), byReceipt(o, chains[10])
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{commune: officetest.Successor})
	p.Chart()
	p.HandOver(commune, officetest.Successor)
	p.Carry()
	heir, portal := p.Offices[officetest.Successor], p.Offices[island]
	must(t, o.Public.Sign(ctx), portal.Public.Ask(ctx, commune))
	p.Now, p.Cut[commune] = day(time.December, 15), true
	r := of(portal.Public.Check(open))
	if r.Verdict != published.Doubtful || r.Lines[0].Findings[0].Flaw != published.HandedOver {
		t.Errorf("before the successor has published: %+v", r)
	}
	must(t, heir.Public.Sign(ctx), portal.Public.Ask(ctx, heir.Code))
	was, is := latest(t, portal, commune, december).Figures, latest(t, portal, heir.Code, december).Figures
	if was.Received != 5 || was.Elsewhere != 6 || is.Received != 6 || is.Brought != 6 {
		t.Errorf("the office has %+v, its successor %+v", was, is)
	}
	for office, c := range map[directory.OfficeCode]published.Claim{commune: ended, heir.Code: open} {
		if r := of(portal.Public.Check(c)); r.Verdict != published.Right || r.Lines[0].Office != office {
			t.Errorf("at %s: %+v", office, r)
		}
	}
	if r := of(portal.Public.Check(byEvidence(heir, chains[10]))); r.Verdict != published.Right {
		t.Errorf("by the successor's evidence: %+v", r)
	}
}

// TestCodesThatWerePassedOverAreTold: a machine that takes the place of a lost one leaves that one's numbers out.
func TestCodesThatWerePassedOverAreTold(t *testing.T) {
	p := officetest.NewProvince(t)
	accepted(p, 3)
	p.LostMachines = map[directory.OfficeCode]int{commune: 1}
	accepted(p, 3)
	p.Now = day(time.December, 15)
	o := p.Offices[commune]
	want := []published.Run{
		{Day: "2026-11-25", Count: 3, Fate: published.Counted}, {Day: "2026-11-25", Count: 5000, Fate: published.Unused},
		{Day: "2026-11-25", Count: 3, Fate: published.Counted},
	}
	if got := of(o.Public.Draft(december)).Codes; !slices.Equal(got, want) {
		t.Errorf("the runs are %v", got)
	}
}

// TestTheBoardAndTheKey: another portal lists what is ready and what was put off, and gets a key for the right digits.
func TestTheBoardAndTheKey(t *testing.T) {
	p := officetest.NewProvince(t)
	_, ready, _, _ := p.UnderWay()
	p.Carry()
	p.DecidedAtTheDistrict(ready)
	p.Carry()
	ctx, o, portal := t.Context(), p.Offices[commune], p.Offices[island]
	chain := accepted(p, 2)[0]
	code := rowOf(o, chain).Code
	must(t, o.Acts.Extend(ctx, p.Officer(commune), chain, "2026-12-21", "bận", "e"),
		portal.Public.Ask(ctx, commune))
	b, asking, err := portal.Public.Board(commune)
	if err != nil || asking || !slices.Equal(b.Ready, []string{ready}) ||
		!slices.Equal(b.Apologies, []publish.Apology{{Code: code, Due: "2026-12-21"}}) {
		t.Errorf("the board: %+v %v", b, err)
	}
	if c, err := portal.Public.ClaimOf(ctx, code, "4567"); err != nil || c.Key != published.KeyOf(chain) {
		t.Errorf("with the right digits: %v", err)
	}
	if _, err := portal.Public.ClaimOf(ctx, code, "0000"); directory.CodeOf(err) != directory.Denied {
		t.Errorf("with wrong digits: %v", err)
	}
	type question struct {
		Code     string `cbor:"1,keyasint"`
		LastFour string `cbor:"2,keyasint"`
	}
	_, err = peer.Call[string](ctx, &portal.Asker, string(commune), "published/key", question{code, "0000"})
	if directory.CodeOf(err) != directory.Denied {
		t.Errorf("a node that asks with wrong digits: %v", err)
	}
}
