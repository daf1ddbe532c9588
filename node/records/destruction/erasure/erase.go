package erasure

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/replication"
)

// itemsAtOnce is after how many dossiers a batch ends. Each batch reads the store's small tables once, and has the ids
// of its dossiers' events in memory.
const itemsAtOnce = 5000

// Erase carries out the certificates that wait, and what earlier ones had to leave.
func (e *Eraser) Erase(ctx context.Context) error {
	return errors.Join(e.inBatches(ctx, (*batch).gatherDeferred), e.inBatches(ctx, (*batch).gather))
}

func (e *Eraser) inBatches(ctx context.Context, gather func(b *batch, after *string) error) error {
	for after := ""; ; {
		b := &batch{Eraser: e, names: newNames(), codes: map[digest.Digest]string{}, resumed: map[string]bool{}}
		err := gather(b, &after)
		if err != nil || len(b.done)+len(b.orders) == 0 {
			return err
		}
		if err := b.erase(ctx); err != nil {
			return err
		}
	}
}

// batch is certificates that are carried out together.
type batch struct {
	*Eraser
	names
	orders   []order
	done     []string                 // the names under which they wait
	mine     []Certificate            // this office's: an old disk may lack them
	chains   []digest.Digest          // that are buried here, children too
	codes    map[digest.Digest]string // of their dossiers
	messages []ledger.SentMessage
	claims   map[claim]bool  // what rivals have answered
	resumed  map[string]bool // the names of deferred orders that are not deferred again
}

// order is one dossier of a certificate.
type order struct {
	Item
	by *Certificate
}

// gather takes the next certificates whose signatures verify. One that a later edition or version may vouch for waits.
func (b *batch) gather(after *string) error {
	return b.Store.View(func(t *store.Tx) error {
		return waiting.Each(t, "", *after, func(name string, r signed.Record) (bool, error) {
			*after = name + "\x00"
			c, err := b.verify(r)
			if errors.Is(err, replication.ErrUnknown) || errors.Is(err, cbor.ErrNewer) {
				return true, nil
			}
			if b.done = append(b.done, name); err != nil {
				b.Log.Error("a certificate of destruction does not verify, and is not obeyed", "office", c.Office,
					"err", err)
				return true, nil
			}
			for _, item := range c.Items {
				b.orders = append(b.orders, order{item, &c})
			}
			if c.Office == string(b.Code) {
				b.mine = append(b.mine, c)
			}
			return len(b.orders) < itemsAtOnce, nil
		})
	})
}

func (e *Eraser) verify(r signed.Record) (Certificate, error) {
	c, err := ReadCertificate(r)
	if err != nil {
		return c, err
	}
	key, err := e.KeyOf(c.Office, c.At, r.Signer)
	if err != nil {
		return c, err
	}
	return c, r.Verify(key, directory.DestructionLabel)
}

func (b *batch) erase(ctx context.Context) error {
	if err := b.askRivals(ctx); err != nil {
		return err
	}
	if err := inUpdates(ctx, b.Store, b.orders, b.bury); err != nil {
		return err
	}
	if len(b.done)+len(b.resumed) == 0 {
		return nil // all is deferred again
	}
	if err := b.Store.View(b.collect); err != nil {
		return err
	}
	forget := func(t *store.Tx, m ledger.SentMessage) error { return errors.Join(m.Forget(t), t.WantRewrite()) }
	if err := cmp.Or(inUpdates(ctx, b.Store, b.messages, forget), b.Registers.StrikeOut(ctx, b.codes)); err != nil {
		return err
	}
	erased, err := b.Store.Erase(ctx, store.Erasure{
		Chains: b.chains, Names: &b.mentioned, Owned: b.owned(b.LifeCycles.All()),
	})
	for _, id := range erased.Parcels {
		err = errors.Join(err, b.Spool.Drop(id)) // after a crash here, the next start sweeps the spool
	}
	err = errors.Join(err, b.removeFiles(ctx, erased.Files))
	if erased.Rows > 0 {
		b.Log.Info("destroyed dossiers erased", "chains", len(b.chains), "rows", erased.Rows)
		b.toRewrite.Send()
	}
	if err == nil {
		err = inUpdates(ctx, b.Store, b.mine, keepOwn)
	}
	if err == nil {
		err = inUpdates(ctx, b.Store, slices.Collect(maps.Keys(b.resumed)), deferred.Delete)
	}
	if err != nil {
		return err
	}
	return inUpdates(ctx, b.Store, b.done, waiting.Delete)
}

