package archive

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// Order asks for the hand-over of a year's dossiers that were not handed over yet.
type Order struct {
	Year      int    `json:"year"`
	Recipient string `json:"recipient"` // the archive's name; applicants read it. It may be empty to go on
	// Replace is the number of a hand-over of that year whose packages are lost.
	Replace string `json:"replace,omitempty"`
}

const maxRecipient = 150 // characters

// Begin begins a hand-over, or returns the one of that year that is under way. Its damaged dossiers get another try.
// If nothing is left to hand over, it returns the year's last signed hand-over.
func (r *Register) Begin(ctx context.Context, o Order) (HandOver, error) {
	o.Recipient = strings.Join(strings.Fields(env.Visible(o.Recipient)), " ")
	if utf8.RuneCountInString(o.Recipient) > maxRecipient {
		return HandOver{}, directory.Errorf(op, directory.Invalid,
			"the archive's name has more than %d characters", maxRecipient)
	}
	if err := r.Clock.Ready(); err != nil {
		return HandOver{}, err
	}
	h, err := r.choose(ctx, o)
	if err == nil && o.Replace != "" {
		err = r.dropList(ctx, o.Replace)
	}
	if err != nil || !h.Open() {
		return h, err
	}

	if h.Password == "" {
		h.Password = rand.Text()
		if err := lifecycle.Put(ctx, r.Store, handOvers, h.Number(), h); err != nil {
			return h, err
		}
	}
	if !h.Listed {
		return r.list(ctx, h)
	}
	return r.retry(ctx, h)
}

// choose finds the hand-over that an order means, and enters a new one.
func (r *Register) choose(ctx context.Context, o Order) (h HandOver, err error) {
	all, err := r.HandOvers()
	if err != nil {
		return h, err
	}
	all = slices.DeleteFunc(all, func(h HandOver) bool { return h.Year != o.Year })
	lost := slices.IndexFunc(all, func(h HandOver) bool { return h.Number() == o.Replace })
	replaces := lost >= 0 && !all[lost].Void
	switch {
	case o.Replace != "" && lost < 0:
		return h, directory.Errorf(op, directory.NotFound, "%d has no hand-over %.20q", o.Year, o.Replace)
	case len(all) > 0 && all[0].Open() && replaces && lost > 0:
		return h, directory.Errorf(op, directory.Conflict, "hand-over %s is under way: finish it first", all[0].Number())
	case len(all) > 0 && all[0].Open() && !replaces:
		if o.Recipient != "" && o.Recipient != all[0].Recipient {
			return h, directory.Errorf(op, directory.Conflict, "hand-over %s to %q is under way: finish or replace it",
				all[0].Number(), all[0].Recipient)
		}
		return all[0], nil
	}
	if !replaces {
		if left, err := r.hasLeft(ctx, o.Year); err != nil {
			return h, err
		} else if !left {
			return lastSigned(all, o.Year)
		}
	}
	if o.Recipient == "" {
		return h, directory.Errorf(op, directory.Invalid, "name the archive that gets the dossiers")
	}
	h = HandOver{Year: o.Year, Turn: len(all) + 1, Recipient: o.Recipient, Begun: r.Now().UnixMilli()}
	return h, r.Store.Update(ctx, func(t *store.Tx) (err error) {
		if replaces {
			all[lost].Void = true
			err = errors.Join(handOvers.Put(t, o.Replace, all[lost]), offers.Delete(t, o.Replace))
		}
		return errors.Join(err, handOvers.Put(t, h.Number(), h))
	})
}

func (r *Register) hasLeft(ctx context.Context, year int) (bool, error) {
	years, err := r.Years(ctx)
	return slices.ContainsFunc(years, func(y Year) bool { return y.Year == year && y.HandedOver < y.Dossiers }), err
}

func lastSigned(all []HandOver, year int) (HandOver, error) {
	if i := slices.IndexFunc(all, func(h HandOver) bool { return h.Signed != 0 && !h.Void }); i >= 0 {
		return all[i], nil
	}
	return HandOver{}, directory.Errorf(op, directory.NotFound, "no dossier for the archive has closed in %d", year)
}

// list lists the dossiers of a hand-over. A crash leaves a part of the list, which the next call completes.
func (r *Register) list(ctx context.Context, h HandOver) (HandOver, error) {
	var found []Item
	see := func(t *store.Tx, row store.Row, year int) error {
		if year != h.Year {
			return nil
		}
		handed, err := HandedOver(t, row.Chain)
		if !handed {
			found = append(found, Item{Code: row.Code, Chain: row.Chain})
		}
		return err
	}
	enter := func() error {
		err := r.put(ctx, h, found)
		found = nil
		return err
	}
	if err := r.each(ctx, see, enter); err != nil {
		return h, err
	}
	h.Listed, h.Total = true, 0
	err := lifecycle.Each(r.Store, listed, h.Number()+"/", func(string, Item) (bool, error) {
		h.Total++
		return true, nil
	})
	if err != nil {
		return h, err
	}
	return h, lifecycle.Put(ctx, r.Store, handOvers, h.Number(), h)
}

// put enters dossiers into the list of a hand-over, and stores that as it stands.
func (r *Register) put(ctx context.Context, h HandOver, items []Item) error {
	if len(items) == 0 {
		return nil
	}
	return r.Store.Update(ctx, func(t *store.Tx) (err error) {
		for _, it := range items {
			err = errors.Join(err, listed.Put(t, it.name(h.Number()), it))
		}
		return errors.Join(err, handOvers.Put(t, h.Number(), h))
	})
}

// dropList deletes what is left of the list of a hand-over that was replaced.
func (r *Register) dropList(ctx context.Context, number string) (err error) {
	for more := true; more && err == nil; {
		err = r.Store.Update(ctx, func(t *store.Tx) error {
			items, err := listed.List(t, number+"/", rowsAtOnce)
			for _, it := range items {
				err = errors.Join(err, listed.Delete(t, it.name(number)))
			}
			more = len(items) == rowsAtOnce
			return err
		})
	}
	return err
}

// retry forgets that dossiers were found damaged: they may have been repaired.
func (r *Register) retry(ctx context.Context, h HandOver) (HandOver, error) {
	for {
		items, err := r.Waiting(h.Number(), true, rowsAtOnce)
		if err != nil || len(items) == 0 {
			return h, err
		}
		for i := range items {
			items[i].Damage = ""
		}
		h.Damaged -= len(items)
		if err := r.put(ctx, h, items); err != nil {
			return h, err
		}
	}
}
