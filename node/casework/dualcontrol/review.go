package dualcontrol

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// ReviewKind says what a signatory is to review. It is stored, and its words are review.KIND.
type ReviewKind string

// The kinds of reviews.
const (
	ShellSignatory ReviewKind = "signatory" // or a stand-in for one, made at a directory server's shell
	ShellMachine   ReviewKind = "machine"   // a token that replaces the office's machine, issued there
	WorkedDisabled ReviewKind = "disabled"  // an account went on working until the node learnt of its disabling
	NewStaff       ReviewKind = "staff"     // an admin has made accounts, and seen their first passwords
	ActedAlone     ReviewKind = "alone"     // an officer had nobody to confirm an action
)

// Review is something that nobody at the office has agreed to. It is stored. Keys are append only.
type Review struct {
	Kind    ReviewKind  `cbor:"1,keyasint"`
	At      int64       `cbor:"2,keyasint"`           // of the command or the disabling, Unix milliseconds
	Persons string      `cbor:"3,keyasint,omitempty"` // names and logins
	Shell   string      `cbor:"4,keyasint,omitempty"` // user@server
	Actions []PastEvent `cbor:"5,keyasint,omitempty"`
	// Settled are the signatories who have seen it. Each settles for themselves, so none can hide it from another.
	Settled []directory.AccountID `cbor:"6,keyasint,omitempty"`
	Account directory.AccountID   `cbor:"7,keyasint,omitempty"` // that was disabled, or has acted alone
	What    directory.Text        `cbor:"8,keyasint,omitzero"`  // was done alone
}

// ID names the review in a form, and in the store.
func (r Review) ID() string { return fmt.Sprint(r.At, "/", r.Account, r.Shell) }

// PastEvent is an action on a dossier, or a confirmation for a colleague. It is stored. Keys are append only.
type PastEvent struct {
	At        int64         `cbor:"1,keyasint"` // Unix milliseconds
	Words     string        `cbor:"2,keyasint"` // the key of its text
	Chain     digest.Digest `cbor:"3,keyasint,omitzero"`
	Colleague string        `cbor:"4,keyasint,omitempty"`
}

const (
	reviews = store.Book[Review]("behalf/reviews") // by ID
	// confirmations has the last one for each second officer, colleague and kind.
	confirmations = store.Book[PastEvent]("behalf/confirmations")
)

// reviewDays is how far back reviews are opened. After that time, one signatory's settling ends a review for all.
const reviewDays = 90

// Reviews returns what a signatory has not settled yet, the oldest first.
func (s *Service) Reviews(a directory.Account) ([]Review, error) {
	all, err := s.storedReviews()
	return slices.DeleteFunc(all, func(r Review) bool { return !s.isToReview(r, a) }), err
}

func (s *Service) isToReview(r Review, a directory.Account) bool {
	return a.HasOwn(s.Code, directory.Signatory, s.Today()) && !r.isEmpty() && !slices.Contains(r.Settled, a.ID)
}

func (s *Service) storedReviews() ([]Review, error) {
	return lifecycle.List(s.Store, reviews, "", math.MaxInt)
}

// isEmpty tells a review that only notes that a disabled account has done nothing.
func (r Review) isEmpty() bool { return r.Kind == WorkedDisabled && len(r.Actions) == 0 }

// Settle ends a review for one signatory. It does nothing for anybody else.
func (s *Service) Settle(ctx context.Context, a directory.Account, id string) error {
	return s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		r, found, err := reviews.Get(t, id)
		if !found || !s.isToReview(r, a) {
			return err
		}
		r.Settled = append(r.Settled, a.ID)
		return reviews.Put(t, id, r)
	})
}

// openReviews stores the reviews that are due, and deletes those that have ended.
func (s *Service) openReviews(ctx context.Context) error {
	staff, err := s.Rights.EveryStaff()
	if err != nil {
		return err
	}
	stored, err := s.storedReviews()
	if err != nil {
		return err
	}

	var due []Review
	for _, o := range s.Accounts.ShellChanges() {
		due = append(due, reviewOfShell(o, staff))
	}
	for _, a := range staff {
		if a.Disabled {
			due = append(due, reviewOfDisabled(a))
		}
	}

	first := s.Now().AddDate(0, 0, -reviewDays).UnixMilli()
	for _, r := range due {
		if r.At >= first && !slices.ContainsFunc(stored, func(x Review) bool { return x.ID() == r.ID() }) {
			err = errors.Join(err, s.openReview(ctx, r))
		}
	}
	for _, r := range stored {
		if r.At < first && (r.isEmpty() || len(r.Settled) > 0) {
			err = errors.Join(err, s.Store.Update(ctx, func(t *store.Tx) error { return reviews.Delete(t, r.ID()) }))
		}
	}
	return err
}

