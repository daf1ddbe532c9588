package textlayer

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// struckCursor names the row that tells how far [Service.dropStruck] has come in the feed.
const struckCursor = "struck"

// dropStruck removes the text of the scans that were struck out lately. It goes ahead of the reading, which may be
// days behind or lack its recogniser. Where no page was ever read, it writes nothing.
func (s *Service) dropStruck(ctx context.Context) (more bool, err error) {
	var entries []store.FeedEntry
	var roots []digest.Digest
	err = s.Store.View(func(t *store.Tx) (err error) {
		read, begun, _ := cursors.Get(t, "")
		if !begun { // or damaged: the reading begins again, and drops them too
			return nil
		}
		at, _, _ := cursors.Get(t, struckCursor)
		entries, err = t.Feed().After(max(at.Feed, read.Feed, s.passed), batch)
		for _, e := range entries {
			root := t.Feed().RootOf(e.Chain)
			if _, hasText, _ := dossiers.Get(t, root.String()); hasText && !slices.Contains(roots, root) {
				roots = append(roots, root)
			}
		}
		return err
	})
	if err != nil || len(entries) == 0 {
		return false, err
	}
	at := cursor{Feed: entries[len(entries)-1].Position.Number}
	if len(roots) == 0 && len(entries) < batch {
		s.passed = at.Feed
		return false, nil
	}
	for _, root := range roots {
		if state, text, ok := s.load(root); ok {
			if err := s.dropLost(ctx, root, &text, state.Papers()); err != nil {
				return false, err
			}
		}
	}
	err = lifecycle.Put(ctx, s.Store, cursors, struckCursor, at)
	return len(entries) == batch, err
}
