package erasure

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Deferred is a dossier of another office's verified certificate, whose copy is still here. Keys are append only.
type Deferred struct {
	Item   Item   `cbor:"1,keyasint"`
	Office string `cbor:"2,keyasint"` // that has destroyed it
	At     int64  `cbor:"3,keyasint"` // Unix milliseconds
	Number string `cbor:"4,keyasint"` // of the decision
	// Awaits is an office that may have the dossier, and has not answered. It is "" where a hold keeps the copy.
	Awaits directory.OfficeCode `cbor:"5,keyasint,omitempty"`
}

const deferred store.Book[Deferred] = "erasure/deferred" // by office and chain

// postpone leaves an order to a later pass.
func (b *batch) postpone(t *store.Tx, o order, awaits directory.OfficeCode) error {
	name := o.by.Office + "/" + o.Chain.String()
	delete(b.resumed, name)
	d := Deferred{Item: o.Item, Office: o.by.Office, At: o.by.At, Number: o.by.Number, Awaits: awaits}
	if old, _, _ := deferred.Get(t, name); old == d {
		return nil
	}
	return deferred.Put(t, name, d)
}

// gatherDeferred takes the next orders that earlier passes have left.
func (b *batch) gatherDeferred(after *string) error {
	return b.Store.View(func(t *store.Tx) error {
		return deferred.Each(t, "", *after, func(name string, d Deferred) (bool, error) {
			*after = name + "\x00"
			by := Certificate{Office: d.Office, At: d.At, Number: d.Number}
			b.orders = append(b.orders, order{d.Item, &by})
			b.resumed[name] = true
			return len(b.orders) < itemsAtOnce, nil
		})
	})
}

// Deferred returns the first n copies that are kept although their dossiers are destroyed, and counts all.
func (e *Eraser) Deferred(n int) (first []Deferred, all int, err error) {
	err = lifecycle.Each(e.Store, deferred, "", func(_ string, d Deferred) (bool, error) {
		all++
		if all <= n {
			first = append(first, d)
		}
		return true, nil
	})
	return first, all, err
}
