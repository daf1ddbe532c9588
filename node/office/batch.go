package office

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/apikey"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
)

// Batches does acts that may write several events on one chain. Actor, token and errors are as with [Acts].
type Batches struct{ Acts *Acts }

// Do loads a chain for an act, lets decide add events with [Batches.Add], and commits all of them or none.
func (bs Batches) Do(
	ctx context.Context, actor directory.Account, k action.Kind, chain digest.Digest, token string,
	decide func(*ledger.Batch, dossier.Act) error,
) error {
	ac, op := bs.Acts, action.Of(k).Name
	token = ledger.ActToken(op, token)
	_, err := ac.Ledger.OnlyOnce(token, func() (string, error) {
		h, err := ac.loadFor(actor, op, chain)
		if err != nil {
			return "", err
		}
		if err := ac.requireHead(actor, k, h); err != nil {
			return "", err
		}
		if err := ac.Post.proposals.RequireSigned(k, h); err != nil {
			return "", err
		}
		if action.Of(k).Form.OfStep {
			if err := warnings.RequireStep(ctx, h); err != nil {
				return "", err
			}
		}

		b, works := &ledger.Batch{Held: h}, account.WorksFor(k, h.Plan, h.State)
		a := ac.Rights.ActOn(actor, works...)
		wantsSignatory := k != action.StepDone && ac.replacesMemo(k, h)
		if wantsSignatory && actor.Kind != apikey.Kind { // a program's mandate is for decisions
			a = asSignatory(a)
		}

		if err := decide(b, a); err != nil {
			ac.Post.drop(b.Change.Sends)
			return "", ac.Rights.NameWhoMay(err, k, works...)
		}
		b.Change.Token, b.Change.Answer = token, "done"
		return ac.Post.Commit(ctx, b.Change)
	})
	return err
}

// Add is [Acts.Add].
func (bs Batches) Add(ctx context.Context, b *ledger.Batch, e dossier.Event) error {
	return bs.Acts.Add(ctx, b, e)
}

// Seal stores a file that an event is to name. A sweep removes it if none does.
func (bs Batches) Seal(ctx context.Context, u blob.Upload) (dossier.Attachment, error) {
	return sealUpload(ctx, bs.Acts.Blobs, u, "", MaxResult)
}
