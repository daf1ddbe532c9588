package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/node/dossier"
	"motcua/node/store"
)

// Rows is the search of a service's table, with the books of that name that the office has inherited. A table that
// can outgrow [MaxScanned] also needs [Search.Indexed].
func Rows[T any](kind string, place store.Place, read func(*store.Tx, T) ([]Record, error)) Search {
	r := rows{place, func(t *store.Tx, row store.Stored) ([]Record, error) {
		v, err := store.Decode[T](row)
		if err != nil {
			return nil, err
		}
		return read(t, v)
	}}
	return Search{Kind: kind, All: r.all, Of: r.of}
}

// Indexed returns the search with a way to one person's records. Find is called for own and for inherited books.
func (s Search) Indexed(find func(*store.Tx, Subject) ([]Record, error)) Search {
	s.Of = func(_ context.Context, in *store.Store, who Subject) (all []Record, err error) {
		err = in.View(func(t *store.Tx) error {
			books, err := t.WithInherited()
			if err != nil {
				return err
			}
			var cut error
			for _, t := range books {
				found, err := find(t, who)
				if errors.Is(err, ErrCut) {
					cut = err
				} else if err != nil {
					return err
				}
				all = append(all, withOrigin(t, found)...)
			}
			return cut
		})
		return all, err
	}
	return s
}

func withOrigin(t *store.Tx, all []Record) []Record {
	for i := range all {
		all[i].From = t.InheritedFrom()
	}
	return all
}

type rows struct {
	place store.Place
	read  func(*store.Tx, store.Stored) ([]Record, error)
}

func (r rows) all(ctx context.Context, in *store.Store, scan Scan) error {
	var batch []Record
	damaged := 0
	read := func(t *store.Tx, row store.Stored) error {
		found, err := r.read(t, row)
		if errors.Is(err, store.ErrDamaged) {
			damaged++
			return nil
		}
		batch = append(batch, withOrigin(t, found)...)
		return err
	}
	err := InBatches(ctx, in, r.place, read, func() error {
		for _, record := range batch {
			if err := scan.Add(record); err != nil {
				return err
			}
		}
		batch = nil
		return nil
	})
	if damaged > 0 {
		scan.CannotKnow(fmt.Sprintf("%d rows of the %s are damaged. Their persons are not listed.", damaged, r.place))
	}
	return err
}

func (r rows) of(ctx context.Context, in *store.Store, who Subject) (all []Record, err error) {
	mayBe := func(p dossier.Applicant) bool {
		return slices.Contains(who.Accounts, p.Account) || p.Identity != "" && p.Identity == who.Identity
	}
	scanned := 0
	read := func(t *store.Tx, row store.Stored) error {
		scanned++
		if scanned > MaxScanned {
			return ErrCut
		}
		found, err := r.read(t, row)
		for _, record := range withOrigin(t, found) {
			if slices.ContainsFunc(record.Persons, mayBe) {
				all = append(all, record)
			}
		}
		return err
	}
	err = InBatches(ctx, in, r.place, read, func() error { return nil })
	return all, err
}

const batchRows = 500

// InBatches reads the rows of a service's table, own and inherited. It calls done after each batch, outside its
// transaction.
func InBatches(
	ctx context.Context, in *store.Store, place store.Place, read func(*store.Tx, store.Stored) error, done func() error,
) error {
	var offices []string
	err := in.View(func(t *store.Tx) error {
		books, err := t.WithInherited()
		for _, t := range books {
			offices = append(offices, t.InheritedFrom())
		}
		return err
	})
	for next := ""; err == nil && len(offices) > 0; {
		err = in.View(func(t *store.Tx) (err error) {
			next, err = readBatch(t.Inherited(offices[0]), place, next, read)
			return err
		})
		if err != nil {
			return err
		}
		if next == "" {
			offices = offices[1:]
		}
		err = errors.Join(done(), ctx.Err())
	}
	return err
}

// readBatch returns the name of the first row that it has not read, "" at the end.
func readBatch(
	t *store.Tx, place store.Place, from string, read func(*store.Tx, store.Stored) error,
) (next string, err error) {
	n := 0
	err = place.Each(t, from, func(row store.Stored) (bool, error) {
		if n == batchRows {
			next = row.Name
			return false, nil
		}
		n++
		return true, read(t, row)
	})
	return next, err
}
