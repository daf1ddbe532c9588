// Package outgoing numbers outgoing documents: it is an office's register of them (Decree 30/2020, art. 15 and 19).
//
// Each kind of document has a series of numbers for each year (package numbering). A document gets its
// number in the commit that issues it. A number that an officer has typed is entered instead, unless another document
// has it. The register stays in the office and its backups, and works offline.
//
// Whoever issues a document calls [Register.Lock], then [Register.Number], and commits what [Number.Write] writes.
//
// A document's title gives its kind. QĐ, TB and the like are from the decree's annex III, and the register's columns
// from annex IV; neither was compared with the gazette. GP, GPXD, GXN and GCN are in common use. Any other title is
// in the series CV.
package outgoing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
)

// Register is safe for concurrent use.
type Register struct {
	*env.Env
	rights  *account.Rights
	staff   *account.Staff
	auditor Auditor
	turn    chan struct{}
}

// Auditor finds out whether the office's data are an old copy of themselves, and notes it as a loss.
type Auditor interface{ CompareIfUnsure(context.Context) error }

// New makes the register of an office.
func New(here *env.Env, rights *account.Rights, staff *account.Staff, a Auditor) *Register {
	return &Register{Env: here, rights: rights, staff: staff, auditor: a, turn: make(chan struct{}, 1)}
}

// Document is what the register says of a document. Keys are append only.
type Document struct {
	Number      string        `cbor:"1,keyasint"` // with its sign; "" asks for the next
	Title       string        `cbor:"2,keyasint"`
	Signatory   string        `cbor:"3,keyasint"`
	Recipient   string        `cbor:"4,keyasint"`
	Code        string        `cbor:"5,keyasint"` // of the dossier
	Chain       digest.Digest `cbor:"6,keyasint"`
	Ref         string        `cbor:"7,keyasint"` // see dossier.RefAfter
	Procedure   string        `cbor:"8,keyasint"`
	ProcVersion uint32        `cbor:"9,keyasint"`
	Clerk       string        `cbor:"10,keyasint,omitempty"` // who issued it, if not its signatory
	Typed       bool          `cbor:"11,keyasint,omitempty"`
	Digital     bool          `cbor:"12,keyasint,omitempty"` // it was signed and sealed here
	// Corrects is the Ref of the document that it replaces, "" for none. It may bear the number of that one.
	Corrects string `cbor:"13,keyasint,omitempty"`
	Struck   Strike `cbor:"14,keyasint,omitzero"`
}

// DocumentOf is the document that the next event of a chain gives.
func DocumentOf(h ledger.Held, title, typed, signatory string) Document {
	return Document{
		Number: typed, Typed: typed != "", Title: title, Signatory: signatory, Code: h.Root.Code,
		Recipient: h.Root.Submission.Applicant.Name, Chain: h.State.Chain,
		Ref:       dossier.ResultRef(h.State.Head, h.State.AfterLoss),
		Procedure: h.State.Procedure, ProcVersion: h.State.ProcVersion,
	}
}

const book = numbering.Book[Document]("outgoing")

// IsForeign tells whether a ministry's register, an outside body or an office without a node issues the approval of a
// step. That takes no outgoing number.
func IsForeign(pl dossier.Plan, s dossier.State, step string) bool {
	byLetter := func(r dossier.Referral) bool { return !r.Void && r.Answer.Step == step }
	return step != "" && (pl.Register.Step == step || slices.ContainsFunc(s.Referrals, byLetter))
}

