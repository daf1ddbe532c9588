package escrow

import (
	"crypto/rand"
	"fmt"

	"github.com/cloudflare/circl/group"
	"github.com/cloudflare/circl/secretsharing"
)

// MaxShares is how many shares a secret is split into at most.
const MaxShares = 50

// scalars is used for its field of scalars alone. Sharing in it rests on no problem that a quantum computer solves.
//
//lint:ignore SA1019 released shares are its scalars
var scalars = group.Ristretto255

// deal draws a secret and makes n shares, any k of which give it back; share i is that at x = i+1. Secret and shares
// are scalars of ristretto255 (RFC 9496): 252 bits in 32 bytes.
func deal(n, k int) (secret []byte, ys [][]byte, err error) {
	if k < 2 || n < k || n > MaxShares {
		return nil, nil, fmt.Errorf("split into %d shares of which %d open: want at least 2, and at most %d shares",
			n, k, MaxShares)
	}
	drawn := scalars.RandomScalar(rand.Reader)
	for _, share := range secretsharing.New(rand.Reader, uint(k-1), drawn).Share(uint(n)) {
		y, err := share.Value.MarshalBinary()
		if err != nil {
			return nil, nil, err
		}
		ys = append(ys, y)
	}
	secret, err = drawn.MarshalBinary()
	return secret, ys, err
}

// combine returns the secret, if there are enough shares. All of them count. The xs differ, and none is 0.
func combine(format uint8, xs []byte, ys [][]byte) ([]byte, error) {
	if format == 1 {
		return combineBytes(xs, ys), nil
	}
	g, shares := scalars, make([]secretsharing.Share, len(xs))
	for i, x := range xs {
		shares[i] = secretsharing.Share{ID: g.NewScalar().SetUint64(uint64(x)), Value: g.NewScalar()}
		if shares[i].Value.UnmarshalBinary(ys[i]) != nil {
			return nil, fmt.Errorf("%w: number %d was altered; try other officials", ErrShare, x)
		}
	}
	secret, err := secretsharing.Recover(uint(len(shares)-1), shares)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrShare, err)
	}
	return secret.MarshalBinary()
}
