package dossier

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/dossier/action"
)

// PartReturned hands the result of one step to the applicant, while the rest of the dossier goes on.
type PartReturned struct {
	Step   string `cbor:"1,keyasint"`
	Method string `cbor:"2,keyasint"`           // as in Returned
	Note   string `cbor:"3,keyasint,omitempty"` // who took it, and why before the fee is settled
}

// Validate checks form and bounds.
func (b PartReturned) Validate() error {
	return errors.Join(validStep(b.Step), Returned{Method: b.Method, Note: b.Note}.Validate())
}

func (b PartReturned) facts() Facts { return Facts{First: b.Step, Method: b.Method, Note: b.Note} }

// Part is one of several results of a dossier.
type Part struct {
	Step       string         `cbor:"1,keyasint"`
	Name       directory.Text `cbor:"2,keyasint"`
	Ready      bool           `cbor:"3,keyasint,omitempty"`
	ReturnedAt int64          `cbor:"4,keyasint,omitempty"` // Unix milliseconds, where it was handed out early
}

// Waits tells whether it can be handed out.
func (p Part) Waits() bool { return p.Ready && p.ReturnedAt == 0 }

// Parts are the results that the course names, in the order of the route.
func (p Plan) Parts(s State) (out []Part) {
	for i, st := range p.Procedure.Route {
		unwanted := s.Case != nil && slices.Contains(s.Case.WithoutParts, st.ID) && !granted(s, st.ID)
		if name := p.How(i).Result; name.VI != "" && !unwanted {
			// A dispatch brings its results together, and its answer names only the last step.
			together := !doneApart(s, st.ID) && p.approvedByLetter(s, i) && p.passed(s) == len(p.Places)-2
			out = append(out, Part{st.ID, name, together || granted(s, st.ID), s.PartsReturned[st.ID]})
		}
	}
	return out
}

// ready leaves out an unsigned part. A chain that has ended names it, so that its step is not done again. A root
// names none while an original is on its way.
func (p Plan) ready(s State) (steps []string) {
	if PaperTravels(&s) {
		return nil
	}

	for _, part := range p.Parts(s) {
		unsigned := func(is Issue) bool { return is.Step == part.Step && is.AwaitsSignature() }
		if part.Ready && (s.Ended() || !slices.ContainsFunc(s.Issues, unsigned)) {
			steps = append(steps, part.Step)
		}
	}
	return steps
}

// readyBelow are the steps whose partial results the children of a chain have told it of.
func readyBelow(s State) (steps []string) {
	for _, c := range s.Children {
		for _, step := range c.Progress.Ready {
			if !slices.Contains(c.Repeated, step) {
				steps = append(steps, step)
			}
		}
	}
	return steps
}

// granted tells whether a step was approved, on a chain or below it, and its result was not recalled.
func granted(s State, step string) bool {
	return slices.ContainsFunc(s.Issues, func(is Issue) bool { return is.Step == step && is.Amended.IsZero() }) ||
		slices.Contains(readyBelow(s), step) ||
		slices.ContainsFunc(s.Referrals, func(r Referral) bool {
			return r.Step == step && !r.Void && r.Answer.Outcome == Approved && len(r.Answer.Files) == 0 // on paper
		})
}

// ReturnPart hands one result to the applicant before the rest. Where the fee is not settled the note says why.
func ReturnPart(s State, pl Plan, a Act, in PartReturned) (Event, error) {
	if r := permit(action.PartReturned, s, pl, a); r != nil {
		return Event{}, r
	}
	if !slices.ContainsFunc(pl.Parts(s), func(p Part) bool { return p.Step == in.Step && p.Waits() }) {
		return Event{}, rule(RuleNoPart)
	}
	if in.Note = strings.TrimSpace(in.Note); in.Note == "" && !pl.Bill(s).Settled() {
		return Event{}, rule(RuleOwed)
	}
	return a.event(s, action.PartReturned, in)
}

func foldPartReturned(s State, e Signed, b PartReturned) (State, error) {
	if s.IsChild || !granted(s, b.Step) || s.PartsReturned[b.Step] != 0 {
		return s, chainError("the root office hands out a part that is there, once")
	}
	returned := map[string]int64{b.Step: e.Event.At}
	maps.Copy(returned, s.PartsReturned)
	s.PartsReturned = returned
	if b.Method != Electronic {
		s = handedOut(s, b.Step, e.Event.At)
	}
	return s, nil
}
