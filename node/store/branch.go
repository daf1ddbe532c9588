package store

import (
	"bytes"
	"context"
	"errors"
	"math"
	"slices"

	"github.com/dgraph-io/badger/v4"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/store/mention"
)

// Branch is a backup that has gone on from an earlier state of a store, which has done other work since. Its rows come
// back by a three-way merge.
type Branch struct {
	Later *Tx
	Base  *Tx // the common state; nil if it is not kept
	// Until stands in for a missing Base: it is the store's version at that state, 0 if unknown.
	Until uint64
}

// Versions are those of a row that a [Branch] has changed. A nil value is a missing row.
type Versions struct {
	Place        Place
	Row, Later   Stored // here, and in the branch
	Ours, Theirs []byte
	Base         []byte // before the two parted; nil where that is not known
	Both         bool   // it was changed here too, or may have been
}

// Take gives the row the value of the branch.
func (v Versions) Take() error { return v.Row.SetBytes(v.Theirs) }

// Backup returns the branch's transaction, on the same books as the row.
func (v Versions) Backup() *Tx { return v.Later.tx }

// Mentions tells whether the row's key, or its value in the branch, has one of some names.
func (v Versions) Mentions(names *mention.Set) bool { return names.In(v.Row.key) || names.In(v.Theirs) }

// unmerged are written with each chain that arrives, follow from other rows, or describe one database.
var unmerged = slices.Concat(
	[]table{tEvent, tHead, tSubmission, tRowCode, tRowAlias, tTrack}, ownIndexes,
	coreParts["lists"], coreParts["payments"], coreParts["log"], coreParts["feed"], coreParts["upkeep"],
)

// mergedAtOnce bounds the rows of one update, for actions wait behind it.
const mergedAtOnce = 100

// Descends tells whether the branch has all work of the common state. Otherwise a row that it lacks is not deleted.
func (b Branch) Descends(own *Tx) (descends bool, err error) {
	descends = true
	common := own
	if b.Base != nil {
		common = b.Base
	}

	err = WorkCounts.Each(common, "", "", func(run string, count uint64) (bool, error) {
		theirs, _, err := WorkCounts.Get(b.Later, run)
		descends = theirs >= count || b.Base == nil && writtenAfter(own, nameKey(own, string(WorkCounts), run), b.Until)
		return descends, err
	})
	return descends, err
}

// Chains lists the chains and submissions of the branch, and the requests that wait to be taken in hand.
func (b Branch) Chains() (all []digest.Digest, err error) {
	seen := map[digest.Digest]bool{}
	add := func(k key) (bool, error) {
		if !seen[idOf(k)] {
			all = append(all, idOf(k))
		}
		seen[idOf(k)] = true
		return true, nil
	}

	for _, tb := range []table{tSubmission, tHead, tRequest} {
		err = errors.Join(err, b.Later.scan(tb.key(), nil, add))
	}

	// Such a request is nothing but a row. A damaged row has nothing to bring back.
	rows, errRows := b.Later.Rows().Chains(digest.Digest{}, math.MaxInt)
	for _, id := range rows {
		if seen[id] {
			continue
		}
		if _, err := b.Later.Rows().Get(id); err == nil {
			all = append(all, id)
		}
	}
	return all, errors.Join(err, errRows)
}

// Merge calls join, in updates of a store, for each row of a place that the branch has changed and that differs here.
// The transaction has the row's books, own or inherited.
func (b Branch) Merge(ctx context.Context, into *Store, p Place, join func(*Tx, Versions) error) error {
	keepers, err := b.Later.withAllBooks()
	if err != nil {
		return err
	}

	for _, later := range keepers {
		for _, prefix := range p.prefixes(later.inheritedFrom) {
			if slices.Contains(unmerged, table(prefix[0])) {
				continue
			}

			keys, err := b.changedKeys(into, prefix)
			for len(keys) > 0 && err == nil {
				err = into.Update(ctx, func(t *Tx) (err error) {
					t = EvenIfWithdrawn(t, later.inheritedFrom)
					for n := 0; err == nil && len(keys) > 0 && n < mergedAtOnce && !t.HalfFull(); n++ {
						v := Versions{Place: p, Row: p.stored(t, prefix, keys[0]), Later: p.stored(later, prefix, keys[0])}
						err = b.mergeRow(t, v, join)
						keys = keys[1:]
					}
					return err
				})
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// changedKeys lists the rows in which the branch differs from its base or, without one, from the store.
func (b Branch) changedKeys(own *Store, prefix key) (keys []key, err error) {
	err = own.View(func(base *Tx) error {
		if b.Base != nil {
			base = b.Base
		}

		errWritten := b.Later.scan(prefix, nil, func(k key) (bool, error) {
			theirs, _, err := b.Later.get(k)
			if !bytes.Equal(theirs, valueOf(base, k)) {
				keys = append(keys, k)
			}
			return true, err
		})
		return errors.Join(errWritten, base.scan(prefix, nil, func(k key) (bool, error) {
			_, kept, err := b.Later.get(k)
			if !kept && (b.Base != nil || !writtenAfter(base, k, b.Until)) {
				keys = append(keys, k)
			}
			return true, err
		}))
	})
	return keys, err
}

func (b Branch) mergeRow(t *Tx, v Versions, join func(*Tx, Versions) error) (err error) {
	k := v.Row.key
	v.Ours = valueOf(t, k)
	v.Theirs, err = v.Later.Bytes()
	if err != nil || bytes.Equal(v.Ours, v.Theirs) {
		return err
	}

	if b.Base != nil {
		v.Base = valueOf(b.Base, k)
		v.Both = !bytes.Equal(v.Ours, v.Base)
	} else {
		v.Both = writtenAfter(t, k, b.Until)
	}

	if done, err := joinCore(t, v); done || err != nil {
		return err
	}
	return join(t, v)
}

// writtenAfter tells whether a row was written or deleted after a version of the database.
func writtenAfter(t *Tx, k key, version uint64) bool {
	if _, written := t.unstored(k); written {
		return true
	}

	it := txnOf(t).NewIterator(badger.IteratorOptions{AllVersions: true, Prefix: k})
	defer it.Close()
	it.Seek(k)
	return it.Valid() && bytes.Equal(it.Item().Key(), k) && it.Item().Version() > version
}

// joinCore does what the store's own tables need, and tells whether that has settled the row.
func joinCore(t *Tx, v Versions) (done bool, err error) {
	inBoth := v.Ours != nil && v.Theirs != nil
	switch tb := table(v.Row.key[0]); {
	case tb == tOutgoing:
		t.then(func(s *Store) { s.queue.doubt() })
	case tb == tReceipt && v.Ours == nil && !v.Both:
		r, err := decode[signed.Record](v.Theirs)
		return true, errors.Join(err, t.addToLog(r.ID()), v.Take())
	case !inBoth:
	case tb == tOnce:
		return true, nil
	case tb == tCounter, tb == tPrintSeries, v.Place == BookPlace(string(WorkCounts)):
		ours, errOurs := decode[uint64](v.Ours)
		theirs, err := decode[uint64](v.Theirs)
		return true, errors.Join(errOurs, err, t.put(v.Row.key, max(ours, theirs)))
	case tb == tAccount && v.Both:
		theirs, err := decode[accountRow](v.Theirs)
		if err != nil || theirs.Waits || theirs.Refused {
			return true, err
		}
		return true, Accounts{t}.Put(theirs.Account)
	}
	return false, nil
}

// NoteMerged tells whoever follows [Tx.Repairs] that rows were put back.
func NoteMerged(t *Tx) error { return t.noteRepair() }
