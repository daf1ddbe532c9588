package terms

import (
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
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
		all = append(all, i18n.VI.T("submission.case_place")+": "+place)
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
	statement = i18n.Upper(strings.NewReplacer(
		" có phải nộp ", " phải nộp ", " có phải chỉ ", " chỉ ", " có phải là ", " là ", " có phải ", " là ",
		" có do ", " do ", " có đang ", " đang ",
	).Replace(statement))

	switch {
	case a.ID == Plot && a.Option == otherCommune, chosen == i18n.VI.T("guide.no"):
		return ""
	case a.ID == Plot:
		return i18n.VI.T("letter.plot", chosen)
	case chosen == i18n.VI.T("guide.yes"):
		return statement
	case closed().MatchString(question):
		return statement + ": " + i18n.Lower(strings.TrimPrefix(chosen, i18n.VI.T("guide.yes")+", "))
	}
	return i18n.VI.T("letter.case", chosen)
}
