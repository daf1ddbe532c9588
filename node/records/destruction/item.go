package destruction

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier/form"
	"motcua/node/store"
	"motcua/node/store/custody"
)

// Item is a dossier on a list. It names no person, and outlives the dossier. Keys are append only.
type Item struct {
	Chain     digest.Digest `cbor:"1,keyasint"`
	Code      string        `cbor:"2,keyasint"` // of the dossier, or of a submission that never became one
	Procedure string        `cbor:"3,keyasint"`
	Version   uint32        `cbor:"4,keyasint,omitempty"`
	Ended     int64         `cbor:"5,keyasint"` // its last act, Unix milliseconds

	Destroyed bool   `cbor:"6,keyasint,omitempty"`
	Kept      Reason `cbor:"7,keyasint,omitempty"`
	By        string `cbor:"8,keyasint,omitempty"` // who took it out
	Why       string `cbor:"9,keyasint,omitempty"`
}

func itemOf(r store.Row) Item {
	return Item{
		Chain: r.Chain, Code: cmp.Or(r.Code, r.Alias), Procedure: r.Procedure, Version: r.ProcVersion, Ended: r.Updated,
	}
}

func (i Item) waits() bool { return !i.Destroyed && i.Kept == "" }

// items has the dossiers of lists in blocks, by list, part and block, in the order of their codes.
const items store.Book[[]Item] = "records/items"

const (
	blockSize = 50
	// blocksAtOnce are written in one commit, and destroyed in one.
	blocksAtOnce = 10
)

func blockName(number string, part, block int) string {
	return fmt.Sprintf("%s/%03d/%06d", number, part, block)
}

func (p Part) blocks() int {
	if p.Book != "" {
		return 0
	}
	return (p.Listed + blockSize - 1) / blockSize
}

func (s *Service) putItems(ctx context.Context, number string, part int, all []Item) error {
	sorting.SortFunc(all, func(a, b Item) int { return cmp.Compare(a.Code, b.Code) })
	for first := 0; first*blockSize < len(all); first += blocksAtOnce {
		some := all[first*blockSize : min(len(all), (first+blocksAtOnce)*blockSize)]
		err := s.Store.Update(ctx, func(t *store.Tx) error { return putBlocks(t, number, part, first, some) })
		if err != nil {
			return err
		}
	}
	return nil
}

func putBlocks(t *store.Tx, number string, part, first int, all []Item) (err error) {
	for block := range slices.Chunk(all, blockSize) {
		err = errors.Join(err, items.Put(t, blockName(number, part, first), block))
		first++
	}
	return err
}

// getBlocks reads the items of at most n blocks of a part.
func getBlocks(t *store.Tx, l List, part, first, n int) (out []Item, _ error) {
	number, office := custody.Split(l.Number)
	for b := first; b < l.Parts[part].blocks() && b-first < n; b++ {
		block, ok, err := items.Get(t.Inherited(office), blockName(number, part, b))
		if !ok {
			return nil, cmp.Or(err, fmt.Errorf("list %s lacks some of its dossiers: %w", l.Number, store.ErrDamaged))
		}
		out = append(out, block...)
	}
	return out, nil
}

// Line is an item with how it stands today.
type Line struct {
	Item
	Hold       Reason // what would keep it if the list were carried out now
	Unarchived bool   // its class asks for the archive, and it was not handed to it
}

// Lines returns the dossiers of a part of a list, by their codes.
func (s *Service) Lines(a directory.Account, l List, part int) (out []Line, err error) {
	if err := require(s.MayKeep(a)); err != nil {
		return nil, err
	}
	err = s.Store.View(func(t *store.Tx) error {
		silent, err := s.unheard(t, l)
		if err != nil {
			return err
		}
		j, errJudge := s.judge(t)
		all, err := getBlocks(t, l, part, 0, math.MaxInt)
		class := s.schedule().Class(l.Parts[part].Class)
		for i := 0; err == nil && errJudge == nil && i < len(all); i++ {
			line := Line{Item: all[i]}
			if l.Open() && line.waits() {
				var errArchive error
				line.Hold, err = j.dossier(t, line.Item, silent)
				line.Unarchived, errArchive = s.unarchived(t, class, line.Chain)
				err = errors.Join(err, errArchive)
			}
			out = append(out, line)
		}
		return errors.Join(errJudge, err)
	})
	return out, err
}

// find returns the part and the items that have a code, with the place of its item among them; -1 for none.
func find(t *store.Tx, l List, code string) (part int, all []Item, i int, err error) {
	for part = range l.Parts {
		if all, err = getBlocks(t, l, part, 0, math.MaxInt); err != nil {
			break
		}
		if i = slices.IndexFunc(all, func(x Item) bool { return x.Code == code && x.waits() }); i >= 0 {
			return part, all, i, nil
		}
	}
	return 0, nil, -1, err
}

// listWith is the open list on which a dossier waits, zero for none.
func listWith(t *store.Tx, r store.Row) (List, error) {
	open, err := openLists(t)
	for _, l := range open {
		if _, _, i, err := find(t, l, itemOf(r).Code); err != nil || i >= 0 && l.Open() {
			return l, err
		}
	}
	return List{}, err
}

// TakeOut takes a dossier off a list. Approvals stand, for the list only gets shorter. The dossier can be listed
// again: an [Order] keeps it for longer.
func (s *Service) TakeOut(ctx context.Context, a directory.Account, number, typed, why string) error {
	if err := require(s.MayKeep(a)); err != nil {
		return err
	}
	if faults := checkText("reason", &why); faults != nil {
		return faults
	}
	code := cleanCode(typed)
	return s.changeList(ctx, number, func(t *store.Tx, l *List) error {
		part, all, i, err := find(t, *l, code)
		switch {
		case err != nil:
			return err
		case !l.Open():
			return errClosed()
		case i < 0:
			return form.Wrong("code", "records.fault.not_listed")
		}
		all[i].Kept, all[i].By, all[i].Why = TakenOut, a.Name, why
		l.Parts[part].Out++
		first := i / blockSize * blockSize
		return putBlocks(t, number, part, i/blockSize, all[first:min(len(all), first+blockSize)])
	})
}
