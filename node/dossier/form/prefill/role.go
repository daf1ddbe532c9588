package prefill

import (
	"maps"
	"slices"
	"strings"

	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
)

// FillOwn fills the empty answers with what is [Known] of the people, and tells whether that changes any. A group gets
// nothing if the answers so far say that it is about somebody else.
func FillOwn(f *form.Form, values map[string]string, subject Person, filer *Person) bool {
	return Fill(f, values, nil, OwnKnown(f, values, subject, filer))
}

// Refill is [FillOwn] for a page that was filled before, when the people or the answers were others. It takes back
// what was filled into a group that has since got another name. It returns what is filled in.
func Refill(f *form.Form, values, before map[string]string, subject Person, filer *Person) map[string]string {
	renamed := maps.Clone(values)
	Fill(f, renamed, before, Known(f, subject, filer))

	known := OwnKnown(f, renamed, subject, filer)
	Fill(f, values, before, known)

	// A document with another number is not the card that was scanned.
	for id, day := range before {
		paper, isDay := strings.CutSuffix(id, ".issued")
		if isDay && known[id] == "" && values[id] == day {
			delete(values, id)
			forgetKind(values, before, paper+".kind")
		}
	}
	return known
}

func forgetKind(values, before map[string]string, id string) {
	if values[id] == before[id] {
		delete(values, id)
	}
}

// OwnKnown is [Known] without the groups that the answers give to somebody else.
func OwnKnown(f *form.Form, values map[string]string, subject Person, filer *Person) map[string]string {
	known := Known(f, subject, filer)
	forAnother := filer == nil && filesForAnother(f, values)
	for _, q := range KnownParts(f.Parts()) {
		role, isName := strings.CutSuffix(q.Known, ".name")
		prefix, inGroup := strings.CutSuffix(q.ID, string(meaning.Name))
		if !isName || !inGroup || prefix == "" {
			continue
		}

		another := forAnother && role != "filer" || filer == nil && hasOtherRole(f, values, strings.TrimRight(prefix, "._"))
		if name := values[q.ID]; name != "" {
			another = !form.SameName(name, known[q.ID])
		} else if giver := values[meaning.Giver]; giver != "" && form.SameName(giver, known[q.ID]) {
			another = true // who gives land does not receive it
		}
		if another {
			maps.DeleteFunc(known, func(id, _ string) bool { return strings.HasPrefix(id, prefix) })
		}
	}
	return known
}

// filesForAnother tells whether the requester has named a relation to the person concerned.
func filesForAnother(f *form.Form, values map[string]string) bool {
	return slices.ContainsFunc(f.Fields(), func(q form.Field) bool {
		return meaning.Is(q.ID, meaning.Relation) && choseOtherThan(f, values, q.ID, meaning.Self)
	})
}

// hasOtherRole tells whether the applicant has chosen another role than that of a group, as a mortgagee does.
func hasOtherRole(f *form.Form, values map[string]string, group string) bool {
	return choseOtherThan(f, values, meaning.OwnRole, group)
}

// choseOtherThan tells whether a question has an option, and is answered with another.
func choseOtherThan(f *form.Form, values map[string]string, id, option string) bool {
	return hasOption(f, id, option) && values[id] != "" && values[id] != option
}

func hasOption(f *form.Form, id, option string) bool {
	q, _ := f.Field(id)
	return slices.ContainsFunc(q.Options, func(o form.Option) bool { return o.Value == option })
}