// Lock waits until nobody else issues a document.
func (r *Register) Lock(ctx context.Context) (unlock func(), err error) {
	select {
	case r.turn <- struct{}{}:
		return func() { <-r.turn }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Number is the number of a document that is about to be issued.
type Number struct {
	Document
	Place
	At time.Time
}

// Text is the number with its sign.
func (n Number) Text() string { return n.Document.Number }

// Day is the date of the document.
func (n Number) Day() directory.Date { return directory.DateOf(n.At) }

func (n Number) series() numbering.Series { return numbering.SeriesOn(n.Day(), n.Kind) }

// RuleNumber refuses a number that is not free.
const RuleNumber dossier.RuleCode = "number"

// Refusal is the rule [RuleNumber] in the words of a key.
func Refusal(key string, args ...any) *dossier.Rule {
	return label.Refusal(RuleNumber, key, args...)
}

// Number finds the next number for a document, or checks the one that was typed. It stores nothing. It fails while
// the clock is in doubt, and with a [dossier.Rule] for a double.
func (r *Register) Number(ctx context.Context, d Document) (n Number, err error) {
	if err = r.Clock.Ready(); err == nil && !d.Typed {
		err = r.auditor.CompareIfUnsure(ctx)
	}
	if err != nil {
		return n, err
	}
	return lifecycle.View(r.Store, func(t *store.Tx) (Number, error) { return r.number(t, d) })
}

// Next is the number that a document with a title would get now.
func (r *Register) Next(title string) (string, error) {
	n, err := lifecycle.View(r.Store, func(t *store.Tx) (Number, error) {
		return r.number(t, Document{Title: title})
	})
	return n.Text(), err
}

func (r *Register) number(t *store.Tx, d Document) (Number, error) {
	s, err := r.settings(t)
	if err != nil {
		return Number{}, err
	}
	n := Number{Document: d, Kind: KindOf(d.Title), At: r.Now()}
	if d.Typed {
		n.Place = PlaceOf(d.Number, d.Title, s.Office)
		if same, err := n.keepsNumber(t); err != nil || same {
			n.Place = n.ofCorrection(d.Ref)
			return n, err
		}
		return n, n.checkTyped(t)
	}
	n.Place.Number, err = nextIn(t, n.series())
	n.Document.Number = Digits(n.Place.Number) + Sign(n.Kind, s.Office)
	return n, err
}

func nextIn(t *store.Tx, s numbering.Series) (uint32, error) {
	return book.Next(t, s, func(n uint32) (bool, error) {
		holder, err := holderOf(t, holdName(s, n, ""))
		return holder.Code != "", err
	})
}

// ofCorrection is the place of a correction that bears the number of the document which it replaces.
func (p Place) ofCorrection(ref string) Place {
	return Place{Kind: p.Kind, Label: fmt.Sprintf("%010d %s %s", p.Number, p.Label, ref)}
}

// keepsNumber tells whether a document corrects the one that has its number.
func (n Number) keepsNumber(t *store.Tx) (bool, error) {
	for _, p := range []Place{n.Place, n.ofCorrection(n.Corrects)} {
		if e, entered, err := book.Find(t, n.series(), p.Number, p.Label); err != nil || entered && e.Of.Ref == n.Corrects {
			return entered, err
		}
	}
	return false, nil
}

// checkTyped refuses a number that another document has, in the register, in a proposal or in the paper book.
func (n Number) checkTyped(t *store.Tx) error {
	s := n.series()
	other, entered, err := book.Find(t, s, n.Place.Number, n.Label)
	if err != nil {
		return err
	}
	if entered {
		day := i18n.VI.Date(time.UnixMilli(other.At))
		return Refusal("outgoing.double", other.Of.Number, day, cmp.Or(other.Of.Code, other.Of.Title))
	}
	holder, err := holderOf(t, n.holdName())
	switch {
	case err != nil || holder.Chain == n.Chain:
		return err
	case holder.Code != "":
		return Refusal("outgoing.held", n.Text(), holder.Code)
	}
	run, err := book.RunAt(t, s, n.Place.Number)
	if err == nil && run.Cause == numbering.Paper {
		return Refusal("outgoing.on_paper", n.Text(), Digits(run.Last))
	}
	return err
}

// Write enters the document. Call it in the transaction that issues it.
func (n Number) Write(t *store.Tx) error {
	if err := n.Enter(t); err != nil {
		return err
	}
	return Release(t, n.Chain)
}

// Enter is Write for a document beside a dossier's decision. A number that is held for the decision stays held.
func (n Number) Enter(t *store.Tx) error {
	enter := book.Take
	if n.Typed {
		enter = book.Enter
	}
	e := numbering.Entry[Document]{Number: n.Place.Number, Label: n.Label, At: n.At.UnixMilli(), Of: n.Document}
	err := enter(t, n.series(), e)
	if errors.Is(err, numbering.ErrTaken) {
		return Refusal("outgoing.moved")
	}
	return err
}

// A typed number is printed in a file that waits for its signature. Until then the register gives it to nobody else.
const (
	holders = store.Book[digest.Digest]("outgoing/holders") // the chain, by holdName
	holds   = store.Book[string]("outgoing/holds")          // the holdName, by chain
)

func holdName(s numbering.Series, number uint32, label string) string {
	return fmt.Sprintf("%d/%s/%d/%s", s.Year, s.Kind, number, label)
}

func (n Number) holdName() string { return holdName(n.series(), n.Place.Number, n.Label) }

// holderOf is the row of the dossier that holds a number, zero for none. A hold counts while its proposal waits: it
// ends when that is sent back, or the dossier moves on.
func holderOf(t *store.Tx, name string) (store.Row, error) {
	chain, held, err := holders.Get(t, name)
	if err != nil || !held {
		return store.Row{}, err
	}
	row, err := t.Rows().Get(chain)
	if err != nil || !Waits(row) {
		return store.Row{}, ledger.UnlessNotFound(err)
	}
	row.Code = ledger.LineCode(row)
	return row, nil
}

// Waits tells whether a row stands at a decision that was proposed.
func Waits(r store.Row) bool {
	return r.Proposed() && !dossier.Status(r.Status).Ended()
}

// Hold keeps the typed number of a proposed document for it. It fails like [Register.Number].
func (r *Register) Hold(t *store.Tx, d Document) error {
	n, err := r.number(t, d)
	if err == nil {
		err = Release(t, d.Chain)
	}
	if err != nil {
		return err
	}
	return holders.Put(t, n.holdName(), d.Chain)
}

// Release ends the hold of a chain, if it has one.
func Release(t *store.Tx, chain digest.Digest) error {
	name, held, err := holds.Get(t, chain.String())
	if err != nil || !held {
		return err
	}
	return holders.Delete(t, name)
}

func indexHolder(_ *store.Tx, name string, chain digest.Digest) ([]lifecycle.Entry, error) {
	return []lifecycle.Entry{lifecycle.EntryIn(holds, chain.String(), name)}, nil
}
