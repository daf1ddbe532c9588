package query

import (
	"time"

	"motcua/replication/ratelimit"
)

// Guessing bounds how often another office may try the digits that go with one code. A try counts before it is
// checked; the right one is undone. Portals slow down each address, which gets less than half of these tries.
var Guessing = &ratelimit.Quota{Most: 40, Per: time.Hour}
