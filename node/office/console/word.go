package console

import (
	"errors"
	"reflect"
	"slices"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/node/catalogue/formfile"
	"motcua/node/catalogue/wordimport"
	"motcua/node/catalogue/wordimport/resultdraft"
	"motcua/node/dossier/terms"
)

// WordCheck is an editor's check of the questions that were read from a Word file. Nothing of it is proposed before
// [Draft.ConfirmWord].
type WordCheck struct {
	Procedure string             `json:"procedure"`
	Purpose   wordimport.Purpose `json:"purpose"`
	File      formfile.File      `json:"file"`
	Draft     wordimport.Draft   `json:"draft"`
	// Sources say what fills the blanks of a result, by the ids of their questions.
	Sources map[string]string `json:"sources,omitempty"`
	// Requirement is the required document that gets the file, and for which the answers stand; "" for none.
	Requirement string `json:"requirement,omitempty"`
	Revision    int    `json:"revision"`
	Confirmed   bool   `json:"confirmed,omitempty"` // and not changed since
}

var errUndecided = errors.New("a doubtful blank is neither taken nor left out")

// Count counts the questions with a mark.
func (w *WordCheck) Count(m wordimport.Mark) (n int) {
	for _, q := range w.Draft.Questions {
		if q.Mark == m {
			n++
		}
	}
	return n
}

// Word returns the check of a procedure's form or result, nil for none.
func (d *Draft) Word(code string, purpose wordimport.Purpose) *WordCheck {
	for _, w := range d.Words {
		if w.Procedure == code && w.Purpose == purpose {
			return w
		}
	}
	return nil
}

// BeginWord begins a check for a procedure, in place of that of another file. The same file keeps its check.
func (d *Draft) BeginWord(p directory.Procedure, w *WordCheck) {
	old := d.Word(p.Code, w.Purpose)
	if old != nil && old.File.ID == w.File.ID {
		return
	}
	w.Procedure = p.Code
	if w.Purpose == wordimport.Result && w.Sources == nil {
		w.Sources = resultdraft.Suggest(w.Draft, resultdraft.Sources(p))
	}
	if w.Purpose == wordimport.Application {
		w.Draft.Replace(p.Form)
	}

	d.Words = slices.DeleteFunc(d.Words, func(x *WordCheck) bool { return x == old })
	d.Words = append(d.Words, w)
}

// ConfirmWord makes a check the form or the result template of an entry. After an error nothing has changed.
func (d *Draft) ConfirmWord(e *catalogue.Entry, w *WordCheck, t catalogue.Tables) (err error) {
	switch {
	case w.Count(wordimport.Doubtful) > 0:
		err = errUndecided
	case w.Purpose == wordimport.Result:
		t.Procedures = append(slices.Clip(t.Procedures), e.Procedure)
		err = d.PutResult(e.Code, resultdraft.FromDraft(w.Draft, w.Sources), t)
	default:
		err = d.putWordForm(e, w, t.Newest()[e.Code])
	}
	if err == nil {
		w.Confirmed = true
	}
	return err
}

func (d *Draft) putWordForm(e *catalogue.Entry, w *WordCheck, published directory.Procedure) error {
	schema, err := w.Draft.Form()
	if err != nil {
		return err
	}
	e.Form = schema
	e.Check = slices.DeleteFunc(e.Check, func(m catalogue.Mark) bool { return m == catalogue.MarkForm })
	if w.Requirement != "" {
		d.Attach(e.Code, w.Requirement, w.File)
	}

	e.Requirements = slices.Clone(e.Requirements)
	for i, r := range e.Requirements {
		wasNamed := func(old directory.Requirement) bool { return reflect.DeepEqual(terms.AsForm(old), r) }
		if r.ID == w.Requirement {
			e.Requirements[i] = terms.AsForm(r)
		} else if j := slices.IndexFunc(published.Requirements, wasNamed); j >= 0 { // at an earlier confirmation
			e.Requirements[i] = published.Requirements[j]
		}
	}
	return nil
}

// BrokenBy warns of what a procedure would lose with another form, and of the fees, guides and results that need it.
func (d *Draft) BrokenBy(p directory.Procedure, schema []byte, t catalogue.Tables) []catalogue.Finding {
	t.Procedures = []directory.Procedure{p}
	p.Form = schema
	return lostWithForms(admin.Order{Terms: d.Terms, Procedures: []directory.Procedure{p}, Annexes: d.Annexes}, t)
}
