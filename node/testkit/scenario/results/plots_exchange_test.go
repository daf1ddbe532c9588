package results_test

import (
	"context"
	"io"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/dossier/land"
	"motcua/node/result/certification/plots"
	"motcua/node/store"
	"motcua/node/store/peer"
	"motcua/node/store/peer/pointerset"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/job"
)

func TestWithTheLineCutWhatWasKnownStillWarns(t *testing.T) {
	p := newProvince(t)
	p.Cut[island] = true
	p.certify(commune, "01", field)
	p.isBehind(p.finds(island, field, ""), pointerset.Behind{Office: commune}, pointerset.Behind{Office: district})

	p.Cut[island] = false
	compared := p.Now
	p.compare(island)
	p.pass(time.Hour)
	p.enter(district, notice("15/QĐ", field))
	must(t, p.at[district].Announce(t.Context()))
	p.Cut[island] = true
	p.pass(time.Hour)
	p.certify(commune, "02", field)
	must(t, p.at[commune].Announce(t.Context()))
	p.certify(island, "07", field)
	p.restart(island, func(string) {})
	p.isBehind(p.finds(island, bySerial, "15/QĐ! 01 07"),
		pointerset.Behind{Office: commune, AsOf: compared}, pointerset.Behind{Office: district, AsOf: compared})

	// The commune goes off the line before the island is back. The district passes on its pointers, with their age.
	passedOn := p.Now
	p.compare(district)
	p.pass(time.Hour)
	p.Cut[island], p.Cut[commune] = false, true
	p.compare(island)
	p.isBehind(p.finds(island, bySerial, "15/QĐ! 01 02 07"), pointerset.Behind{Office: commune, AsOf: passedOn})
	p.finds(district, bySerial, "15/QĐ! 01 02 07")
}

func TestAComparisonWithoutNewsIsStoredOnceAnHour(t *testing.T) {
	p := newProvince(t)
	p.compare(island)
	compareLater := func(d time.Duration) time.Time {
		p.Cut[island] = false
		p.pass(d)
		compared := p.Now
		p.compare(island)
		p.pass(time.Minute)
		p.Cut[island] = true
		return compared
	}
	isKnownAsOf := func(at time.Time) {
		t.Helper()
		p.isBehind(p.finds(island, field, ""),
			pointerset.Behind{Office: commune, AsOf: at}, pointerset.Behind{Office: district, AsOf: at})
	}
	crash := func() { p.restart(island, func(string) {}) }

	stored := compareLater(time.Hour)
	isKnownAsOf(compareLater(5 * time.Minute))
	crash()
	isKnownAsOf(stored)

	last := compareLater(5 * time.Minute)
	for _, j := range p.at[island].Jobs() {
		if j.Stop != nil {
			j.Stop()
		}
	}
	crash()
	isKnownAsOf(last)
}

// TestTheJobsAndAPageInVirtualTime runs the jobs by themselves, and then looks up over a line that swallows all.
func TestTheJobsAndAPageInVirtualTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone)))
		p := newProvince(t)
		run := func(d time.Duration) {
			ctx, cancel := context.WithTimeout(t.Context(), d)
			defer cancel()
			var group sync.WaitGroup
			for _, r := range p.at {
				r.Now = time.Now
			}
			for _, r := range p.at {
				group.Go(func() { job.Run(ctx, r.Log, r.Jobs()...) })
			}
			group.Wait()
		}
		p.certify(district, "01", field)
		p.restart(district, func(string) {}) // before it was announced
		run(90 * time.Second)
		p.certify(commune, "02", field)
		run(5 * time.Second)

		p.Line = func(peer.Question) (time.Duration, error) { return time.Hour, nil }
		time.Sleep(time.Minute)
		for _, wait := range []time.Duration{plots.Patience, 0} { // the silence is remembered
			began := time.Now()
			if f := p.finds(island, field, "01 02"); time.Since(began) != wait || len(f.Behind) != 2 {
				t.Errorf("after %v: %+v", time.Since(began), f)
			}
		}
	})
}

func TestARestoredOfficeRegainsItsPointers(t *testing.T) {
	for _, lost := range []string{"a day", "all"} {
		p := newProvince(t)
		p.certify(commune, "01", field)
		restore := func() { p.restart(commune, func(dir string) { must(t, os.RemoveAll(dir), os.Mkdir(dir, 0o700)) }) }
		if lost != "all" {
			restore = p.backUp(commune)
		}
		p.certify(commune, "02", field)
		id := p.enter(commune, notice("15/QĐ", field))
		p.compare(district)
		restore()
		p.certify(commune, "03", field) // before it has heard of what it lost
		p.pass(time.Minute)
		p.finds(district, byParcel, "15/QĐ! 01 02 03")

		p.compare(commune)
		p.finds(commune, byParcel, "15/QĐ! 01 02 03")
		all, err := p.at[commune].Stops(p.Officer(commune), "")
		if err != nil || len(all) != 1 || all[0].ID != id || len(all[0].Plots) != 0 {
			t.Errorf("%s lost: %+v, %v", lost, all, err)
		}
		must(t, p.at[commune].Lift(t.Context(), p.Officer(commune), id, "21/QĐ"))
		p.finds(island, byParcel, "01 02 03 15/QĐ")
	}
}

func TestTheFirstLookupAfterALossFindsTheOwnNotice(t *testing.T) {
	p := newProvince(t)
	restore := p.backUp(commune)
	p.enter(commune, notice("15/QĐ", field))
	p.compare(district)
	restore()
	p.finds(commune, byParcel, "15/QĐ!")
}

