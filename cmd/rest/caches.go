package rest

import (
	_ "unsafe" // for go:linkname

	_ "github.com/dgraph-io/ristretto/v2"
)

// Badger's caches look for expired entries 24 times a minute, although Badger lets none expire. It passes no option
// on to them, so their default is changed. TestCachesSeldomLookForExpiredEntries fails if the variable is renamed.

//go:linkname cacheExpirySeconds github.com/dgraph-io/ristretto/v2.bucketDurationSecs
var cacheExpirySeconds int64

// The variable has no lock, so it is set before any database can be open.
func init() { cacheExpirySeconds *= 720 }
