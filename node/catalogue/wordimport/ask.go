package wordimport

import (
	"slices"
	"strings"

	"motcua/node/document/docx"
)

// item is a question while the document is read.
type item struct {
	Question
	line    *line    // of its last blank
	under   *heading // the innermost above it
	owner   string   // whom or what it is about; it tells namesakes apart
	same    string   // the note or prompt that it shares with blanks of the same answer
	oneOnly bool     // its label says that one box is ticked
	repeats bool     // it has no label but that note or prompt

	ticksGrid bool      // it is the first cell of a table that is surely ticked
	borrowed  bool      // its owner is named in another numbered item
	behind    *item     // the choice behind one of whose boxes it stands
	box       docx.Spot // that box
}

// heading is a line that others stand under.
type heading struct {
	wording
	rank        int
	section     bool
	ownerBefore string
}

// asker turns the blanks of a paper into questions, line by line.
type asker struct {
	*paper
	items     []*item
	headings  []*heading
	lead      wording // the words that end the line before, where no blank has taken them
	previous  *line
	owner     string
	ownerLine *line  // whose label has named the owner, nil if a heading has
	borrowed  bool   // a further numbered item has begun since
	document  string // the one whose number was asked last
	choice    *item  // that further lines of boxes add to
	boxesLead bool   // of that choice: they stand before their words
	addressee string // the key of the words before its blank
	itemNote  string // about the numbered item that is being read, until a question has it
	heads     map[*line]string
	issuers   map[*line]string
	known     map[string]bool // the "@" ids so far
}

func (p *paper) questions() []Question {
	a := asker{paper: p, previous: &line{}, known: map[string]bool{}, issuers: p.issuerLines(), heads: p.headLines()}
	for _, l := range p.lines {
		a.read(l)
	}
	items := mergeRepeats(a.items)
	p.markLoose(items)
	settleChoices(items)
	if p.purpose == Application {
		items = mergeAddresses(items)
		markApplicant(items)
		markGrids(items)
	}
	settleSections(items)
	tellApart(items)

	d := Draft{Questions: withIDs(items)}
	for _, q := range items {
		if q.ticksGrid {
			d.SetGrid(q.Cell.Grid, true)
		}
	}
	return d.Questions
}

func (a *asker) read(l *line) {
	if l.givesUnit() {
		return
	}
	if l.aside() && len(l.blanks) == 0 && l.zone == "" {
		a.explain(l)
		return
	}
	for len(a.headings) > 0 && (a.top().rank >= l.rank() || l.zone == Signature) {
		a.headings = a.headings[:len(a.headings)-1]
		a.setOwner(a.top().label, nil)
	}
	a.leaveOwner(l)
	if l.zone != a.previous.zone {
		a.document = ""
	}
	if !l.onlyOptions() || a.previous.centred != l.centred && l.cell.table == 0 {
		a.choice = nil
	}
	if l.number != "" && l.rank() <= rankItem {
		a.itemNote = a.notes[itemMark+trim(l.number)]
	}
	a.askOffice(l)
	a.askColumns(l)
	for i, b := range l.blanks {
		switch id := a.officeID(l, i); {
		case id != "":
			a.addKnown(l, id, b)
		case b.shape == boxed:
			a.askBox(l, i)
		case !a.continues(l, i):
			a.askBlank(l, i)
		}
	}
	a.lead = wordingOf(clip(l.before(len(l.blanks)), maxText))
	if len(l.blanks) == 0 && l.zone == "" && !l.title && a.lead.label != "" {
		a.addHeading(l)
	}
	a.addSentenceHeading(l)
	a.previous = l
}

func (a *asker) setOwner(owner string, namedIn *line) {
	a.owner, a.ownerLine, a.borrowed = owner, namedIn, false
}

// leaveOwner notes that a numbered item begins. An owner who is named below another item ends with that item.
func (a *asker) leaveOwner(l *line) {
	const longest = 8 // words
	isItem := l.number != "" && l.rank() <= rankItem && !strings.HasPrefix(l.number, "[")
	if !isItem || a.ownerLine == nil {
		return
	}
	if a.ownerLine.rank() <= l.rank() {
		a.borrowed = true
		return
	}

	a.owner = a.top().label
	if label := wordingOf(l.before(0)).label; a.owner == "" && wordCount(label) <= longest {
		a.owner = label
	}
}