func TestAMergedOfficeIsStillFound(t *testing.T) {
	p := newProvince(t)
	p.certify(commune, "01", field)
	id := p.enter(commune, notice("15/QĐ", field))
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{commune: successor})
	p.mount(successor)
	if _, err := p.at[commune].Enter(t.Context(), p.Officer(commune), "late", notice("16/QĐ", field)); err == nil {
		t.Error("a closed office enters a notice")
	}
	p.at[district].Offices = func() []directory.OfficeCode { return []directory.OfficeCode{commune, island, successor} }
	p.compare(district)
	p.HandOver(commune, successor)
	p.Carry()
	p.Book.Revoke(replication.Name(commune), p.Now.Add(time.Hour))
	p.pass(2 * time.Hour)
	p.Cut[commune] = true

	p.compare(successor, island)
	p.isBehind(p.finds(island, bySerial, "15/QĐ! 01"))
	heir, officer := p.at[successor], p.Officer(successor)
	if s, err := heir.Stop(officer, id); err != nil || len(s.Plots) != 1 || s.Reason == "" {
		t.Errorf("at the successor: %+v, %v", s, err)
	}
	must(t, heir.Lift(t.Context(), officer, id, "21/QĐ"), heir.Announce(t.Context()))
	p.finds(island, bySerial, "01 15/QĐ")
}

func TestNoOfficeEndsTheNoticeOfAnother(t *testing.T) {
	p := newProvince(t)
	id := p.enter(commune, notice("15/QĐ", field))
	for _, as := range []directory.OfficeCode{island, commune} {
		if err := p.announceEnd(island, district, as, id); directory.CodeOf(err) != directory.Invalid {
			t.Errorf("in the name of %s: %v", as, err)
		}
	}
	p.finds(district, field, "15/QĐ!")
	must(t, p.announceEnd(commune, district, commune, id))
	p.finds(district, field, "15/QĐ")

	p.Book.Revoke(replication.Name(island), p.Now)
	if err := p.at[island].Compare(t.Context()); directory.CodeOf(err) != directory.Denied {
		t.Errorf("a revoked node compares: %v", err)
	}
}

// tap keeps all that an office asks and is answered.
type tap struct {
	peer.Peers
	mu   sync.Mutex
	seen []byte
}

func (p province) tap(code directory.OfficeCode) *tap {
	k := &tap{Peers: p.Offices[code].Asker.Peers}
	p.Offices[code].Asker.Peers = k
	return k
}

func (k *tap) Ask(ctx context.Context, to replication.Name, q peer.Question) (peer.Answer, io.ReadCloser, error) {
	a, r, err := k.Peers.Ask(ctx, to, q)
	raw, _ := cbor.Marshal([]any{q, a})
	k.mu.Lock()
	defer k.mu.Unlock()
	k.seen = append(k.seen, raw...)
	return a, r, err
}

func TestNoPlotOrNameLeavesItsOffice(t *testing.T) {
	p := newProvince(t)
	sent, fetched := p.tap(commune), p.tap(island)
	p.certify(commune, "01", field)
	id := p.enter(commune, notice("15/QĐ", field))
	must(t, p.at[commune].Lift(t.Context(), p.Officer(commune), id, "Bà Ánh rút đơn"))
	p.finds(island, field, "01 15/QĐ")
	must(t, p.at[commune].Announce(t.Context()))
	p.compare(commune, district, island)
	p.Report()

	line := string(sent.seen) + string(fetched.seen)
	if !strings.Contains(line, "15/QĐ") {
		t.Fatal("the tap has seen nothing")
	}
	deposited := p.Persons.Dump()
	for _, secret := range []string{"123456", "Lương", "luong", "Văn Đăng", "Ánh", "Cán bộ", "cb-h32"} {
		if strings.Contains(line+deposited, secret) {
			t.Errorf("%q has left its office", secret)
		}
	}
	if strings.Contains(deposited, "15/QĐ") || len(p.Tracks) > 0 || p.Carry() > 0 {
		t.Errorf("the directory has %q and %d tracks, or a relay has a parcel", deposited, len(p.Tracks))
	}
}

func TestAYearIsFetchedOverABadLineAndThenOnlyItsNews(t *testing.T) {
	const sales = 600
	p := newProvince(t)
	for day := range sales / 20 {
		p.update(commune, func(r *plots.Register, t *store.Tx) (err error) {
			for i := day * 20; i < (day+1)*20 && err == nil; i++ {
				n := strconv.Itoa(i)
				err = r.Note(t, plots.Mention{ID: n, Number: n, Day: r.Today(), Plots: []land.Plot{numberedPlot(i)}})
			}
			return err
		})
		p.pass(12 * 24 * time.Hour)
	}
	p.Cut[district] = true
	pages := 0
	p.Line = func(q peer.Question) (time.Duration, error) {
		if q.After == "plots/page" {
			if pages++; pages%3 == 0 {
				return 0, officetest.ErrLine
			}
		}
		return 0, nil
	}
	p.compare(island)
	p.Cut[island] = true
	p.isBehind(p.finds(island, numberedPlot(0), "0"),
		pointerset.Behind{Office: commune}, pointerset.Behind{Office: district})
	p.restart(island, func(string) {})
	p.Cut[island] = false
	for range 4 {
		p.compare(island)
	}
	p.Line, p.Cut[island] = nil, true
	for i := 0; i < sales; i += 13 {
		p.isBehind(p.finds(island, numberedPlot(i), strconv.Itoa(i)), pointerset.Behind{Office: district})
	}

	p.Cut[island] = false
	p.certify(commune, "last", field)
	p.pass(time.Minute)
	line := p.tap(island)
	if p.finds(island, field, "last"); len(line.seen) > 2000 {
		t.Errorf("one more sale costs %d bytes", len(line.seen))
	}
}
