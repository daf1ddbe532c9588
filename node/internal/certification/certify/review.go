package certify

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/internal/casework/warning"
	"motcua/node/internal/certification/certbook"
	"motcua/node/store"
)

func recorded(list warning.List, shown []string) (out []certbook.Warning) {
	for _, w := range list {
		out = append(out, certbook.Warning{Kind: string(w.Kind), Facts: w.Facts, Shown: slices.Contains(shown, w.ID())})
	}
	return out
}

// Review comes before a signature. Decide gets the warnings of each entry that waits for the signer, and says which
// were shown and whether it is to be signed. Review records that, and returns the entries to sign.
func (b *Books) Review(
	ctx context.Context, signer directory.Account, refs []certbook.Ref,
	decide func(certbook.Ref, warning.List) (shown []string, sign bool),
) (out []certbook.Ref, _ error) {
	entries, err := b.waitingFor(signer, refs)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(entries, HasLand) {
		b.Plots.AskAll(ctx)
	}
	for _, e := range entries {
		list := b.WarningsOf(ctx, signer, e)
		shown, sign := decide(e.Ref, list)
		if !sign {
			continue
		}
		out = append(out, e.Ref)
		if len(list)+len(e.Warnings.Signer) == 0 {
			continue
		}
		// If no signature follows, the record is not shown, and the next attempt replaces it.
		err := b.update(ctx, func(t *store.Tx) error {
			e, err := find(t, e.Ref)
			if err != nil || !Waits(e) {
				return err
			}
			e.Warnings.Signer = recorded(list, shown)
			return putAdditions(t, e)
		})
		if err != nil {
			return nil, err
		}
	}
	return out, nil
}

func (b *Books) waitingFor(signer directory.Account, refs []certbook.Ref) (out []certbook.Entry, err error) {
	if len(refs) > MaxListed {
		return nil, refusal(RuleEntry, "certify.too_many", MaxListed)
	}
	maySign := b.MaySign(signer)
	err = b.read(func(t *store.Tx) error {
		for _, r := range refs {
			e, err := find(t, r)
			if err != nil {
				return err
			}
			if Waits(e) && (e.Signer.Account == signer.ID || e.Signer.Account == "" && maySign) {
				out = append(out, e)
			}
		}
		return nil
	})
	return out, err
}
