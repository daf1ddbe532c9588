package stall

import (
	"cmp"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/base/sorting"
)

// Case is a stall that was raised.
type Case struct {
	Stall     Stall   `cbor:"1,keyasint"`
	Code      string  `cbor:"2,keyasint"` // of the dossier or submission
	Procedure string  `cbor:"3,keyasint"`
	Version   uint32  `cbor:"4,keyasint,omitempty"`
	By        string  `cbor:"5,keyasint"`           // the office that raised it
	Above     string  `cbor:"6,keyasint,omitempty"` // the office above Stall.Office; "" where none has a node
	Raised    Moments `cbor:"7,keyasint"`           // 0 for not yet
}

// Level is the highest to which it was raised.
func (c Case) Level() Level {
	l := Above
	for l > Nobody && c.Raised[l] == 0 {
		l--
	}
	return l
}

// Climb raises a case to every level whose moment has passed and which it has not reached before.
func (c Case) Climb(now int64) Case {
	for l := c.Level() + 1; l <= Above && c.Stall.Due[l] < now && (l < Above || c.Above != ""); l++ {
		c.Raised[l] = now
	}
	return c
}

// Merge keeps one case for each chain, the oldest first. What an office says of itself goes before what others see.
func Merge(all []Case) (out []Case) {
	place := map[digest.Digest]int{}
	for _, c := range all {
		switch i, seen := place[c.Stall.Chain]; {
		case !seen:
			place[c.Stall.Chain], out = len(out), append(out, c)
		case c.By == c.Stall.Office:
			out[i] = c
		}
	}
	sorting.SortFunc(out, Oldest)
	return out
}

// Oldest orders cases by when they were due.
func Oldest(a, b Case) int {
	return cmp.Or(cmp.Compare(a.Stall.Due[Officer], b.Stall.Due[Officer]), cmp.Compare(a.Code, b.Code),
		slices.Compare(a.Stall.Chain[:], b.Stall.Chain[:]))
}
