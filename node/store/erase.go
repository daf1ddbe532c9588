package store

import (
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/store/mention"
)

// Erasure says what [Store.Erase] deletes.
type Erasure struct {
	// Chains are buried. All that the store's own tables have of them goes, but for a rating's grade.
	Chains []digest.Digest
	// Names are their ids and codes, and the ids of their events.
	Names *mention.Set
	// Owned are the tables of services whose rows belong to dossiers. Inherited books are cleared too.
	Owned []Owned
	// Goes may be nil. It decides of every row of a book, setting or printed sheet. The place of a book's row is the
	// book's name, a zero byte and the row's name. Value reads the row; it gives nil for a damaged one.
	Goes func(place string, value func() []byte) bool
}

// Owned says which rows of a place go.
type Owned struct {
	Place Place
	Goes  func(Stored) bool
}

// Erased is what [Store.Erase] has done.
type Erased struct {
	Rows    int
	Parcels []digest.Digest // that still waited: drop them from the spool
	Files   []digest.Digest // that the chains have held; other owners may still hold them
}

// eraser gathers the keys that go, and deletes them in small updates.
type eraser struct {
	Erasure
	Erased
	s *Store
}

// erasedAtOnce bounds the rows of one update: acts wait behind it, and each row takes its index entries along.
const erasedAtOnce = 100

// Erase deletes what is left of buried chains. It reads the small tables through, so give it many chains at once.
// After a crash, call it again: the events, from which Names are made, go last.
func (s *Store) Erase(ctx context.Context, e Erasure) (Erased, error) {
	for _, chain := range e.Chains {
		s.replays.chains.Remove(chain)
	}

	x := &eraser{Erasure: e, s: s}
	if err := x.eraseOwned(ctx); err != nil || len(e.Chains) == 0 {
		return x.Erased, err
	}
	for _, step := range []struct {
		tables []table
		goes   func(*Tx, key) bool
		erase  func(*Tx, key) error
	}{
		{[]table{tOutgoing}, x.valueNames, x.eraseParcel},
		{[]table{tFeed}, x.entryGoes, eraseRow},
		{[]table{tOnce}, x.valueNames, eraseRow},
		{[]table{tDamage}, x.valueNames, eraseDamage},
		{[]table{tMoney, tMoneyReceipt, tTrack, tPrintNumber}, x.keyNames, eraseRow},
		{[]table{tBlob}, x.keyNames, x.releaseFile},
	} {
		for _, tb := range step.tables {
			if err := x.sweep(ctx, []key{tb.key()}, step.goes, step.erase); err != nil {
				return x.Erased, err
			}
		}
	}
	all := func(*Tx, key) bool { return true }
	err := x.sweep(ctx, x.prefixes(tRating), hasWords, eraseWords)
	if err == nil {
		err = x.sweep(ctx, x.prefixes(tLook, tNotice, tRequest, tFork, tSubmission, tHead, tEvent), all, eraseRow)
	}
	return x.Erased, err
}

// eraseOwned erases the rows that services keep.
func (x *eraser) eraseOwned(ctx context.Context) error {
	var keepers []*Tx
	if err := x.s.Care().view(func(t *Tx) (err error) { keepers, err = t.withAllBooks(); return err }); err != nil {
		return err
	}
	for _, keeper := range keepers {
		for _, owned := range x.Owned {
			for _, prefix := range owned.Place.prefixes(keeper.inheritedFrom) {
				goes := func(t *Tx, k key) bool { return owned.Goes(owned.Place.stored(t, prefix, k)) }
				if err := x.sweep(ctx, []key{prefix}, goes, eraseWithFiles); err != nil {
					return err
				}
			}
		}
	}
	if x.Goes == nil {
		return nil
	}
	return x.sweep(ctx, []key{tBook.key(), tSetting.key(), tPrint.key()}, x.placeGoes, eraseWithFiles)
}

func (x *eraser) prefixes(tables ...table) (out []key) {
	for _, tb := range tables {
		for _, chain := range x.Chains {
			out = append(out, tb.of(chain))
		}
	}
	return out
}

