package handover_test

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"slices"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/records/handover"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/mention"
	"motcua/node/store/module"
	ot "motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

const (
	entries store.Book[string]             = "trial/entries"
	scans   store.Book[dossier.Attachment] = "trial/scans"
	deaths  store.Book[string]             = "trial/deaths"
	diary   store.Book[string]             = "trial/diary"
)

var advice = directory.Text{VI: "In ra.", EN: "Print it."}

func declare(n *ot.Node) {
	books := lifecycle.DossierCache(lifecycle.Book(entries), lifecycle.Dossier(lifecycle.ByName))
	books.Parts = []store.Place{lifecycle.Book(scans)}
	books.Merger = lifecycle.ReadOnly.OnArrival(func(t *store.Tx, _ store.Place, name string) error {
		office := t.InheritedFrom()
		isKept := custody.Of(n.Env, directory.OfficeCode(office)).Keeper() == n.Code
		if withdrawn, _, _ := store.Withdrawn.Get(t.Inherited(""), office); withdrawn && isKept {
			n.Province.T.Errorf("row %q arrives in books that read as empty", name)
		}
		return nil
	})
	joined := lifecycle.Cache(lifecycle.Book(deaths))
	joined.Merger = lifecycle.Joined("trial", func(t *store.Tx, r store.Row) ([]string, []dossier.Attachment, error) {
		if !r.Chain.IsZero() {
			return []string{r.Code}, nil, nil
		}
		all, err := deaths.List(t, "", math.MaxInt)
		return all, nil, err
	}, func(t *store.Tx, _ digest.Digest, name string) error { return deaths.Put(t, name, name) })
	stays := lifecycle.Cache(lifecycle.Book(diary))
	stays.Merger = lifecycle.Stays(advice).WithUnsettled(func(t *store.Tx) ([]directory.Text, error) {
		open, err := diary.List(t, "open", 1)
		return slices.Repeat([]directory.Text{advice}, len(open)), err
	})
	n.Declare(module.Module{Name: "trial", Tables: []lifecycle.Table{books, joined, stays}})
}

// rows are values by name. Writing "" deletes a row.
type rows map[string]string

func numbered(n int) rows {
	all := rows{}
	for i := range n {
		all[fmt.Sprint(i)] = fmt.Sprint(i)
	}
	return all
}

func write(n *ot.Node, of directory.OfficeCode, book store.Book[string], all rows) error {
	return n.Store.Update(n.Province.T.Context(), func(t *store.Tx) (err error) {
		for name, v := range all {
			if v == "" {
				err = errors.Join(err, book.Delete(t.Inherited(string(of)), name))
			} else {
				err = errors.Join(err, book.Put(t.Inherited(string(of)), name, v))
			}
		}
		return err
	})
}

func wantRows(n *ot.Node, of directory.OfficeCode, book store.Book[string], want rows) {
	t := n.Province.T
	t.Helper()
	got := rows{}
	must(t, n.Store.View(func(tx *store.Tx) error {
		return book.Each(tx.Inherited(string(of)), "", "", func(name, v string) (bool, error) {
			got[name] = v
			return true, nil
		})
	}))
	if !maps.Equal(got, want) {
		t.Fatalf("%s of %q at %s = %d rows, want %d: %.200q", book, of, n.Code, len(got), len(want), fmt.Sprint(got))
	}
}

func wantWhole(n *ot.Node, want bool) {
	t := n.Province.T
	t.Helper()
	var got bool
	must(t, n.Store.View(func(tx *store.Tx) (err error) { got, err = custody.IsWhole(n.Env, tx, xa); return err }))
	if got != want {
		t.Fatalf("whole at %s = %v, want %v", n.Code, got, want)
	}
}

func wantLeft(n *ot.Node, want bool) {
	n.Province.T.Helper()
	if got := ot.MustOf(n.Giver.Remainder()).BooksLeft; got != want {
		n.Province.T.Fatalf("books left at %s = %v, want %v", n.Code, got, want)
	}
}

