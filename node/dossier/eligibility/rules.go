// Package eligibility is the rules engine of proactive services: it says who is due for a service, and why. It reads
// the annex "offers" of the catalogue, and is pure.
//
//	facts := append(annex.Listed(residents, today), annex.Facts(dossier, unit)...)
//	cases := annex.Cases(facts, today)
//
// A [Source] makes a [Fact] of a dossier, and a list of residents gives facts too. A [Rule] makes a [Case] of an age
// or a fact. A case is a reason to ask somebody, and no decision: a dossier that follows is judged like any other.
//
// # What it promises
//
//   - Nobody whom the facts show as dead is the subject of a case, except of one about that death. Where a death may
//     be that of the subject or the addressee, the case is in doubt.
//   - A person has one case for a matter, however many rules and sources lead to it.
//   - The order of the facts does not change the result.
//
// # The built-in rules
//
// A language model wrote them. Articles 21 and 22 of Law 41/2024 were read; the decrees are known from records of
// procedures and from quotations. No law says how long a case stays open. Somebody with a monthly allowance is not
// offered the pension: the law gives the higher of the two, and the data do not say which that is. After a birth
// there is only a reminder, because the police and the social insurance have their own systems.
package eligibility

import (
	_ "embed"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// Annex is the name of the annex.
const Annex = "offers"

//go:embed offers.json
var builtin string

// Builtin is the body that holds while none is published.
func Builtin() []byte { return []byte(builtin) }

// Body is the annex.
type Body struct {
	Sources []Source `json:"sources"`
	Rules   []Rule   `json:"rules"`
}

// Source says which dossiers state a fact, and where their forms have it.
type Source struct {
	Fact       string   `json:"fact"`
	Procedures []string `json:"procedures"`
	// When has the answers that a dossier must have, by the ids of choices. "" stands for no answer.
	When map[string][]string `json:"when,omitempty"`
	// Person is the group of questions about the subject. With Applicant, the subject is also the dossier's applicant,
	// who stands in where the form was not typed.
	Person    string `json:"person"`
	Applicant bool   `json:"applicant,omitempty"`
	// Day is the question with the fact's date. Without one it is the day of the decision.
	Day string `json:"day,omitempty"`
	// Thing are the questions that tell one person's permits apart.
	Thing []string `json:"thing,omitempty"`
	// Ends names a fact that this one ends.
	Ends string `json:"ends,omitempty"`
}

// Action is what follows from a rule.
type Action string

// The actions. The first two are the levels "prepare" and "remind" of Decree 224/2026, art. 16.
const (
	Prepare Action = "prepare" // the person is offered a filled draft
	Remind  Action = "remind"  // the person is told of what another body handles
	Task    Action = "task"    // the office has something to do, and nobody is written to
)

// Rule says who is due for one service.
type Rule struct {
	ID string `json:"id"`
	// Matter is what a person is asked about once. Of the rules that share it, the first that applies is taken.
	Matter    string           `json:"matter"`
	Name      directory.Text   `json:"name"`
	Valid     directory.Period `json:"valid"`
	Action    Action           `json:"action"`
	Procedure string           `json:"procedure"`

	// A rule has an Age in years, or is set off by a Fact. The day that counts lies Months after that of the fact.
	// With Times, the rule applies so often to each dossier, each time after the one before was granted.
	Age    int    `json:"age,omitempty"`
	Fact   string `json:"fact,omitempty"`
	Months int    `json:"months,omitempty"`
	Times  int    `json:"times,omitempty"`
	// A case is open from DaysBefore that day. That of a fact lapses DaysAfter it, that of an age never.
	DaysBefore int `json:"days_before,omitempty"`
	DaysAfter  int `json:"days_after,omitempty"`

	// The subject has all facts of Needs, and none of Unless. Done is the fact that settles the matter.
	Needs  []string `json:"needs,omitempty"`
	Unless []string `json:"unless,omitempty"`
	Done   string   `json:"done,omitempty"`

	Text directory.Text `json:"text"` // what is offered
	// Check are the conditions that an office's data cannot show.
	Check directory.Text `json:"check,omitzero"`
	Basis string         `json:"basis"`
	// Unconfirmed names what an editor must still compare the rule with.
	Unconfirmed string `json:"unconfirmed,omitempty"`

	Draft Draft `json:"draft,omitzero"`
}

// Draft says how the form of a rule's procedure is filled in.
type Draft struct {
	Fixed map[string]string `json:"fixed,omitempty"`
	// Copies has, for a question or group, that of the dossier which set the rule off; or [ThePerson], [TheDay] or
	// [TheOffice].
	Copies map[string]string `json:"copies,omitempty"`
	// Asks are optional questions that are put to the person all the same.
	Asks []string `json:"asks,omitempty"`
	// Applicant is the group of questions about who applies. Without one it is the addressee.
	Applicant string `json:"applicant,omitempty"`
	// Result is the requirement that the result of that dossier answers.
	Result string `json:"result,omitempty"`
}

// What [Draft.Copies] can name besides questions.
const (
	ThePerson = "@person" // the subject
	TheDay    = "@day"    // of the fact
	TheOffice = "@office" // its name
)

// Read reads a body, and the built-in one for none. A body that this version cannot read whole has no rule: with half
// of its conditions, the wrong people would be written to.
func Read(body []byte) (b Body, ok bool) {
	if len(body) == 0 {
		body = Builtin()
	}
	if catalogue.DecodePublished(body, &b) != nil || len(b.errors()) > 0 {
		return Body{}, false
	}
	return b, true
}

// Rule finds a rule by its id.
func (b Body) Rule(id string) (Rule, bool) {
	if i := slices.IndexFunc(b.Rules, func(r Rule) bool { return r.ID == id }); i >= 0 {
		return b.Rules[i], true
	}
	return Rule{}, false
}

// Reads tells whether the dossiers of a procedure state any fact.
func (b Body) Reads(procedure string) bool {
	return slices.ContainsFunc(b.Sources, func(s Source) bool { return slices.Contains(s.Procedures, procedure) })
}
