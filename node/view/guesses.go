package view

import (
	"time"

	"motcua/crypto/limit"
)

// Guessing bounds how often the digits that go with one code may be tried here. A try counts before it is checked; the
// right one is undone.
var Guessing = &limit.Quota{Most: 8, Per: time.Hour}
