package formbuilder

import (
	"slices"

	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
)

// Loss is something that a question has in one version of a form, and not in the next.
type Loss string

// The losses. A question that is removed loses all that it has.
const (
	LostMeaning     Loss = "meaning"
	LostCondition   Loss = "condition"
	LostEnglish     Loss = "english"
	LostSensitivity Loss = "sensitive"
)

// Losses finds the parts that lose something. It names a group in the place of its questions, but for meanings.
func Losses(old, now *form.Form) map[Loss][]form.Field {
	meant := map[string]bool{}
	for _, q := range now.Fields() {
		m, _ := meaning.Of(q.ID)
		meant[m.ID] = true
	}

	out := map[Loss][]form.Field{}
	for _, q := range old.Fields() {
		if m, has := meaning.Of(q.ID); has && !meant[m.ID] {
			out[LostMeaning] = append(out[LostMeaning], q)
		}
	}

	for loss, has := range map[Loss]func(form.Field) bool{
		LostCondition:   func(q form.Field) bool { return len(q.Shown) > 0 || q.When.VI != "" },
		LostEnglish:     func(q form.Field) bool { return q.Label.EN != "" },
		LostSensitivity: func(q form.Field) bool { return q.Sensitive },
	} {
		out[loss] = losing(old.Parts(), now, has)
	}
	return out
}

// Gone lists the outermost parts that a form lacks of the one before it. It does not look into tables.
func Gone(old, now []byte) []form.Field {
	a, errOld := form.Compile(old)
	b, errNow := form.Compile(now)
	if errOld != nil || errNow != nil {
		return nil
	}

	gone := losing(a.Parts(), b, func(q form.Field) bool { return q.ID != "" })
	return slices.DeleteFunc(gone, func(q form.Field) bool { return rowInID().MatchString(q.ID) })
}

func losing(parts []form.Field, now *form.Form, has func(form.Field) bool) (out []form.Field) {
	for _, q := range parts {
		switch kept, stays := now.Field(q.ID); {
		case has(q) && !has(kept):
			out = append(out, q)
		case q.Kind == form.Rows:
			out = append(out, losing(q.Row(1), now, has)...)
		case stays || !q.OneLine():
			out = append(out, losing(q.Parts, now, has)...)
		}
	}
	return out
}
