package centrecopy

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
)

// Find returns the copy of a citizen's dossier that an office has given. Call [Service.RecordAccess] before showing
// more than a line of it. A nil Service has no copies.
func (s *Service) Find(c env.Citizen, office, code string) (Snapshot, bool) {
	e, ok := s.find(c, office, code)
	return e.Snapshot, ok
}

func (s *Service) find(c env.Citizen, office, code string) (e entry, ok bool) {
	if s == nil || code == "" {
		return e, false
	}

	wanted := func(of string, codes []string) bool { return of == office && slices.Contains(codes, code) }
	err := s.Store.View(func(t *store.Tx) error {
		all, err := entriesOf(t, append([]directory.AccountID{c.ID}, c.Former...), wanted)
		if len(all) == 0 {
			return err
		}
		at, _, err := cursors.Get(t, office)
		e, ok = all[0], true
		e.Snapshot.Sheet.Written = overview.Millis(max(e.AsOf, at.AsOf))
		return err
	})
	if err != nil {
		s.Log.Warn("a copy cannot be read", "office", office, "err", err)
	}
	if ok && c.Local && !vouched.Follows(s.Env, string(s.Code), e.Snapshot.Sheet.Chain) {
		return entry{}, false
	}
	return e, ok && s.Centre() == s.Code && !s.hasExpired(e.Snapshot.Sheet.Status, e.Snapshot.Changed)
}

// OfGuest returns the copy of a dossier without an account, by either code. Show nothing of it before the guest's
// proof is judged. Of the copies of several offices it takes the newest: the others have handed the dossier over.
// A former successor's counts only once the reopened office has withdrawn its own.
func (s *Service) OfGuest(code string) (newest Snapshot, found bool) {
	if s == nil || s.Centre() != s.Code {
		return newest, false
	}

	var all []Snapshot
	prefix := code + "/"
	err := s.Store.View(func(t *store.Tx) error {
		return byCode.Each(t, prefix, prefix, func(name string, _ bool) (bool, error) {
			chain, office, _ := strings.Cut(strings.TrimPrefix(name, prefix), "/")
			e, held, err := copies.Get(t, office+"/"+chain)
			if held && s.mayAnswer(office, e.Snapshot.Sheet.Code) {
				all = append(all, e.Snapshot)
			}
			return true, err
		})
	})
	if err != nil {
		s.Log.Warn("a guest's copy cannot be read", "err", err)
	}

	for _, one := range all {
		outranks := func(other Snapshot) bool {
			return s.Routes.IsFormerSuccessor(string(one.Sheet.Office.Code), string(other.Sheet.Office.Code))
		}
		if !slices.ContainsFunc(all, outranks) && one.Changed >= newest.Changed {
			newest, found = one, true
		}
	}
	return newest, found && !s.hasExpired(newest.Sheet.Status, newest.Changed)
}

// mayAnswer tells whether an office has given a dossier code, or has taken over from the one that did. A submission
// has no such code.
func (s *Service) mayAnswer(office, code string) bool {
	parsed, err := dossier.ParseCode(code)
	return code == "" || err == nil && s.Routes.MayHold(office, string(parsed.Office), code)
}

// OfChain returns the copy by which a fee is paid.
func (s *Service) OfChain(office string, chain digest.Digest) (Snapshot, bool) {
	e := s.entryOf(copyName(office, chain))
	return e.Snapshot, e.AsOf != 0
}

// sameAccess is the period in which a person's accesses to a dossier count as one.
const sameAccess = 10 * time.Minute

func accessName(office string, l overview.Look) string {
	return fmt.Sprintf("%s/%d/%s/%s", copyName(office, l.Chain), l.At/sameAccess.Milliseconds(), l.Account, l.SignedIn)
}

// RecordAccess notes for the office's access log that a citizen is shown a copy.
func (s *Service) RecordAccess(ctx context.Context, c env.Citizen, of overview.Overview) error {
	who := c.Person()
	l := overview.Look{
		Chain: of.Chain, At: s.Now().UnixMilli(), Account: string(who.ID), Name: who.Name, Role: string(who.Kind),
		Office: string(s.Code), Purpose: ledger.LookApplicant, SignedIn: string(c.SignedInAt),
	}
	name := accessName(string(of.Office.Code), l)
	return s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return accesses.Put(t, name, l) })
}

// FileFrom is [peer.Asker.FileFrom]. It takes a result or letter from the copy if the office does not answer.
func (s *Service) FileFrom(
	ctx context.Context, c env.Citizen, office string, q peer.Question,
) (peer.File, io.ReadCloser, error) {
	e, ok := s.find(c, office, q.Code)
	var open opener
	if ok {
		open = s.openerOf(ctx, e, q)
	}
	if open == nil || s.isReachable(ctx, c, office, q.Code) {
		return s.Asker.FileFrom(ctx, c, office, q)
	}

	if err := s.RecordAccess(ctx, c, e.Snapshot.Sheet); err != nil {
		return peer.File{}, nil, err
	}
	return open()
}

type opener func() (peer.File, io.ReadCloser, error)

// openerOf returns nil if a copy lacks the result or letter that is asked for.
func (s *Service) openerOf(ctx context.Context, e entry, q peer.Question) opener {
	var wanted file
	for _, f := range e.Snapshot.Files {
		if f.answers(q) {
			wanted = f // letter 0 is the last of its kind
		}
	}

	if i := slices.IndexFunc(e.Files, func(f storedFile) bool { return f.Of == wanted }); i >= 0 {
		return func() (peer.File, io.ReadCloser, error) {
			a := e.Files[i].Bytes
			r, err := s.Blobs.Open(ctx, a.Blob, a.Key)
			return peer.File{Name: a.Name, MediaType: a.MediaType, Size: a.Size}, r, env.AsNotFound("file", err)
		}
	}

	told := e.Snapshot.Sheet
	w, stored := s.storedLetter(letterName(copyName(string(told.Office.Code), told.Chain), wanted))
	if !stored {
		return nil
	}
	return func() (peer.File, io.ReadCloser, error) { return s.print(w, q.Printed.Paper) }
}

// isReachable asks a short question, because one for a file has no time limit.
func (s *Service) isReachable(ctx context.Context, c env.Citizen, office, code string) bool {
	_, err := s.AskFor(ctx, c, office, peer.Question{Kind: peer.AskLine, Code: code})
	return err == nil || !env.OutOfReach(err)
}

func (f file) answers(q peer.Question) bool {
	if q.Kind == peer.AskPrinted {
		return f.Letter.Kind == q.Printed.Kind && (q.Printed.N == 0 || q.Printed.N == f.Letter.N)
	}
	return q.Kind == peer.AskFile && f == file{ID: q.Blob}
}
