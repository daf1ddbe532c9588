package prefill

import (
	"cmp"
	"maps"
	"strings"

	"motcua/directory"
	"motcua/node/base/codelist"
	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
)

// Person is what an account, a counter or a scanned card knows of somebody.
type Person struct {
	dossier.Applicant
	Card idcard.Details // zero unless the card was scanned
}

func (p Person) sex() string { return cmp.Or(p.Card.Sex, idcard.SexOf(p.Identity)) }

// nationality is known of who has shown a citizen's card.
func (p Person) nationality() string {
	if p.Card == (idcard.Details{}) {
		return ""
	}
	return "Việt Nam"
}

// Known returns the answers that are known of the person concerned and of who files for them, as [form.Form.Values]
// has answers. Filer is nil where people file for themselves. An answer that the form would refuse is left out.
func Known(f *form.Form, subject Person, filer *Person) map[string]string {
	all, people := KnownParts(f.Parts()), map[string]Person{"subject": subject}
	hasRequester := len(all) > 0 && strings.HasPrefix(all[0].Known, "filer.") // a later filer acts for somebody else
	if filer != nil {
		people["filer"] = *filer
	} else if hasRequester {
		people["filer"] = subject
	}
	if filer != nil && !hasRequester { // only the couple files such a form
		people[roleBySex(*filer)] = *filer
	}
	people[roleBySex(subject)] = subject
	out := map[string]string{}
	for _, q := range all {
		role, fact, _ := strings.Cut(q.Known, ".")
		for part, value := range people[role].answers(fact, q) {
			if _, has := f.Field(q.ID + part); has && value != "" {
				out[q.ID+part] = value
			}
		}
	}
	if len(out) == 0 {
		return out
	}
	_, problems := f.Decode(form.AsPosted(out))
	for _, p := range problems {
		if q, _ := f.Field(p.Field); q.Kind != form.Listed { // the page offers the communes that a name may mean
			delete(out, p.Field)
		}
	}
	return out
}

// roleBySex is the part that a person has in a marriage, "" if that is not known.
func roleBySex(p Person) string {
	return map[string]string{idcard.Female: "woman", idcard.Male: "man"}[p.sex()]
}

// KnownParts are the questions, places and papers that a card or account may know.
func KnownParts(parts []form.Field) (out []form.Field) {
	for _, q := range parts {
		if q.Known = cmp.Or(q.Known, knownNationality(q, parts)); q.Known != "" {
			out = append(out, q)
		} else if q.Kind == form.Group {
			out = append(out, KnownParts(q.Parts)...)
		}
	}
	return out
}

// knownNationality says whose nationality a question asks for: that of the known name beside it.
func knownNationality(q form.Field, beside []form.Field) string {
	group, ok := strings.CutSuffix(q.ID, "nationality")
	if !ok || q.List != codelist.Countries {
		return ""
	}

	for _, other := range beside {
		if role, isName := strings.CutSuffix(other.Known, ".name"); isName && other.ID == group+"name" {
			return role + ".nationality"
		}
	}
	return ""
}

// AsksKnown tells whether a form says which of its questions a card or account may know.
func AsksKnown(f *form.Form) bool { return len(KnownParts(f.Parts())) > 0 }

// answers are the values of a question or group, by what follows its id.
func (p Person) answers(fact string, q form.Field) map[string]string {
	switch {
	case q.Kind == form.Group && fact == "paper":
		return p.paper()
	case q.Kind == form.Group && fact == "address":
		return p.place(q)
	case q.Kind == form.Group:
		return nil
	case q.Kind == form.Date && fact == "paper":
		return map[string]string{"": p.Card.Issued}
	case q.Kind == form.Integer && fact == "born":
		year, _, _ := strings.Cut(p.Card.Born, "-")
		return map[string]string{"": year}
	}
	number := p.Identity
	if _, passport, ok := directory.ParsePassport(p.Identity); ok {
		number = passport
	}
	return map[string]string{"": map[string]string{
		"name": p.Name, "born": p.Card.Born, "sex": p.sex(), "identity": number, "paper": number,
		"address": p.Address, "phone": p.Phone, "email": p.Email, "nationality": p.nationality(),
	}[fact]}
}

// place answers a group that has a street and a commune.
func (p Person) place(group form.Field) map[string]string {
	for _, q := range group.Parts {
		if q.List == codelist.Communes {
			street, commune := q.Entries().SplitAddress(p.Address)
			return map[string]string{".street": street, q.ID[len(group.ID):]: commune}
		}
	}
	return map[string]string{".street": p.Address}
}

// firstIdentityCard is the day since which a card is a "thẻ căn cước" (Law 26/2023/QH15).
const firstIdentityCard = "2024-07-01"

// paper answers the block of that name. The code on a card does not say who issued it.
func (p Person) paper() map[string]string {
	if _, number, ok := directory.ParsePassport(p.Identity); ok {
		return map[string]string{".kind": "passport", ".passport": number}
	}
	out := map[string]string{".kind": "number", ".number": p.Identity, ".issued": p.Card.Issued}
	switch {
	case idcard.SexOf(p.Identity) == "":
		return nil // no personal number
	case p.Card.Issued >= firstIdentityCard:
		out[".kind"] = "card"
	case p.Card.Issued != "":
		out[".kind"] = "citizen_card"
	}
	return out
}

// Fill puts known answers into the values of a page, and tells whether that changes any. Before are those that were
// put in earlier, nil for none. An answer that somebody has typed, changed or erased stays, and with it the rest of
// its place or paper.
func Fill(f *form.Form, values, before, known map[string]string) (changed bool) {
	for _, q := range KnownParts(f.Parts()) {
		has, now := Within(values, q.ID), Within(known, q.ID)
		if !maps.Equal(has, Within(before, q.ID)) || maps.Equal(has, now) {
			continue
		}
		for id := range has {
			delete(values, id)
		}
		maps.Copy(values, now)
		changed = true
	}
	return changed
}

// Move puts a corrected address wherever the values still have the whole address of before. It is never in part, so
// that no old street lies in a new commune.
func Move(f *form.Form, values, before, known map[string]string) {
	for _, q := range KnownParts(f.Parts()) {
		has, now := Within(values, q.ID), Within(known, q.ID)
		if !strings.HasSuffix(q.Known, ".address") || len(has) == 0 || len(now) == 0 {
			continue
		}
		if maps.Equal(has, Within(before, q.ID)) {
			maps.DeleteFunc(values, func(id, _ string) bool { return has[id] != "" })
			maps.Copy(values, now)
		}
	}
}

// Within returns the values of one question or group.
func Within(values map[string]string, outer string) map[string]string {
	out := maps.Clone(values)
	maps.DeleteFunc(out, func(id, value string) bool { return value == "" || !(form.Field{ID: id}).Under(outer) })
	return out
}

// Typed tells whether any of the values is not one that was filled in.
func Typed(values, filled map[string]string) bool {
	for id, value := range values {
		if value != filled[id] {
			return true
		}
	}
	return false
}
