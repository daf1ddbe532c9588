package custody

import (
	"context"
	"fmt"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store/peer"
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

// CodeClaimTopic asks an office whether it keeps the dossier with a code.
const CodeClaimTopic = "records/claims-code"

// ConfirmDossier is [ConfirmHanded] for news that brings no events. Its sender could make the chain up, so the office
// that gave the code is asked about that too. One that does not know the question is only asked about the chain.
func ConfirmDossier(ctx context.Context, k *peer.Asker, sender, code string, chain digest.Digest) error {
	given, _ := dossier.ParseCode(code) // a submission's code names no office
	office := string(given.Office)
	if office == string(k.Code) || !k.Routes.IsFormerSuccessor(sender, office) {
		return nil
	}

	kept, err := peer.Call[bool](ctx, k, office, CodeClaimTopic, code)
	if err != nil {
		return fmt.Errorf("ask office %s whether it has handed dossier %s over: %w", office, code, err)
	}
	if kept {
		return fmt.Errorf("office %s has not handed dossier %s to %s", office, code, sender)
	}
	return ConfirmHanded(ctx, k, sender, office, chain)
}
