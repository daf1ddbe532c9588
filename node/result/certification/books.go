// Package certification keeps an office's books of certification ([motcua/node/dossier/certentry]).
//
// # What it promises
//
//   - A number is written in the commit that takes the fee and ends the dossier. So counters that work at once, and a
//     crash, leave neither a gap nor a double. Nothing here needs a line.
//   - A book never guesses its next number. It asks for the last one when it is first used, and when the office's data
//     turn out to be an old copy. The counters' browsers remember the last numbers that they have seen, so they find
//     an old copy out even with the line cut: see [Books.Witness].
//   - A wrong entry is struck out and keeps its number. A closed year changes only when a signature is confirmed.
//   - A dossier's statistics and its track change in the commit that makes, signs or voids its entry.
//   - An entry changes in the commit that changes its bill. [Books.Compare] lists what is left to be settled.
//   - Of an electronic copy only the signed file is kept, for its person: see [ECopy].
//   - A correction, an amendment, and a recall or refund after the closing are dated remarks: see [certentry.Remark].
//   - Entries and copies outlive their dossiers. After a merger one successor keeps them: see [Books.Of].
//   - A dossier that one office has numbered gets no number at another: see [Case].
package certification

import (
	"context"
	"errors"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/result"
	"motcua/node/result/certification/formula"
	"motcua/node/result/certification/plots"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/numbering"
	"motcua/replication"
)

// Books is safe for concurrent use.
type Books struct {
	*env.Env
	Config
	turn     chan struct{} // held by whoever gives numbers or changes a series
	wordings *formula.Cache
	from     directory.OfficeCode // see [Books.Of]
}

// Config is what the books need of their office.
type Config struct {
	Rights *account.Rights
	Staff  *account.Staff
	Team   *team.Team
	Ledger *ledger.Ledger
	Looks  *ledger.Looks
	Plots  *plots.Register
	Fees   Fees
	Trays  *attachment.Trays
	Issuer *result.Issuer
	Files  interface {
		OpenWhole(context.Context, dossier.Attachment) (io.ReadCloser, error)
	}
	// Outgoing numbers the notices of refusal.
	Outgoing *outgoing.Register
	// Pointers lead other offices to a person's electronic copies. They may be nil.
	Pointers interface {
		Release(t *store.Tx, identity string) error
	}
	// Auditor finds out whether the office's data are an old copy of themselves, and notes it as a loss.
	Auditor interface {
		CompareIfUnsure(context.Context) error
		FoundOld(context.Context) error
	}
	// Post packs a message, and has it carried once it is committed.
	Post interface {
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
		Wake(replication.Name)
	}
	Batches interface {
		Do(ctx context.Context, actor directory.Account, k action.Kind, chain digest.Digest, token string,
			decide func(*ledger.Batch, dossier.Act) error) error
		Add(context.Context, *ledger.Batch, dossier.Event) error
	}
}

// New makes the books of an office.
func New(here *env.Env, c Config) *Books {
	return &Books{Env: here, Config: c, turn: make(chan struct{}, 1), wordings: new(formula.Cache)}
}

// The tables.
const (
	numbers   = numbering.Book[certentry.Entry]("certify")
	tallies   = store.Book[certentry.Tally]("certify/tallies")    // by series and month
	byDossier = store.Book[certentry.Ref]("certify/dossiers")     // by chain and entry
	byPerson  = store.Book[certentry.Ref]("certify/persons")      // by identity number and entry
	piles     = store.Book[certentry.Ref]("certify/piles")        // by signer and entry, until it is confirmed
	doubled   = store.Book[certentry.Ref]("certify/doubled")      // by entry, until it is struck out or checked
	prepared  = store.Book[[]certentry.Entry]("certify/prepared") // by chain, until they are entered
)

func seriesOf(s certentry.Series) numbering.Series {
	return numbering.Series{Year: s.Year, Kind: string(s.Book)}
}

// The rules of the books.
const (
	RuleEntry  dossier.RuleCode = "certification"
	RuleNumber dossier.RuleCode = "certification_number"
	RuleSigner dossier.RuleCode = "certification_signer"
)

// refusal is a rule in the words of a key of package i18n.
func refusal(code dossier.RuleCode, key string, args ...any) error {
	return &dossier.Rule{Code: code, Message: i18n.Both(key, args...)}
}

// ErrDenied refuses somebody who has no work in certification, or not the role for an act.
var ErrDenied error = directory.Errorf("books of certification", directory.Denied, "you have no role for this")

// ErrNoEntry says that a book has no such number.
var ErrNoEntry error = directory.Errorf("books of certification", directory.NotFound, "no such number is entered")

func (b *Books) lock(ctx context.Context) (unlock func(), err error) {
	select {
	case b.turn <- struct{}{}:
		return func() { <-b.turn }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// update is commit for what only the office that wrote the books may do.
func (b *Books) update(ctx context.Context, change func(*store.Tx) error) error {
	if b.from != "" {
		return ErrDenied
	}
	return b.commit(ctx, change)
}

// commit changes the books while nobody gives a number.
func (b *Books) commit(ctx context.Context, change func(*store.Tx) error) error {
	if err := b.Clock.Ready(); err != nil {
		return err
	}
	unlock, err := b.lock(ctx)
	if err != nil {
		return err
	}
	defer unlock()
	defer b.Reach.Poke() // a track may have changed
	return b.Store.Update(ctx, func(t *store.Tx) error { return change(t.Inherited(string(b.from))) })
}

// Wording is the dated data of a day.
func (b *Books) Wording(day directory.Date) formula.Set { return b.wordings.On(b.Catalogue, day) }

// NumberOf returns the number of an entry with its volume, in the wording of the entry's day.
func (b *Books) NumberOf(e certentry.Entry) string { return b.Wording(e.Day()).Number(e) }

// kindOf returns what a procedure certifies today, if it certifies anything.
func (b *Books) kindOf(procedure string) (certentry.Kind, bool) {
	return b.Wording(b.Today()).KindOf(procedure)
}

// Procedure is today's procedure of a kind, false where the catalogue has none.
func (b *Books) Procedure(k certentry.Kind) (directory.Procedure, bool) {
	today := b.Today()
	for _, code := range b.Wording(today).Kinds[k].Procedures {
		if p, ok := b.Catalogue.Current(code, today); ok {
			return p, true
		}
	}
	return directory.Procedure{}, false
}

// MayRead tells whether somebody has work in certification, or is one of the office's signers.
func (b *Books) MayRead(a directory.Account) bool {
	return slices.ContainsFunc(certentry.Kinds(), func(k certentry.Kind) bool {
		p, ok := b.Procedure(k)
		return ok && b.Rights.Sees(a, p)
	}) || b.MaySign(a)
}

func find(t *store.Tx, r certentry.Ref) (certentry.Entry, error) {
	e, found, err := numbers.Find(t, seriesOf(r.Series), r.Number, "")
	if err == nil && !found {
		err = ErrNoEntry
	}
	if err != nil {
		return certentry.Entry{}, err
	}
	return complete(t, e.Of)
}

func replace(t *store.Tx, e certentry.Entry) error {
	return errors.Join(numbers.Replace(t, seriesOf(e.Ref.Series), e.Ref.Number, e), logChange(t, e))
}

// listed reads at most n of the entries that an index names.
func listed(t *store.Tx, by store.Book[certentry.Ref], prefix string, n int) (out []certentry.Entry, err error) {
	refs, err := by.List(t, prefix, n)
	for _, r := range refs {
		e, err := find(t, r)
		if errors.Is(err, ErrNoEntry) { // the rows of a hand-over come in any order
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(out, e)
	}
	return out, err
}
