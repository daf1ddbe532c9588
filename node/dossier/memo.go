package dossier

import (
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/node/dossier/action"
)

// Memo is a document that a signatory issues to another office: a memorandum (tờ trình), or a written opinion. It is
// no result. The next events of its chain send the dossier on or back, or give the opinion.
type Memo struct {
	To      string       `cbor:"1,keyasint"`
	Step    string       `cbor:"2,keyasint,omitempty"` // the decision that a memorandum asks for
	Opinion Opinion      `cbor:"3,keyasint"`           // its conclusion and number
	Files   []Attachment `cbor:"4,keyasint,omitempty"` // the document, then what goes with it
	Draft   string       `cbor:"5,keyasint,omitempty"` // a typed draft decision; an issued memo has it as a file
}

// The Requirement of a memo's file says what the file is.
const (
	MemoSigned     = "memo:signed" // the document with its digital signatures
	MemoPrint      = "memo:print"  // the document as it is printed to be signed by hand
	MemoCopy       = "memo:copy"   // the office's [PaperCopy] of that; it takes the place of the print
	MemoAttachment = "memo:attachment"
	MemoDraft      = "memo:draft" // the draft decision as it was uploaded
	MemoTypedDraft = "memo:typed" // the print of [Memo.Draft]
)

// OfMemo tells by its Requirement that a file is for the offices alone.
func OfMemo(requirement string) bool { return strings.HasPrefix(requirement, "memo:") }

// maxDraft bounds [Memo.Draft], in bytes.
const maxDraft = 48_000

// Validate checks form and bounds.
func (b Memo) Validate() error {
	unmarked := func(a Attachment) bool { return !OfMemo(a.Requirement) }
	if len(b.Files) == 0 || slices.ContainsFunc(b.Files, unmarked) {
		return errors.New("no document, or a file that is no memo's")
	}
	if len(b.Draft) > maxDraft || !utf8.ValidString(b.Draft) {
		return errors.New("the draft decision is too long, or no text")
	}
	return errors.Join(b.Opinion.Validate(), validFiles(b.Files), validNames(b.To, b.Step))
}

// facts leave out what the memo recommends: the applicant reads the history.
func (b Memo) facts() Facts {
	if b.IsCopy() {
		return Facts{To: b.To, Note: b.Opinion.Number + " (bản sao y, ký số)"}
	}
	return Facts{To: b.To, Note: b.Opinion.Number}
}

// IsPrint tells that the document is to be signed by hand.
func (b Memo) IsPrint() bool { return len(b.Files) > 0 && b.Files[0].Requirement == MemoPrint }

// IsCopy tells that it repeats the memo before, with a [MemoCopy] as its document.
func (b Memo) IsCopy() bool { return len(b.Files) > 0 && b.Files[0].Requirement == MemoCopy }

func (b Memo) files() []Attachment { return b.Files }

// IssueMemo records a memo. Commit it together with the event that sends it, unless its copy is awaited.
func IssueMemo(s State, a Act, m Memo) (Event, error) {
	return a.permitted(s, action.MemoIssued, m)
}

// CopyMemo records a memo again, with its [MemoCopy]. Whoever may confirm a signature by hand does that.
func CopyMemo(s State, a Act, m Memo) (Event, error) {
	if why := permit(action.HandSigned, s, Plan{}, a); why != nil {
		return Event{}, why
	}

	e, err := a.event(s, action.MemoIssued, m)
	e.Actor.Role, e.Actor.For, _ = a.role(action.Of(action.HandSigned), s)
	return e, err
}

func foldMemo(s State, _ Signed, _ Memo) (State, error) { return s, s.free() }

// memoReturned ends a child chain without its decision: the office that has appraised the dossier is to write another
// memorandum. Nothing is asked of the applicant, so the clock runs on.
type memoReturned struct {
	Reason string `cbor:"1,keyasint"`
}

// Validate checks form and bounds.
func (b memoReturned) Validate() error { return validText("reason", b.Reason, true) }

func (b memoReturned) facts() Facts { return Facts{Note: b.Reason} }

func (memoReturned) fromText(_ State, _ Plan, reason string) (eventBody, *Rule) {
	return memoReturned{Reason: reason}, unless(reason != "", RuleReason)
}

func foldMemoReturned(s State, _ Signed, _ memoReturned) (State, error) {
	if !s.IsChild || s.Question != "" || s.Outcome != 0 {
		return s, chainError("only a child that has steps and no decision sends a memorandum back")
	}

	s.Status, s.Wished = StatusReported, nil
	s.MemoReturned = true
	return s, allAnswered(s)
}

// afterMemoReturned gives the steps that are done again, and the step before them. They are all that the request was
// for. The appraisal before them is among them if another office has done it, for that office must be asked again.
func (p Plan) afterMemoReturned(asker State, asked Child) (again []string, done string) {
	route, from := p.Procedure.Route, p.index(asked.First)
	if first, _ := p.span(asker); from > first && p.Places[from-1] != asker.Office {
		from--
	}

	for _, step := range route[from : p.index(asked.Last)+1] {
		again = append(again, step.ID)
	}
	if from > 0 {
		done = route[from-1].ID
	}
	return again, done
}
