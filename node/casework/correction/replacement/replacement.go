// Package replacement follows a result from the correction of its dossier until the applicant has the right one.
//
// A result is outdated once a value that it may bear is corrected. That is a warning, and a task for the signatories
// until one of them replaces the result, recalls it, or records that it stands. A replacement that is issued after the
// return waits at the desk until it is handed over. Package approval writes and signs it.
package replacement

import (
	"context"
	"errors"
	"maps"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Service is safe for concurrent use. All of its state is in the store.
type Service struct {
	*env.Env
	Ledger *ledger.Ledger
	Rights *account.Rights
	Acts   interface {
		Add(context.Context, *ledger.Batch, dossier.Event) error
	}
	Post interface {
		Commit(context.Context, ledger.Change) (string, error)
	}
}

// settled is what staff have recorded about the results of a chain. Keys are append only.
type settled struct {
	Corrections int    `cbor:"1,keyasint,omitempty"` // so many corrections leave the results as they are
	Length      uint64 `cbor:"2,keyasint,omitempty"` // of the chain, when a replacement was last handed over
}

// Status is what is left to do about the results of a chain.
type Status struct {
	ledger.Held
	Outdated []Outdated
	Waits    int64 // since when a replacement waits to be collected, in Unix milliseconds; 0 for none

	settled settled
	marked  bool
}

// issued is a valid result, with the event that gave it.
type issued struct {
	dossier.Issue
	event dossier.Event
}

// Status loads a chain. The caller has checked who may see it.
func (sv Service) Status(chain digest.Digest) (s Status, err error) {
	s.Held, err = sv.Ledger.Load("replace", chain)
	if err != nil || !isChanged(s.Root) {
		return s, err
	}
	if err := sv.Store.View(s.readTables); err != nil {
		return s, err
	}
	tree, err := sv.Ledger.ReadTree("replace", s.Root.Chain)
	if err != nil {
		return s, err
	}
	valid := s.validResults(tree)
	s.Outdated = s.outdated(tree, valid)
	if sv.keeps(s.State) {
		s.Waits = s.waitsSince(valid, slices.Collect(maps.Values(tree.Kids)))
	}
	return s, nil
}

func (sv Service) keeps(s dossier.State) bool { return s.Answers() == string(sv.Code) }

// isChanged tells whether the details or a result of a root chain were ever corrected.
func isChanged(s dossier.State) bool {
	own := slices.ContainsFunc(s.Issues, func(is dossier.Issue) bool { return is.Amended.Corrected })
	below := slices.ContainsFunc(s.Children, func(c dossier.Child) bool { return !c.Amendment.IsZero() })
	return !s.IsChild && s.Code != "" && (len(s.Corrections) > 0 || own || below)
}

func (s *Status) readTables(t *store.Tx) error {
	name := s.State.Chain.String()
	books, err := t.WithInherited()
	if err != nil {
		return err
	}
	for _, book := range books {
		row, _, err := settlements.Get(book, name)
		if err != nil {
			return err
		}
		s.settled.Corrections = max(s.settled.Corrections, row.Corrections)
		s.settled.Length = max(s.settled.Length, row.Length)
	}
	_, s.marked, err = marks.Get(t, name)
	return err
}

// validResults are those of a child chain, or all of a root's dossier.
func (s Status) validResults(tree ledger.Tree) (out []issued) {
	if s.State.Question != "" {
		return nil // an opinion is no result
	}
	all := s.State.Issues
	chains := [][]dossier.Signed{s.Chain}
	if !s.State.IsChild {
		all = tree.Issues()
		chains = slices.AppendSeq(chains, maps.Values(tree.Kids))
	}
	events := slices.Concat(chains...)
	for _, is := range all {
		for _, e := range events {
			if is.Amended.IsZero() && e.Event.Seq == is.Seq && dossier.ResultRef(e.Event.Prev, e.Event.AfterLoss) == is.Ref {
				out = append(out, issued{is, e.Event})
			}
		}
	}
	return out
}

// Has tells whether somebody has a role for any step of a procedure, also as a deputy.
func (sv Service) Has(actor directory.Account, role directory.Role, p directory.Procedure) bool {
	by := sv.actOn(actor, p)
	acting := slices.ContainsFunc(by.Acting, func(a dossier.Acting) bool { return a.Role == role })
	return acting || slices.Contains(by.Roles, role)
}

func (sv Service) actOn(actor directory.Account, p directory.Procedure) dossier.Act {
	return sv.Rights.ActOn(actor, account.WorksFor(action.Rectified, dossier.Plan{Procedure: p}, dossier.State{})...)
}

// settle records an action once for its token. Decide changes what is settled, and words the note for colleagues.
func (sv Service) settle(
	ctx context.Context, actor directory.Account, role directory.Role, chain digest.Digest, token string,
	decide func(*Status, *ledger.Batch) (note string, err error),
) error {
	token = ledger.ActToken("replacement", token)
	_, err := sv.Ledger.OnlyOnce(token, func() (string, error) {
		s, err := sv.Status(chain)
		if err != nil {
			return "", err
		}
		if !sv.keeps(s.State) || sv.HasClosed() || !sv.Has(actor, role, s.Plan.Procedure) {
			return "", label.Refusal(dossier.RuleRole, "replacement.denied")
		}
		b := &ledger.Batch{Held: s.Held}
		note, err := decide(&s, b)
		if err != nil {
			return "", err
		}
		b.Change.Token, b.Change.Answer = token, "done"
		b.Change.Also(func(t *store.Tx) error {
			entry := team.Entry{At: sv.Now().UnixMilli(), By: actor.ID, Text: note}
			return errors.Join(settlements.Put(t, chain.String(), s.settled), team.Write(t, chain, entry))
		})
		return sv.Post.Commit(ctx, b.Change)
	})
	if err != nil {
		return err
	}
	_, err = sv.updateTask(ctx, chain) // after a crash here, the next sweep does it
	return err
}
