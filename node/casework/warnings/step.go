package warnings

import (
	"context"

	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/store/ledger"
)

// RequireStep refuses an action whose form was made for another step than the one at hand. Otherwise an officer who is
// slower than a colleague would finish the following step unseen.
func RequireStep(ctx context.Context, h ledger.Held) error {
	s, _ := ctx.Value(showingKey{}).(showing)
	if s.Step == "" || h.State.Ended() {
		return nil
	}

	i, left := h.Plan.Next(h.State)
	if !left || h.Plan.Procedure.Route[i].ID == s.Step {
		return nil
	}

	return label.Refusal(dossier.RuleKind, "fault.other_step")
}
