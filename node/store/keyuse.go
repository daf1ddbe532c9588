package store

import "motcua/crypto/signed"

// KeyUses are the signed records of the uses of the office's certified keys.
type KeyUses struct{ tx *Tx }

// KeyUsesOf returns that table in a transaction.
func KeyUsesOf(t *Tx) KeyUses { return KeyUses{t} }

// Add stores the record of a time, in Unix milliseconds, and enters it in the log.
func (us KeyUses) Add(at int64, r signed.Record) error {
	head, err := us.tx.LogHead()
	if err != nil {
		return us.tx.fail(err)
	}
	if err := us.tx.put(tKeyUse.key().late(at).late(int64(head.Size)), r); err != nil {
		return err
	}
	return us.tx.addToLog(r.ID())
}

// Until returns at most n records up to a time, the newest first.
func (us KeyUses) Until(at int64, n int) (out []signed.Record, err error) {
	return collect[signed.Record](us.tx, tKeyUse.key(), tKeyUse.key().late(at), n)
}
