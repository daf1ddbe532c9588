package archive

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/evidence"
	"motcua/node/store"
)

// MaxDossiers is the most dossiers of one package.
const MaxDossiers = 500

// change changes a hand-over that is under way, in one commit with what else f writes.
func (r *Register) change(ctx context.Context, number string, f func(*store.Tx, *HandOver) error) error {
	return r.Store.Update(ctx, func(t *store.Tx) error {
		h, err := find(t, number)
		if err != nil {
			return err
		}
		if !h.Open() || !h.Listed {
			return directory.Errorf(op, directory.Conflict, "hand-over %s is not under way", number)
		}

		if err := f(t, &h); err != nil {
			return err
		}
		return handOvers.Put(t, number, h)
	})
}

// NoteDamage keeps a dossier out of the packages until the next [Register.Begin].
func (r *Register) NoteDamage(ctx context.Context, number string, it Item) error {
	return r.change(ctx, number, func(t *store.Tx, h *HandOver) error {
		h.Damaged++
		return listed.Put(t, it.name(number), it)
	})
}

// Strike takes a dossier off the list because it is not for this hand-over any more: it was reopened or destroyed.
func (r *Register) Strike(ctx context.Context, number string, it Item) error {
	return r.change(ctx, number, func(t *store.Tx, h *HandOver) error {
		h.Total--
		return listed.Delete(t, it.name(number))
	})
}

// Offer notes that the next package was written, in the place of an earlier attempt at it.
func (r *Register) Offer(ctx context.Context, number string, p evidence.ArchivePackage, items []Item) error {
	return r.change(ctx, number, func(t *store.Tx, _ *HandOver) error { return offers.Put(t, number, offer{p, items}) })
}

// Confirm notes that the package with a digest is stored, and was read back whole. A repeat changes nothing.
func (r *Register) Confirm(ctx context.Context, number string, sum digest.Digest) error {
	return r.change(ctx, number, func(t *store.Tx, h *HandOver) error {
		last, _, errLast := packages.Get(t, place(number, h.Packages))
		o, offered, err := offers.Get(t, number)
		if err = errors.Join(err, errLast); err != nil || h.Packages > 0 && last.Digest == sum {
			return err
		}
		if !offered || o.Package.Digest != sum {
			return directory.Errorf(op, directory.Conflict, "this is not the package that the node wrote last")
		}
		for _, it := range o.Items {
			now, waits, errItem := listed.Get(t, it.name(number))
			if now.Damage != "" { // a later attempt at this package has found that
				h.Damaged--
			} else if !waits {
				h.Total++
			}
			err = errors.Join(err, errItem, listed.Delete(t, it.name(number)),
				marks.Put(t, it.Chain.String(), mark{number, it.Head}))
		}
		h.Packages, h.Done, h.Bytes = h.Packages+1, h.Done+len(o.Items), h.Bytes+o.Package.Bytes
		h.Incomplete += len(o.Package.Incomplete)
		return errors.Join(err, packages.Put(t, place(number, h.Packages), o.Package), offers.Delete(t, number))
	})
}

func place(number string, n int) string { return fmt.Sprintf("%s/%06d", number, n) }

// Finish signs the record of a hand-over whose dossiers are all in packages. With acceptDamage it leaves out those
// that could not be packed, and names them. A repeat changes nothing.
func (r *Register) Finish(ctx context.Context, number string, acceptDamage bool) error {
	h, all, err := r.Find(number)
	if err != nil || h.Signed != 0 {
		return err
	}
	damaged, err := r.Waiting(number, true, math.MaxInt)
	switch {
	case err != nil:
		return err
	case h.Done+len(damaged) < h.Total:
		return directory.Errorf(op, directory.Conflict, "%d of %d dossiers are in packages", h.Done, h.Total)
	case len(damaged) > 0 && !acceptDamage:
		return directory.Errorf(op, directory.Conflict, "%d dossiers are damaged and in no package", len(damaged))
	}
	if err := r.Clock.Ready(); err != nil {
		return err
	}
	now := r.Now().Truncate(time.Second).In(directory.Zone)
	body := evidence.ArchiveRecord{
		Number: number, Office: r.Code, OfficeName: r.Ref(string(r.Code), r.Today()).Name.VI, Recipient: h.Recipient,
		Year: h.Year, Signed: now, Packages: append([]evidence.ArchivePackage{}, all...),
	}
	for _, it := range damaged {
		body.LeftOut = append(body.LeftOut, it.Code)
	}
	signed, err := body.Sign(r.Key())
	if err != nil {
		return err
	}
	return r.change(ctx, number, func(t *store.Tx, h *HandOver) error {
		h.Signed = now.UnixMilli()
		return store.PutSigned(t, records, number, signed)
	})
}
