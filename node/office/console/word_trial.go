package console

import (
	"cmp"
	"fmt"

	"motcua/node/catalogue/resulttemplate"
	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
	"motcua/node/document/layout"
	"motcua/node/document/wordform"
)

// trialParts fill the blanks that are too short for a label.
var trialParts = map[wordform.Part]string{wordform.Day: "31", wordform.Month: "12", wordform.Year: "2000"}

// TrialPrint writes a label into each blank of a Word file that is not left out.
type TrialPrint struct {
	original wordform.Original
	labels   map[string]string // by the id of a tie
}

// Trial has the numbers and labels of the questions.
func (w *WordCheck) Trial() TrialPrint {
	p := TrialPrint{TiesOf(w.Draft), map[string]string{}}
	for i, q := range w.Draft.Questions {
		for _, t := range q.Ties {
			p.labels[t.ID] = fmt.Sprintf("[%d %.20s]", i+1, q.Label)
		}
	}
	return p
}

// ResultTrial has the labels of a template's blanks.
func ResultTrial(template resulttemplate.Template) TrialPrint {
	labels := map[string]string{}
	for _, v := range resulttemplate.OfficeValues() {
		labels[v.ID] = v.Label.VI
	}
	for _, b := range template.Blanks {
		labels[b.ID] = b.Label
	}
	p := TrialPrint{template.Original, map[string]string{}}
	for _, t := range template.Original.Ties {
		_, _, id := resulttemplate.CellOf(t.ID)
		p.labels[t.ID] = fmt.Sprintf("[%.20s]", labels[id])
	}
	return p
}

// DOCX is the file with the labels.
func (p TrialPrint) DOCX(file []byte) ([]byte, error) {
	f, err := p.fill(file)
	if err != nil {
		return nil, err
	}
	return f.Bytes()
}

// PDF is [TrialPrint.DOCX] as a node lays it out.
func (p TrialPrint) PDF(file []byte) ([]byte, error) {
	f, err := p.fill(file)
	if err != nil {
		return nil, err
	}
	d, err := f.Layout()
	if err != nil {
		return nil, err
	}
	b, err := d.PDF()
	if err != nil {
		return nil, fmt.Errorf("%w: %w", docx.ErrFeature, err)
	}
	return b, nil
}

func (p TrialPrint) fill(file []byte) (*docx.File, error) {
	f, err := docx.Open(file)
	if err != nil {
		return nil, err
	}
	say := func(t wordform.Tie) string {
		if t.Part == wordform.Letters {
			return fmt.Sprintf("%0*d", len(t.At), 0)
		}
		return cmp.Or(trialParts[t.Part], layout.Printable(p.labels[t.ID]))
	}
	return f, p.original.Fill(f, say, nil)
}

// TiesOf are those of all questions that are not left out.
func TiesOf(d wordimport.Draft) wordform.Original {
	out := wordform.Original{File: d.File}
	for _, q := range d.Questions {
		if q.Mark != wordimport.LeftOut {
			out.Ties = append(out.Ties, q.Ties...)
		}
	}
	return out
}
