package handover

import (
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
)

// takeRows returns the update that stores a page of books.
func (tk *Taker) takeRows(sender directory.OfficeCode, p page) (func(*store.Tx) error, error) {
	tables, err := tk.checkRows(sender, p)
	if err != nil {
		return nil, err
	}
	var seen books
	var deleted map[digest.Digest]string
	err = tk.Store.View(func(t *store.Tx) (err error) {
		if seen, err = openBooks(tk.Env, t, p.Header.Office); err == nil {
			deleted, err = seen.namesOfDeleted(p.Rows)
		}
		return err
	})
	return func(t *store.Tx) error {
		b, err := seen.reopen(t)
		if errors.Is(err, errPageArrived) && !slices.ContainsFunc(p.Rows, row.isDeletion) {
			err = nil
		}
		if err == nil { // a table reads its books when a row arrives
			_, err = followUndo(tk.Env, t, p.Header.Office)
		}

		for i := 0; err == nil && i < len(p.Rows); i++ {
			r := p.Rows[i]
			if r.isDeletion() {
				r.Name = []byte(deleted[r.ID])
				r.Value = nil
			}
			err = b.take(tables[r.Book], r)
		}
		return err
	}, err
}

func (r row) isDeletion() bool { return len(r.Value) == 0 }

// checkRows checks the rows of a page, and returns their tables by book.
func (tk *Taker) checkRows(sender directory.OfficeCode, p page) (map[string]lifecycle.Table, error) {
	tables := map[string]lifecycle.Table{}
	term := custody.Of(tk.Env, p.Header.Office).Term
	ofNoService := func(f fileHold) bool { _, ok := ledger.SealedSize(f.Owner); return !ok }
	for _, r := range p.Rows {
		if _, known := tables[r.Book]; !known {
			tables[r.Book], _ = tk.LifeCycles.Find(store.BookPlace(r.Book))
		}
		switch {
		case tables[r.Book].Merger.Kind != lifecycle.MergerReadOnly:
			return nil, fmt.Errorf("inherited table %.40q: %w", r.Book, cbor.ErrNewer)
		case slices.Compare(r.Version.Term, term) >= 0:
			return nil, fmt.Errorf("office %s sends a change that only the keeper of the books can make", sender)
		case !r.isDeletion() && r.ID != rowID(string(r.Name)), slices.ContainsFunc(r.Files, ofNoService):
			return nil, message.Refuse("the page has a malformed row", nil)
		}
	}
	return tables, nil
}

// namesOfDeleted finds the names of the rows that a page deletes, by their IDs.
func (b books) namesOfDeleted(rows []row) (map[digest.Digest]string, error) {
	names := map[digest.Digest]string{}
	concerned := map[string]bool{}
	for _, r := range rows {
		if r.isDeletion() {
			names[r.ID] = ""
			concerned[r.Book] = true
		}
	}
	for book := range concerned {
		err := store.BookPlace(book).Each(b.rows, "", func(stored store.Stored) (bool, error) {
			id := rowID(stored.Name)
			if _, wanted := names[id]; wanted {
				names[id] = stored.Name
			}
			return true, nil
		})
		if err != nil {
			return nil, err
		}
	}
	return names, nil
}

// take stores a row, unless a later version is here. A deletion has its name if the row is here.
func (b books) take(table lifecycle.Table, r row) (err error) {
	stored := store.BookRow(b.rows, r.Book, string(r.Name))
	var old []byte
	if rowID(stored.Name) == r.ID {
		old, err = stored.Bytes()
	}
	if err != nil {
		return err
	}
	m, err := b.markOf(r.Book, r.ID, old)
	if err != nil {
		return err
	}

	// An index's entry gets its mark too. So its deletion reaches an office of 0.6, which derives no entries.
	isLater := r.Version.after(m.Version)
	if isLater {
		err = errors.Join(b.putMark(r, 0), b.holdFiles(r.Files))
	}
	if err != nil || m.Sum == sumOf(r.Value) {
		return err
	}

	return table.Merge(b.rows, lifecycle.Meeting{
		Place: store.BookPlace(r.Book), Row: stored, Ours: old, Theirs: r.Value,
		TheirsWins: isLater, MayBeDestroyed: true, IsDestroyed: b.isDestroyed,
	})
}

func (b books) holdFiles(files []fileHold) (err error) {
	for _, f := range files {
		if f.Held {
			err = errors.Join(err, b.t.HoldBlob(f.Blob, f.Owner))
		} else {
			err = errors.Join(err, b.t.ReleaseBlob(f.Blob, f.Owner))
		}
	}
	return err
}

// isDestroyed tells whether a code or the id of a chain is that of a destroyed dossier.
func (b books) isDestroyed(name string) bool {
	if chain, err := digest.Parse(name); err == nil {
		_, buried, _ := b.t.Grave(chain)
		return buried
	}
	_, buried, _ := b.t.GraveOfCode(name)
	return buried
}
