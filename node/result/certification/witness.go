package certification

import (
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// A node whose disk was put back cannot know what it did since. The counters' PCs can: each browser keeps the last
// entries that it was shown, and shows them again with its next request.

// Seen is an entry that a counter has seen. Keys are append only.
type Seen struct {
	certentry.Ref `cbor:"1,keyasint"`
	At            int64 `cbor:"2,keyasint"` // of the entry
	// Opened is when its book was opened. It tells this office's books from those of a trial at the same address.
	Opened int64 `cbor:"3,keyasint"`
}

// Latest is what a counter is to remember: the last entry of each book, in this year and the one before.
func (b *Books) Latest() (out []Seen, err error) {
	err = b.read(func(t *store.Tx) error {
		for _, book := range certentry.Books() {
			since, _, err := opened.Get(t, string(book))
			if err != nil {
				return err
			}
			for s := b.Current(book); s.Year >= b.Current(book).Year-1; s.Year-- {
				last, found, err := entryBelow(t, s, 0)
				if err != nil {
					return err
				}
				if found {
					out = append(out, Seen{last.Ref, last.At, since})
				}
			}
		}
		return nil
	})
	return out, err
}

// Witness compares what a counter remembers with the books. A number beyond a series puts that series in doubt. The
// entries that have got that number or a lower one meanwhile are marked as doubled.
func (b *Books) Witness(ctx context.Context, actor directory.Account, remembered []Seen) error {
	var news []Seen
	err := b.read(func(t *store.Tx) error {
		for _, s := range remembered {
			change, err := compare(t, s)
			if err != nil {
				return err
			}
			if change != nil {
				news = append(news, s)
			}
		}
		return nil
	})
	if err != nil || len(news) == 0 || !b.MayRead(actor) {
		return err
	}
	b.Log.Warn("a counter has seen certifications that the books do not have: the data are an old copy")
	if err := b.noteLoss(ctx, news); err != nil {
		return err
	}
	for _, s := range news {
		if err := b.note(ctx, s); err != nil {
			return err
		}
	}
	return nil
}

// note makes the changes that follow from a counter's memory, each in a commit of its own.
func (b *Books) note(ctx context.Context, seen Seen) (err error) {
	for more := true; more && err == nil; {
		err = b.update(ctx, func(t *store.Tx) error {
			change, err := compare(t, seen)
			if more = change != nil; !more {
				return err
			}
			return change(t)
		})
	}
	return err
}

// witnessLost is [Books.Witness] for a lost entry of which a deposit tells. After a merger it may still come back.
func (b *Books) witnessLost(t *store.Tx, r certentry.Ref, at int64) error {
	since, _, err := opened.Get(t, string(r.Book))
	if err != nil || b.wasMerged(b.writer(t)) {
		return err
	}
	change, err := compare(t, Seen{r, at, since})
	if change == nil {
		return err
	}
	return change(t)
}

// noteLoss tells the whole office of an old copy, unless it has learnt of one since these entries were made. The lost
// visits had dossier codes and receipts too, and none of their numbers may be given again.
func (b *Books) noteLoss(ctx context.Context, lost []Seen) error {
	unlock, err := b.lock(ctx)
	if err != nil {
		return err
	}
	defer unlock()
	var known int64 // in whole seconds
	err = b.read(func(t *store.Tx) error { known, err = ledger.LastLoss(t); return err })
	if err != nil || !slices.ContainsFunc(lost, func(s Seen) bool { return s.At >= known+1000 }) {
		return err
	}
	return b.Auditor.FoundOld(ctx)
}

// compare returns the next thing that the books must note of a counter's memory, nil for nothing.
func compare(t *store.Tx, seen Seen) (func(*store.Tx) error, error) {
	since, isOpen, errOpen := opened.Get(t, string(seen.Book))
	s, err := standing(t, seen.Series)
	if err = errors.Join(errOpen, err); err != nil || !isOpen || since != seen.Opened || s.Closing != nil {
		return nil, err
	}
	if seen.At < since { // a number of the paper book
		return nil, nil
	}
	e, err := find(t, seen.Ref)
	switch {
	case errors.Is(err, ErrNoEntry) && seen.Number > max(s.Last, s.Seen.Number):
		return func(t *store.Tx) error {
			return covers.Put(t, seen.Series.String(), cover{Volume: s.Volume, Seen: seen})
		}, nil
	case err == nil && e.At == seen.At, err != nil && !errors.Is(err, ErrNoEntry):
		return nil, err
	}
	twice, err := givenAgain(t, seen)
	if err != nil || len(twice) == 0 {
		return nil, err
	}
	return func(t *store.Tx) (err error) {
		for _, e := range twice {
			e.Doubled = seen.At
			err = errors.Join(err, replace(t, e), doubled.Put(t, keyOf(e.Ref), e.Ref))
		}
		return err
	}, nil
}

// markedAtOnce bounds the entries that one commit marks as doubled.
const markedAtOnce = 50

// givenAgain finds entries that are not marked yet, and whose numbers the lost work had given. A series has no gap, so
// that work gave all numbers up to the one that was seen.
func givenAgain(t *store.Tx, seen Seen) (out []certentry.Entry, _ error) {
	for below := seen.Number + 1; len(out) < markedAtOnce; {
		e, found, err := entryBelow(t, seen.Series, below)
		if !found || e.At <= seen.At && e.Ref != seen.Ref {
			return out, err
		}
		if below = e.Ref.Number; !e.Typed && e.Doubled == 0 {
			out = append(out, e)
		}
	}
	return out, nil
}

// Doubled lists the entries whose number was also given in lost work, until each is struck out or checked.
func (b *Books) Doubled() (out []certentry.Entry, err error) {
	err = b.read(func(t *store.Tx) error { out, err = listed(t, doubled, "", MaxListed); return err })
	return out, err
}

// CheckDoubled takes an entry off that list, as one who leads the office. Its remark stays in the book.
func (b *Books) CheckDoubled(ctx context.Context, actor directory.Account, r certentry.Ref) error {
	if !b.Rights.Leads(actor) {
		return ErrDenied
	}
	return b.update(ctx, func(t *store.Tx) error { return doubled.Delete(t, keyOf(r)) })
}
