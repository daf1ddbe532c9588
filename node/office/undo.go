package office

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/ledger"
	"motcua/node/premises"
)

// Undo takes back a step that was finished in error: k is [act.StepUndone] or [act.DecisionUndone].
func (rs *Results) Undo(
	ctx context.Context, actor directory.Account, k act.Kind, chain digest.Digest, step, reason, token string,
) error {
	decide := func(h ledger.Held, a dossier.Act) (dossier.Event, error) {
		return dossier.Undo(k, h.State, h.Plan, a, step, premises.Visible(reason))
	}
	return rs.Acts.perform(ctx, actor, k, chain, token, decide)
}
