// Package translog implements the proofs of a transparency log: an append-only Merkle tree as in RFC 6962. It is pure.
//
// Each entry is a salted commitment to the ID of a record. So a proof about one entry reveals nothing about its
// neighbours.
//
// # Two proofs
//
// An [Entry] proves that a record is in the log of a [Head]. [CheckGrowth] checks that a later head only adds to an
// earlier one.
//
// # Limits
//
// It stores no log and signs no head. One head cannot show that a log has forked: somebody must compare several.
package translog

import (
	"errors"
	"fmt"

	"golang.org/x/mod/sumdb/tlog"

	"motcua/crypto/digest"
)

// Head is the head of a log: how many entries it has, and the root of the tree over them.
type Head struct {
	Size uint64        `cbor:"1,keyasint"`
	Root digest.Digest `cbor:"2,keyasint"`
}

// Entry places a record in a log, with the proof of it.
type Entry struct {
	Index uint64          `cbor:"1,keyasint"` // from 0
	Salt  [16]byte        `cbor:"2,keyasint"`
	Path  []digest.Digest `cbor:"3,keyasint"` // siblings from the leaf up
}

// ErrProof is wrapped by the error for a proof that does not hold.
var ErrProof = errors.New("the log does not bear it out")

// The bounds of what strangers say of a log: its entries, far below the numbers at which tlog no longer comes to an
// end, and the hashes of a proof.
const (
	maxSize = 1 << 48
	maxPath = 2 * 48
)

// Leaf is the hash of an entry.
func Leaf(salt [16]byte, id digest.Digest) digest.Digest {
	return digest.Digest(tlog.RecordHash(append(salt[:], id[:]...)))
}

// Node is the hash of two subtrees side by side.
func Node(left, right digest.Digest) digest.Digest {
	return digest.Digest(tlog.NodeHash(tlog.Hash(left), tlog.Hash(right)))
}

// Check tells whether the record of an ID is in the log of a head. The error wraps ErrProof.
func (e Entry) Check(h Head, id digest.Digest) error {
	if e.Index >= h.Size || h.Size > maxSize || len(e.Path) > maxPath {
		return fmt.Errorf("entry %d of %d: %w", e.Index, h.Size, ErrProof)
	}
	if tlog.CheckRecord(hashes(e.Path), int64(h.Size), tlog.Hash(h.Root), int64(e.Index),
		tlog.Hash(Leaf(e.Salt, id))) != nil {
		return fmt.Errorf("entry %d of %d: %w", e.Index, h.Size, ErrProof)
	}
	return nil
}

// CheckGrowth tells whether a log has only been added to between two heads. Nothing, and the same head again, need no
// proof. The error wraps ErrProof.
func CheckGrowth(from, to Head, proof []digest.Digest) error {
	bad := fmt.Errorf("from %d entries to %d: %w", from.Size, to.Size, ErrProof)
	switch {
	case from.Size == 0 || from == to:
		return nil
	case from.Size >= to.Size || to.Size > maxSize || len(proof) > maxPath:
		return bad
	case tlog.CheckTree(hashes(proof), int64(to.Size), tlog.Hash(to.Root), int64(from.Size), tlog.Hash(from.Root)) != nil:
		return bad
	}
	return nil
}

// Subtree returns the root of the perfect subtree over the entries from n<<level to (n+1)<<level, as who keeps a log
// has it.
type Subtree func(level int, n uint64) (digest.Digest, error)

// ReadHashes implements tlog.HashReader.
func (s Subtree) ReadHashes(at []int64) ([]tlog.Hash, error) {
	out := make([]tlog.Hash, len(at))
	for i, index := range at {
		level, n := tlog.SplitStoredHashIndex(index)
		h, err := s(level, uint64(n))
		if err != nil {
			return nil, err
		}
		out[i] = tlog.Hash(h)
	}
	return out, nil
}

// Path makes the path of an entry in a log of a size.
func (s Subtree) Path(size, index uint64) ([]digest.Digest, error) {
	p, err := tlog.ProveRecord(int64(size), int64(index), s)
	return digests(p), err
}

// Growth makes the proof that a log has only been added to between two sizes, for [CheckGrowth]. The first may be 0.
func (s Subtree) Growth(from, to uint64) ([]digest.Digest, error) {
	if from == 0 || from == to {
		return nil, nil
	}
	p, err := tlog.ProveTree(int64(to), int64(from), s)
	return digests(p), err
}

func hashes(ds []digest.Digest) []tlog.Hash {
	out := make([]tlog.Hash, len(ds))
	for i, d := range ds {
		out[i] = tlog.Hash(d)
	}
	return out
}

func digests(hs []tlog.Hash) []digest.Digest {
	out := make([]digest.Digest, len(hs))
	for i, h := range hs {
		out[i] = digest.Digest(h)
	}
	return out
}
