package ledger

import (
	"cmp"
	"context"
	"errors"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/job"
	"motcua/crypto/wire"
	"motcua/node/dossier"
	caseterms "motcua/node/internal/catalogue/terms"
	"motcua/node/store"
)

// Rows are derived from dossiers. When a version makes them otherwise than the one before, package store has them made
// anew here, in the background.

const (
	renewAgain = time.Hour
	renewFirst = 20 // steps at the start: a small office has no more
)

// Jobs make all rows as this version does, once. Until then the rows of before answer. What fails is tried again after
// a while: an edition may bring what is missing.
func (l *Ledger) Jobs() []job.Job {
	renew := func(ctx context.Context) error { return cmp.Or(l.Store.Rebuild(ctx, l.renewed), job.ErrDone) }
	return []job.Job{{Name: "store/lists", Do: renew, Retry: job.Backoff{First: renewAgain}}}
}

// RenewAtOnce makes the rows of a small office before anybody reads them.
func (l *Ledger) RenewAtOnce() {
	for range renewFirst {
		if done, err := l.Store.RebuildSome(context.Background(), l.renewed); done || err != nil {
			if err != nil {
				l.Log.Warn("lists not renewed yet; those of before answer", "err", err)
			}
			return
		}
	}
}

// renewed is a row with what it lacks from its dossier. Whoever changes how figures are counted raises the store's
// number of rows.
func (l *Ledger) renewed(t *store.Tx, r store.Row) (store.Row, error) {
	if here := string(l.Code); r.Kind != store.RowChild && r.Root != here {
		switch chain, _, err := ReadChain(t, r.Chain); {
		case UnlessNotFound(err) == nil: // a submission has no chain
			r.Copy = !Wrote(chain, here)
		case UnlessDamaged(err) != nil:
			return r, err
		}
	}
	r, err := withPersons(t, r)
	if err != nil {
		return r, err
	}
	f, err := l.figureNow(t, r)
	if len(f) > 0 {
		r.Figure = f
	}
	return r, UnlessDamaged(err) // a damaged chain keeps the figure that it has
}

// figuresName is the setting in which release 0.1 kept whether all its rows had figures.
const figuresName = "figures"

// FiguresReady tells whether all dossiers are counted.
func FiguresReady(t *store.Tx) (bool, error) {
	if rebuilt, err := t.Rows().Rebuilt(); rebuilt || err != nil {
		return rebuilt, err
	}
	var f struct {
		After string `cbor:"1,keyasint,omitempty"`
		Done  bool   `cbor:"2,keyasint,omitempty"`
	}
	b, ok, err := t.Get(figuresName)
	if err == nil && ok {
		err = wire.UnmarshalKept(b, &f)
	}
	return f.Done, err
}

// figureNow is the figure of a row by its chain, nil for one that figures leave out.
func (l *Ledger) figureNow(t *store.Tx, r store.Row) ([]byte, error) {
	root := r.Chain
	if r.Kind == store.RowChild {
		root = r.Parent
	}
	_, s, err := ReadChain(t, root)
	if errors.Is(err, store.ErrNotFound) { // a submission
		return nil, nil
	}
	if err == nil {
		_, err = l.Days() // without a calendar nothing can be counted yet
	}
	if err != nil || r.Kind == store.RowChild {
		return l.requestNow(t, s, r.Chain, err)
	}
	pl, err := l.Routes.PlanOf(s)
	if err != nil { // an office of its route is gone, and none has taken its place: the steps still tell what is done
		p, _ := l.Catalogue.Procedure(s.Procedure, s.ProcVersion)
		pl = dossier.Plan{Procedure: caseterms.Adjust(p, s.Submission.Filer, s.Case)}
	}
	return l.figureOf(s, pl), nil
}

func (l *Ledger) requestNow(t *store.Tx, root dossier.State, id digest.Digest, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	asked, _, err := RequestOf(t, root, id)
	if err != nil {
		return nil, UnlessNotFound(err)
	}
	_, child, err := ReadChain(t, id)
	if errors.Is(err, store.ErrNotFound) {
		err = nil
	}
	return l.requestFigure(root, asked, child), err
}
