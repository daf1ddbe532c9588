package testenv

import "motcua/crypto/internal/tally"

// Signatures returns how many hybrid signatures this process has made, and how many it has verified.
func Signatures() (made, verified int64) { return tally.Signatures.Load(), tally.Verifications.Load() }
