package restorecheck

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/node/store"
)

// comparedAtOnce is how many dossiers one transaction reads.
const comparedAtOnce = 1000

// compare counts the office's dossiers that the store restored in a folder lacks, wholly or in part.
func (r *Report) compare(ctx context.Context, office *store.Store, dir string, o store.Options) (err error) {
	backup, err := store.Open(dir, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, backup.Close()) }()

	var after digest.Digest
	for !r.Compared && err == nil {
		err = errors.Join(ctx.Err(), office.View(func(ours *store.Tx) error {
			chains, err := ours.Rows().Chains(after, comparedAtOnce)
			if err != nil {
				return err
			}

			r.Compared = len(chains) < comparedAtOnce
			return backup.View(func(theirs *store.Tx) error {
				for _, after = range chains {
					r.compareDossier(ours, theirs, after)
				}
				return nil
			})
		}))
	}
	return err
}

// compareDossier passes over what is destroyed or damaged in the office: damage has its own alarm.
func (r *Report) compareDossier(office, backup *store.Tx, chain digest.Digest) {
	_, errRow := office.Rows().Get(chain)
	ours, errHead := office.Head(chain)
	if errRow != nil || errHead != nil {
		return
	}

	theirs, _ := backup.Head(chain) // a damaged one counts as missing
	if _, err := backup.Rows().Get(chain); err != nil && theirs.Length == 0 {
		r.Absent++
	} else if theirs.Length < ours.Length {
		r.Behind++
	}
}
