package ledger

import "motcua/node/store"

const openPage = 500

// EachOpen calls fn with the rows of some of the desk's lists, outside any transaction. A row that changes meanwhile
// may come twice or not at all.
func (l *Ledger) EachOpen(buckets []Bucket, fn func(store.Row) error) error {
	for _, b := range buckets {
		for from, first := store.Cursor(""), true; first || from != ""; first = false {
			var rows []store.Row
			err := l.Store.View(func(t *store.Tx) (err error) {
				rows, from, err = t.Rows().ByBucket(string(b), from, openPage)
				return err
			})
			if err != nil {
				return err
			}
			for _, r := range rows {
				if err := fn(r); err != nil {
					return err
				}
			}
		}
	}
	return nil
}
