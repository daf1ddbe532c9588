package reconcile

import (
	"motcua/node/store"
)

// Aged walks the credits, for the end of their retention. An open one stays, unless it is inherited.
func Aged() store.Walk {
	return credits.Walk(func(t *store.Tx, name string, c Credit) (store.Aged, error) {
		a := store.Aged{At: c.Notice.At, Unsettled: c.Open() && t.InheritedFrom() == "", Delete: func() error {
			return credits.Delete(t, name)
		}}
		for _, u := range c.Uses {
			a.About = append(a.About, u.Chain)
		}
		return a, nil
	})
}

// Unsettled returns the credits with money that has paid no fee.
func Unsettled(t *store.Tx) ([]Credit, error) { return listIn(t, open, "") }
