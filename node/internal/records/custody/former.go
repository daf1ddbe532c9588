package custody

import (
	"context"
	"fmt"

	"motcua/crypto/digest"
	"motcua/node/peer"
)

// After an undone merger the directory does not say which dossiers were handed over, and no event records that of an
// ended one. So the reopened office is asked before its former successor is believed.

// ClaimsTopic asks an office which of some chains it keeps.
const ClaimsTopic = "records/claims"

// ConfirmHanded fails if sender is a former successor of an office that keeps the chain itself, or does not answer.
// The error is no final refusal: an office that has lost data claims what it has handed over, for a while.
func ConfirmHanded(ctx context.Context, k *peer.Asker, sender, office string, chain digest.Digest) error {
	if office == string(k.Code) || !k.Routes.IsFormerSuccessor(sender, office) {
		return nil
	}

	kept, err := peer.Call[[]digest.Digest](ctx, k, office, ClaimsTopic, []digest.Digest{chain})
	if err != nil {
		return fmt.Errorf("ask office %s whether it has handed chain %s over: %w", office, chain.Short(), err)
	}
	if len(kept) > 0 {
		return fmt.Errorf("office %s has not handed chain %s to %s", office, chain.Short(), sender)
	}
	return nil
}
