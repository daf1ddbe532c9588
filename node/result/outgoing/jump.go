package outgoing

import (
	"context"
	"strconv"
	"strings"

	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/numbering"
)

// Jump warns that a typed number moves its series far ahead.
const Jump warning.Kind = "number_jump"

// minJump is more numbers than proposals usually hold beside each other.
const minJump = 10

// checkJump looks at the number that a proposal holds.
func (r *Register) checkJump(_ context.Context, s warning.Subject) (found warning.List, err error) {
	if s.Dossier == nil {
		return nil, nil
	}
	err = r.Store.View(func(t *store.Tx) error {
		name, held, err := holds.Get(t, s.Dossier.Chain.String())
		if err != nil || !held {
			return err
		}
		holder, err := holderOf(t, name)
		if err != nil || holder.Chain != s.Dossier.Chain {
			return err
		}
		series, typed := heldIn(name)
		found, err = jump(t, series, typed)
		return err
	})
	return found, err
}

// JumpOf looks at a typed number that no proposal holds.
func (r *Register) JumpOf(typed, title string) (found warning.List, err error) {
	err = r.Store.View(func(t *store.Tx) error {
		s, err := r.settings(t)
		if err != nil {
			return err
		}
		p := PlaceOf(typed, title, s.Office)
		found, err = jump(t, numbering.SeriesOn(r.Today(), p.Kind), p.Number)
		return err
	})
	return found, err
}

// jump lets the first number of a series be any, unless the register has kept that series in the year before.
func jump(t *store.Tx, s numbering.Series, typed uint32) (warning.List, error) {
	next, err := nextIn(t, s)
	if err != nil || typed < next+minJump {
		return nil, err
	}
	if next <= 1 {
		before, err := nextIn(t, numbering.Series{Year: s.Year - 1, Kind: s.Kind})
		if err != nil || before <= 1 {
			return nil, err
		}
	}
	return warning.List{warning.New(Jump, Digits(typed)+"/"+s.Kind)}, err
}

// heldIn reads what holdName has written.
func heldIn(name string) (numbering.Series, uint32) {
	parts := strings.Split(name, "/")
	year, _ := strconv.Atoi(parts[0])
	number, _ := strconv.ParseUint(parts[2], 10, 32)
	return numbering.Series{Year: year, Kind: parts[1]}, uint32(number)
}