func withBooks(t *testing.T, first rows) (p *ot.Province, old, heir *ot.Node) {
	p = ot.NewProvince(t)
	p.Enrol(moi)
	for _, n := range p.Offices {
		declare(n)
	}
	must(t, write(p.Offices[xa], "", entries, first))
	return p, p.Offices[xa], p.Offices[moi]
}

func beginMerger(p *ot.Province) {
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	p.HandOver(xa, moi)
}

func outbox(n *ot.Node) []replication.Parcel {
	return replicationtest.Waiting(n.Province.T, n.Post.Outbox(), replication.Name(moi), 100)
}

func restart(n *ot.Node, meanwhile func()) {
	n.Close()
	meanwhile()
	n.Open(n.Code)
	declare(n)
}

func TestBooksArriveInAnyOrder(t *testing.T) {
	want := numbered(1200)
	want["\xff\x00"] = "a name need not be text"
	p, old, heir := withBooks(t, want)
	beginMerger(p)
	if n := p.Carry(); n != 1 {
		t.Fatalf("pages before the first receipt = %d, want 1", n)
	}
	restart(old, func() {})
	must(t, old.Giver.GiveAll(t.Context()))
	p.Now = p.Now.AddDate(0, 0, 1)
	must(t, write(old, "", entries, rows{"998": "", "999": "changed"}), old.Giver.GiveAll(t.Context()))
	for _, parcel := range slices.Backward(outbox(old)) {
		wantWhole(heir, false)
		wantLeft(old, true)
		p.Deliver(old, heir, parcel)
	}
	delete(want, "998")
	want["999"] = "changed"
	wantRows(heir, xa, entries, want)
	wantRows(heir, "", entries, nil)
	wantWhole(heir, true)
	wantLeft(old, false)
}

func TestChangesFollowUnlessTheKeeperHasMadeItsOwn(t *testing.T) {
	p, old, heir := withBooks(t, numbered(4))
	p.Merge(xa, moi, bien)
	wantRows(p.Offices[bien], xa, entries, nil)
	wantLeft(old, false)
	must(t, write(heir, xa, entries, rows{"0": "struck", "1": ""}))
	must(t, write(old, "", entries, rows{"0": "late", "1": "late", "2": "late", "3": "", "4": "late"}))
	wantLeft(old, true)
	p.FinishHandOvers()
	wantRows(heir, xa, entries, rows{"0": "struck", "2": "late", "4": "late"})
}

func TestFilesComeAndGoWithTheirRows(t *testing.T) {
	p, old, heir := withBooks(t, nil)
	ctx := t.Context()
	file := ot.MustOf(old.Blobs.Put(ctx, bytes.NewReader(ot.PDF), 1<<20))
	owner := ledger.RoomOwner("trial", file)
	heldAfter := func(change func(*store.Tx) error) (held bool) {
		must(t, old.Store.Update(ctx, change))
		p.Merge(xa, moi)
		must(t, heir.Store.View(func(tx *store.Tx) (err error) { held, err = tx.BlobHeld(file.Blob); return err }))
		return held
	}
	if !heldAfter(func(tx *store.Tx) error {
		return errors.Join(scans.Put(tx, "a", file), scans.Put(tx, "b", file), tx.HoldBlob(file.Blob, owner))
	}) {
		t.Fatal("the file is not held")
	}
	if !bytes.Equal(ot.ReadAll(t, ot.MustOf(heir.Blobs.Open(ctx, file.Blob, file.Key))), ot.PDF) {
		t.Error("another file has arrived")
	}
	if !heldAfter(func(tx *store.Tx) error { return scans.Delete(tx, "a") }) {
		t.Error("the second row has lost its file")
	}
	if heldAfter(func(tx *store.Tx) error { return store.BookRow(tx, string(scans), "b").Erase() }) {
		t.Error("the file outlives its rows")
	}
}

