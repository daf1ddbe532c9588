package centrecopy

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/replication"
)

// cursor is how far the centre has followed an office.
type cursor struct {
	Feed  store.Position `cbor:"1,keyasint"`
	Epoch digest.Digest  `cbor:"2,keyasint"`
	// Compare is the name of the next copy to compare in this epoch, "" when all are compared.
	Compare string `cbor:"3,keyasint,omitempty"`
	AsOf    int64  `cbor:"4,keyasint,omitempty"` // when all copies were last up to date, Unix milliseconds
	// Some limits the last comparison to the copies that may change.
	Some bool `cbor:"5,keyasint,omitempty"`
}

const accessesAtOnce = 16 // fit into a question

// serveUpdate updates some copies of the office that calls, and tells whether more are left. It goes on if a large
// file outlasts the call.
func (s *Service) serveUpdate(ctx context.Context, office string, _ bool) (more bool, err error) {
	if err := s.requireCentre(string(s.Code)); err != nil {
		return false, err
	}
	if _, busy := cache.LoadOrStore(&s.updating, office, true); busy {
		return false, directory.Errorf("copy", directory.Exhausted, "an update is under way")
	}
	defer cache.Delete(&s.updating, office)
	s.Reach.HeardFrom(replication.Name(office))

	var at cursor
	var unreported []overview.Look
	err = s.Store.View(func(t *store.Tx) (err error) {
		if at, _, err = cursors.Get(t, office); err == nil {
			unreported, err = accesses.List(t, office+"/", accessesAtOnce)
		}
		return ledger.UnlessDamaged(err)
	})
	if err != nil {
		return false, err
	}
	if len(unreported) > 0 { // the office was unreachable, so replies and payments may wait for it
		s.WakeCourier(replication.Name(office))
	}

	begun := s.Now().UnixMilli()
	news, err := peer.CallPatiently[changes](ctx, s.Asker, office, topicChanges, changesQuestion{at.Feed, unreported})
	if err != nil {
		return false, err
	}
	if err := s.follow(ctx, office, news, &at); err != nil {
		return false, err
	}
	more = news.More || at.Compare != "" || len(unreported) == accessesAtOnce
	if !more {
		at.AsOf = begun
	}

	// After a crash the same dossiers may be fetched again, and the same accesses reported.
	return more, store.UpdateUnsynced(ctx, s.Store, func(t *store.Tx) error {
		err := cursors.Put(t, office, at)
		for _, l := range unreported {
			err = errors.Join(err, accesses.Delete(t, accessName(office, l)))
		}
		return err
	})
}

// follow fetches the dossiers that have changed, compares some others, and advances the cursor.
func (s *Service) follow(ctx context.Context, office string, news changes, at *cursor) error {
	if news.Rewound || news.Epoch != at.Epoch {
		allInDoubt := news.Rewound || !bytes.HasPrefix(news.Epoch[:], at.Epoch[:epochOfAll])
		at.Some = !allInDoubt && (at.Some || at.Compare == "") // an unfinished comparison of all stays one
		at.Compare = office + "/"
	}
	start, chains := at.Compare, news.Chains
	*at = cursor{Feed: news.Through, Epoch: news.Epoch, AsOf: at.AsOf, Some: at.Some}

	err := s.Store.View(func(t *store.Tx) error {
		for _, chain := range news.Others {
			if _, held, _ := copies.Get(t, copyName(office, chain)); held {
				chains = append(chains, chain)
			}
		}
		if start == "" {
			return nil
		}

		compared := lifecycle.Book(copies)
		if at.Some {
			compared = lifecycle.Book(changing)
		}
		return compared.Each(t, start, func(row store.Stored) (bool, error) {
			chain, err := digest.Parse(strings.TrimPrefix(row.Name, office+"/"))
			if err != nil { // the next office's
				return false, nil
			}
			if len(chains) >= 2*chainsAtOnce {
				at.Compare = row.Name
				return false, nil
			}
			chains = append(chains, chain)
			return true, nil
		})
	})

	for _, chain := range chains {
		if err := s.fetch(ctx, office, chain); err != nil {
			return err
		}
	}
	return ledger.UnlessDamaged(err)
}

