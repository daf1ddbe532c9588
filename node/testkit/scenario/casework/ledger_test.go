package casework_test

import (
	"bytes"
	"cmp"
	"slices"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/overview"
	"motcua/node/oversight/statistics"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

// undelivered is a dossier whose result nobody has fetched yet.
func undelivered(p *officetest.Province) {
	p.T.Helper()
	_, _, _, asked := p.UnderWay()
	p.Carry()
	p.Decided(asked.ID)
	p.Carry()
	p.Now = p.Now.Add(time.Hour)
}

// lacking are tables without the district.
type lacking struct {
	officetest.Tables
}

func (l lacking) Office(c directory.OfficeCode) (directory.Office, bool) {
	o, ok := l.Tables.Office(c)
	return o, ok && c != huyen
}

// TestOldDossiersAreCountedWithWhatIsThere: by their steps, where an office of the route is gone.
func TestOldDossiersAreCountedWithWhatIsThere(t *testing.T) {
	p := officetest.NewProvince(t)
	undelivered(p)
	o := p.Offices[xa]
	in, all := statistics.Query{From: "2026-11-25", To: "2026-12-25"}, o.Directory.(officetest.Tables)
	want := o.CheckFigures(in)
	if want[indicator.Settled] != 1 {
		t.Fatalf("nothing is settled: %v", want)
	}
	forgetFigures(o)
	o.Directory, o.Catalogue = lacking{all}, lacking{all}
	relist(o)
	o.Directory, o.Catalogue = all, all
	if have := o.CheckFigures(in); have != want {
		t.Errorf("%v, want %v", have, want)
	}
}

func TestEverybodyWhoLookedIsCarried(t *testing.T) {
	var looks []overview.Look
	for i := range officetest.Many {
		looks = append(looks, overview.Look{At: int64(officetest.Many - i), Account: "busy"})
	}
	once := overview.Look{Account: "curious"}
	got, _ := ledger.ToCarry(append(looks, once), nil)
	newestFirst := func(a, b overview.Look) int { return cmp.Compare(b.At, a.At) }
	if len(got) != ledger.MaxCarried || !slices.Contains(got, once) || !slices.IsSortedFunc(got, newestFirst) {
		t.Errorf("%d looks, the last is %+v", len(got), got[len(got)-1])
	}
}

// TestAPortalKeepsTheLastReplies: however many an applicant sends about one dossier, the next one finds room.
func TestAPortalKeepsTheLastReplies(t *testing.T) {
	const maxReplies = 20
	p := officetest.NewProvince(t)
	n, chain := p.Offices[bien], digest.Of([]byte("root"))
	for _, size := range []int{100, 60 << 10} {
		for i := range 30 {
			last := officetest.FixedRecord(t, dossier.ReplyLabel,
				string(append(bytes.Repeat([]byte{'x'}, size), byte('0'+i))))
			must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error { return ledger.KeepReply(tx, chain, last) }))
			must(t, n.Store.View(func(tx *store.Tx) error {
				all, err := ledger.RepliesOf(tx, chain)
				if len(all) == 0 || len(all) > maxReplies || all[len(all)-1].ID() != last.ID() {
					t.Errorf("after %d of %d bytes: %d are kept", i+1, size, len(all))
				}
				return err
			}))
		}
	}
}

// relist does the last step of the migration again.
func relist(n *officetest.Node) {
	t := n.Province.T
	t.Helper()
	must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error { return tx.Set("rows/about", []byte("2026-11-25")) }))
	must(t, n.Ledger.RelistAll(t.Context(), func(int) {}))
}

// forgetFigures takes the figures from the rows of an office, as release 0.1 had none.
func forgetFigures(n *officetest.Node) {
	t := n.Province.T
	for _, r := range n.Rows() {
		r.Figure = nil
		must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error { return tx.Rows().Put(r) }))
	}
}
