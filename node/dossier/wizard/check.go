package wizard

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// Check tells whether a procedure fits a case, and which papers the case needs.
type Check struct {
	Procedure string   `json:"procedure"`
	Questions []string `json:"questions"`
	Stops     []Stop   `json:"stops,omitempty"`
	// Papers says when an optional paper is needed, by the id of its requirement.
	Papers map[string]Condition `json:"papers,omitempty"`
}

// Stop is a case that the procedure does not fit.
type Stop struct {
	When    Condition      `json:"when"`
	Why     directory.Text `json:"why"`
	Instead string         `json:"instead,omitempty"` // the code of the procedure to go to
}

// StopFor returns the first reason why the procedure does not fit, false if the answers give none.
func (c Check) StopFor(a Answers) (Stop, bool) {
	return find(c.Stops, func(s Stop) bool { return s.When.holds(a) })
}

// PapersFor returns the papers of a case. One stays optional where the answers do not decide it. A paper that the
// procedure requires is never left out.
func (c Check) PapersFor(p directory.Procedure, a Answers) (out []directory.Requirement) {
	for _, r := range p.Requirements {
		if when, ok := c.Papers[r.ID]; ok && r.Optional {
			if !when.mayHold(a) {
				continue
			}
			r.Optional = !when.holds(a)
		}
		out = append(out, r)
	}
	return out
}

// CheckOf returns the check of a procedure with its questions: the written one, or one made from the procedure with
// at least one and at most so many questions.
func (b Book) CheckOf(p directory.Procedure, most int) (Check, []Question) {
	if c, ok := b.Written(p); ok {
		return c, b.Ask(c.deciding(p))
	}
	c, questions := eligibility(p)
	for _, r := range p.Requirements {
		if !r.Optional {
			continue
		}
		about := cmp.Or(r.Note, r.Name)
		q, asked := find(questions, func(q Question) bool { return q.Hint == about })
		if !asked && len(questions) >= most {
			continue
		}
		if !asked {
			q = Question{ID: "paper_" + r.ID, Text: i18n.Both("guide.applies"), Hint: about}
			questions = append(questions, q)
		}
		c.Papers[r.ID] = Condition{q.ID: {"yes"}}
	}
	return c, questions
}

// deciding returns the questions that decide something for this version of the procedure, whose papers may be others
// than the check was written for.
func (c Check) deciding(p directory.Procedure) []string {
	return slices.DeleteFunc(slices.Clone(c.Questions), func(id string) bool {
		stops := func(s Stop) bool { return s.When[id] != nil }
		chooses := func(r directory.Requirement) bool { return r.Optional && c.Papers[r.ID][id] != nil }
		return !slices.ContainsFunc(c.Stops, stops) && !slices.ContainsFunc(p.Requirements, chooses)
	})
}

// shortestCondition is the length in bytes below which conditions only say that there are none: "Không quy định".
const shortestCondition = 30

// eligibility asks who applies, and whether the conditions of the procedure are met.
func eligibility(p directory.Procedure) (Check, []Question) {
	c := Check{Procedure: p.Code, Papers: map[string]Condition{}}
	who := Question{ID: "applicant", Text: i18n.Both("guide.who")}
	for _, id := range []string{"citizen", "business", "organisation"} {
		who.Options = append(who.Options, Option{id, i18n.Both("subject." + id)})
		if len(p.Subjects) > 0 && !slices.Contains(p.Subjects, id) {
			c.Stops = append(c.Stops, Stop{When: Condition{who.ID: {id}}, Why: i18n.Both("guide.not_for")})
		}
	}
	if len(p.Conditions.VI) < shortestCondition {
		return c, []Question{who}
	}
	met := Question{ID: "conditions", Text: i18n.Both("guide.met"), Hint: p.Conditions}
	c.Stops = append(c.Stops, Stop{When: Condition{met.ID: {"no"}}, Why: i18n.Both("guide.not_met")})
	return c, []Question{who, met}
}
