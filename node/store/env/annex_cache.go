package env

import (
	"bytes"
	"sync/atomic"
)

// annexCache keeps what was parsed from one annex, until another body is asked for. The zero value is empty.
// It has no type parameter, for the reason that package cache gives.
type annexCache struct{ last atomic.Value }

type parsedAnnex struct {
	body  []byte
	value any
}

// parsed returns the cached value of a body, and calls parse if there is none.
func parsed[T any](c *annexCache, body []byte, parse func() T) T {
	last, ok := c.last.Load().(parsedAnnex)
	if !ok || !bytes.Equal(last.body, body) {
		last = parsedAnnex{body, parse()}
		c.last.Store(last)
	}
	return last.value.(T)
}
