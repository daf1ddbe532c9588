package extract

import (
	"strings"

	"motcua/directory/normalize"
)

// Question is a question of an application form that a paper may answer.
type Question struct {
	Field Field // 0 if no paper answers it
	Role  Role
	text  string // folded
}

// QuestionOf understands a question by its Vietnamese label, and by the labels of its groups.
func QuestionOf(groups, label string) Question {
	q := Question{Role: RoleIn(groups + " " + label), text: normalize.Fold(groups + " " + label)}
	switch label := normalize.Fold(label); {
	case beginsAny(label, "ho") && beginsAny(label, nameLabels...):
		q.Field = Name
	case beginsAny(label, "so") && hasAny(label, "dinh danh", "can cuoc", "cccd"):
		q.Field = Identity
	case label == "so" || beginsAny(label, "so giay", "so quyet dinh", "so hieu"):
		q.Field = Number
	case beginsAny(label, "ngay cap", "ngay dang ky"):
		q.Field = Date
	case beginsAny(label, "co quan cap", "co quan da dang ky", "noi cap"):
		q.Field = Issuer
	}
	return q
}

// Answers returns the places of the facts that may answer a question. A person must have the role that it asks for,
// or none. Number, date and issuer must be those of a kind of paper that it names.
func (s Summary) Answers(q Question) (out []int) {
	kind := normalize.Words(s.Value(Kind))
	named := len(kind) > 1 && hasAny(q.text, strings.Join(kind[len(kind)-2:], " "))
	for i, f := range s.Facts {
		fits := named
		if f.Field == Name || f.Field == Identity {
			role := s.RoleOf(i)
			fits = role == q.Role || role == 0 || q.Role == 0 && f.Role == 0
		}
		if fits && f.Field == q.Field {
			out = append(out, i)
		}
	}
	return out
}
