package dossier

import (
	"encoding/base32"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

// A result is corrected or recalled on the chain that gave it, also after that has ended. Nothing is removed: the
// earlier file stays in the dossier, marked.

// RefLength is the number of characters of a result's reference.
const RefLength = 16

// RefAfter is the reference of the result that the event after a head gives. It is known before the event is, so the
// result can bear it, and it tells nothing of the dossier.
func RefAfter(head digest.Digest) string {
	d := digest.Of(append([]byte("motcua result v1\n"), head[:]...))
	return base32.StdEncoding.EncodeToString(d[:])[:RefLength]
}

// ResultRef is [RefAfter] for an event that may have [Event.AfterLoss].
func ResultRef(head digest.Digest, afterLoss int64) string {
	if afterLoss != 0 {
		head = digest.Of(fmt.Appendf(nil, "%s %d", head, afterLoss))
	}
	return RefAfter(head)
}

// Issue is a result: the files that one decision or correction has given.
type Issue struct {
	Ref     string
	Seq     uint64 // of its event
	Step    string // that decided
	Files   []Attachment
	Amended Amendment
	Undone  bool // its decision was taken back or is made again, so no correction brings it back
	// Unsigned tells that its original is on paper, and that nobody has confirmed the signature.
	Unsigned bool
	// SignedAt is when it was signed digitally, or its signature by hand was confirmed; Unix milliseconds, 0 before.
	SignedAt int64

	print digest.Digest // of the sheet that was confirmed; a scan may have taken its place in Files
}

// Amendment says since when a result does not hold. It is zero for one that does.
type Amendment struct {
	At        int64 `cbor:"1,keyasint" json:"at"`                  // Unix milliseconds
	Corrected bool  `cbor:"2,keyasint,omitempty" json:"corrected"` // another has taken its place; else it is recalled
}

// IsZero tells that the result holds.
func (a Amendment) IsZero() bool { return a.At == 0 }

// Corrected gives a result in the place of an earlier one, which may have been recalled.
type Corrected struct {
	Ref     string       `cbor:"1,keyasint"`
	Reason  string       `cbor:"2,keyasint"`
	Results []Attachment `cbor:"3,keyasint"`
}

// Recalled takes a result back.
type Recalled struct {
	Ref    string `cbor:"1,keyasint"`
	Reason string `cbor:"2,keyasint"`
}

// AmendmentNoted records on the root chain that a child has corrected or recalled a result after its report.
type AmendmentNoted struct {
	Child digest.Digest `cbor:"1,keyasint"`
	Head  digest.Digest `cbor:"2,keyasint"` // ID of the child's last event
}

// Validate checks form and bounds.
func (b Recalled) Validate() error {
	if len(b.Ref) != RefLength {
		return errors.New("no reference of a result")
	}
	return validText("reason", b.Reason, true)
}

// Validate checks form and bounds.
func (b Corrected) Validate() error {
	if len(b.Results) == 0 {
		return errors.New("no result")
	}
	return errors.Join(Recalled{b.Ref, b.Reason}.Validate(), validFiles(b.Results))
}

// Validate checks form and bounds.
func (b AmendmentNoted) Validate() error { return Noted{Child: b.Child, Head: b.Head}.Validate() }

func (b Corrected) files() []Attachment { return b.Results }
func (b Corrected) facts() Facts        { return Facts{Note: b.Reason, Amends: b.Ref} }
func (b Recalled) facts() Facts         { return Facts{Note: b.Reason, Amends: b.Ref} }
func (b AmendmentNoted) facts() Facts   { return Facts{Follows: b.Head} }

// issued adds the result of an event, if it has one.
func (s State) issued(e Signed, step string, files []Attachment) State {
	if len(files) == 0 {
		return s
	}

	result := Issue{Ref: ResultRef(s.Head, e.Event.AfterLoss), Seq: e.Event.Seq, Step: step, Files: files, Unsigned: true}
	if !slices.ContainsFunc(files, Attachment.OnPaper) {
		result.markSigned(e.Event.At)
	}

	if len(s.Issues) > 0 { // what was recorded is about the result before
		s.PaperAt = ""
	}
	s.Results = append(slices.Clip(s.Results), files...)
	s.Issues = append(slices.Clip(s.Issues), result)
	return s
}

// Takes tells whether a result in this state can be corrected, or recalled.
func (a Amendment) Takes(k action.Kind) bool {
	return a.IsZero() || k == action.Corrected && !a.Corrected
}

func (is Issue) takes(k action.Kind) bool { return !is.Undone && is.Amended.Takes(k) }

func (s State) amend(e Signed, ref string, instead []Attachment) (State, error) {
	i := slices.IndexFunc(s.Issues, func(is Issue) bool { return is.Ref == ref && is.takes(e.Event.Kind) })
	if i < 0 {
		return s, chainError("no such result stands")
	}
	s.Issues = slices.Clone(s.Issues)
	a := &s.Issues[i].Amended
	if a.Corrected = len(instead) > 0; a.IsZero() {
		a.At = e.Event.At
	}
	return s.issued(e, s.Issues[i].Step, instead), nil
}

func foldCorrected(s State, e Signed, b Corrected) (State, error) {
	return s.amend(e, b.Ref, b.Results)
}
func foldRecalled(s State, e Signed, b Recalled) (State, error) { return s.amend(e, b.Ref, nil) }

func foldAmendmentNoted(s State, _ Signed, b AmendmentNoted) (State, error) {
	i := childIndex(s, b.Child)
	if i < 0 || !s.Children[i].Noted {
		return s, chainError("no such child has reported")
	}
	s.editChild(i).Amendment = b.Head
	return s, nil
}

// IssueOf finds the result that has a file.
func IssueOf(all []Issue, blob digest.Digest) (Issue, bool) {
	for _, is := range all {
		if slices.ContainsFunc(is.Files, func(a Attachment) bool { return a.Blob == blob }) {
			return is, true
		}
	}
	return Issue{}, false
}

// RuleNoResult refuses to amend a result that this chain has not given, or that was amended so already.
const RuleNoResult RuleCode = "no_result"

// maxIssues bounds the results of a chain, which travel in one parcel.
const maxIssues = 20

func noResult() *Rule {
	return said(RuleNoResult,
		"Kết quả này không do cơ quan mình cấp, hoặc không còn đính chính, thu hồi được nữa.",
		"This office has not given that result, or it can be corrected or recalled no further.")
}

func hasResultFor(k action.Kind) needCheck {
	return func(t *attempt) *Rule {
		full := k == action.Corrected && len(t.Issues) >= maxIssues
		if full || !slices.ContainsFunc(t.Issues, func(is Issue) bool { return is.takes(k) }) {
			return noResult()
		}
		return nil
	}
}

// Amend corrects the result that has a file with the results of in, or recalls it. Both need a reason.
func Amend(k action.Kind, s State, pl Plan, a Act, blob digest.Digest, in Decision) (Event, error) {
	if r := permit(k, s, pl, a); r != nil {
		return Event{}, r
	}
	is, found := IssueOf(s.Issues, blob)
	switch reason := strings.TrimSpace(in.Reason); {
	case !found || !is.takes(k):
		return Event{}, noResult()
	case reason == "":
		return Event{}, rule(RuleReason)
	case k == action.Recalled:
		return a.event(s, k, Recalled{is.Ref, reason})
	case len(in.Results) == 0:
		return Event{}, rule(RuleResult)
	default:
		return a.event(s, action.Corrected, Corrected{is.Ref, reason, in.Results})
	}
}

// NoteAmendment takes note of a verified child chain that has grown since its report.
func NoteAmendment(root, child State, a Act) (Event, error) {
	return a.permitted(root, action.AmendmentNoted, AmendmentNoted{child.Chain, child.Head})
}
