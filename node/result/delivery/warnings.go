package delivery

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/warnings"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// warningsTopic asks a root office for the warnings of a chain. They change without an event, so no packet has them.
const warningsTopic = "delivery/warnings"

// tellWarnings answers only the desk that has the result.
func (rs *Returns) tellWarnings(ctx context.Context, from, name string) (warning.List, error) {
	var at placed
	chain, err := digest.Parse(name)
	if err == nil {
		at, err = lifecycle.Get(rs.Store, placements, chain.String())
	}
	if err != nil {
		return nil, err
	}
	if at.Desk != from {
		return nil, env.AsNotFound("tell warnings", store.ErrNotFound)
	}
	return warnings.Of(ctx, rs.Ledger, directory.Account{}, chain), nil
}

// WarningsOf lists what the root office knows against a result, and what this office knows of those who may collect
// it. Whole is false if the root office has not answered.
func (sh *Shelf) WarningsOf(ctx context.Context, a directory.Account, i Item) (_ warning.List, whole bool) {
	s := warning.Subject{Actor: a}
	for _, who := range i.Offer.Entitled {
		s.Parties = append(s.Parties, warning.Party{Name: who.Name, Identity: who.Identity})
	}
	own := sh.Warnings.About(ctx, s)
	told, err := peer.Glance[warning.List](ctx, sh.Returns.Asker, i.Root, warningsTopic, i.Chain.String())
	return append(own, told.Except(own.IDs())...), err == nil
}
