package dossier

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
)

// The rules of reopening.
const (
	RuleNotEnded    RuleCode = "not_ended"    // work on the dossier has not ended
	RuleReopenStep  RuleCode = "reopen_step"  // the route cannot go back to that step
	RuleResultHolds RuleCode = "result_holds" // a step to be done again has given a result that holds
)

// Reopened has a dossier go on that was stopped, rejected or returned. It keeps its code and its history.
type Reopened struct {
	Reason string `cbor:"1,keyasint"`
	Due    int64  `cbor:"2,keyasint"` // from here on, Unix seconds
	// From is the first step that is done again, and Done the one before it. Without From it goes on where it ended.
	From string `cbor:"3,keyasint,omitempty"`
	Done string `cbor:"4,keyasint,omitempty"`
	// Again are those of the repeated steps that were done in parallel or outside, or handed out early.
	Again []string `cbor:"110,keyasint,omitempty"`
}

// Validate checks form and bounds.
func (b Reopened) Validate() error {
	if b.Due < 0 || b.From == "" && b.Done != "" {
		return errors.New("no due date or no step")
	}
	return errors.Join(validText("reason", b.Reason, true), validNames(b.From, b.Done))
}

func (b Reopened) facts() Facts { return Facts{Note: b.Reason, Due: b.Due, First: b.From} }

// Repeatable are the steps from which a dossier can be worked again: those that it has passed.
func (p Plan) Repeatable(s State) []directory.Step { return p.Procedure.Route[:p.passed(s)+1] }

// Reopen has a dossier go on. Issues are the results of all its chains: those of the steps that are done again must
// have been recalled, so that no two decisions hold at once.
func Reopen(s State, pl Plan, a Act, in Reopened, issues []Issue) (Event, error) {
	if r := permit(act.Reopened, s, pl, a); r != nil {
		return Event{}, r
	}
	from := slices.IndexFunc(pl.Repeatable(s), func(st directory.Step) bool { return st.ID == in.From })
	holds := func(is Issue) bool { return is.Amended.IsZero() && pl.index(is.Step) >= from }
	switch in.Reason, in.Done = strings.TrimSpace(in.Reason), ""; {
	case in.Reason == "":
		return Event{}, rule(RuleReason)
	case from < 0 && (in.From != "" || !s.Ended()):
		return Event{}, &Rule{RuleReopenStep, directory.Text{
			VI: "Chọn một bước đã qua để giải quyết lại.", EN: "Choose a step that the dossier has passed.",
		}}
	case from >= 0 && slices.ContainsFunc(issues, holds):
		return Event{}, &Rule{RuleResultHolds, directory.Text{
			VI: "Kết quả đã cấp vẫn còn hiệu lực. Cơ quan đã cấp phải thu hồi kết quả trước khi giải quyết lại.",
			EN: "A result still holds. The office that gave it must recall it before the dossier is decided again.",
		}}
	case from > 0:
		in.Done = pl.Procedure.Route[from-1].ID
	}
	in.Again = pl.markedFrom(s, from)
	return a.event(s, act.Reopened, in)
}

func workEnded(t *attempt) *Rule {
	if t.Ended() || t.concluded() {
		return nil
	}
	return &Rule{RuleNotEnded, directory.Text{
		VI: "Hồ sơ vẫn đang được giải quyết nên không cần mở lại.", EN: "The dossier is still being worked on.",
	}}
}

// StoodSince is since when the clock of a stopped dossier stands, Unix milliseconds. It is 0 where the office itself
// stopped it: else stopping and reopening would buy time.
func StoodSince(s State) int64 {
	switch n := len(s.Stood); {
	case s.Cause != Withdrawn && s.Cause != Unanswered && s.Cause != Ordered && s.Cause != Unpaid:
		return 0
	case n > 0 && s.Stood[n-1].To == s.EndedAt:
		return s.Stood[n-1].From
	}
	return s.EndedAt
}

func foldReopened(s State, e Signed, b Reopened) (State, error) {
	if s.Code == "" || !s.Ended() && b.From == "" || b.Due < s.Due {
		return s, fmt.Errorf("only a dossier whose work has ended is reopened, and not due earlier: %w", ErrChain)
	}
	if StoodSince(s) > 0 {
		s.Stood = append(slices.Clip(s.Stood), Stretch{s.EndedAt, e.Event.At})
	}
	if b.From != "" {
		s.Done, s.DoneAt = b.Done, e.Event.At
		s = withoutMarks(s, b.Again)
	}
	if b.From != "" || s.Served {
		s.Outcome, s.DecidedAt = 0, 0
	}
	if s.Outcome != Rejected {
		s.Reason = ""
	}
	s.End, s.EndedAt, s.Cause, s.Method, s.Served = digest.Digest{}, 0, 0, "", false
	s.Status, s.Due, s.Collected = StatusProcessing, b.Due, Collected{}
	s.Reopenings++
	return s, s.free()
}
