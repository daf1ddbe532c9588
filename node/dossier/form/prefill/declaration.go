package prefill

import (
	"cmp"
	"maps"
	"net/url"
	"slices"

	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
)

// DeclarationID is the id of the box that closes a form.
const DeclarationID = "declaration"

// Declaration returns the box by which an applicant answers for a form, or a zero field if there is none. Online,
// nobody ticks it: its words stand above the button that sends the dossier.
func Declaration(f *form.Form) form.Field {
	q, _ := f.Field(DeclarationID)
	isClosing := q.Kind == form.Boolean && q.Required && len(q.Shown) == 0
	if !isClosing || len(f.Fields()) == 1 {
		return form.Field{}
	}
	return q
}

// Declare adds the [Declaration] to a post of a form.
func Declare(f *form.Form, posted url.Values) {
	if id := Declaration(f).ID; id != "" {
		posted.Set(id, "true")
	}
}

// relationOptions are the options that say what a filer is to the person concerned, by the answer to "for whom?".
var relationOptions = map[string]string{
	"child": "parent", "parent": "child", "spouse": "spouse", "grandparent": "grandchild",
	"authorised": "authorised", "employee": "authorised", "ward": "other", "representative": "other",
}

// parentOptions take the place of "parent" in the forms of a birth.
var parentOptions = map[string]string{idcard.Female: "mother", idcard.Male: "father"}

// Relation returns the requester's relation to the person concerned, as it follows from the answer to "for whom?".
// Filer is nil for "for me". It is empty where that answer does not settle it: the relation may be to the deceased,
// and a mother may register a birth "for herself".
func Relation(f *form.Form, values map[string]string, subject Person, filer *dossier.Filer) map[string]string {
	i := slices.IndexFunc(f.Fields(), func(q form.Field) bool { return meaning.Is(q.ID, meaning.Relation) })
	if i < 0 || !hasOption(f, f.Fields()[i].ID, meaning.Self) {
		return nil
	}
	q := f.Fields()[i]

	if filer == nil {
		namesAnother := !maps.Equal(OwnKnown(f, values, subject, nil), Known(f, subject, nil))
		if namesAnother || q.Options[0].Value != meaning.Self {
			return nil
		}
		return map[string]string{q.ID: meaning.Self}
	}

	option := relationOptions[filer.Relation]
	if filer.Authority.Mandate {
		option = "authorised"
	}
	if option == "parent" && !hasOption(f, q.ID, option) {
		option = parentOptions[idcard.SexOf(filer.Person.Identity)]
	}

	switch {
	case option == "":
		return nil
	case option != "other" && hasOption(f, q.ID, option):
		return map[string]string{q.ID: option}
	}
	return map[string]string{q.ID: "other", q.ID + "_other": cmp.Or(filer.As.VI, filer.Authority.Relation)}
}
