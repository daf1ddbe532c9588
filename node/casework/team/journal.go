package team

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Entry is a line in the office's own journal of a chain: a note, or an assignment. It is never changed.
type Entry struct {
	At      int64               `cbor:"1,keyasint"` // Unix milliseconds
	By      directory.AccountID `cbor:"2,keyasint"`
	Text    string              `cbor:"3,keyasint,omitempty"`
	Assigns bool                `cbor:"4,keyasint,omitempty"`
	To      directory.AccountID `cbor:"5,keyasint,omitempty"` // "" for the common queue
}

// journal has the entries by chain and number.
const journal store.Book[Entry] = "team/journal"

// The bounds of notes.
const (
	MaxText  = 2000 // characters
	MaxNotes = 200  // of one chain
)

// Note writes a note for colleagues.
func (tm *Team) Note(ctx context.Context, actor directory.Account, chain digest.Digest, text, token string) error {
	return tm.once("note", token, func(token string) error {
		row, err := tm.Row(actor, chain)
		if err != nil {
			return err
		}
		return tm.enter(ctx, actor, row, Entry{Text: text}, token)
	})
}

// enter stores an entry. An assignment fails if another was made since its row was read.
func (tm *Team) enter(ctx context.Context, actor directory.Account, read store.Row, e Entry, token string) error {
	e.At, e.By, e.Text = tm.Now().UnixMilli(), actor.ID, input.Text(e.Text)
	if e.Text == "" && !e.Assigns || utf8.RuneCountInString(e.Text) > MaxText {
		return ErrText
	}
	return tm.commit(ctx, token, func(t *store.Tx) error {
		row, err := t.Rows().Get(read.Chain)
		switch h := row.Handling; {
		case err != nil:
			return err
		case e.Assigns && h.Officer != read.Handling.Officer:
			return ErrHeld
		case e.Text != "" && h.Notes >= MaxNotes:
			return ErrFull
		case e.Text == "" && h.Officer == e.To:
			return nil
		}
		return Write(t, read.Chain, e)
	})
}

// Write adds an entry to the journal of a chain and applies it to its row. The caller has checked the rights.
func Write(t *store.Tx, chain digest.Digest, e Entry) error {
	before, err := journal.List(t, chain.String(), math.MaxInt)
	if err != nil {
		return err
	}
	return errors.Join(journal.Put(t, fmt.Sprintf("%s/%08d", chain, len(before)), e), t.Rows().Handle(chain, e.apply))
}

func (e Entry) apply(h *store.Handling) {
	news := ledger.NewsNote
	if e.Assigns {
		h.Officer, news = e.To, ledger.NewsAssigned
		if h.News == string(news) {
			h.News = "" // it was for the officer before
		}
	}
	if e.Text != "" {
		h.Notes++
	}
	if h.News == "" && h.Officer != "" && h.Officer != e.By {
		h.News = string(news)
	}
}

// registerEntry matches what the proposal of a register's entry has as its note: see [dossier.Registered.Reference].
var registerEntry = lazy.Regexp(`^Số .*, ngày \d\d/\d\d/\d{4}$`)

// Written counts the notes of a row that somebody has typed. It leaves out the entries that only say that a draft was
// proposed or reviewed. Those have no mark but their words, also in the journals of earlier releases.
func (tm *Team) Written(r *store.Row) (n int) {
	entries, err := lifecycle.List(tm.Store, journal, r.Chain.String(), math.MaxInt)
	if err != nil { // the dossier's page reports it
		return r.Handling.Notes
	}

	proposed := strings.TrimSuffix(i18n.VI.T("proposal.noted", ""), ".")
	for _, e := range entries {
		_, note, _ := strings.Cut(e.Text, ". ")
		bareProposal := strings.HasPrefix(e.Text, proposed) && (note == "" || registerEntry().MatchString(note))
		if e.Text != "" && !bareProposal && e.Text != i18n.VI.T("proposal.noted_review") {
			n++
		}
	}
	return n
}

// Standing is what the office knows of a chain beside its events.
type Standing struct {
	Row      store.Row
	Holder   *directory.Account // nil in the common queue
	Journal  []Entry            // the newest first
	MayClaim bool
	// Fit are the officers to whom the reader may assign it.
	Fit []directory.Account
}

// Open returns the standing of a chain. Its news counts as seen if the chain is the reader's work.
func (tm *Team) Open(ctx context.Context, actor directory.Account, chain digest.Digest) (s Standing, err error) {
	if s.Row, err = tm.Row(actor, chain); err != nil {
		return s, err
	}
	ro, err := tm.Roster()
	if err != nil {
		return s, err
	}
	mine := ro.Mine(actor)(&s.Row)
	s.Holder = ro.Holder(&s.Row)
	if s.Row.Bucket != "" && (isFreeOrOwn(actor, s.Holder) || ro.leads(actor, &s.Row)) {
		s.MayClaim = s.Holder == nil && ro.worksOn(actor, s.Row)
		unfit := func(a directory.Account) bool { return !ro.worksOn(a, s.Row) }
		s.Fit = slices.DeleteFunc(slices.Clone(ro.Members), unfit)
	}
	if mine && s.Row.Handling.News != "" {
		tm.markSeen(ctx, s.Row)
	}
	err = tm.Store.View(func(t *store.Tx) error {
		s.Journal, err = journal.List(t, chain.String(), math.MaxInt)
		return err
	})
	slices.Reverse(s.Journal)
	return s, err
}

// markSeen clears the news of a row, unless more has come since it was read. On a full disk the news stays.
func (tm *Team) markSeen(ctx context.Context, read store.Row) {
	err := tm.Store.Update(ctx, func(t *store.Tx) error {
		row, err := t.Rows().Get(read.Chain)
		if err != nil || row.Handling != read.Handling || row.Updated != read.Updated {
			return err
		}
		return ledger.Announce(t, read.Chain, "")
	})
	if err != nil {
		tm.Log.Warn("news of a dossier not marked as seen", "err", err)
	}
}
