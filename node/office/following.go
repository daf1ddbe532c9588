package office

import (
	"context"
	"fmt"
	"slices"

	"motcua/node/casework/attachment"
	"motcua/node/casework/correction/replacement"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/result/handsign"
	"motcua/node/result/registry"
	"motcua/node/store/ledger"
)

// following signs an event and returns all that follows from it: rows, tracks, notices and parcels.
func (ac *Acts) following(ctx context.Context, held ledger.Held, event dossier.Event) (ledger.Change, error) {

	event, err := attachment.MarkForHandSigning(ctx, ac.Signatures, &held.State, event)
	if err != nil {
		return ledger.Change{}, err
	}

	if event.PaperAt, err = ac.paperAt(&held, event); err != nil {
		return ledger.Change{}, fmt.Errorf("find the originals of chain %s: %w", held.State.Chain.Short(), err)
	}

	signed, next, err := ac.Ledger.Sign(held.State, event)
	if err != nil {
		return ledger.Change{}, err
	}
	recordWarnings, err := warnings.FollowEvent(ctx, ac.Ledger, event.Kind, next)
	if err != nil {
		return ledger.Change{}, err
	}

	chain := append(slices.Clip(held.Chain), signed)
	change := ledger.Change{Chain: next.Chain, Events: append(slices.Clip(held.Begun), signed), State: &next}
	if len(held.Begun) == 0 {
		change.Expect = held.State.Head
	}

	if next.IsChild {
		err = ac.followChild(ctx, &change, held, next, chain)
	} else {
		err = ac.followRoot(ctx, &change, held, next, chain)
	}
	if err != nil {
		return change, err
	}
	change.Also(recordWarnings)

	if err := ac.Post.followTakeBack(ctx, &change, next, event); err != nil {
		return change, err
	}
	if err := ac.Post.followLateOpinion(ctx, &change, chain, held.Brought); err != nil {
		return change, err
	}
	if next.Keeper != "" {
		if err := ac.Post.followKept(ctx, &change, next, chain, held.Brought); err != nil {
			return change, err
		}
	}
	return change, nil
}

// followRoot adds row, track, notices and parcels of a root chain that has grown.
func (ac *Acts) followRoot(
	ctx context.Context, change *ledger.Change, held ledger.Held, next dossier.State, chain []dossier.Signed,
) error {
	before, plan := held.State, held.Plan

	ac.Ledger.Lists(change)
	registry.Follow(change, before, next, plan)
	handsign.Follow(change, &before, &next, chain[len(chain)-1].Event)

	change.Also(ac.contacts.Remember(next))
	if !replacement.NotesOnlySignature(chain, held.Brought) { // else the applicant has heard of that result
		change.Notices = ac.Notifier.Notices(before, next, plan, chain[len(chain)-1].Event)
	}

	if err := ac.Post.followScan(ctx, change, next, chain); err != nil {
		return err
	}
	if err := ac.Post.followRequest(ctx, change, next, chain, held.Brought); err != nil {
		return err
	}

	parcels, err := ac.Post.statusChange(ctx, before, next, plan, chain)
	change.Sends = append(change.Sends, parcels...)
	return err
}

// followChild adds row, request and report of a child chain that has grown.
func (ac *Acts) followChild(
	ctx context.Context, change *ledger.Change, held ledger.Held, next dossier.State, chain []dossier.Signed,
) error {
	_, root, err := ac.Ledger.ChainHere(next.Root)
	if err != nil {
		return err
	}
	_, asker, err := ac.Ledger.RequestHere(root, next.Chain)
	if err != nil {
		return err
	}
	if asker, err = ac.Ledger.WithKeeper(asker); err != nil {
		return fmt.Errorf("find who keeps the chain that asked: %w", err)
	}
	if root, err = ac.Ledger.WithKeeper(root); err != nil {
		return fmt.Errorf("find who keeps the dossier: %w", err)
	}

	ac.Ledger.Lists(change)
	registry.Follow(change, held.State, next, held.Plan)
	handsign.Follow(change, &held.State, &next, chain[len(chain)-1].Event)
	if err := ac.Post.followRequest(ctx, change, next, chain, held.Brought); err != nil {
		return err
	}

	if !held.Plan.HasNews(held.State, next, chain[len(chain)-1].Event.Kind) {
		return nil
	}
	held.State, held.Chain = next, chain
	return ac.tellAsker(ctx, change, held, asker, root)
}

// tellAsker adds the report of a child chain to the chain that asked for it.
func (ac *Acts) tellAsker(
	ctx context.Context, change *ledger.Change, child ledger.Held, asker, root dossier.State,
) error {
	here := string(ac.Code)
	if asker.Holds(here) || asker.Keeper == here {
		return ac.Arrivals.noteHere(ctx, change, child)
	}

	to := ac.Routes.AddresseeOf(asker, root)
	amendedAfterEnd := child.State.Ended() && child.State.Head != child.State.End
	if amendedAfterEnd && to == here {
		return nil // the asker's office has closed, and only a copy of its chain is left here
	}

	parcel, err := ac.Post.reportParcel(ctx, child, to)
	change.Sends = append(change.Sends, parcel)
	return err
}
