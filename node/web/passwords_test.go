package web

import (
	"context"

	"motcua/node/account/session"
	"motcua/node/base/cache"
)

// passwords computes each of production's hashes once for all tests. Argon2 would take a fifth of their time.
var passwords = &cachedPasswords{real: session.NewPasswords(2)}

type cachedPasswords struct {
	real            *session.Passwords
	hashed, derived cache.Map[attempt, string]
	checked         cache.Map[attempt, bool]
}

type attempt struct{ against, password string }

func (c *cachedPasswords) Hash(ctx context.Context, password string) (string, error) {
	return computeOnce(&c.hashed, attempt{"", password}, func() (string, error) { return c.real.Hash(ctx, password) })
}

func (c *cachedPasswords) Derive(ctx context.Context, params, password string) (string, error) {
	return computeOnce(&c.derived, attempt{params, password}, func() (string, error) {
		return c.real.Derive(ctx, params, password)
	})
}

func (c *cachedPasswords) Check(ctx context.Context, verifier, password string) (bool, error) {
	return computeOnce(&c.checked, attempt{verifier, password}, func() (bool, error) {
		return c.real.Check(ctx, verifier, password)
	})
}

func computeOnce[V any](known *cache.Map[attempt, V], a attempt, compute func() (V, error)) (V, error) {
	if v, ok := cache.Load(known, a); ok {
		return v, nil
	}
	v, err := compute()
	if err == nil {
		cache.Store(known, a, v)
	}
	return v, err
}