func TestNoRowOfADestroyedDossierArrives(t *testing.T) {
	chain := digest.Of([]byte("destroyed"))
	p, _, heir := withBooks(t, rows{chain.String(): "gone", "0": "0"})
	must(t, heir.Store.Update(t.Context(), func(tx *store.Tx) error {
		return tx.Bury(store.Row{Chain: chain, Kind: store.RowRoot}, store.Grave{At: 1})
	}))
	p.Merge(xa, moi)
	wantRows(heir, xa, entries, numbered(1))
}

func TestAPageThatWasDestroyedInTheOutboxIsReplaced(t *testing.T) {
	p, old, heir := withBooks(t, numbered(2))
	beginMerger(p)
	var names mention.Set
	names.AddID(outbox(old)[0].ID())
	ot.MustOf(old.Store.Erase(t.Context(), store.Erasure{Chains: []digest.Digest{{1}}, Names: &names}))
	p.Carry()
	wantRows(heir, xa, entries, nil)
	p.FinishHandOvers()
	wantRows(heir, xa, entries, numbered(2))
}

func TestBooksFollowClosingsAndUndos(t *testing.T) {
	p, old, heir := withBooks(t, numbered(3))
	last := p.Offices[bien]
	p.Merge(xa, moi)
	must(t, write(heir, xa, entries, rows{"0": "struck", "1": ""}))
	p.Merge(moi, bien)
	wantRows(last, xa, entries, rows{"0": "struck", "2": "2"})
	wantWhole(last, true)

	must(t, write(last, xa, entries, rows{"2": "remark"}))
	want := rows{"0": "struck", "2": "remark"}
	p.UndoMerger(moi)
	wantRows(heir, xa, entries, want)
	wantRows(last, xa, entries, nil)

	p.Cut[xa] = true
	p.UndoMerger(xa)
	wantRows(heir, xa, entries, nil)
	wantWhole(heir, false)
	if write(heir, xa, entries, rows{"2": "too late"}) == nil {
		t.Error("the former keeper changes the books")
	}
	wantRows(old, "", entries, numbered(3))
	p.Cut[xa] = false
	p.FinishHandOvers()
	wantRows(old, "", entries, want)
	must(t, heir.Store.View(func(tx *store.Tx) error {
		if slices.Contains(ot.MustOf(store.Occupied(tx)), lifecycle.Book(entries)) {
			t.Error("the former keeper has not dropped its copy")
		}
		return nil
	}))

	want["0"] = "changed after the undo"
	must(t, write(old, "", entries, want))
	p.Merge(xa, moi)
	wantRows(heir, xa, entries, want)
	wantWhole(heir, true)
}

func TestAKeptCopyIsShownBeforeItsDossiersComeAgain(t *testing.T) {
	p, _, heir := withBooks(t, numbered(3))
	p.Merge(xa, moi)
	p.Cut[xa] = true
	p.UndoMerger(xa)
	wantRows(heir, xa, entries, nil)

	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: moi})
	ot.MustOf(heir.Taker.Ready(t.Context(), string(xa), true))
	wantRows(heir, xa, entries, numbered(3))
}

func TestAKeeperThatHasLostTheRecordsGetsThemAgain(t *testing.T) {
	p, old, heir := withBooks(t, numbered(3))
	must(t, write(old, "", deaths, numbered(2)))
	p.Merge(xa, moi)
	restart(heir, func() { must(t, os.RemoveAll(heir.Dir+"/store")) })
	wantWhole(heir, false)
	p.FinishHandOvers()
	wantRows(heir, xa, entries, numbered(3))
	wantRows(heir, "", deaths, numbered(2))
	wantWhole(heir, true)
}

func TestEmptyBooksAreWholeWithoutATransfer(t *testing.T) {
	p, old, heir := withBooks(t, nil)
	wantWhole(heir, false)
	beginMerger(p)
	wantWhole(heir, true)
	wantLeft(old, false)
}

