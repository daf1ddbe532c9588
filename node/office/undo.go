package office

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Undo takes back a step that was finished in error: k is [action.StepUndone] or [action.DecisionUndone].
func (rs *Results) Undo(
	ctx context.Context, actor directory.Account, k action.Kind, chain digest.Digest, step, reason, token string,
) error {
	decide := func(h ledger.Held, a dossier.Act) (dossier.Event, error) {
		return dossier.Undo(k, h.State, h.Plan, a, step, env.Visible(reason))
	}
	return rs.Acts.perform(ctx, actor, k, chain, token, decide)
}
