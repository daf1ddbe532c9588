package tombstone

import (
	"bytes"
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"

	"motcua/crypto/cbor"
	"motcua/crypto/encrypt"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

const keyName = "deposits/key"

// key encrypts with AES-256-GCM and random nonces. The id of a deposit is its additional data.
type key struct{ aead cipher.AEAD }

// key reads the office's key, and makes it the first time.
func (k *Keeper) key(ctx context.Context) (key, error) {
	var secret []byte
	err := k.Store.View(func(t *store.Tx) (err error) {
		secret, _, err = t.Get(keyName)
		return ledger.UnlessDamaged(err)
	})
	if err == nil && secret == nil {
		secret, err = k.makeSecret(ctx)
	}
	if err != nil {
		return key{}, err
	}
	block, err := aes.NewCipher(secret)
	if err != nil {
		return key{}, err
	}
	aead, err := cipher.NewGCMWithRandomNonce(block)
	return key{aead}, err
}

func (k *Keeper) makeSecret(ctx context.Context) ([]byte, error) {
	private, err := k.Ring.Now().Seal.Bytes()
	if err != nil {
		return nil, err
	}
	secret, err := hkdf.Key(sha256.New, private, nil, "motcua deposits v1", encrypt.KeySize)
	if err != nil {
		return nil, err
	}
	return secret, k.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return t.Set(keyName, secret) })
}

// endMark is followed by zeros up to a multiple of directory.MinDeposit (ISO/IEC 7816-4), to hide the exact size.
const endMark = 0x80

func (k key) encrypt(d store.Deposit) (directory.Deposit, error) {
	plain, err := cbor.Marshal(d.Fact)
	plain = append(plain, endMark)
	for len(plain)%directory.MinDeposit != 0 {
		plain = append(plain, 0)
	}
	return directory.Deposit{ID: d.ID, Encrypted: k.aead.Seal(nil, nil, plain, d.ID[:])}, err
}

// decrypt returns a deposit without a fact if it was encrypted with another key.
func (k key) decrypt(d directory.Deposit) (store.Deposit, error) {
	plain, err := k.aead.Open(nil, nil, d.Encrypted, d.ID[:])
	end := bytes.LastIndexByte(plain, endMark)
	if err != nil || end < 0 {
		return store.Deposit{ID: d.ID}, nil
	}
	fact := new(store.Fact)
	return store.Deposit{ID: d.ID, Fact: fact}, cbor.Unmarshal(plain[:end], fact)
}
