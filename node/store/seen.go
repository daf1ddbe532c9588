package store

import (
	"encoding/binary"

	"motcua/crypto/signed"
	"motcua/crypto/translog"
)

// PutSeen keeps the word of a server of the directory (directory.Seen) that it was shown a head of this node's log.
func (t *Tx) PutSeen(log translog.Head, word signed.Record) error {
	return t.put(tSeen.key().number(log.Size), word)
}

// SeenWith returns the first head that a server has seen with an entry of the log in it, and its word; false if none
// has.
func (t *Tx) SeenWith(entry uint64) (size uint64, word signed.Record, ok bool, err error) {
	prefix := tSeen.key()
	err = t.scan(prefix, tSeen.key().number(entry+1), func(k key) (bool, error) {
		size = binary.BigEndian.Uint64(k[len(prefix):])
		word, ok, err = load[signed.Record](t, k)
		return false, err
	})
	return size, word, ok, err
}
