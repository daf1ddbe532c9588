package wordimport

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
)

// Replace notes the form that the draft replaces, and ties each blank to the question that seems to ask the same.
// Names are tied first. The other facts of a person then go only to the person of that name.
func (d *Draft) Replace(before json.RawMessage) {
	d.Before = before
	d.suggest(func(*Question) bool { return true })
}

// suggest ties the questions that are open, and leaves the others as they are.
func (d *Draft) suggest(isOpen func(*Question) bool) {
	m := matcher{blanks: blankSides(d.Questions), targets: targetSides(d.Targets())}
	m.match(nameScore)
	m.match(score)

	for _, b := range m.blanks {
		switch {
		case !isOpen(b.question):
		case b.match != nil:
			b.question.Tie(m.narrowed(b))
		case b.question.About != "" && b.person != nil && b.person.match != nil:
			b.question.About = b.person.match.target.About
		}
	}
}

// side is a blank or a target, as the two are compared.
type side struct {
	question *Question // of a blank
	target   *Target

	label      string
	bare, full wordSet // without and with what it belongs to
	fact       string  // of a person
	role       string
	person     *side // the name of whom it tells
	previous   *side // of a blank
	whole      *side // of a target that is a part of one line
	section    wordSet

	best  *side // of the free targets
	score float64
	match *side
}

// factIn is what a label asks of a person, "" for nothing.
func factIn(label string) string {
	label, _, _ = strings.Cut(label, " – ")
	kind, block := meaningOf(label)
	own := withoutBrackets(label)
	switch {
	case kind == Address && (!dwellings.in(own) || otherHomes.end(own)):
		return ""
	case key(own) == key("tên"):
		return "name"
	case key(own) == key("năm sinh"):
		return "born"
	}
	return cmp.Or(blockOfKind[kind], block)
}

func blankSides(questions []Question) (all []*side) {
	var person, previous *side
	byRole := map[string]*side{}
	for i, q := range questions {
		if !q.isAsked() {
			continue
		}

		own := withoutBrackets(q.Label)
		s := &side{question: &questions[i], label: own, bare: wordsOf(own), full: wordsOf(q.Label), previous: previous}
		s.section = wordsOf(q.Section)
		s.fact, s.role = factIn(q.Label), roleIn(q.Label)
		if s.fact == "name" {
			if plainNames.are(own) {
				s.role = cmp.Or(s.role, roleIn(q.Owner), roleIn(q.Section))
				s.full = wordsOf(cmp.Or(q.Table, q.Owner, q.Section))
			} else {
				s.full = wordsOf(withoutNamePrefix(q.Label))
			}
			person, byRole[s.role] = s, s
		}

		if s.role != "" && s.fact != "" && roleIn(own) != "" {
			s.person = byRole[s.role]
		} else if person != nil && person.question.Table == q.Table {
			s.person, s.role = person, person.role
		}
		all, previous = append(all, s), s
	}
	return all
}

func targetSides(targets Targets) (all []*side) {
	var names []*side
	byID := map[string]*side{}
	for _, t := range targets {
		if t.Meaning != "" {
			continue
		}

		label := t.field.Label.VI
		own := withoutBrackets(label)
		s := &side{target: t, label: own, bare: wordsOf(own), full: wordsOf(label + " " + t.line.Label.VI)}
		s.section, s.whole = wordsOf(t.section), byID[join(".", t.table, t.line.ID)]
		byID[t.ID] = s
		s.fact, s.role = factIn(label), cmp.Or(roleIn(label), roleIn(t.section))
		if t.known() == "name" || s.fact == "name" {
			s.fact = "name"
			s.full = wordsOf(cmp.Or(t.field.Within.VI, withoutNamePrefix(label), t.section))
			names = append(names, s)
		}

		for _, name := range names {
			if name.target.isNameFor(t) || name == s {
				s.person = name
			}
		}
		all = append(all, s)
	}
	return all
}

