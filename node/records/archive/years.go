package archive

import (
	"context"
	"maps"
	"slices"

	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/retention"
)

// Year counts the dossiers that closed in a year and are for the archive.
type Year struct {
	Year       int `json:"year"`
	Dossiers   int `json:"dossiers"`
	HandedOver int `json:"handed_over"`
}

// Years counts the dossiers for the archive, the latest year first. It reads the lines of all dossiers.
func (r *Register) Years(ctx context.Context) (out []Year, err error) {
	years := map[int]Year{}
	err = r.each(ctx, func(t *store.Tx, row store.Row, year int) error {
		handed, err := HandedOver(t, row.Chain)
		y := Year{year, years[year].Dossiers + 1, years[year].HandedOver}
		if handed {
			y.HandedOver++
		}
		years[year] = y
		return err
	}, nil)
	return sorting.SortedFunc(slices.Collect(maps.Values(years)), func(a, b Year) int { return b.Year - a.Year }), err
}

// rowsAtOnce is how many lines are read in one view.
const rowsAtOnce = 500

// each calls see with every dossier that is for the archive, and after, unless it is nil, at the end of each view.
func (r *Register) each(ctx context.Context, see func(*store.Tx, store.Row, int) error, after func() error) error {
	schedule := retention.On(r.Catalogue, r.Today())
	for from, more := store.Cursor(""), true; more; more = from != "" {
		err := r.Store.View(func(t *store.Tx) error {
			rows, next, err := t.Rows().Newest(from, rowsAtOnce)
			for i := 0; i < len(rows) && err == nil; i++ {
				if year := r.YearOf(schedule, rows[i]); year != 0 {
					err = see(t, rows[i], year)
				}
			}
			from = next
			return err
		})
		if err == nil && after != nil {
			err = after()
		}
		if err != nil {
			return err
		}
		if err := ctx.Err(); err != nil {
			return err
		}
	}
	return nil
}

// YearOf is the year in which a dossier closed, or 0 if it is not for the archive. For the archive are the accepted
// dossiers that this office answers for, unless their class ends their life at the office.
func (r *Register) YearOf(s retention.Schedule, row store.Row) int {
	if !r.Ledger.AnswersFor(row) || row.Kind != store.RowRoot || row.Code == "" {
		return 0
	}
	t := s.Dossier(row)
	if t.Ended == "" || t.Until != "" && !t.Class.Archive {
		return 0
	}
	return t.Ended.Time().Year()
}
