package credit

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
func Unsettled(t *store.Tx) (out []Credit, err error) {
	err = open.Each(t, "", "", func(_, name string) (bool, error) {
		c, _, err := credits.Get(t, name)
		out = append(out, c)
		return true, err
	})
	return out, err
}
