package formprint

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
)

// Filing is a form with what it is filled with. With only its procedure, it is blank.
type Filing struct {
	Procedure directory.Procedure
	Answers   []byte
	Office    string // the addressee
	Place     string
	Day       directory.Date
	// Applicant is whom it concerns, and Filer who hands it in, if that is another. They are printed on a form that
	// does not ask for them.
	Applicant, Filer dossier.Applicant
	Code             string         // of the dossier, if it is one
	Printed          directory.Date // of a dossier
	File             []byte         // that [OriginalOf] names, if the node has it
}

// Offices finds an office.
type Offices func(directory.OfficeCode) (directory.Office, bool)

// Addressed returns the filing with the office in charge, if that is known, and where and when it is made.
func (f Filing) Addressed(to, madeAt directory.OfficeCode, at time.Time, find Offices) Filing {
	if to != "" {
		f.Office = letter.HeadAt(to, at, find).Name
	}
	if madeAt != "" {
		f.Place, f.Day = letter.HeadAt(madeAt, at, find).Place, directory.DateOf(at)
	}
	return f
}

// changing are the events that can change what a dossier's form says.
var changing = map[string]bool{"supplemented": true, "revised": true, "rectified": true}

// OfDossier is the form of a dossier as it stands. It bears the day on which it was handed in or last changed. Root is
// the office that answers for the dossier.
func OfDossier(
	s overview.Overview, p directory.Procedure, root directory.OfficeCode, now time.Time, find Offices,
) Filing {
	f := Filing{
		Procedure: p, Answers: s.Answers, Applicant: s.Applicant, Code: cmp.Or(s.Code, s.Alias),
		Printed: directory.DateOf(now),
	}
	to, madeAt, at := root, root, s.Submitted
	if s.Filer != nil {
		f.Filer = s.Filer.Person
	}
	if in := s.Intake; in != nil {
		to, madeAt, f.Filer = cmp.Or(directory.OfficeCode(in.InCharge), root), s.Portal.Code, in.Filer
	}
	for _, e := range s.History {
		if changing[action.Of(e.Kind).Event] {
			at = max(at, e.At)
		}
	}
	return f.Addressed(to, madeAt, at.Time(), find)
}

// Name is that of the file.
func (f Filing) Name() string { return cmp.Or(f.Code, f.Procedure.Code) + "-to-khai.pdf" }

// PDF prints the form. The same filing gives the same bytes.
func (f Filing) PDF() ([]byte, error) {
	p, err := f.paper()
	if err != nil {
		return nil, err
	}
	if p.Original != nil {
		b, err := p.originalPDF()
		if err == nil {
			return b, nil
		}
		p.notice = i18n.VI.T("formprint.original_unfit")
		if errors.Is(err, ErrNoOriginal) {
			p.notice = i18n.VI.T("formprint.original_missing")
		}
	}
	d, err := p.document()
	if err != nil {
		return nil, fmt.Errorf("print the form of %s: %w", f.Procedure.Code, err)
	}
	return d.PDF()
}

func (f Filing) paper() (paper, error) {
	questions, err := form.Compile(f.Procedure.Form)
	if err != nil {
		return paper{}, err
	}
	a := answers{form: questions, said: questions.Say(f.Answers), values: questions.Values(f.Answers)}
	return paper{Filing: f, formLayout: layoutOf(questions), answers: a}, nil
}
