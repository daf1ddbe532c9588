// Package course describes workflows that are more than a sequence of steps. It says which steps run in parallel,
// which are done by outside bodies, which give a result of their own, and when silence means consent. It reads the
// annex "courses" of the catalogue, and is pure.
//
// A course is used only to decide. The events record what was done, so a chain replays and verifies without the
// course. Two offices with different editions never refuse each other's work because of it.
package course

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"motcua/directory"
)

// Annex is the name of the annex.
const Annex = "courses"

//go:embed courses.json
var builtin string

// Builtin is the body that holds while none is published.
func Builtin() []byte { return []byte(builtin) }

// Book is the body of the annex.
type Book struct {
	// DutyFields are the fields of work in which any dossier may go to the tax office while its clock stands.
	DutyFields []string `json:"duty_fields"`
	Courses    []Course `json:"courses"`
}

// Course is how one procedure runs. The zero Course is one step after the other.
type Course struct {
	Procedure string `json:"procedure"`
	// Duty allows to ask the tax office at any step, while the clock stands.
	Duty    bool    `json:"duty,omitempty"`
	Consult Consult `json:"consult,omitzero"`
	// ReplyDays are the working days that the law gives an applicant to supplement, 0 where it gives none.
	ReplyDays uint8 `json:"reply_days,omitempty"`
	// Steps holds for every version of the procedure that has a step of that id.
	Steps []Step `json:"steps,omitempty"`
}

// Consult is what the law says of asking for opinions.
type Consult struct {
	Limit directory.Limit `json:"limit"` // the time to answer
	// Silence is the legal basis by which no answer within Limit is consent; "" where it is not.
	Silence string `json:"silence,omitempty"`
}

// Step is how one step runs.
type Step struct {
	ID string `json:"id"`
	// Parallel steps begin without waiting for the step before them. The next step that is not waits for all.
	Parallel bool `json:"parallel,omitempty"`
	// Nested steps are asked for by the office of the step before them, which answers for them.
	Nested bool `json:"nested,omitempty"`
	// Outside names the body outside the federation that does the step. The step's office writes to it.
	Outside string `json:"outside,omitempty"`
	// Limit is that body's time; zero: the step's budget.
	Limit directory.Limit `json:"limit,omitzero"`
	// Duty says that the body sets a financial duty. The clock stands until the applicant has met it.
	Duty bool `json:"duty,omitempty"`
	// Result names what the step's approval gives, if that is handed out before the rest.
	Result directory.Text `json:"result,omitzero"`
	// Takes tells the applicant how long the law allows for that result. It does not move the dossier's due date.
	Takes directory.Text `json:"takes,omitzero"`
}

// Parse reads the body of the annex.
func Parse(body []byte) (b Book, err error) {
	if err := json.Unmarshal(body, &b); err != nil {
		return Book{}, fmt.Errorf("configuration table %s: %w", Annex, err)
	}
	return b, nil
}

// Of is the course of a procedure.
func (b Book) Of(p directory.Procedure) (c Course) {
	if i := slices.IndexFunc(b.Courses, func(c Course) bool { return c.Procedure == p.Code }); i >= 0 {
		c = b.Courses[i]
	}
	c.Duty = c.Duty || slices.Contains(b.DutyFields, p.Field)
	return c
}

// Step is how the step of an id runs; zero for an ordinary one.
func (c Course) Step(id string) Step {
	if i := slices.IndexFunc(c.Steps, func(s Step) bool { return s.ID == id }); i >= 0 {
		return c.Steps[i]
	}
	return Step{}
}

// InBranch tells whether step i of a route goes on with the branch of the step before it: at the same other office,
// or nested.
func (c Course) InBranch(route []directory.Step, i int) bool {
	st, before := route[i], route[max(0, i-1)]
	return st.Elsewhere() && st.Level == before.Level && st.Office == before.Office || c.Step(st.ID).Nested
}

// Elapsed is [Course.Time] in quarters of a working day, rounded up.
func (c Course) Elapsed(route []directory.Step) (end int) {
	const quarter = 2 * time.Hour
	return int((c.Time(route) + quarter - 1) / quarter)
}

// Time is the budget of the longest way to the end of the last step of a route, at eight hours a day.
func (c Course) Time(route []directory.Step) (end time.Duration) {
	var group, longest time.Duration // when the branches at hand began, and when the slowest so far ends
	for i, st := range route {
		switch {
		case c.Step(st.ID).Parallel:
			end = group
		case !c.InBranch(route, i):
			group, end = longest, longest
		}
		end += st.Time()
		longest = max(longest, end)
	}
	return end
}

// On is the book that holds on a day, among the published annexes. One that cannot be read is empty.
func On(annexes []directory.Annex, day directory.Date) Book {
	body := Builtin()
	if a, published := directory.AnnexOn(annexes, Annex, day); published {
		body = a.Body
	}
	b, _ := Parse(body)
	return b
}
