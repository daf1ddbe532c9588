package wordimport

import (
	"cmp"
	"strings"

	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
)

// continues adds dots that begin a line to the blank that ends the line before.
func (a *asker) continues(l *line, i int) bool {
	last, b := a.last(), l.blanks[i]
	if i > 0 || !l.bare() || b.shape != dotted || last.line != a.previous || l.zone != a.previous.zone {
		return false
	}
	after := l.before(1)
	ownNote := b.note != "" && (b.note != last.same || hasLetters(after)) &&
		(last.same != "" || hasLetters(after) || strings.Contains(a.previous.text, ":")) ||
		b.says != "" && hasLetters(after)
	sentence := wordCount(after) > 5 && !endsInColon(after)
	nextItem := l.number != "" && !a.previous.bare() && l.rank() <= a.previous.rank()
	if ownNote || sentence || nextItem || a.lead.label != "" || last.Column ||
		len(last.Ties) != 1 && !last.has(wordform.InWords) ||

		last.Options != nil || last.Ties[0].Part == wordform.Letters || last.ID != "" && l.zone != "" {
		return false
	}
	if l.number == "" && noteMark().MatchString(l.before(0)) && hasLetters(after) {
		return false
	}
	end := &last.Ties[len(last.Ties)-1]
	end.At = append(end.At, b.ties[0].At...)
	last.line = l
	if last.Kind == Line && last.Block == "" && last.ID == "" && !hasLetters(after) && !isShort(last.Label) {
		last.Kind = Lines
	}
	return true
}

func (a *asker) askBlank(l *line, i int) {
	b := l.blanks[i]
	n := a.name(l, i)
	if last := a.last(); inWords.are(n.label) && last.Kind == Date && last.isAsked() && !last.Column && l.zone == "" {
		last.Ties = append(last.Ties, tie(wordform.InWords, b.ties[0].At...))
		last.line = l
		return
	}
	kind, block := meaningOf(n.label)
	unit := l.unitAfter(i)
	switch {
	case b.shape == dated && kind != Date:
		kind, block = Date, ""
	case b.shape == digits && kind != Identity && block != "tax_code":
		kind, block = Line, ""
	case unit != "" && !n.repeats && a.document == "":
		kind, block = Number, ""
		n.label += " (" + unit + ")"
	case kind == Lines && l.label != "":
		kind = Line
	case kind == Line && block == "" && l.bare() && !hasLetters(l.text) && !l.centred && !isShort(n.label):
		kind = Lines
	}
	if last := a.last(); kind == Identity && last.Kind == Identity && n.label == "Số "+last.Label {
		last.Kind, last.Label = Line, qualified(paperKind, last.Label) // its number has a blank of its own
	}
	n.label = qualified(capitalise(n.label), n.of)
	option := a.optionBefore(l, i)
	q := a.add(l, n.wording, n.doubt)
	if option != "" && a.purpose == Application {
		q.behind, q.box = a.choice, a.choice.Ties[len(a.choice.Ties)-1].At[0]
	}
	if kind == Name {
		q.Owner = a.owner
	}

	q.Kind, q.Block, q.Ties = kind, block, b.ties
	q.same, q.repeats = n.same, n.repeats
	if isParty(n.label) && n.label != requester && !n.repeats && n.doubt == "" && n.of == "" &&
		(!plainNames.are(n.label) || a.owner == "") {
		owner, _, _ := strings.Cut(withoutBrackets(withoutNamePrefix(q.Label)), ":")
		a.setOwner(cmp.Or(owner, applicant), l)
	}
	if capitals.in(n.hint) && q.Ties[0].Part == "" {
		q.Ties[0].Part = wordform.Capitals
	}
	if a.purpose == Application && q.Mark != LeftOut && laws.begin(a.document) {
		q.Mark, q.Why = LeftOut, InSentence // the rule that issues the form had no number yet
	}
}

func (a *asker) askColumns(l *line) {
	name := a.lead.label
	if name == "" || sentences.begin(name) || beginsLower(name) || wordCount(name) > 25 {
		name = unnamedTable
	}
	for _, c := range l.columns {
		w := wordingOf(anyDots().ReplaceAllString(c.head, " "))
		if hasDots(c.head) && len(w.notes) > 0 {
			w.label = cmp.Or(named(a.notes[w.notes[0]]), w.label)
		}
		q := a.add(l, w, "")
		q.Column, q.Table = true, clip(capitalise(name), maxLabel)
		q.Kind, q.Block = meaningOf(w.label)
		var part wordform.Part
		switch {
		case signatures.begin(w.label):
			q.Mark, q.Why = LeftOut, Signature
		case c.boxes:
			q.Kind, q.Block, part = Box, "", wordform.Tick
		case q.Kind == Lines:
			q.Kind = Line
		}
		for _, at := range c.cells[:min(len(c.cells), form.MaxRows)] {
			q.Ties = append(q.Ties, tie(part, at))
		}
	}
}