// above is the words that end the line before, unless they are only the unit of its last blank.
func (a *asker) above() wording {
	if n := len(a.previous.blanks); n > 0 && a.lead.label != "" && a.previous.unitAfter(n-1) == a.lead.label {
		return wording{}
	}
	return a.lead
}

func (a *asker) top() *heading {
	if len(a.headings) == 0 {
		return &heading{}
	}
	return a.headings[len(a.headings)-1]
}

func (a *asker) last() *item {
	if len(a.items) == 0 {
		return &item{}
	}
	return a.items[len(a.items)-1]
}

func (a *asker) addHeading(l *line) {
	const longest = 26 // words
	a.document = ""
	issuer := a.purpose == Result && l.number == "" && isUpper(l.text) && !annexes.begin(l.text)
	if issuer || ordinals.are(l.text) || ordinals.are(a.previous.text) {
		return
	}
	if greetings.begin(l.text) || l.number == "" && !l.bold && !endsInColon(l.text) && !isUpper(l.text) {
		return
	}
	h := &heading{wording: a.lead, rank: l.rank(), ownerBefore: a.owner}
	h.label = capitalise(h.label)
	short := wordCount(h.label) <= longest
	h.section = short && !beginsLower(l.text) && (h.rank <= rankItem || l.bold) &&
		(l.bold || !strings.HasSuffix(strings.TrimSpace(l.text), "."))
	a.headings = append(a.headings, h)
	a.setOwner("", nil)
	if short {
		a.owner = h.label
	}
}

// takeHeading notes that the line above is the label of a question, and so no section.
func (a *asker) takeHeading(label string) {
	if h := a.top(); key(h.label) == key(label) {
		h.section = h.section && h.rank == rankPart
		a.owner = h.ownerBefore
	}
}

// explain gives a line in brackets to the question or heading above it.
func (a *asker) explain(l *line) {
	hint := wordingOf(l.text).hint
	if last := a.last(); last.line == a.previous {
		last.Hint = joinHints(last.Hint, hint)
	} else {
		a.lead.hint = joinHints(a.lead.hint, hint)
	}
}

// add adds a question. It is doubtful if there is a reason, and left out if it is not in the body.
func (a *asker) add(l *line, w wording, doubt Reason) *item {
	q := &item{line: l, owner: a.owner, borrowed: a.borrowed}
	q.Question = Question{Label: clip(capitalise(w.label), maxLabel), Hint: w.hint, Kind: Line, Mark: Taken}
	if !hasLetters(q.Label) {
		q.Label, doubt = unnamed, NoLabel
	}
	for _, mark := range slices.Compact(w.notes) {
		if note := trim(a.notes[mark]); key(note) != key(q.Label) && l.zone == "" {
			q.Hint = join(". ", q.Hint, note)
		}
	}
	q.Hint = joinHints(q.Hint, a.takeItemNote(l))
	for _, h := range a.headings {
		q.under = h
		if h.section {
			q.Section = clip(h.label, maxLabel)
		}
	}
	switch {
	case l.zone != "":
		q.Mark, q.Why, q.Section = LeftOut, l.zone, ""
	case l.besideGreeting:
		q.Mark, q.Why, q.Section = LeftOut, Letterhead, ""
	case doubt != "":
		q.Mark, q.Why = Doubtful, doubt
	}
	a.items = append(a.items, q)
	return q
}

// addSentenceHeading begins a section at a sentence that has a blank and announces further lines.
func (a *asker) addSentenceHeading(l *line) {
	if len(l.blanks) == 1 && l.zone == "" && endsInColon(l.text) && leadIns.end(a.lead.label) &&
		(l.bold || l.rank() == rankItem) && !sentences.begin(l.text) && a.last().Mark == Doubtful {
		a.owner = a.last().Label
		a.headings = append(a.headings, &heading{label: a.owner, rank: rankItem, section: true})
	}
}
