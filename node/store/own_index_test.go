package store

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"testing"

	"motcua/directory"
)

// changeOwnRow writes or deletes one of a few rows of a table that has an index.
func changeOwnRow(tx *Tx, r *rand.Rand) error {
	id := fmt.Sprint("row", r.IntN(3))
	at := r.Int64N(100)

	switch r.IntN(7) {
	case 0:
		o := Outgoing{To: "H32.22327", Created: 1, Expires: at}
		if r.IntN(2) == 0 {
			o.Outcome = 1
		}
		return tx.put(tOutgoing.of(name(id)), o)
	case 1:
		return tx.Notices().Put(Notice{Chain: name(id), Event: name(id), State: NoticeState(1 + r.IntN(5)), When: at})
	case 2:
		return tx.Drafts().Put(Draft{ID: id, Account: "an", Updated: at})
	case 3:
		return tx.Drafts().Delete(id)
	case 4:
		return tx.PutRating(Rating{Chain: name(id), At: at})
	case 5:
		return tx.put(tTrack.named(id), trackRow{directory.Track{Code: id, AsOf: at}, r.IntN(2) == 0})
	}
	a := directory.Account{ID: directory.AccountID(id), Login: fmt.Sprint(id, ".", r.IntN(3)), Version: uint64(at)}
	return tx.Accounts().setAccount(accountRow{Account: a, Waits: r.IntN(2) == 0})
}

// wantOwnEntries makes the indexes again from their rows, and compares the bytes.
func wantOwnEntries(t *testing.T, s *Store) {
	t.Helper()
	stored := map[string][]byte{}
	want := map[string][]byte{}
	view(t, s, func(tx *Tx) (err error) {
		for _, index := range ownIndexes {
			err = errors.Join(err, tx.scan(index.key(), nil, func(k key) (bool, error) {
				stored[string(k)] = valueOf(tx, k)
				return true, nil
			}))
		}
		return errors.Join(err, tx.scan(nil, key{1}, func(k key) (bool, error) {
			for _, e := range ownEntries(tx, k) {
				want[string(e.key)] = e.value
			}
			return true, nil
		}))
	})

	if len(want) == 0 || !maps.EqualFunc(stored, want, bytes.Equal) {
		t.Errorf("the indexes have %q, and their rows give %q", stored, want)
	}
}

func TestTheStoresOwnIndexesFollowTheirRowsThroughALateBackup(t *testing.T) {
	base, ours, later := open(t, t.TempDir()), open(t, t.TempDir()), open(t, t.TempDir())
	work := func(s *Store, seed uint64, changes int) {
		r := rand.New(rand.NewPCG(seed, 0))
		update(t, s, func(tx *Tx) (err error) {
			for range changes {
				err = errors.Join(err, changeOwnRow(tx, r))
			}
			return err
		})
	}
	for _, s := range []*Store{base, ours, later} {
		work(s, 1, 60)
	}
	work(ours, 2, 20)
	work(later, 3, 40)
	wantOwnEntries(t, ours)

	takeUnlessChanged := func(_ *Tx, v Versions) error {
		if v.Both {
			return nil
		}
		return v.Take()
	}
	view(t, base, func(baseTx *Tx) error {
		return later.View(func(laterTx *Tx) (err error) {
			for _, place := range CorePlaces() {
				err = errors.Join(err, Branch{Later: laterTx, Base: baseTx}.Merge(t.Context(), ours, place, takeUnlessChanged))
			}
			return err
		})
	})
	wantOwnEntries(t, ours)
}
