package terms

import (
	"slices"
	"strings"

	"motcua/node/dossier"
	"motcua/node/internal/base/lazy"
	"motcua/node/text"
)

// Facts state in Vietnamese, without a question, what has decided the time limit, the fee and the office.
func (t Terms) Facts() (all []string) {
	if t.Case == nil {
		return nil
	}

	for _, a := range t.Case.Answers {
		binds := slices.ContainsFunc(t.Questions, func(q Question) bool { return q.ID == a.ID && q.Binds })
		if fact := factOf(a); binds && fact != "" {
			all = append(all, fact)
		}
	}
	if place := t.Case.Place.VI; place != "" {
		all = append(all, text.VI.T("submission.case_place")+": "+place)
	}
	return all
}

var (
	// closed matches the end of a question that takes yes or no.
	closed = lazy.Regexp(` (không|chưa)\?$`)
	// asking matches the other words that make such a question one.
	asking = lazy.Regexp(`^(Đây có phải( là)?|Ông/bà( có)?) |\?$`)
)

// factOf words an answer as a statement. "No" states nothing, and gives "".
func factOf(a dossier.CaseAnswer) string {
	question, chosen := a.Question.VI, a.Chosen.VI
	statement := asking().ReplaceAllString(closed().ReplaceAllString(question, ""), "")
	statement = text.Upper(strings.NewReplacer(
		" có phải nộp ", " phải nộp ", " có phải chỉ ", " chỉ ", " có phải là ", " là ", " có phải ", " là ",
		" có do ", " do ", " có đang ", " đang ",
	).Replace(statement))

	switch {
	case a.ID == Plot && a.Option == otherCommune, chosen == text.VI.T("guide.no"):
		return ""
	case a.ID == Plot:
		return text.VI.T("letter.plot", chosen)
	case chosen == text.VI.T("guide.yes"):
		return statement
	case closed().MatchString(question):
		return statement + ": " + text.Lower(strings.TrimPrefix(chosen, text.VI.T("guide.yes")+", "))
	}
	return text.VI.T("letter.case", chosen)
}