func TestOnlyTheKeeperTakesBooks(t *testing.T) {
	p, old, heir := withBooks(t, numbered(1))
	beginMerger(p)
	for _, successors := range [][]directory.OfficeCode{nil, {bien}, {bien, moi}} {
		p.Closed[xa] = successors
		if _, err := p.Take(xa, moi, outbox(old)[0]); err == nil {
			t.Errorf("taken although the successors are %v", successors)
		}
	}
	p.Closed[xa] = []directory.OfficeCode{moi, bien}
	p.Carry()
	wantRows(heir, xa, entries, numbered(1))
}

func TestUnknownRecordsWaitAndHoldNothingUp(t *testing.T) {
	p, old, heir := withBooks(t, numbered(1))
	ctx := t.Context()
	code := p.Accepted(p.HandedIn(p.Citizen("anh")))
	must(t, old.Team.Note(ctx, p.Officer(xa), old.ChainOf(code), "Đã gọi điện", ""))
	heir.Declare(module.Module{Name: "trial"})
	beginMerger(p)
	p.Patient = true
	p.Carry()
	if len(ot.MustOf(heir.Team.Open(ctx, p.Officer(moi), heir.ChainOf(code))).Journal) == 0 {
		t.Error("the notes have not arrived")
	}
	for _, parcel := range outbox(old) {
		if _, err := p.Take(xa, moi, parcel); !errors.Is(err, cbor.ErrNewer) {
			t.Errorf("a transfer waits because of %v", err)
		}
		old.Post.Outbox().Attempted(ctx, parcel.ID(), p.Now, replication.Reason(replication.TooNew))
	}
	if got := ot.MustOf(old.Giver.Remainder()).NeedUpgrade; !slices.Equal(got, []directory.OfficeCode{moi}) {
		t.Errorf("need an upgrade: %v", got)
	}
	declare(heir)
	p.Patient = false
	p.FinishHandOvers()
	wantRows(heir, xa, entries, numbered(1))
	wantRows(heir, "", deaths, rows{code: code})
}

func TestJoinedRowsReachEverySuccessor(t *testing.T) {
	p, old, heir := withBooks(t, nil)
	p.Merge(xa, moi, bien)
	for _, n := range []int{2500, 4500} { // more than one update can write
		added := numbered(n)
		maps.DeleteFunc(added, func(name, _ string) bool { return n > 2500 && len(name) < 4 })
		must(t, write(old, "", deaths, added))
		wantLeft(old, true)
		p.FinishHandOvers()
		wantRows(heir, "", deaths, numbered(n))
		wantRows(p.Offices[bien], "", deaths, numbered(n))
		wantLeft(old, false)
	}
}

func TestTheRemainderNamesOnlyWhatIsThere(t *testing.T) {
	_, old, _ := withBooks(t, nil)
	for tasks, value := range []string{"", "66,000"} {
		must(t, write(old, "", diary, rows{"open": value}))
		rest := ot.MustOf(old.Giver.Remainder())
		if rest.Tasks() != tasks {
			t.Errorf("tasks = %d, want %d", rest.Tasks(), tasks)
		}
		if slices.ContainsFunc(rest.Stays, func(s handover.Staying) bool { return s.Advice == advice }) != (tasks > 0) {
			t.Errorf("with %d rows, these stay: %v", tasks, rest.Stays)
		}
	}
}

func TestTheStatusCountsALostFile(t *testing.T) {
	p, old, _ := withBooks(t, nil)
	file := ot.MustOf(old.Blobs.Put(t.Context(), bytes.NewReader(ot.PDF), 1<<20))
	must(t, old.Blobs.Remove(t.Context(), file.Blob))
	must(t, old.Store.Update(t.Context(), func(tx *store.Tx) error {
		return errors.Join(scans.Put(tx, "a", file), tx.HoldBlob(file.Blob, ledger.RoomOwner("trial", file)))
	}))
	p.Merge(xa, moi)
	if got := ot.MustOf(old.Giver.Remainder()).LostFiles; got != 1 {
		t.Errorf("lost files = %d, want 1", got)
	}
}
