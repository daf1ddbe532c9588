package certification

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/base/sorting"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
)

// A strike or a signature is no event of a dossier, so the office's feed does not have it. The books keep a change log
// of their own for exports.

// Position is a place in the change log. The zero Position is before the first change. Keys are append only.
type Position struct {
	Number uint64 `cbor:"1,keyasint"`
	// Sum depends on all changes so far. It tells a log that was restored and has grown again.
	Sum digest.Digest `cbor:"2,keyasint"`
}

// logged is a line of the change log. Keys are append only.
type logged struct {
	Position Position      `cbor:"1,keyasint"`
	Chain    digest.Digest `cbor:"2,keyasint"`
}

const (
	changes    = store.Book[logged]("certify/changes") // by number
	lastChange = store.Book[Position]("certify/changed")
)

func changeKey(n uint64) string { return fmt.Sprintf("%016x", n) }

// logChange notes that an entry was made or changed. Own and inherited books share one log.
func logChange(t *store.Tx, e certentry.Entry) error {
	t = t.Inherited("")
	last, errLast := LastChange(t)
	said, err := json.Marshal([]any{last.Sum, e})
	next := Position{last.Number + 1, digest.Of(said)}
	return errors.Join(errLast, err, changes.Put(t, changeKey(next.Number), logged{next, e.Chain}),
		lastChange.Put(t, "", next))
}

// LastChange is the end of the change log.
func LastChange(t *store.Tx) (Position, error) {
	p, _, err := lastChange.Get(t, "")
	return p, err
}

// HasChange tells whether the log has come by a position. After a restore it may not have.
func HasChange(t *store.Tx, p Position) (bool, error) {
	line, _, err := changes.Get(t, changeKey(p.Number))
	return line.Position == p, err
}

// ChangedAfter returns the dossiers of at most n changes after a position, and the position of the last.
func ChangedAfter(t *store.Tx, p Position, n int) (chains []digest.Digest, last Position, err error) {
	last = p
	err = changes.Each(t, "", changeKey(p.Number+1), func(_ string, line logged) (bool, error) {
		chains, last = append(chains, line.Chain), line.Position
		return len(chains) < n, nil
	})
	return chains, last, err
}

// EntriesOf reads the entries of a dossier, own and inherited. The caller has checked that the reader may see them.
func EntriesOf(t *store.Tx, chain digest.Digest) (out []certentry.Entry, err error) {
	err = eachOffice(t, func(t *store.Tx) error {
		some, err := listed(t, byDossier, chain.String(), MaxListed)
		out = append(out, some...)
		return err
	})
	return out, err
}

// ChainsAfter lists the next n dossiers that have entries, in the order of their ids. They need not be here.
func ChainsAfter(t *store.Tx, after digest.Digest, n int) (out []digest.Digest, err error) {
	err = eachOffice(t, func(t *store.Tx) error {
		first := len(out)
		return byDossier.Each(t, "", after.String()+"~", func(name string, _ certentry.Ref) (bool, error) {
			chain, err := digest.Parse(name[:min(len(name), 2*digest.Size)])
			if !slices.Contains(out[first:], chain) {
				out = append(out, chain)
			}
			return len(out) < first+n, err
		})
	})
	sorting.SortFunc(out, func(a, b digest.Digest) int { return slices.Compare(a[:], b[:]) })
	out = slices.Compact(out)
	return out[:min(len(out), n)], err
}
