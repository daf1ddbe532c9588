package approval

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Stage is how far a proposal is. It is stored, and names its words in package i18n.
type Stage string

// The stages.
const (
	Missing  Stage = "missing"
	Drafted  Stage = "drafted"
	Proposed Stage = "proposed"
	SentBack Stage = "back"
	Signed   Stage = "signed"   // and waits for the records clerk; it is stored as Proposed
	Outdated Stage = "outdated" // the dossier has changed in substance, or has been decided by it
)

// Source is what a draft is made of. The notice of a rejection is made from its reason, unless it is FromNotice.
type Source string

// The sources.
const (
	FromTemplate Source = "template"
	FromFile     Source = "file"
	NoDraft      Source = "none"   // of a decision that is not the last of its route
	FromNotice   Source = "notice" // a file that was uploaded for a rejection
)

// Content is what the specialist says. Keys are append only.
type Content struct {
	Outcome dossier.Outcome `cbor:"1,keyasint"`
	Reason  string          `cbor:"2,keyasint"` // for the applicant
	Note    string          `cbor:"3,keyasint"` // for the signatory
	Source  Source          `cbor:"4,keyasint"`
	Title   string          `cbor:"5,keyasint"`
	Number  string          `cbor:"6,keyasint"`
	Text    string          `cbor:"7,keyasint"` // for the template; "" is the text that the dossier suggests
	Typed   Typed           `cbor:"20,keyasint,omitempty"`
}

// HasDraft tells whether it is an approval with a file to be signed. See also [Content.HasDocument].
func (c Content) HasDraft() bool {
	return c.Outcome == dossier.Approved && c.Source != NoDraft && c.Source != FromRegister
}

// Hand is who did something, and when.
type Hand struct {
	Account directory.AccountID `cbor:"1,keyasint"`
	Name    string              `cbor:"2,keyasint"`
	At      int64               `cbor:"3,keyasint"` // Unix milliseconds
}

// Proposal is the one proposal of a chain. Keys are append only.
type Proposal struct {
	Content  `cbor:"1,keyasint"`
	Version  uint64             `cbor:"2,keyasint"` // grows with each change
	Stage    Stage              `cbor:"3,keyasint"`
	Step     string             `cbor:"4,keyasint"` // that decides
	File     dossier.Attachment `cbor:"5,keyasint,omitzero"`
	Own      bool               `cbor:"6,keyasint"` // File was uploaded
	By       Hand               `cbor:"7,keyasint"`
	Length   int                `cbor:"8,keyasint"` // of the chain, when it was saved
	Doubts   []Doubt            `cbor:"9,keyasint"`
	BackBy   Hand               `cbor:"10,keyasint"`           // who sent it back last
	Reviewed Hand               `cbor:"425,keyasint,omitzero"` // the head of division, while it is Proposed
	BackFor  string             `cbor:"11,keyasint"`
	Claim    string             `cbor:"12,keyasint"` // its entry among the numbers
	Papers   digest.Digest      `cbor:"13,keyasint"` // see basisOf
	Notes    int                `cbor:"14,keyasint"` // of colleagues, with that of the proposal itself

	Memo dossier.Memo `cbor:"420,keyasint,omitzero"` // without its own document; zero for a decision

	Corrections int  `cbor:"340,keyasint,omitempty"` // of the dossier, when it was saved
	Filled      bool `cbor:"20,keyasint,omitempty"`  // File was found to have no empty field
}

// Doubt is something that specialist and signatory should look at. It is shown as a warning of the dossier.
type Doubt string

// The doubts.
const (
	OtherPerson Doubt = "person"  // the draft has neither the applicant's name nor the dossier's code
	OtherNumber Doubt = "number"  // the draft lacks the number that was typed
	MoreCame    Doubt = "more"    // something was added to the dossier since the proposal
	NoteCame    Doubt = "note"    // a colleague has written a note since the proposal
	SinceRead   Doubt = "changed" // it differs from what this signatory has ticked
)

// ErrChanged refuses an act on a proposal that is not as the actor saw it.
var ErrChanged = form.Sentinel{Key: "proposal.changed"}

const (
	proposals = store.Book[Proposal]("proposal/proposals")  // by chain
	ticks     = store.Book[digest.Digest]("proposal/ticks") // by chain and signatory
	numbers   = store.Book[claim]("proposal/numbers")       // by year, title and number
	latest    = store.Book[string]("proposal/latest")       // the last number, by procedure
)

// claim says which dossier has a number.
type claim struct {
	Chain digest.Digest `cbor:"1,keyasint"`
	Code  string        `cbor:"2,keyasint"`
}

// put stores the next version of a proposal, if the stored one is still that which it was made from.
func put(t *store.Tx, chain digest.Digest, p Proposal) error {
	name := chain.String()
	old, _, err := proposals.Get(t, name)
	if err != nil || old.Version != p.Version {
		return cmp.Or(err, error(ErrChanged))
	}
	for _, a := range old.Memo.Files {
		if !slices.ContainsFunc(p.Memo.Files, func(b dossier.Attachment) bool { return b.Blob == a.Blob }) {
			err = errors.Join(err, swapFile(t, a, dossier.Attachment{}))
		}
	}
	for _, a := range p.Memo.Files {
		err = errors.Join(err, swapFile(t, dossier.Attachment{}, a))
	}

	p.Version++
	mark := func(h *store.Handling) {
		at := map[Stage]string{p.Stage: p.Step}
		h.Proposed = at[Proposed]
		if p.Stage != Drafted { // what has come back stays with its author until it is proposed
			h.Back = at[SentBack]
		}
		h.Reviewed = p.Reviewed.Account != ""
	}
	return errors.Join(err, swapFile(t, old.File, p.File), proposals.Put(t, name, p), t.Rows().Handle(chain, mark),
		dropSignature(t, chain))
}

// swapFile keeps one file in the place of another. Either may be zero.
func swapFile(t *store.Tx, old, next dossier.Attachment) (err error) {
	if !old.Blob.IsZero() && old.Blob != next.Blob {
		err = t.ReleaseBlob(old.Blob, ledger.RoomOwner("proposal", old))
	}
	if err != nil || next.Blob.IsZero() {
		return err
	}
	return t.HoldBlob(next.Blob, ledger.RoomOwner("proposal", next))
}

// claimNumber gives a proposal the number that was typed, unless another dossier has it this year. The claims cover
// numbers from before the office had its register too.
func claimNumber(t *store.Tx, c *Case, p *Proposal, today directory.Date) error {
	if p.Claim != "" {
		if err := numbers.Delete(t, p.Claim); err != nil {
			return err
		}
	}
	if p.Claim = ""; !p.HasDocument() || p.Number == "" {
		return outgoing.Release(t, c.State.Chain)
	}
	number := strings.TrimLeft(normalize.Fold(p.Number), "0")
	p.Claim = string(today[:4]) + digest.Of([]byte(normalize.Fold(p.DocumentTitle())+"/"+number)).String()
	other, taken, err := numbers.Get(t, p.Claim)
	if err != nil || taken && other.Chain != c.State.Chain {
		return cmp.Or(err, error(form.Wrong("number", "proposal.number_taken", other.Code)))
	}
	if err := c.holdNumber(t, *p); err != nil {
		return err
	}
	mine := claim{c.State.Chain, c.Root.Code}
	return errors.Join(numbers.Put(t, p.Claim, mine), latest.Put(t, c.State.Procedure, p.Number))
}
