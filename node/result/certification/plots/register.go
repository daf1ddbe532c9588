package plots

import (
	"bytes"
	"crypto/rand"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/codelist"
	"motcua/node/base/sorting"
	"motcua/node/casework/reuse"
	"motcua/node/dossier/form"
	"motcua/node/dossier/land"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/node/store/peer/pointerset"
	"motcua/replication/ratelimit"
)

// Register notes transactions and stop notices, and finds those of all offices. It is safe for concurrent use.
type Register struct {
	*pointerset.Exchange
	Rights *account.Rights

	looks ratelimit.Limiter
}

// NewRegister returns the register of an office. Offices lists those that are open and have a node.
func NewRegister(
	here *env.Env, asker *peer.Asker, r *account.Rights, offices func() []directory.OfficeCode,
) *Register {
	x := &pointerset.Exchange{Env: here, Asker: asker, Index: index, Topic: "plots", Offices: offices}
	return &Register{Exchange: x, Rights: r}
}

// Mention is a certified transaction that names plots.
type Mention struct {
	// ID is the caller's name for it, unique in this office. It stays here.
	ID string
	// Number, Day and Kind go to all offices, so they must not name a person.
	Number string // in the book, as it is printed
	Day    directory.Date
	Kind   directory.Text
	Plots  []land.Plot
}

// mentioned has the name of each mention's pointer, by the mention's ID.
const mentioned store.Book[string] = "plots/mentions"

// Note records a mention in the caller's transaction. It replaces an earlier one of the same ID, and a repeat changes
// nothing. The error for a wrong plot is [form.Problems].
func (r *Register) Note(t *store.Tx, m Mention) error {
	if len(m.Plots) == 0 {
		return r.Withdraw(t, m.ID)
	}
	p, err := r.pointerTo(t, Act{Number: m.Number, Day: m.Day, Kind: m.Kind}, m.Plots)
	if err != nil {
		return err
	}
	name, noted, err := mentioned.Get(t, m.ID)
	if err != nil {
		return err
	}
	if noted {
		old, err := actAt(t, name)
		if err != nil || *old.Act == *p.Act && slices.Equal(old.Tags, p.Tags) {
			return err
		}
	}
	return errors.Join(r.Withdraw(t, m.ID), r.add(t, p), mentioned.Put(t, m.ID, pointerset.Name(p)))
}

// Withdraw ends the warning of a mention that was struck out or cancelled. It does nothing for an unknown ID.
func (r *Register) Withdraw(t *store.Tx, id string) error {
	name, noted, err := mentioned.Get(t, id)
	if err != nil || !noted {
		return err
	}
	return errors.Join(r.end(t.Inherited(""), name), mentioned.Delete(t, id))
}

func (r *Register) communes() *codelist.List {
	list, _ := r.Routes.SharedLists().Named(codelist.Communes)
	return list
}

// pointerTo makes the pointer to an act on some plots.
func (r *Register) pointerTo(t *store.Tx, act Act, on []land.Plot) (pointer, error) {
	p := pointer{Office: r.Code, At: r.Now().UnixMilli(), Act: &act, Nonce: rand.Text()}
	if err := land.ValidateAll(on); err != nil {
		return p, err
	}
	key, err := r.ownKey(t)
	if err != nil {
		return p, err
	}
	p.Tags = append(p.Tags, key.Tag(placedTerm))
	for _, plot := range on {
		plot = plot.Clean()
		for _, term := range notedTerms(plot, scopesOf(r.communes(), plot.Commune)) {
			p.Tags = append(p.Tags, key.Tag(term.text))
		}
	}
	sorting.SortFunc(p.Tags, func(a, b directory.Tag) int { return bytes.Compare(a[:], b[:]) })
	if p.Tags = slices.Compact(p.Tags); len(p.Tags) > maxTags {
		return p, form.Wrong("", "plots.fault.vague")
	}
	return p, pointerset.Verify(r.Env, p)
}

// ownKey is the key of this office's tags. An office that has lost its data makes another, and both stay in use.
func (r *Register) ownKey(t *store.Tx) (key reuse.Secret, _ error) {
	own, err := keys.List(t, string(r.Code)+"/", 1)
	if err != nil {
		return key, err
	}
	if len(own) > 0 {
		return own[0], nil
	}
	rand.Read(key[:])
	return key, r.add(t, pointer{Office: r.Code, At: r.Now().UnixMilli(), Key: &key})
}

// end adds the pointer that ends another.
func (r *Register) end(t *store.Tx, name string) error {
	head, err := pointerset.NewEnd(r.Env, name)
	if err != nil {
		return err
	}
	return r.add(t, pointer{Head: head})
}

// add keeps a pointer of this office.
func (r *Register) add(t *store.Tx, p pointer) error {
	if err := r.Add(t, p); err != nil {
		return err
	}
	return depositStop(t, p)
}
