package bridge

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// legacy is what a closed office knows of the nation beside its chains. Without it the successor could not hand over
// a ministry's result, and a later bridge would report a filing under a second code and apply old wishes again.
type legacy struct {
	Origins []string `cbor:"1,keyasint,omitzero"` // the nation's codes of filings
	Wishes  []string `cbor:"2,keyasint,omitzero"`
	Mirrors []Mirror `cbor:"3,keyasint,omitzero"`
}

const (
	given store.Book[bool] = "bridge/given" // the entries that have gone, by successor

	maxLegacy = 100 // entries of one message
)

// HandOver sends the successors of a closed office what they have not got yet. Each gets the codes and wishes, for any
// of them may have the dossier. The ministries' dossiers go to the first alone, so that they count once.
func (br *Branch) HandOver(ctx context.Context) {
	if err := br.handOver(ctx); err != nil {
		br.Log.Error("national codes and ministries' dossiers not handed over", "err", err)
	}
}

func (br *Branch) handOver(ctx context.Context) (failed error) {
	for i, to := range directory.Standing(br.Code, br.Today(), br.Directory.Office) {
		for more := br.HasClosed() && br.Routes.Receives(string(to)); more; {
			n, err := br.giveSome(ctx, string(to), i == 0)
			more, failed = n == maxLegacy && err == nil, errors.Join(failed, err)
		}
	}
	if br.HasClosed() {
		failed = errors.Join(failed, br.handOverTaxes(ctx))
	}
	return failed
}

func (br *Branch) giveSome(ctx context.Context, to string, first bool) (n int, err error) {
	l, c := legacy{}, ledger.Change{}
	err = br.Store.View(func(t *store.Tx) error {
		once := func(name string, add func()) (more bool, _ error) {
			name = to + "/" + name
			gone, _, err := given.Get(t, name)
			if !gone && n < maxLegacy {
				add()
				c.Also(func(t *store.Tx) error { return given.Put(t, name, true) })
				n++
			}
			return n < maxLegacy, err
		}
		return errors.Join(origins.Each(t, "", "", func(alias, code string) (bool, error) {
			return once(alias, func() { l.Origins = append(l.Origins, code) })
		}), wishes.Each(t, "", "", func(name string, _ bool) (bool, error) {
			return once(name, func() { l.Wishes = append(l.Wishes, name) })
		}), mirrors.Each(t, "", "", func(code string, m Mirror) (bool, error) {
			if !first {
				return false, nil
			}
			m, err := m.withIntake(t)
			if err != nil {
				return false, err
			}
			own, err := m.movedIn(t)
			if err != nil {
				return false, err
			}
			m.Own = cmp.Or(m.Own, own.Code)
			m.Inherited = m.Inherited || m.staysInMerger()
			return once(fmt.Sprint(code, " ", m.Changed, m.Handed.At), func() { l.Mirrors = append(l.Mirrors, m) })
		}))
	})
	if err != nil || n == 0 {
		return 0, err
	}
	if err = br.Post.Send(ctx, &c, to, topicLegacy, l); err == nil {
		_, err = br.Post.Commit(ctx, c)
	}
	return n, err
}

func (br *Branch) takeLegacy(_ context.Context, from string, l legacy) (ledger.Change, error) {
	if o, _ := br.Directory.Office(directory.OfficeCode(from)); !br.Routes.TookOver(o, br.Code) {
		return ledger.Change{}, directory.Errorf("bridge", directory.Denied,
			"office %s has not taken over from %s in edition %d", br.Code, from, br.Directory.Number())
	}
	return ledger.Change{Extra: func(t *store.Tx) (err error) {
		for _, code := range l.Origins {
			err = cmp.Or(err, origins.Put(t, aliasOf(code), code))
		}
		for _, name := range l.Wishes {
			err = cmp.Or(err, wishes.Put(t, name, true))
		}
		for _, m := range l.Mirrors {
			err = cmp.Or(err, m.merge(t))
		}
		return err
	}}, nil
}
