// Package warnings lists the warnings of a dossier, and records which of them an official was shown.
//
// A page gets the list from [Of]. Its handler tells [Showing] what the form says was shown. The action calls [Follow],
// which computes the list again and adds a [Record] to the action's commit.
//
// A record is no event of the chain. It stays in the office, so neither applicants nor other nodes read it. The facts
// of a warning come from its own dossier alone, and its source is not stored. So nothing of another dossier outlives
// that one's destruction.
package warnings

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
)

// Of lists the warnings of a stored dossier, request or submission. The caller has checked that the actor may see it.
func Of(ctx context.Context, l *ledger.Ledger, actor directory.Account, chain digest.Digest) warning.List {
	h, err := load(l, chain)
	if err != nil {
		l.Log.Warn("warnings not checked", "chain", chain.Short(), "err", err)
		return warning.List{warning.New(warning.Unchecked)}
	}
	return OfHeld(ctx, l, actor, h)
}

// OfHeld is [Of] for a chain that is loaded.
func OfHeld(ctx context.Context, l *ledger.Ledger, actor directory.Account, h ledger.Held) warning.List {
	if h.Plan.Procedure.Code == "" { // it is not accepted
		h.Plan.Procedure, _ = l.Catalogue.Procedure(h.Root.Procedure, h.Root.ProcVersion)
	}
	s := warning.Subject{Actor: actor, Dossier: &h.State, Plan: &h.Plan, Root: &h.Root, Events: h.Chain}
	for _, p := range party.Of(h.Root.Submission) {
		if p.Acts {
			s.Parties = append(s.Parties, warning.Party{Name: p.Name, Identity: p.Identity})
		}
	}
	return l.Warnings.About(ctx, s)
}

// OfSubmission is [Of] for what a counter is about to receive.
func OfSubmission(ctx context.Context, l *ledger.Ledger, actor directory.Account, s dossier.Submission) warning.List {
	state := submitted(digest.Digest{}, s)
	return OfHeld(ctx, l, actor, ledger.Held{State: state, Root: state})
}

func submitted(chain digest.Digest, s dossier.Submission) dossier.State {
	return dossier.State{
		Chain: chain, Status: dossier.StatusSubmitted, Procedure: s.Procedure, ProcVersion: s.ProcVersion, Submission: s,
	}
}

// load also reads what has no event yet: a submission, and a request that nobody has taken in hand.
func load(l *ledger.Ledger, chain digest.Digest) (h ledger.Held, _ error) {
	begun, err := l.HasChain(chain)
	if err != nil {
		return h, err
	}
	if begun {
		h, err = l.Load("warn", chain)
		if h.Root.Length > 0 && h.Root.Code == "" { // what is refused may have no plan
			return h, nil
		}
		return h, err
	}
	err = l.Store.View(func(t *store.Tx) error {
		row, err := t.Rows().Get(chain)
		if err != nil {
			return err
		}
		if row.Kind == store.RowChild {
			_, h.Root, err = ledger.ReadChain(t, row.Parent)
			h.State = dossier.State{Chain: chain, IsChild: true, Root: row.Parent, Status: dossier.StatusRequested}
			return err
		}
		s, err := ledger.SubmissionOf(t, chain)
		h.State = submitted(chain, s)
		h.Root = h.State
		return err
	})
	return h, err
}