// fetch replaces a copy by what its office says.
func (s *Service) fetch(ctx context.Context, office string, chain digest.Digest) error {
	name := copyName(office, chain)
	old := s.entryOf(name)
	q := snapshotQuestion{chain, old.Version}
	a, err := peer.CallPatiently[snapshotAnswer](ctx, s.Asker, office, topicSnapshot, q)
	if err != nil || a.Same {
		return err
	}
	if a.Snapshot == nil {
		return s.Store.Update(ctx, func(t *store.Tx) error { return s.remove(t, name) })
	}

	told := a.Snapshot.Sheet
	isOwn := told.Chain == chain && string(told.Office.Code) == office
	if !isOwn || strings.Contains(string(told.Applicant.Account), "/") {
		return directory.Errorf("copy", directory.Invalid, "the snapshot is of another dossier or office")
	}
	e := entry{Snapshot: *a.Snapshot, Version: versionOf(a.Snapshot), AsOf: s.Now().UnixMilli()}
	keepRecalls(e.Snapshot.Sheet.Results, old.Snapshot.Sheet.Results)

	fetched := map[string]words{}
	for _, f := range e.Snapshot.Files {
		i := slices.IndexFunc(old.Files, func(had storedFile) bool { return had.Of == f })
		if i >= 0 && s.Blobs.IsWhole(ctx, old.Files[i].Bytes.Blob) {
			e.Files = append(e.Files, old.Files[i])
			continue
		}
		if f.isLetter() && s.fetchLetter(ctx, office, chain, f, fetched) {
			continue
		}
		if err := s.fetchFile(ctx, office, f, &e); err != nil {
			return err
		}
	}

	terms := s.Kept.TermsOf(told.ProcCode, told.ProcVersion, s.Today())
	// A crash before this commit leaves files that a sweep removes.
	return s.Store.Update(ctx, func(t *store.Tx) error { return errors.Join(e.put(t, fetched), terms.Keep(t)) })
}

// fetchLetter adds the words of a letter to fetched, unless they are stored. It is false if the office does not give
// them: one of an earlier release has only the PDF.
func (s *Service) fetchLetter(
	ctx context.Context, office string, chain digest.Digest, f file, fetched map[string]words,
) bool {
	name := letterName(copyName(office, chain), f)
	if _, stored := s.storedLetter(name); stored {
		return true
	}

	w, err := peer.CallPatiently[words](ctx, s.Asker, office, topicLetter, letterQuestion{chain, f.Letter})
	if err != nil {
		return false
	}
	fetched[name] = w
	return true
}

// keepRecalls keeps a result recalled although its office has lost that event.
func keepRecalls(results, before []overview.File) {
	for _, old := range before {
		i := slices.IndexFunc(results, func(f overview.File) bool { return f.Blob == old.Blob })
		if i >= 0 && results[i].Amended.IsZero() {
			results[i].Amended = old.Amended
		}
	}
}

// fetchFile adds a file to an entry, under a key of the centre. One that the office cannot give is asked for again at
// the next comparison.
func (s *Service) fetchFile(ctx context.Context, office string, f file, e *entry) error {
	q := peer.Question{Version: 1, Kind: peer.AskCopied, Chain: e.Snapshot.Sheet.Chain, Blob: f.ID, Printed: f.Letter}
	a, r, err := s.Peers.Ask(ctx, replication.Name(office), q)
	if err != nil || r == nil {
		e.Version = digest.Digest{}
		return err
	}
	defer r.Close()

	stored, err := s.Blobs.Put(ctx, r, dossier.MaxFile)
	if errors.Is(err, blob.ErrMalware) { // the rest of the dossier is still copied
		return nil
	}
	stored.Name, stored.MediaType = env.FileName(a.File.Name, a.File.MediaType), a.File.MediaType
	e.Files = append(e.Files, storedFile{f, stored})
	return err
}
