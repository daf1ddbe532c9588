package wordimport

import (
	"cmp"
	"slices"

	"motcua/node/document/docx"
	"motcua/node/document/wordform"
)

// Add returns the draft with a question for a blank that was missed. Its answer is printed on the first dots of the
// paragraph that no question has, or else at its end. If that is taken too, the question has no tie.
func (d Draft) Add(paragraph docx.Paragraph, label string) Draft {
	var used []docx.Spot
	for _, q := range d.Questions {
		for _, t := range q.Ties {
			used = append(used, t.At...)
		}
	}
	at := freeSpot(paragraph, used)
	q := Question{Label: cmp.Or(clip(oneLine(label), maxText), unnamed), Mark: Taken}
	q.ID = d.ids().next(q.Label)
	q.Kind, q.Block = meaningOf(q.Label)
	if !slices.ContainsFunc(used, at.Overlaps) {
		q.Ties = []wordform.Tie{{At: []docx.Spot{at}, ID: q.ID}}
	}
	place := 0
	for i, other := range d.Questions {
		if len(other.Ties) > 0 && len(other.Ties[0].At) > 0 && other.Ties[0].At[0].Paragraph <= at.Paragraph {
			place = i + 1
			q.Section = cmp.Or(other.Section, q.Section)
		}
	}
	d.Questions = slices.Insert(slices.Clone(d.Questions), place, q)
	return d
}

func freeSpot(p docx.Paragraph, used []docx.Spot) docx.Spot {
	for _, m := range anyDots().FindAllStringIndex(p.Text, maxBlanks) {
		at := docx.Spot{Paragraph: p.Index, From: m[0], To: m[1]}
		if !slices.ContainsFunc(used, at.Overlaps) {
			return at
		}
	}
	return docx.Spot{Paragraph: p.Index, From: len(p.Text), To: len(p.Text)}
}