func (s *Service) openReview(ctx context.Context, r Review) error {
	if r.Kind == WorkedDisabled {
		err := s.Store.View(func(t *store.Tx) (err error) {
			r.Actions, err = actionsAfter(t, r.Account, r.At)
			return err
		})
		if err != nil {
			return fmt.Errorf("list the actions of account %s: %w", r.Account, err)
		}
	}
	return s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return reviews.Put(t, r.ID(), r) })
}

func nameAndLogin(a directory.Account) string { return a.Name + " (" + a.Login + ")" }

// reviewOfShell describes a line of the history. Somebody who was appointed does not review that.
func reviewOfShell(o directory.Operation, staff []directory.Account) Review {
	r := Review{Kind: ShellMachine, At: o.By.At, Shell: cmp.Or(o.Login, o.By.Name) + "@" + o.By.Machine}
	if !strings.Contains(o.About, "+") {
		return r
	}

	var names []string
	for word := range strings.FieldsSeq(o.About) {
		for _, a := range staff {
			if a.Login == word || string(a.ID) == word {
				names = append(names, nameAndLogin(a))
			}
			if strings.HasPrefix(o.About, word+" +") && a.Login == word {
				r.Settled = []directory.AccountID{a.ID}
			}
		}
	}
	r.Kind = ShellSignatory
	r.Persons = cmp.Or(strings.Join(names, " → "), o.About)
	return r
}

// reviewOfDisabled begins after the second in which an account was disabled.
func reviewOfDisabled(a directory.Account) Review {
	since := a.Since // the directory tells no more of somebody who has left the office
	if a.Closed != nil {
		since = a.Closed.At
	}
	return Review{Kind: WorkedDisabled, At: (since + 1) * 1000, Persons: nameAndLogin(a), Account: a.ID}
}

// actionsAfter lists what an account has done since a time, the oldest first. It reads the feed backwards, up to a
// batch in which everything is older.
func actionsAfter(t *store.Tx, id directory.AccountID, since int64) ([]PastEvent, error) {
	const batch = 500
	all, errConfirmed := confirmations.List(t, string(id)+"/", math.MaxInt)
	last, err := t.Feed().Last()
	if err = errors.Join(err, errConfirmed); err != nil {
		return nil, err
	}

	for end, recent := last.Number, true; end > 0 && recent; end -= min(end, batch) {
		entries, err := t.Feed().After(end-min(end, batch), batch)
		if err != nil {
			return nil, err
		}

		recent = false
		for _, x := range entries {
			records, err := t.ChainFrom(x.Chain, x.Seq)
			if ledger.UnlessGone(err) != nil {
				return nil, err
			}
			if x.Submission || x.Position.Number > end || len(records) == 0 {
				continue
			}
			signed, _ := dossier.ReadEvent(records[0]) // the self-audit reports one that cannot be read
			e := signed.Event
			recent = recent || e.At >= since
			if e.Actor.Account == id {
				all = append(all, PastEvent{At: e.At, Words: action.Of(e.Kind).Words().Event, Chain: x.Chain})
			}
		}
	}

	sorting.SortStableFunc(all, func(a, b PastEvent) int { return cmp.Compare(a.At, b.At) })
	return slices.DeleteFunc(all, func(e PastEvent) bool { return e.At < since }), nil
}

// NoteNewStaff has the signatories review the accounts that an admin has made.
func (s *Service) NoteNewStaff(ctx context.Context, admin directory.Account, made []directory.Account) error {
	if len(made) == 0 {
		return nil
	}

	var names []string
	for _, a := range made {
		names = append(names, nameAndLogin(a))
	}
	return s.openReview(ctx, Review{
		Kind: NewStaff, At: s.Now().UnixMilli(), Persons: strings.Join(names, ", "), Account: made[0].ID,
		Shell: admin.Name, Settled: []directory.AccountID{admin.ID},
	})
}
