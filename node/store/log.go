package store

import (
	"crypto/rand"
	"crypto/sha256"
	"math/bits"

	"motcua/crypto/digest"
	"motcua/crypto/translog"
	"motcua/replication"
)

// The log is the one order in which this node has signed its events and given its receipts: a Merkle tree as in RFC
// 6962, to which is only ever added. Its head goes into every receipt that is given, so that what was before cannot be
// changed without contradicting what others hold.

// logLeaf is an entry. The salt keeps its hash from telling what it is of.
type logLeaf struct {
	ID   digest.Digest `cbor:"1,keyasint"` // of the record
	Salt [16]byte      `cbor:"2,keyasint"`
}

// hash is the leaf's, over salt and id.
func (l logLeaf) hash() digest.Digest { return translog.Leaf(l.Salt, l.ID) }

// logState is the tree without what is settled inside: the roots of its perfect subtrees, from the left.
type logState struct {
	Size  uint64          `cbor:"1,keyasint"`
	Roots []digest.Digest `cbor:"2,keyasint"`
}

// add adds a leaf.
func (s *logState) add(leaf digest.Digest) {
	for n := s.Size; n&1 == 1; n >>= 1 {
		last := len(s.Roots) - 1
		leaf = translog.Node(s.Roots[last], leaf)
		s.Roots = s.Roots[:last]
	}
	s.Roots = append(s.Roots, leaf)
	s.Size++
}

// find returns the root of a perfect subtree, if it is one of Roots.
func (s *logState) find(level int, n uint64) (digest.Digest, bool) {
	if n&1 == 1 || s.Size>>level != n+1 {
		return digest.Digest{}, false
	}
	return s.Roots[bits.OnesCount64(n)], true
}

// root is that of the whole tree (RFC 6962, section 2.1).
func (s *logState) root() digest.Digest {
	if len(s.Roots) == 0 {
		return sha256.Sum256(nil)
	}
	r := s.Roots[len(s.Roots)-1]
	for i := len(s.Roots) - 2; i >= 0; i-- {
		r = translog.Node(s.Roots[i], r)
	}
	return r
}

// checkpointEvery is after how many entries the state of the log is kept for good. So a proof that the log has grown
// reads only the entries that came since.
const checkpointEvery = 16

// addToLog adds a record to the log.
func (t *Tx) addToLog(id digest.Digest) error {
	l := logLeaf{ID: id}
	rand.Read(l.Salt[:])
	s, _, err := load[logState](t, tLog.key())
	if err != nil {
		return t.fail(err)
	}
	if err := t.put(tLogLeaf.key().number(s.Size), l); err != nil {
		return err
	}

	s.add(l.hash())
	if s.Size%checkpointEvery == 0 {
		if err := t.put(tLog.key().number(s.Size), s); err != nil {
			return err
		}
	}
	return t.put(tLog.key(), s)
}

// LogHead is the head of this node's log.
func (t *Tx) LogHead() (replication.LogHead, error) {
	s, _, err := load[logState](t, tLog.key())
	return replication.LogHead{Size: s.Size, Root: s.root()}, err
}