// isNameFor tells whether a later question is about the person of a name: by its id, or else by its heading.
func (t *Target) isNameFor(later *Target) bool {
	if prefix, ok := strings.CutSuffix(t.ID, "name"); ok && prefix != "" {
		return strings.HasPrefix(later.ID, prefix)
	}
	return t.section == later.section && factIn(later.field.Label.VI) != ""
}

type matcher struct{ blanks, targets []*side }

// The scores that no likeness of labels gives.
const (
	sameWording = 3
	sure        = 0.9
	likely      = 0.8
)

// match pairs blanks and targets, the surest first. Equal ones pair in their order.
func (m matcher) match(score func(blank, target *side) float64) {
	for _, b := range m.blanks {
		m.choose(b, score)
	}

	for len(m.blanks) > 0 {
		b := slices.MaxFunc(m.blanks, func(x, y *side) int { return cmp.Compare(x.score, y.score) })
		if b.score < alike {
			return
		}
		t := b.best
		b.match, t.match = t, b

		// A pair changes the scores of the next blank, of its rivals, and of a person's facts.
		for _, other := range m.blanks {
			rival := other.best == t || other.best != nil && other.best.whole == t
			if other.previous == b || rival || t.fact == "name" && b.fact == "" {
				m.choose(other, score)
			}
		}
	}
}

// choose finds the best free target for a blank that has none.
func (m matcher) choose(b *side, score func(blank, target *side) float64) {
	b.best, b.score = nil, 0
	for _, t := range m.targets {
		if b.match != nil || t.match != nil || !t.target.Suits(*b.question) {
			continue
		}
		if s := score(b, t); s > b.score {
			b.best, b.score = t, s
		}
	}
}

// isSame tells whether a target was made of this very blank, in an earlier edition of the file.
func isSame(b, t *side) bool {
	q := b.question
	return q.Label == t.target.field.Label.VI && strings.HasSuffix("."+t.target.ID, "."+q.ID)
}

func nameScore(b, t *side) float64 {
	if b.fact != "name" || t.fact != "name" {
		return 0
	}

	likeness := b.full.likeness(t.full)
	about := b.question.About
	unnamed := b.role == "" && plainNames.are(b.label) && !b.question.Column
	switch {
	case isSame(b, t):
		return sameWording
	case b.role == t.role && (b.role != "" || likeness >= alike):
		return 1 + likeness
	case b.role != "" && t.role != "":
		return 0
	case about != "" && about == t.target.About:
		return sure
	case t.target.optional:
		return 0
	case unnamed && about == "" && t.isConcerned():
		return likely
	case about != "" && t.target.About != "":
		return alike
	}
	return 0
}

// isConcerned tells whether a target is the name of whom a dossier is about.
func (s *side) isConcerned() bool {
	m, _ := meaning.Of(s.target.ID)
	return m.Role.Concerned() || s.target.About == "subject"
}

func score(b, t *side) float64 {
	const (
		ofAnother   = 0.25 // what a question loses that stands with another person
		otherHead   = 0.2  // and a whole document or address that lacks the first word of the blank's label
		sameSection = 0.1  // what it gains at most under a like heading
	)
	likeness := max(b.bare.likeness(t.bare), b.full.likeness(t.full))
	switch q := b.question; {
	case isSame(b, t):
		return sameWording
	case likeness == 0 && b.fact == "" && q.Options == nil:
		return 0
	case b.fact == "name" && t.fact == "name", !kindsAgree(q.Kind, t.target):
		return 0
	case b.fact != "" && t.fact != "":
		return factScore(b, t)
	case b.fact != "" && q.Kind != Address:
		return 0
	case q.HasBoxes():
		likeness = boxScore(b, t, likeness)
	case t.target.ID == meaning.Copies && copyCounts.begin(q.Label):
		return sure
	case t.target.line.ID != "":
		likeness = partScore(b, t, likeness)
	case relations.in(b.label) && relations.in(t.label):
		likeness = max(likeness, likely)
	case t.target.field.Kind == form.Ticks:
		return 0
	case t.target.field.Kind == form.Group && !t.full.hasHeadOf(b.label):
		likeness -= otherHead
	}

	if t.person != nil && !samePerson(b, t) && t.fact != "name" {
		likeness -= ofAnother
	}
	if likeness < alike {
		return 0
	}
	return likeness + sameSection*b.section.likeness(t.section)
}

