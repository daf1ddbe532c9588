package ledger

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
)

// The purposes of looks at many dossiers at once, and for a person's own data.
const (
	LookList   = "list"   // its person was named in a list that was exported, printed or sent to a program
	LookRights = "rights" // its person asked what is held about them
	LookBreach = "breach" // its person was named in an inquiry into a breach
)

// looksPerCommit keeps a commit well below the store's limit.
const looksPerCommit = 500

// RecordList records that the persons of some dossiers are about to leave the office in a list. Chains may be
// children, repeated or zero. A dossier gets one such look a day from each account, so polling writes little.
func (ls *Looks) RecordList(ctx context.Context, a directory.Account, from LookOrigin, chains []digest.Digest) error {
	look := ls.newLook(a, from)
	var fresh []digest.Digest
	err := ls.Store.View(func(t *store.Tx) error {
		done := map[digest.Digest]bool{{}: true}
		for _, chain := range chains {
			row, err := t.Rows().Get(chain)
			if err = UnlessGone(err); err != nil {
				return err
			}
			if chain = cmp.Or(row.Parent, chain); done[chain] {
				continue
			}
			done[chain] = true
			recent, err := t.Looks(chain, MaxLooks)
			if err != nil {
				return err
			}
			if !slices.ContainsFunc(recent, func(r overview.Look) bool { return sameDay(r, look) }) {
				fresh = append(fresh, chain)
			}
		}
		return nil
	})
	// A crash between two commits leaves looks for a list that nobody got, never a list without its looks.
	for some := range slices.Chunk(fresh, looksPerCommit) {
		if err != nil {
			break
		}
		err = ls.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) (err error) {
			for _, look.Chain = range some {
				err = errors.Join(err, t.PutLook(look))
			}
			return err
		})
	}
	return err
}

func sameDay(a, b overview.Look) bool {
	return sameReader(a, b) && directory.DateOf(env.Millis(a.At)) == directory.DateOf(env.Millis(b.At))
}
