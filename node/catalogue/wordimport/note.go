package wordimport

import (
	"slices"
	"strings"

	"motcua/directory/lazy"
)

// itemMark stands before the number of an item, as the mark of a note that names the item.
const itemMark = "#"

var (
	aboutItems = lazy.Regexp(`^\s*(?:Thông tin|Mục|Trường)(?: số)?((?:(?:,| và)? ?\(?\d{1,2}\)?)+) ?:`)
	itemDigits = lazy.Regexp(`\d+`)
)

// takeItemNote gives the note about an item to its first question.
func (a *asker) takeItemNote(l *line) string {
	note := a.itemNote
	a.itemNote = ""
	if l.zone != "" {
		return ""
	}
	return capitalise(trim(note))
}

// readNotes collects the typed notes by their marks.
func (p *paper) readNotes() {
	var marks []string
	add := func(text string) {
		for _, mark := range marks {
			p.notes[mark] = clip(oneLine(p.notes[mark]+" "+text), maxHint)
		}
	}
	begin := func(all string) {
		marks = strings.Fields(strings.ReplaceAll(all, ",", " "))
		marks = slices.DeleteFunc(marks, func(m string) bool { return p.notes[m] != "" })
		marks = marks[:min(len(marks), 9)]
	}
	for _, l := range p.lines {
		if l.zone != InNote || isUpper(l.text) {
			marks = nil
			continue
		}
		if m := aboutItems().FindStringSubmatch(l.text); m != nil {
			begin(itemMark + strings.Join(itemDigits().FindAllString(m[1], -1), ","+itemMark))
			add(l.text[len(m[0]):])
			continue
		}
		if l.number != "" && l.rank() <= rankSubitem {
			begin(strings.TrimRight(l.number, ".)"))
		}
		from := 0
		for _, m := range noteStart().FindAllStringSubmatchIndex(l.text, -1) {
			add(l.text[from:m[0]])
			begin(l.text[m[2]:m[3]])
			from = m[1]
		}
		add(l.text[from:])
	}
}

// describe returns what the note or the brackets of a blank say that it holds.
func (a *asker) describe(n *naming, l *line, i int) string {
	b, before := l.blanks[i], strings.TrimSpace(l.before(i))
	mark := b.note
	if mark == "" && len(n.notes) > 0 && strings.HasSuffix(before, n.notes[len(n.notes)-1]+")") {
		mark = n.notes[len(n.notes)-1]
		if !hasLetters(l.text) && l.number == "" { // "(2) …" is an item of a list
			n.notes = nil
			return ""
		}
	}
	if m := noteMark().FindStringSubmatch(firstWords(l.before(i+1), 1)); m != nil && mark == "" {
		mark = m[1]
	}
	if mark != "" {
		n.notes = append(n.notes, mark)
		if b.shape == dated {
			return ""
		}
		name := named(a.notes[mark])
		if name != "" || a.notes[mark] == "" { // blanks that share only advice have answers of their own
			n.same = mark
		}
		return name
	}
	says := b.says
	at := strings.LastIndex(before, "(")
	if says == "" && at >= 0 && strings.HasSuffix(before, ")") && placeholders.begin(before[at:]) {
		says = before[at+1 : len(before)-1]
	}
	name := named(says)
	if b.shape == prompted || b.shape == dotted && (descriptions.begin(name) || order().MatchString(says)) {
		n.same = strings.TrimSpace(key(withoutNamePrefix(name)))
		return name
	}
	return ""
}
