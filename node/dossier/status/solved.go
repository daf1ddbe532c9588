package status

import (
	"math"

	"motcua/node/dossier"
)

// Never is later than every moment.
const Never = math.MaxInt64

// SolvedAt is when the clock of an accepted dossier stopped for good, in Unix milliseconds, or [Never].
//
// A dossier is solved when all its steps are done and its result is signed, or when it ends without a result. It does
// not matter when the applicant comes, nor whether a signed result is corrected later. An electronic return signs
// nothing.
func SolvedAt(s *dossier.State, pl *dossier.Plan) int64 {
	switch pl.StatusIn(*s) {
	case dossier.StatusStopped:
		return s.EndedAt
	case dossier.StatusDone:
		return max(dossier.ReadyAt(*s), signedAt(s))
	case dossier.StatusReturned:
		signed := signedAt(s)
		if signed == Never && !dossier.AwaitsSignature(*s) { // it was recalled unsigned, and nothing is left to sign
			signed = s.EndedAt
		}
		return max(dossier.ReadyAt(*s), signed)
	default:
		return Never
	}
}

// signedAt is when each step of a chain first had a signed result. It is 0 for a chain without results.
func signedAt(s *dossier.State) (at int64) {
	firstOfStep := map[string]int64{}
	for _, result := range s.Issues {
		if !result.Undone && firstOfStep[result.Step] == 0 {
			firstOfStep[result.Step] = result.SignedAt
		}
	}

	for _, signed := range firstOfStep {
		if signed == 0 && dossier.Withheld(*s) {
			return Never
		}
		at = max(at, signed)
	}
	return at
}

// Certified returns a chain that has ended at the counter as if it had recorded what the books say, so that
// [SolvedAt] follows them. At is when the last entry was signed or made void, in Unix milliseconds.
func Certified(s dossier.State, books Phase, at int64) dossier.State {
	s.EndedAt = max(s.EndedAt, at)
	switch books {
	case Uncertified:
		s.Status = dossier.StatusDone
		s.EndedAt = 0
		s.Issues = []dossier.Issue{{Unsigned: true}}
	case Void:
		s.Status = dossier.StatusStopped
	default:
		s.DoneAt = max(s.DoneAt, at)
		s.DecidedAt = s.DoneAt
	}
	return s
}
