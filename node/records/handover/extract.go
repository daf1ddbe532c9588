package handover

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// extractEvery is how often the books of [lifecycle.Extracted] are renewed.
const extractEvery = time.Hour

// extract fills those books. Until all open dossiers have left, it is not known which of them end here.
func (g *Giver) extract(ctx context.Context) error {
	if g.Now().Sub(g.extracted).Abs() < extractEvery {
		return nil
	}
	if c, _, err := g.Closure(); err != nil || c.Left > 0 {
		return err
	}

	for _, table := range g.LifeCycles.All() {
		if table.Merger.Extract == nil {
			continue
		}
		rows, err := table.Merger.Extract()
		if err != nil {
			return fmt.Errorf("extract %s: %w", table.Place, err)
		}
		if err := replaceRows(ctx, g.Store, store.Book[[]byte](table.Place.Name()), rows); err != nil {
			return err
		}
	}

	g.extracted = g.Now()
	return nil
}

// rowsAtOnce keeps a commit of replaceRows small.
const rowsAtOnce = 200

// replaceRows makes a book hold exactly some rows. It writes only those that differ, and uses up the map.
func replaceRows(ctx context.Context, s *store.Store, book store.Book[[]byte], rows map[string][]byte) error {
	err := lifecycle.Each(s, book, "", func(name string, stored []byte) (bool, error) {
		if value, wanted := rows[name]; !wanted {
			rows[name] = nil
		} else if bytes.Equal(value, stored) {
			delete(rows, name)
		}
		return true, nil
	})
	if err != nil {
		return fmt.Errorf("read %s: %w", book, err)
	}

	for names := range slices.Chunk(sorting.Keys(rows), rowsAtOnce) {
		err := s.Update(ctx, func(t *store.Tx) (err error) {
			for _, name := range names {
				if rows[name] == nil {
					err = errors.Join(err, book.Delete(t, name))
				} else {
					err = errors.Join(err, book.Put(t, name, rows[name]))
				}
			}
			return err
		})
		if err != nil {
			return fmt.Errorf("write %s: %w", book, err)
		}
	}
	return nil
}
