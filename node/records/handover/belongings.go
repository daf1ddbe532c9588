package handover

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Rooms keep things beside a chain that are no events: notes, drafts, orders. These leave in the commit that hands the
// chain over, but as a message of their own, so that a successor of release 0.1 still takes the chain.

// BelongingsTopic is that of the message.
const BelongingsTopic = "handover/belongings"

// Belonging is one kind of them.
type Belonging struct {
	pack func(*store.Tx, store.Row) (cbor.Raw, []dossier.Attachment, error)
	take func(*store.Tx, digest.Digest, cbor.Raw) error
}

// kinds returns the kinds of belongings by their names: those that the tables declare, and further ones.
func kinds(tables *lifecycle.Registry, further map[string]Belonging) map[string]Belonging {
	all := map[string]Belonging{}
	for _, table := range tables.All() {
		if m := table.Merger; m.Kind == lifecycle.MergerJoined {
			all[m.Name] = Belonging{m.Pack, m.Take}
		}
	}
	maps.Copy(all, further)
	return all
}

// Belongings is the body of the message.
type Belongings struct {
	Chain digest.Digest        `cbor:"1,keyasint"`
	Parts map[string]cbor.Raw  `cbor:"2,keyasint"` // by the names of their kinds
	Files []dossier.Attachment `cbor:"3,keyasint,omitempty"`
}

// early are belongings that have come before their chain, by chain.
const early store.Book[Belongings] = "handover/early"

// sendBelongings adds those of a row to a change, if it has any. Each of the [addedKinds] gets its own message.
func (g *Giver) sendBelongings(ctx context.Context, c *ledger.Change, to string, row store.Row) error {
	together := kinds(g.LifeCycles, g.Belongings)
	for name := range addedKinds(g.LifeCycles) {
		alone := map[string]Belonging{name: together[name]}
		delete(together, name)
		if row.Chain.IsZero() {
			continue
		}
		if err := g.sendKinds(ctx, c, to, row, alone); err != nil {
			return err
		}
	}
	return g.sendKinds(ctx, c, to, row, together)
}

func (g *Giver) sendKinds(
	ctx context.Context, c *ledger.Change, to string, row store.Row, some map[string]Belonging,
) error {
	b := Belongings{Chain: row.Chain, Parts: map[string]cbor.Raw{}}
	err := g.Store.View(func(t *store.Tx) error {
		for name, kind := range some {
			raw, files, err := kind.pack(t, row)
			if err != nil {
				return fmt.Errorf("hand over %s: %w", name, err)
			}
			if raw != nil {
				b.Parts[name], b.Files = raw, append(b.Files, files...)
			}
		}
		return nil
	})
	if err != nil || len(b.Parts) == 0 {
		return err
	}
	return g.Post.Send(ctx, c, to, BelongingsTopic, b, b.Files...)
}

// giveCommon sends a successor what belongs to the office as a whole, once for each closing.
func (r round) giveCommon(ctx context.Context, to directory.OfficeCode) error {
	c := ledger.Change{Token: closingToken(r.Env, r.Code, "belongings-to", string(to)), Answer: "sent"}
	_, err := r.Ledger.OnlyOnce(c.Token, func() (string, error) {
		if _, err := r.closingFor(ctx, to); err != nil {
			return "", err
		}
		if err := r.sendBelongings(ctx, &c, string(to), store.Row{}); err != nil {
			return "", err
		}
		return r.Post.Commit(ctx, c)
	})
	return err
}

// TakeBelongings is the [ledger.Reader] of BelongingsTopic.
func (tk *Taker) TakeBelongings(_ context.Context, from string, b Belongings) (ledger.Change, error) {
	for name := range b.Parts {
		if _, known := kinds(tk.LifeCycles, tk.Belongings)[name]; !known {
			return ledger.Change{}, fmt.Errorf("belongings of the kind %.40q: %w", name, cbor.ErrNewer)
		}
	}
	var token strings.Builder
	token.WriteString(closingToken(tk.Env, directory.OfficeCode(from), "belongings", from+"/"+b.Chain.String()))
	for name := range addedKinds(tk.LifeCycles) {
		if len(b.Parts) == 1 && b.Parts[name] != nil {
			token.WriteString("/" + name)
		}
	}
	return ledger.Change{Chain: b.Chain, Files: b.Files, Extra: func(t *store.Tx) error {
		if _, came, err := t.Once(token.String()); err != nil || came {
			return err
		}
		row, err := t.Rows().Get(b.Chain)
		if b.Chain.IsZero() || err == nil && row.Own() {
			return cmp.Or(t.SetOnce(token.String(), ""), tk.unpack(t, b))
		}
		return cmp.Or(ledger.UnlessNotFound(err), t.SetOnce(token.String(), ""), keepEarly(t, b))
	}}, tk.takesOverFrom(from)
}

// keepEarly adds belongings to those that wait for the same chain.
func keepEarly(t *store.Tx, b Belongings) error {
	before, _, err := early.Get(t, b.Chain.String())
	if err != nil {
		return err
	}
	all := Belongings{Chain: b.Chain, Parts: map[string]cbor.Raw{}, Files: append(before.Files, b.Files...)}
	maps.Copy(all.Parts, before.Parts)
	maps.Copy(all.Parts, b.Parts)
	return early.Put(t, b.Chain.String(), all)
}

// unpackEarly follows the taking of a chain.
func (tk *Taker) unpackEarly(t *store.Tx, chain digest.Digest) error {
	b, came, err := early.Get(t, chain.String())
	if !came {
		return err
	}
	return cmp.Or(tk.unpack(t, b), early.Delete(t, chain.String()))
}

func (tk *Taker) unpack(t *store.Tx, b Belongings) (err error) {
	for _, name := range sorting.Keys(b.Parts) {
		err = cmp.Or(err, kinds(tk.LifeCycles, tk.Belongings)[name].take(t, b.Chain, b.Parts[name]))
	}
	return err
}
