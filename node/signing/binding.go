package signing

import (
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// binding says whether a certificate was taken from an account. It is deposited. Keys are append only.
type binding struct {
	Account      directory.AccountID `cbor:"1,keyasint"`
	Certificates digest.Digest       `cbor:"2,keyasint"`
	Removed      bool                `cbor:"3,keyasint,omitempty"`
}

// setHolder replaces the holder of an account. One without certificates removes it.
func (ks *Keys) setHolder(t *store.Tx, h Holder) error {
	old, had, err := holders.Get(t, string(h.Account))
	if had {
		err = ks.depositBinding(t, binding{old.Account, digest.Of(old.Certificates), true})
	}
	if err != nil {
		return err
	}
	if len(h.Certificates) == 0 {
		return holders.Delete(t, string(h.Account))
	}
	bound := binding{Account: h.Account, Certificates: digest.Of(h.Certificates)}
	return errors.Join(holders.Put(t, string(h.Account), h), ks.depositBinding(t, bound))
}

func (ks *Keys) depositBinding(t *store.Tx, b binding) error {
	return lifecycle.Book(holders).Deposit(t, string(b.Account)+"/"+b.Certificates.String(), ks.Now().UnixMilli(), b)
}

func restoreBinding(t *store.Tx, _ string, b binding) error {
	h, _, err := holders.Get(t, string(b.Account))
	if err != nil || !b.Removed || digest.Of(h.Certificates) != b.Certificates {
		return err
	}
	return holders.Delete(t, string(b.Account))
}
