//go:build e2e

package results_test

import (
	"io"
	"math"

	"motcua/crypto/digest"
)

func (c *signingOffice) result(chain digest.Digest) []byte {
	_, r, err := c.Desk.File(c.t.Context(), c.head, chain, c.state(chain).Results[0].Blob)
	must(c.t, err)
	b, err := io.ReadAll(r)
	must(c.t, err, r.Close())
	return b
}

func (c *signingOffice) keyUses() int {
	uses, err := c.Signing.Uses(math.MaxInt64, 1000)
	must(c.t, err)
	return len(uses)
}
