package delivery

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// AwaitsPaper tells whether the original of a result that waits is still on its way to this desk.
func (i Item) AwaitsPaper() bool {
	return i.Waits() && !i.HasPaper && slices.ContainsFunc(i.Offer.Results, dossier.Attachment.OnPaper)
}

// arrived tells the root office that a desk has the original of its result.
type arrived struct {
	Chain   digest.Digest `cbor:"1,keyasint"`
	Result  digest.Digest `cbor:"2,keyasint"` // as in [Handed]
	Desk    string        `cbor:"3,keyasint"`
	Officer string        `cbor:"4,keyasint"`
}

// ConfirmArrival records that the original of a result on the shelf is here, and tells the root office. It does
// nothing where no original is awaited.
func (sh *Shelf) ConfirmArrival(ctx context.Context, a directory.Account, chain digest.Digest) error {
	i, err := sh.Item(ctx, a, chain)
	if err != nil || !i.AwaitsPaper() {
		return err
	}

	m := arrived{Chain: chain, Result: i.Offer.result(), Desk: string(sh.Code), Officer: a.Name}
	c := ledger.Change{Extra: func(t *store.Tx) error {
		now, _, err := items.Get(t, chain.String())
		if err != nil {
			return err
		}
		if now.Offer.result() != m.Result {
			return label.Refusal(RuleDelivery, "delivery.changed")
		}
		now.HasPaper = true
		return now.put(t)
	}}
	if err := sh.Post.Send(ctx, &c, i.Root, arrivedTopic, ledger.ForRoot(chain, m)); err != nil {
		return fmt.Errorf("tell office %s of an original: %w", i.Root, err)
	}
	_, err = sh.Post.Commit(ctx, c)
	return err
}

// takeArrived records that another desk has the original. It changes nothing if the applicant has chosen another desk
// since, or the result is another.
func (rs *Returns) takeArrived(ctx context.Context, from string, m arrived) (c ledger.Change, _ error) {
	tree, err := rs.Ledger.ReadTree("delivery", m.Chain)
	if err != nil {
		return c, fmt.Errorf("the dossier may still be on its way here: %w", err)
	}

	root := tree.Root
	if !root.Ended() && !root.Holds(string(rs.Code)) {
		err = rs.passOn(ctx, &c, tree, arrivedTopic, m)
		return c, err
	}

	offer, _ := offerOf(tree)
	speaksForDesk := from == m.Desk || slices.Contains(root.Former, from)
	if !speaksForDesk || m.Desk != rs.deskOf(root) || offer.result() != m.Result {
		return c, nil
	}

	event, err := dossier.NoteArrival(root, tree.Plan, rs.System(), m.Officer)
	if _, needless := errors.AsType[*dossier.Rule](err); needless {
		return c, nil
	}
	if err != nil {
		return c, err
	}

	batch := &ledger.Batch{Chain: tree.Chain, State: root, Root: root, Plan: tree.Plan}
	err = rs.Acts.Add(ctx, batch, event)
	return batch.Change, err
}
