package dossier

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// CaseCorrected gives an accepted dossier another case, and the due date that it would have had with that case.
type CaseCorrected struct {
	Case   Case   `cbor:"1,keyasint"`
	Due    int64  `cbor:"2,keyasint"` // Unix seconds
	Reason string `cbor:"3,keyasint"`
	// Requests are the open ones whose dates follow.
	Requests []Rescheduled `cbor:"4,keyasint,omitempty"`
}

// Validate checks form and bounds.
func (b CaseCorrected) Validate() error {
	if b.Due <= 0 || b.Due > MaxAt/1000 {
		return errors.New("a corrected case has a due date")
	}
	return errors.Join(b.Case.validate(), validText("reason", b.Reason, true))
}

func (b CaseCorrected) facts() Facts {
	var chosen []string
	for _, a := range b.Case.Answers {
		chosen = append(chosen, a.Question.VI+" "+a.Chosen.VI)
	}
	if b.Case.Place.VI != "" {
		chosen = append(chosen, b.Case.Place.VI)
	}

	if len(chosen) == 0 {
		return Facts{Due: b.Due, Note: b.Reason}
	}
	return Facts{Due: b.Due, Note: fmt.Sprintf("%s (%s)", b.Reason, strings.Join(chosen, "; "))}
}

// CorrectCase records another case. A date that a letter of apology has promised stays. Only a signatory can give an
// overdue dossier more time.
func CorrectCase(s State, pl Plan, a Act, in CaseCorrected) (Event, error) {
	if r := permit(action.CaseCorrected, s, pl, a); r != nil {
		return Event{}, r
	}

	in.Reason = strings.TrimSpace(in.Reason)
	if s.Extended {
		in.Due = s.Due
	}
	var was Case
	if s.Case != nil {
		was = *s.Case
	}

	excusesDelay := in.Due > s.Due && a.At/1000 > s.Due
	switch {
	case reflect.DeepEqual(was, in.Case):
		return Event{}, said(RuleUnchanged, "Hồ sơ đang ghi đúng trường hợp này.", "The dossier has this case already.")
	case in.Reason == "":
		return Event{}, rule(RuleReason)
	case excusesDelay && !a.signs():
		return Event{}, said(RuleFixed,
			"Hồ sơ đã quá hạn, nên chỉ người ký duyệt mới đổi được sang trường hợp có thời hạn dài hơn.",
			"The dossier is overdue, so only a signatory can choose a case with a longer time limit.")
	}
	return a.event(s, action.CaseCorrected, in)
}

// signs tells whether the actor is a signatory, or stands in for one.
func (a Act) signs() bool {
	return slices.Contains(a.Roles, directory.Signatory) ||
		slices.ContainsFunc(a.Acting, func(x Acting) bool { return x.Role == directory.Signatory })
}

func foldCaseCorrected(s State, _ Signed, b CaseCorrected) (State, error) {
	hasDueDate := !s.IsChild && s.Due > 0
	if !hasDueDate || s.Extended && b.Due != s.Due {
		return s, chainError("a case is corrected on an accepted root, and keeps an extended due date")
	}

	s.Case, s.Due = &b.Case, b.Due
	s.Children = slices.Clone(s.Children)
	for _, r := range b.Requests {
		i := slices.IndexFunc(s.Children, func(c Child) bool { return c.ID == r.Child && !c.Noted })
		if i < 0 || r.Due <= 0 || r.Due > b.Due {
			return s, chainError("an open request is due within its dossier")
		}
		s.Children[i].Due = r.Due
	}
	return s, nil
}

// Rescheduled is the due date of a child chain after the case of its dossier was corrected.
type Rescheduled struct {
	Child digest.Digest `cbor:"1,keyasint"`
	Due   int64         `cbor:"2,keyasint"` // Unix seconds
}

// Validate checks form and bounds.
func (b Rescheduled) Validate() error {
	if b.Due <= 0 || b.Due > MaxAt/1000 {
		return errors.New("no due date")
	}
	return nil
}

func (b Rescheduled) facts() Facts { return Facts{Until: b.Due} }

// Reschedule gives a child chain the date that its request has. The node does it by itself.
func Reschedule(child State, a Act, asked Child) (Event, error) {
	return a.permitted(child, action.Rescheduled, Rescheduled{Child: asked.ID, Due: asked.Due})
}

func foldRescheduled(s State, _ Signed, b Rescheduled) (State, error) {
	if !s.IsChild || b.Child != s.Chain {
		return s, chainError("only a child follows the date of its request")
	}
	s.Due = b.Due
	return s, nil
}
