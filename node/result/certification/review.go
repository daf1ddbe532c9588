package certification

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/warning"
	"motcua/node/store"
)

func recorded(list warning.List, shown []string) (out []certentry.Warning) {
	for _, w := range list {
		out = append(out, certentry.Warning{Kind: string(w.Kind), Facts: w.Facts, Shown: slices.Contains(shown, w.ID())})
	}
	return out
}

// Review comes before a signature is made or confirmed. Decide gets the warnings of each entry that is
// [Books.Confirmable], and says which were shown and whether to go on. Review records that, and returns those entries.
func (b *Books) Review(
	ctx context.Context, actor directory.Account, refs []certentry.Ref,
	decide func(certentry.Ref, warning.List) (shown []string, sign bool),
) (out []certentry.Ref, _ error) {
	entries, err := b.toConfirm(actor, refs)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(entries, HasLand) {
		b.Plots.AskAll(ctx)
	}
	for _, e := range entries {
		list := b.WarningsOf(ctx, actor, e)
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