// removeFiles removes those that nothing else holds. The sweep before a rewrite spares files that were written or
// looked for lately, as all are after a restore, and the backup would then keep them.
func (b *batch) removeFiles(ctx context.Context, files []digest.Digest) error {
	if b.Store.Care().MayLackRows() {
		return nil
	}
	for _, file := range files {
		held, err := lifecycle.View(b.Store, func(t *store.Tx) (bool, error) { return t.BlobHeld(file) })
		if err == nil && !held {
			err = b.Blobs.Remove(ctx, file)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func keepOwn(t *store.Tx, c Certificate) error {
	if _, kept, _ := own.Get(t, c.name()); kept {
		return nil
	}
	return own.Put(t, c.name(), c.Record)
}

// bury makes a dossier unreadable, if this office holds it and the certificate's office answers for it. Its own get a
// grave even where they are missing, for another office may still bring them back.
func (b *batch) bury(t *store.Tx, o order) error {
	row, err := t.Rows().Get(o.Chain)
	switch {
	case ledger.UnlessGone(err) != nil:
		return err
	case row.Chain.IsZero() && b.Routes.MayHold(string(b.Code), o.by.Office, o.Code):
		row = store.Row{Chain: o.Chain, Kind: store.RowRoot, Code: o.Code, Alias: o.Alias, Root: o.by.Office}
	case row.Chain.IsZero():
		return nil
	case row.Kind == store.RowChild:
		return nil
	case row.Grave == nil:
		if obey, err := b.obeys(t, o, row); err != nil || !obey {
			return err
		}
	}
	if err := b.Takings.KeepExtracts(t, row); err != nil {
		return err
	}
	if err := errors.Join(b.Pointers.Leave(t, row), t.Bury(row, o.by.grave(o.Item))); err != nil {
		return err
	}
	return b.announce(t, o.Chain)
}

// collect finds all that names the dossiers.
func (b *batch) collect(t *store.Tx) error {
	for _, o := range b.orders {
		if err := b.collectOne(t, o); err != nil {
			return err
		}
	}
	if len(b.chains) == 0 {
		return nil
	}
	err := t.FilesHeld(func(blob digest.Digest, owner []byte) {
		if b.mentioned.In(owner) {
			b.held[blob.String()] = true
		}
	})
	return errors.Join(err, ledger.EachMessage(t, "", "", func(_ string, id digest.Digest) (bool, error) {
		m, err := ledger.MessageOf(t, id)
		if err == nil && b.mentioned.In(m.Message.Body) {
			b.messages = append(b.messages, m)
			b.addID(id)
		}
		return true, ledger.UnlessGone(err)
	}))
}

func (b *batch) collectOne(t *store.Tx, o order) error {
	row, err := t.Rows().Get(o.Chain)
	switch {
	case row.Grave != nil:
	case !errors.Is(err, store.ErrNotFound):
		return ledger.UnlessDamaged(err)
	default:
		b.foreign[o.Chain.String()] = true
		if office, _, _ := strings.Cut(o.Code, "-"); b.Routes.MayHold(o.by.Office, office, o.Code) || o.Alias == "" {
			for _, code := range freeCodes(t, o.Code, o.Alias) {
				b.foreign[code] = true
			}
		}
		return nil
	}
	for _, code := range freeCodes(t, row.Code, row.Alias) {
		b.addCode(code)
	}
	for _, chain := range append(row.Grave.Below, o.Chain) {
		events, err := t.EventIDs(chain)
		if err != nil {
			return err
		}
		for _, id := range append(events, chain) {
			b.addID(id)
		}
		b.chains, b.codes[chain] = append(b.chains, chain), row.Grave.Code
	}
	return nil
}
