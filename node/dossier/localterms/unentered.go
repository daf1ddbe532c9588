package localterms

import (
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
)

// Unentered is the version under which a listed procedure is filed online. It has no documents, time limit or fee, so
// no dossier is accepted under it: the acceptance records the version that holds from then on.
const Unentered = firstVersion

// Named is the entry of a listed procedure for which nobody has given terms.
func Named(l *summary.Listed) *Entry {
	return &Entry{Code: l.Code, Name: l.Name, Field: l.Field, Level: l.Level, NoTerms: true}
}

// withoutTerms makes the applicant say what is asked for, and gives one place for all uploads. Its fee is an open one,
// because a procedure without any would be shown as free.
func withoutTerms(p directory.Procedure) directory.Procedure {
	p.Form = []byte(strings.TrimSuffix(form, "}") + `,"required":["request"]}`)
	p.Requirements = []directory.Requirement{
		{ID: "at_hand", Name: directory.Text{VI: "Giấy tờ hiện có", EN: "Documents at hand"}, Optional: true},
	}
	p.Fees = []directory.Fee{{Name: directory.Text{VI: "Phí, lệ phí", EN: "Fee"}, ByRule: true}}
	return p
}
