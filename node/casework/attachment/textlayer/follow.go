package textlayer

import (
	"context"
	"errors"
	"image"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/base/workpool"
	"motcua/node/casework/attachment"
	"motcua/node/document/ocr"
	"motcua/node/document/scan"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// cursor is how far the job has come: in the feed, and among the chains that were there before it first ran.
type cursor struct {
	Feed      uint64        `cbor:"1,keyasint"`
	Old       digest.Digest `cbor:"2,keyasint,omitzero"`
	OldIsDone bool          `cbor:"3,keyasint,omitempty"`
}

// batch is how many events or chains one step looks at.
const batch = 100

// followDossiers brings the text layers of some dossiers up to date, until it has read one page. A crash before the
// cursor is stored repeats only the look at those dossiers.
func (s *Service) followDossiers(ctx context.Context) (more bool, err error) {
	var at cursor
	var chains []digest.Digest
	var after []cursor // each chain
	err = s.Store.View(func(t *store.Tx) (err error) { at, chains, after, err = nextChains(t); return err })
	if err != nil || after == nil {
		return false, err
	}
	seen := map[digest.Digest]bool{}
	for i, chain := range chains {
		var root digest.Digest // is looked up only here, for most steps end at the first dossier
		if err := s.Store.View(func(t *store.Tx) error { root = t.Feed().RootOf(chain); return nil }); err != nil {
			return false, err
		}
		if !seen[root] {
			if read, err := s.advance(ctx, root); err != nil {
				return false, err
			} else if read {
				after = append(after[:i], at)
				break
			}
		}
		seen[root], at = true, after[i]
	}
	return true, lifecycle.Put(ctx, s.Store, cursors, "", after[len(after)-1])
}

// nextChains returns the cursor, the chains that are next, and the cursor behind each. If only the cursor is to move,
// there is one behind no chain.
func nextChains(t *store.Tx) (at cursor, chains []digest.Digest, after []cursor, err error) {
	at, begun, err := cursors.Get(t, "")
	if err != nil || !begun {
		last, errLast := t.Feed().Last()
		return at, nil, []cursor{{Feed: last.Number}}, errLast // a damaged cursor begins again
	}
	entries, err := t.Feed().After(at.Feed, batch)
	for _, e := range entries {
		chains = append(chains, e.Chain)
		after = append(after, cursor{e.Position.Number, at.Old, at.OldIsDone})
	}
	if err != nil || len(entries) > 0 || at.OldIsDone {
		return at, chains, after, err
	}
	chains, err = t.Feed().Chains(at.Old, batch)
	for _, chain := range chains {
		after = append(after, cursor{Feed: at.Feed, Old: chain})
	}
	if len(chains) == 0 {
		after = []cursor{{Feed: at.Feed, OldIsDone: true}}
	}
	return at, chains, after, err
}

// advance removes the text of papers that a dossier has lost, and reads its next page. It tells whether there was one.
func (s *Service) advance(ctx context.Context, root digest.Digest) (read bool, err error) {
	state, text, ok := s.load(root)
	if !ok { // the next dossier must not wait
		return false, nil
	}
	all := state.Papers()
	if err := s.dropLost(ctx, root, &text, all); err != nil {
		return false, err
	}
	for _, a := range all {
		if !slices.Contains([]string{blob.PDF, blob.JPEG, blob.PNG}, a.MediaType) {
			continue
		}
		text.Since = max(state.Submission.At, 0)
		if read, err := s.readNext(ctx, root, text, a); read || err != nil {
			return read, err
		}
	}
	return false, nil
}

// load returns a dossier and its text; false if the office has no part in it, or it is destroyed or damaged.
func (s *Service) load(root digest.Digest) (state dossier.State, text dossierText, ok bool) {
	err := s.Store.View(func(t *store.Tx) (err error) {
		if state, err = s.stateOf(t, root); err == nil {
			text, _, _ = dossiers.Get(t, root.String()) // a damaged row is made again
		}
		return err
	})
	return state, text, err == nil
}

func (s *Service) stateOf(t *store.Tx, root digest.Digest) (state dossier.State, err error) {
	row, err := t.Rows().Get(root)
	if err == nil {
		err = s.Ledger.RequirePart(t, row)
	}
	if err != nil {
		return state, err
	}
	if _, state, err = ledger.ReadChain(t, root); errors.Is(err, store.ErrNotFound) {
		return ledger.BeforeChain(t, root)
	}
	return state, err
}

// dropLost removes the text of the files that are not among a dossier's papers.
func (s *Service) dropLost(
	ctx context.Context, root digest.Digest, text *dossierText, all []dossier.Attachment,
) error {
	isGone := func(f File) bool {
		return !slices.ContainsFunc(all, func(a dossier.Attachment) bool { return a.Blob == f.Blob })
	}
	before := text.Files
	if text.Files = slices.DeleteFunc(slices.Clone(before), isGone); len(text.Files) == len(before) {
		return nil
	}
	shards, err := s.shardsOf(root, *text, nil)
	if err != nil {
		return err
	}
	return s.save(ctx, root, *text, shards, func(t *store.Tx) (err error) {
		for _, f := range before {
			for page := 0; page < len(f.Pages) && isGone(f); page++ {
				name := pageName(root, f.Blob, page)
				err = errors.Join(err, words.Delete(t, name), pieces.Delete(t, name))
			}
		}
		return err
	})
}

// readNext reads and stores the next page of a paper. A file that is not here waits for the dossier's next event.
func (s *Service) readNext(
	ctx context.Context, root digest.Digest, text dossierText, a dossier.Attachment,
) (read bool, err error) {
	room := MaxPages
	for _, f := range text.Files {
		room -= len(f.Pages)
	}
	at := slices.IndexFunc(text.Files, func(f File) bool { return f.Blob == a.Blob })
	if at < 0 {
		at = len(text.Files)
		text.Files = append(text.Files, File{Blob: a.Blob, Name: env.FileName(a.Name, a.MediaType)})
	}
	f := &text.Files[at]
	if f.Done || room <= 0 {
		return false, nil
	}
	picture, pages, err := s.decode(ctx, a, len(f.Pages))
	if isLost(err) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	r, err := s.read(ctx, picture)
	if err != nil {
		return false, err
	}
	name := pageName(root, a.Blob, len(f.Pages))
	var shards [][]byte
	if f.Done = len(f.Pages)+1 >= pages || room == 1; f.Done {
		if shards, err = s.shardsOf(root, text, tokensOf(r.Page, r.Summary)); err != nil {
			return false, err
		}
	}
	f.Pages = append(f.Pages, r.Summary)
	return true, s.save(ctx, root, text, shards, func(t *store.Tx) error {
		if len(r.Page.Words) == 0 {
			return nil
		}
		return errors.Join(words.Put(t, name, r.Page), pieces.Put(t, name, r.Pieces))
	})
}

// isLost tells of an error of decoding that it is the file's own, and that trying again soon would not help.
func isLost(err error) bool {
	return err != nil && !errors.Is(err, workpool.ErrBusy) && !errors.Is(err, context.Canceled)
}

// decode returns a page, nil for one that is no picture, and the number of the file's pages.
func (s *Service) decode(ctx context.Context, a dossier.Attachment, page int) (m *image.RGBA, pages int, err error) {
	open := func() (io.ReadCloser, error) { return s.Blobs.Open(ctx, a.Blob, a.Key) }
	err = s.Blobs.Heavy.Read(ctx, min(a.Size, attachment.MaxFile), open, func(t *workpool.Turn, b []byte) error {
		doc, err := (&scan.Budget{Pixels: scan.MaxPixels, Meter: t}).Open(b)
		if err == nil {
			if pages = doc.Pages(); page < pages {
				m, _ = doc.Beneath(page, 0, ocr.Side)
			}
		}
		return nil
	})
	return m, pages, err
}

// save stores the list of a dossier's papers, its rows of the index unless those are nil, and what else is to be done.
// It stores nothing of a dossier that was destroyed meanwhile.
func (s *Service) save(
	ctx context.Context, root digest.Digest, text dossierText, shards [][]byte, also func(*store.Tx) error,
) error {
	return s.Store.Update(ctx, func(t *store.Tx) error {
		if row, err := t.Rows().Get(root); err != nil || row.Grave != nil {
			return nil
		}
		err := errors.Join(dossiers.Put(t, root.String(), text), also(t))
		for shard, hashes := range shards {
			if name := indexName(shard, text.Since, root); len(hashes) > 0 {
				err = errors.Join(err, index.Put(t, name, hashes))
			} else if _, has, _ := index.Get(t, name); has {
				err = errors.Join(err, index.Delete(t, name))
			}
		}
		return err
	})
}
