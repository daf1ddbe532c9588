package translog

import (
	"errors"
	"math"
	"testing"

	"motcua/crypto/digest"
)

// log is a log of the IDs of its places.
type log []digest.Digest

func logOf(n int, last string) (l log) {
	for i := range n {
		l = append(l, digest.Of([]byte{byte(i)}))
	}
	if last != "" {
		l[n-1] = digest.Of([]byte(last))
	}
	return l
}

func (l log) subtree(level int, n uint64) (digest.Digest, error) {
	if level == 0 {
		return Leaf([16]byte{1}, l[n]), nil
	}
	a, _ := l.subtree(level-1, 2*n)
	b, err := l.subtree(level-1, 2*n+1)
	return Node(a, b), err
}

// head is the definition of RFC 6962, section 2.1.
func (l log) head() Head {
	var root func(l log) digest.Digest
	root = func(l log) digest.Digest {
		if len(l) == 1 {
			return Leaf([16]byte{1}, l[0])
		}
		k := 1
		for k*2 < len(l) {
			k *= 2
		}
		return Node(root(l[:k]), root(l[k:]))
	}
	return Head{uint64(len(l)), root(l)}
}

// TestProofsOfEverySize: what is in a log is proven, what is not is not, and a log has grown from every one that it
// was and from no other.
func TestProofsOfEverySize(t *testing.T) {
	for size := 1; size <= 33; size++ {
		l := logOf(size, "")
		for i := range size {
			path, err := Subtree(l.subtree).Path(uint64(size), uint64(i))
			e := Entry{Index: uint64(i), Salt: [16]byte{1}, Path: path}
			if err != nil || e.Check(l.head(), l[i]) != nil {
				t.Errorf("entry %d of %d is not proven: %v", i, size, err)
			}
			if !errors.Is(e.Check(l.head(), digest.Of([]byte("other"))), ErrProof) ||
				!errors.Is(e.Check(logOf(size, "other").head(), l[i]), ErrProof) && size > 1 {
				t.Errorf("entry %d of %d proves something else", i, size)
			}
			growth, err := Subtree(l.subtree).Growth(uint64(i+1), uint64(size))
			if err != nil || CheckGrowth(l[:i+1].head(), l.head(), growth) != nil {
				t.Errorf("the log of %d has not grown from %d: %v", size, i+1, err)
			}
			if !errors.Is(CheckGrowth(logOf(i+1, "other").head(), l.head(), growth), ErrProof) {
				t.Errorf("the log of %d has grown from another of %d", size, i+1)
			}
		}
	}
}

// TestNumbersOfStrangers are refused, whatever they are.
func TestNumbersOfStrangers(t *testing.T) {
	id := digest.Of(nil)
	for _, n := range []uint64{0, 1, math.MaxInt64, math.MaxInt64 + 1, math.MaxUint64} {
		for _, m := range []uint64{0, 1, math.MaxInt64, math.MaxInt64 + 1, math.MaxUint64} {
			for _, path := range [][]digest.Digest{nil, {id}, make([]digest.Digest, 200)} {
				if (Entry{Index: n, Path: path}).Check(Head{Size: m, Root: id}, id) == nil {
					t.Errorf("entry %d of %d is proven by %d hashes", n, m, len(path))
				}
				if from, to := (Head{Size: n, Root: id}), (Head{Size: m}); n > 0 && CheckGrowth(from, to, path) == nil {
					t.Errorf("%d has grown to %d by %d hashes", n, m, len(path))
				}
			}
		}
	}
}
