package state

import (
	"time"

	"motcua/directory"
)

// MayVouch tells whether the directory may vouch for an account. It does not while a recovery waits.
func MayVouch(a directory.Account, now time.Time) bool { return !a.Proofs.AccessWait.Runs(now) }
