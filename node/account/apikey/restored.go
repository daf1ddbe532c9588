package apikey

import (
	"context"
	"time"

	"motcua/node/store"
)

func mandateName(id string) string { return "program-mandate/" + id }

// compared returns a key after what a restore has undone was done again: its revocation, or the end of its mandate.
func (ks *Keys) compared(ctx context.Context, k Key) (Key, error) {
	if !k.InForce(ks.Today()) {
		return k, nil
	}
	err := ks.Revocations.Check(ctx, settingName(k.ID), func(t *store.Tx, at time.Time) error {
		return changeIn(t, k.ID, func(_ *store.Tx, k *Key) error { k.Revoked = &Stamp{At: at.UnixMilli()}; return nil })
	})
	if err == nil && k.Mandate != nil {
		err = ks.checkMandate(ctx, k.ID)
	}
	if err != nil {
		return k, err
	}
	return ks.byID(k.ID)
}

func (ks *Keys) checkMandate(ctx context.Context, id string) error {
	return ks.Revocations.Check(ctx, mandateName(id), func(t *store.Tx, _ time.Time) error {
		return changeIn(t, id, func(_ *store.Tx, k *Key) error { k.Mandate = nil; return nil })
	})
}
