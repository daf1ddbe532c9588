package outage

import (
	"cmp"
	"context"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
)

// inheritedOrder is an order that the head of a closed office gave for one of its chains. It holds for that chain
// alone: the successor's own dossiers are for its own head.
type inheritedOrder struct {
	Chain  digest.Digest `cbor:"1,keyasint"`
	Outage Outage        `cbor:"2,keyasint"`
}

const inherited store.Book[inheritedOrder] = "outage/inherited" // by chain and outage

func (x inheritedOrder) name() string { return x.Chain.String() + x.Outage.ID() }

// PackOrders reads the orders that are not carried out yet on a chain that is handed over.
func (k *Clocks) PackOrders(t *store.Tx, row store.Row) (all []Outage, files []dossier.Attachment, err error) {
	if dossier.Status(row.Status).Ended() {
		return nil, nil, nil
	}
	all, err = unsettled.List(t, "", maxListed)
	all = slices.DeleteFunc(all, func(o Outage) bool { return o.Order == nil || !k.covers(o.Order, &row) })
	earlier, errEarlier := inherited.List(t, row.Chain.String(), maxListed)
	for _, x := range earlier {
		all = append(all, x.Outage)
	}
	for _, o := range all {
		files = append(files, *o.Notice)
	}
	return all, files, cmp.Or(err, errEarlier)
}

// TakeOrder keeps an order for a chain, and enters its outage in the register, where the head can end it.
func TakeOrder(t *store.Tx, chain digest.Digest, o Outage) error {
	if o.Order == nil || o.Notice == nil {
		return message.Refuse("an outage without its order or its announcement", nil)
	}
	x := inheritedOrder{chain, o}
	return cmp.Or(merge(t, o), inherited.Put(t, x.name(), x))
}

// carryOutInherited moves the due dates for the inherited orders whose outage is over.
func (k *Clocks) carryOutInherited(ctx context.Context) error {
	var all []inheritedOrder
	failed := k.Store.View(func(t *store.Tx) (err error) {
		all, err = inherited.List(t, "", math.MaxInt)
		for i, x := range all {
			now, errNow := get(t, x.Outage.ID())
			all[i].Outage.To, err = now.To, cmp.Or(err, errNow)
		}
		return err
	})
	for _, x := range slices.Backward(all) { // the earliest first
		if x.Outage.To == 0 {
			continue
		}
		forget := func(t *store.Tx) error { return inherited.Delete(t, x.name()) }
		err := ledger.UnlessDamaged(k.move(ctx, x.Outage, x.Chain, forget))
		if err == nil {
			err = k.Store.Update(ctx, forget) // also where the chain has lost no time
		}
		failed = cmp.Or(failed, err)
	}
	return failed
}