// sweep erases the rows under some prefixes that go.
func (x *eraser) sweep(
	ctx context.Context, prefixes []key, goes func(*Tx, key) bool, erase func(*Tx, key) error,
) error {
	for from := key(nil); len(prefixes) > 0; {
		var doomed []key
		err := x.s.Care().view(func(t *Tx) error {
			for ; len(prefixes) > 0; prefixes, from = prefixes[1:], nil {
				err := t.scan(prefixes[0], from, func(k key) (bool, error) {
					if from = append(slices.Clip(k), 0); goes(t, k) {
						doomed = append(doomed, k)
					}
					return len(doomed) < erasedAtOnce, ctx.Err()
				})
				if err != nil || len(doomed) == erasedAtOnce {
					return err
				}
			}
			return nil
		})
		if err == nil && len(doomed) > 0 {
			err = x.s.Update(ctx, func(t *Tx) (err error) {
				t.suspects = nil
				for _, k := range doomed {
					err = errors.Join(err, erase(t, k))
				}
				return errors.Join(err, t.WantRewrite())
			})
			x.Rows += len(doomed)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// valueOf is nil for a damaged row.
func valueOf(t *Tx, k key) []byte {
	v, _, _ := t.get(k)
	return v
}

func (x *eraser) keyNames(_ *Tx, k key) bool { return x.Names.In(k) }

func (x *eraser) valueNames(t *Tx, k key) bool { return x.Names.In(k) || x.Names.In(valueOf(t, k)) }

func (x *eraser) entryGoes(t *Tx, k key) bool {
	if !x.valueNames(t, k) {
		return false
	}
	e, _, _ := load[FeedEntry](t, k)
	return !e.Destroyed()
}

func (x *eraser) placeGoes(t *Tx, k key) bool {
	return x.Goes(string(k[1:]), func() []byte { return valueOf(t, k) })
}

func eraseRow(t *Tx, k key) error { return t.set(k, nil) }

func eraseDamage(t *Tx, k key) error {
	t.then(func(s *Store) { s.noted.forget() })
	return t.set(k, nil)
}

func hasWords(t *Tx, k key) bool {
	r, whole, _ := load[Rating](t, k)
	return !whole || slices.ContainsFunc(r.All(), func(one Rating) bool { return one.Words != "" })
}

func eraseWords(t *Tx, k key) error {
	r, whole, _ := load[Rating](t, k)
	if !whole {
		return t.set(k, nil)
	}

	r.Words = ""
	for i := range r.Others {
		r.Others[i].Words = ""
	}
	return t.put(k, r)
}

// digestHead stands before a digest in an encoded value.
var digestHead = []byte{0x58, digest.Size}

// roomOwner begins the owners of sealed files that a row of a book holds.
const roomOwner = "room/"

// pushOwner begins the owners of the files of a push that a bridge keeps.
const pushOwner = "push/"

// eraseWithFiles deletes a row, and lets go of the sealed files that it names and that its own service holds.
// Another service may keep the same file for longer.
func eraseWithFiles(t *Tx, k key) error {
	_, book := splitInherited(placeOfKey(k).name)
	service, _, _ := strings.Cut(book, "/")
	var failed error
	err := Stored{tx: t, key: k}.filesHeldBy("", func(blob digest.Digest, owner string) {
		own := strings.HasPrefix(owner, roomOwner) && strings.HasSuffix(owner, "/"+service)
		if own || strings.HasPrefix(owner, pushOwner) {
			failed = errors.Join(failed, t.ReleaseBlob(blob, owner))
		}
	})
	return errors.Join(err, failed, t.set(k, nil))
}

func (x *eraser) eraseParcel(t *Tx, k key) error {
	id := idOf(k)
	if o, err := t.Parcels().Outgoing(id); err == nil && o.Waits() {
		t.then(func(*Store) { x.Parcels = append(x.Parcels, id) })
		if err := t.Parcels().Supersede(id, id); err != nil {
			return err
		}
	}
	return errors.Join(t.set(k, nil), t.set(tParcel.of(id), nil), t.set(tSettlement.of(id), nil))
}

// EventIDs returns the ids of the stored events of a chain, also of one that is buried. Damaged ones are left out.
func (t *Tx) EventIDs(chain digest.Digest) (out []digest.Digest, err error) {
	quiet := *t
	quiet.suspects = nil
	err = t.scan(tEvent.of(chain), nil, func(k key) (bool, error) {
		if r, whole, _ := load[signed.Record](&quiet, k); whole {
			out = append(out, r.ID())
		}
		return true, nil
	})
	return out, err
}

// FilesHeld calls fn with each sealed file and who needs it.
func (t *Tx) FilesHeld(fn func(blob digest.Digest, owner []byte)) error {
	return t.scan(tBlob.key(), nil, func(k key) (bool, error) { fn(idOf(k), k[1+digest.Size:]); return true, nil })
}

func (x *eraser) releaseFile(t *Tx, k key) error {
	x.Files = append(x.Files, idOf(k))
	return eraseRow(t, k)
}
