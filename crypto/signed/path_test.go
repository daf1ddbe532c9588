package signed

import (
	"errors"
	"testing"
)

// A signer could otherwise claim a larger group for a root than the tree below it has.
func TestAPathMustReachTheRoot(t *testing.T) {
	r := sign(t, newKey(t, 1), []byte("a"), []byte("b"))[0]
	if _, err := climb(leaf(r.Body), r.Index, 4, r.Path); !errors.Is(err, ErrSignature) {
		t.Errorf("a path of one step in a tree of four: %v", err)
	}
}
