package dossier

import (
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// The rules of reopening.
const (
	RuleNotEnded    RuleCode = "not_ended"    // work on the dossier has not ended
	RuleReopenStep  RuleCode = "reopen_step"  // the route cannot go back to that step
	RuleResultHolds RuleCode = "result_holds" // a step to be done again has given a result that holds
	RuleAllRecalled RuleCode = "all_recalled" // no result is left to return
)

// NothingToReturn is the refusal for [RuleAllRecalled].
func NothingToReturn() *Rule {
	return said(RuleAllRecalled,
		"Mọi kết quả đã bị thu hồi nên không có gì để trả. Cơ quan đã cấp cần đính chính kết quả, "+
			"hoặc người ký duyệt mở lại hồ sơ để quyết định lại hay dừng giải quyết.",
		"All results were recalled, so there is nothing to return. Their office gives a corrected one, "+
			"or a signatory reopens the dossier to decide again or to stop it.")
}

// Reopened has a dossier go on that was stopped, rejected or returned. It keeps its code and its history.
type Reopened struct {
	Reason string `cbor:"1,keyasint"`
	Due    int64  `cbor:"2,keyasint"` // from here on, Unix seconds
	// From is the first step that is done again, and Done the one before it. Without From it goes on where it ended.
	From string `cbor:"3,keyasint,omitempty"`
	Done string `cbor:"4,keyasint,omitempty"`
	// Again are the steps from there on.
	Again []string `cbor:"110,keyasint,omitempty"`
	// Approved says that an approval before them stands.
	Approved bool `cbor:"230,keyasint,omitempty"`
}

// Validate checks form and bounds.
func (b Reopened) Validate() error {
	if b.Due < 0 || b.From == "" && b.Done != "" {
		return errors.New("no due date or no step")
	}
	return errors.Join(validText("reason", b.Reason, true), validNames(b.From, b.Done), validStep(b.Again...))
}

func (b Reopened) facts() Facts { return Facts{Note: b.Reason, Due: b.Due, First: b.From} }

// Repeatable are the steps from which a dossier can be worked again: those that it has passed.
func (p Plan) Repeatable(s State) []directory.Step { return p.Procedure.Route[:p.passed(s)+1] }

// Reopen has a dossier go on. Kids are the chains below it, and issues the results of all. Those of the steps that are
// done again must have been recalled, so that no two decisions hold at once.
func Reopen(s State, pl Plan, a Act, in Reopened, kids map[digest.Digest][]Signed, issues []Issue) (Event, error) {
	if r := permit(action.Reopened, s, pl, a); r != nil {
		return Event{}, r
	}
	return reopen(s, pl, a, in, kids, issues)
}

func reopen(s State, pl Plan, a Act, in Reopened, kids map[digest.Digest][]Signed, issues []Issue) (Event, error) {
	from := slices.IndexFunc(pl.Repeatable(s), func(st directory.Step) bool { return st.ID == in.From })
	holds := func(is Issue) bool { return is.Amended.IsZero() && pl.index(is.Step) >= from }
	skipped := func(step string) bool { return pl.index(step) < from }
	switch in.Reason, in.Done = strings.TrimSpace(in.Reason), ""; {
	case in.Reason == "":
		return Event{}, rule(RuleReason)
	case from < 0 && (in.From != "" || !s.Ended()):
		return Event{}, said(RuleReopenStep,
			"Chọn một bước đã qua để giải quyết lại.", "Choose a step that the dossier has passed.")
	case from >= 0 && slices.ContainsFunc(rejections(s, kids), skipped):
		return Event{}, said(RuleReopenStep,
			"Hồ sơ bị từ chối ở một bước trước đó. Chọn bước đã từ chối hoặc bước sớm hơn.",
			"The dossier was rejected at an earlier step. Choose that step, or one before it.")
	case from >= 0 && slices.ContainsFunc(issues, holds):
		return Event{}, said(RuleResultHolds,
			"Kết quả đã cấp vẫn còn hiệu lực. Cơ quan đã cấp phải thu hồi kết quả trước khi giải quyết lại.",
			"A result still holds. The office that gave it must recall it before the dossier is decided again.")
	case from > 0:
		in.Done = pl.Procedure.Route[from-1].ID
	}
	if from >= 0 {
		in.Approved = pl.approvedBefore(s, from)
		for _, st := range pl.Procedure.Route[from:] {
			in.Again = append(in.Again, st.ID)
		}
	}
	return a.event(s, action.Reopened, in)
}

// rejections are the steps at which a rejected chain was rejected, by its office or by those that it asked.
func rejections(s State, kids map[digest.Digest][]Signed) (steps []string) {
	if s.Outcome != Rejected {
		return nil
	}
	if n := len(s.Steps) - 1; n >= 0 && s.Steps[n].Outcome == Rejected && s.Steps[n].Step == s.Done {
		steps = append(steps, s.Done)
	}
	for _, r := range s.Referrals {
		if !r.Void && r.Answer.Outcome == Rejected && !r.Answer.Apart {
			steps = append(steps, r.Step)
		}
	}
	for _, c := range s.Children {
		if !c.Void && c.Outcome == Rejected {
			kid, _ := Replay(kids[c.ID]) // zero where it is not here
			steps = append(steps, rejections(kid, kids)...)
		}
	}
	return steps
}

// approvedBefore tells whether a step before step i was approved. None of them is among the [rejections].
func (p Plan) approvedBefore(s State, i int) bool {
	return s.DecidedAt > 0 && hasDecision(p.Procedure.Route[:i])
}

func workEnded(t *attempt) *Rule {
	if t.Ended() || t.concluded() {
		return nil
	}
	return said(RuleNotEnded,
		"Hồ sơ vẫn đang được giải quyết nên không cần mở lại.", "The dossier is still being worked on.")
}

// StoodSince is since when the clock of a stopped dossier stands, Unix milliseconds. It is 0 where the office itself
// stopped it: else stopping and reopening would buy time. It is 0 too while a duty is open, whose end gives back all.
func StoodSince(s State) int64 {
	switch n := len(s.Stood); {
	case s.Cause != Withdrawn && s.Cause != Unanswered && s.Cause != Ordered && s.Cause != Unpaid:
		return 0
	case n > 0 && s.Stood[n-1].To == s.EndedAt:
		return s.Stood[n-1].From
	case owesDuty(s):
		return 0
	}
	return s.EndedAt
}

func foldReopened(s State, e Signed, b Reopened) (State, error) {
	if s.Code == "" || !s.Ended() && b.From == "" || b.Due < s.Due {
		return s, chainError("only a dossier whose work has ended is reopened, and not due earlier")
	}
	if StoodSince(s) > 0 {
		s.Stood = append(slices.Clip(s.Stood), Stretch{s.EndedAt, e.Event.At})
	}
	if b.From != "" {
		s.Done, s.DoneAt = b.Done, e.Event.At
		s = repeating(s, b.Again)
		s.PaperAt = ""
	}
	s.Mail = Mail{}
	if b.Approved {
		s.Outcome = Approved
	} else if b.From != "" || s.Served {
		s.Outcome, s.DecidedAt = 0, 0
	}
	if s.Outcome != Rejected {
		s.Reason = ""
	}
	s.End, s.EndedAt, s.Cause, s.Method, s.Served = digest.Digest{}, 0, 0, "", false
	s.Status, s.Due, s.Collected = StatusProcessing, b.Due, Collected{}
	s.Reopenings, s.ResumedAt = s.Reopenings+1, e.Event.At
	return s, s.free()
}