func kindsAgree(k Kind, t *Target) bool {
	switch k {
	case Date:
		return t.field.Kind == form.Date || t.field.Plain
	case Number:
		return t.field.Kind == form.Integer || t.field.Kind == form.Number
	}
	return true
}

func samePerson(b, t *side) bool {
	switch {
	case t.person == nil:
		return b.role == t.role || t.role == "" && b.question.About != ""
	case b.person == nil:
		name := t.person.match
		namedNearby := name != nil && name.fact == "" && slices.Equal(name.section, b.section)
		return namedNearby || b.role != "" && b.role == t.person.role
	}
	return b.person.match == t.person
}

// factScore prefers a question that is always asked: the only address of a paper is the residence.
func factScore(b, t *side) float64 {
	switch wholePaper := b.question.Block == "paper"; {
	case b.fact != t.fact || !samePerson(b, t):
		return 0
	case t.target.line.ID != "":
		if wholePaper || t.target.field.Block != "identity" {
			return 0
		}
		return 1 + b.bare.likeness(t.bare)/4
	case t.target.field.Block == "paper" && !wholePaper, t.person != nil && t.target.optional && t.hasOwnCondition():
		return alike
	}
	return 1 + b.bare.likeness(t.bare)/2
}

func (s *side) hasOwnCondition() bool {
	return slices.ContainsFunc(s.target.field.Shown, func(c form.Condition) bool { return !c.Not })
}

// boxScore lets the options speak too, unless they are only yes and no.
func boxScore(b, t *side, likeness float64) float64 {
	const sameOptions = 0.25
	values := matchOptions(b.question.Options, t.target.Options)
	boxes := len(values)
	matched := len(slices.DeleteFunc(values, func(v string) bool { return v == "" }))
	switch {
	case 2*matched < boxes:
		return 0
	case matched < boxes || b.question.isYesOrNo():
		return likeness
	case t.target.optional:
		return likeness + sameOptions
	}
	return max(likeness+sameOptions, alike)
}

// partScore is for the number, day or issuer of a document. Such words count only with the name of the document, or
// behind a blank of the same document.
func partScore(b, t *side, likeness float64) float64 {
	line := t.target.line.ID
	follows := b.previous != nil && b.previous.match != nil && b.previous.match.target.field.Under(line)
	beginsAlike := key(firstWords(b.label, 1)) == key(firstWords(t.label, 1)) || slices.Equal(b.bare, t.bare)
	switch general := dependents.are(t.label) || issueDays.are(t.label) || issuedBy.are(t.label); {
	case follows && beginsAlike && (general || dependents.are(b.label)):
		return 1 + likeness
	case follows:
		return likeness
	case t.whole.match != nil, general && slices.Equal(b.bare, b.full) && b.bare.likeness(t.bare) == 1:
		return 0
	case general:
		return b.full.likeness(t.full)
	}
	return likeness
}

// narrowed is the target of a blank. Where other blanks show parts of it, that is the first text that they leave.
func (m matcher) narrowed(b *side) *Target {
	whole := b.match.target
	isPart := func(t *side) bool { return t.whole == b.match }
	if !slices.ContainsFunc(m.targets, func(t *side) bool { return isPart(t) && t.match != nil }) {
		return whole
	}

	for _, t := range m.targets {
		if isPart(t) && t.match == nil && t.target.field.Kind == form.Text {
			return t.target
		}
	}
	return whole
}
