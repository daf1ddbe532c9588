package dossier

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier/action"
)

// Revision makes a [Reply] the correction of a submission.
type Revision struct {
	Before  digest.Digest   `cbor:"1,keyasint"`           // of the answers that the applicant saw
	Removed []digest.Digest `cbor:"2,keyasint,omitempty"` // blobs of papers that are taken back
}

// The bounds of corrections.
const (
	maxRevisions = 10 // of one submission
	maxRemoved   = 200
)

// Revised takes a correction in. What was handed in before stays in the chain, and leaves the state.
type Revised struct {
	Reply signed.Record `cbor:"1,keyasint"`
}

// Validate checks nothing: ReadReply does.
func (b Revised) Validate() error { return nil }

func (b Revised) reply() *signed.Record { return &b.Reply }
func (b Revised) files() []Attachment   { return Supplemented{Reply: b.Reply}.files() }
func (b Revised) facts() Facts          { return Facts{By: agentOf(&b.Reply)} }

// Revisions counts the corrections of a submission.
func Revisions(s State) (n int) {
	for _, v := range s.Supplements {
		if v.Unasked {
			n++
		}
	}
	return n
}

// Revise takes in the verified correction of a submission that is neither accepted nor refused.
func Revise(s State, reply signed.Record, a Act) (Event, error) {
	if r := permit(action.Revised, s, Plan{}, a); r != nil {
		return Event{}, r
	}
	v, err := ReadReply(reply)
	if err != nil {
		return Event{}, err
	}
	if r := againstRevision(s, v); r != nil {
		return Event{}, r
	}
	return a.event(s, action.Revised, Revised{reply})
}

func againstRevision(s State, v Reply) *Rule {
	switch {
	case v.Revision == nil || v.Chain != s.Chain:
		return rule(RuleNotAsked)
	case s.Status != StatusSubmitted:
		return rule(RuleBegun)
	case Revisions(s) >= maxRevisions:
		return said(RuleOften,
			"Hồ sơ đã được sửa quá nhiều lần. Hãy rút hồ sơ rồi nộp lại.",
			"The submission was corrected too often. Withdraw it and hand it in again.")
	case len(v.Answers) > 0 && v.Revision.Before != digest.Of(s.Submission.Answers):
		return said(RuleUnasked,
			"Tờ khai vừa được sửa ở nơi khác. Hãy mở lại hồ sơ và sửa tiếp từ đó.",
			"The form was corrected elsewhere meanwhile. Open the submission and correct it from there.")
	}
	return nil
}

func foldRevised(s State, e Signed, b Revised) (State, error) {
	v, err := ReadReply(b.Reply)
	if err != nil {
		return s, err
	}
	if r := againstRevision(s, v); r != nil {
		return s, chainError("the correction breaks the rule %q", r.Code)
	}
	if len(v.Answers) > 0 {
		s.Submission.Answers = v.Answers
	}
	kept := func(files []Attachment) []Attachment {
		return slices.DeleteFunc(slices.Clone(files), func(f Attachment) bool {
			return slices.Contains(v.Revision.Removed, f.Blob)
		})
	}
	s.Submission.Attachments, s.Supplements = kept(s.Submission.Attachments), slices.Clone(s.Supplements)
	for i := range s.Supplements {
		s.Supplements[i].Attachments = kept(s.Supplements[i].Attachments)
	}
	s.Supplements = append(s.Supplements, Supplement{At: e.Event.At, Attachments: v.Attachments, Unasked: true})
	return s, nil
}

// answersLast tells whether a reply is to the last request, or to what is left of it.
func answersLast(s State, v Reply) bool {
	return v.Ask == s.LastAsk || slices.Contains(s.Partly, v.Ask)
}

// keepOpen narrows a request to what a reply has left of it.
func keepOpen(s State, e Signed, b Supplemented) (State, error) {
	unasked := func(w Want) bool { return !slices.Contains(s.Pause.Wants, w) }
	if b.Due != s.Due || slices.ContainsFunc(b.Open, unasked) {
		return s, chainError("only what was asked for stays open, and the due date waits for it")
	}
	s.Partly = append(slices.Clip(s.Partly), s.LastAsk)
	s.Pause.Ask, s.LastAsk, s.Pause.Wants = e.ID(), e.ID(), b.Open
	return s, nil
}
