package resulttemplate

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/node/document/idcard"
)

var addressed = lazy.Regexp(`([Ôô]ng)/bà \{(\w+)\}`)

// Addressing returns the document with "ông" or "bà" for each "ông/bà" before a person whose sex is known.
func (d Document) Addressing(facts Facts, typed map[string]string) Document {
	values := map[string]string{"applicant": facts.Name}
	for _, e := range d.Entries(facts, typed) {
		values[e.ID] = e.Value
	}
	address := func(words string) string {
		m := addressed().FindStringSubmatch(words)
		male, id := m[1], m[2]
		switch facts.sexOf(values[strings.ToLower(id)], values) {
		case idcard.Male:
			return male + " {" + id + "}"
		case idcard.Female:
			return map[string]string{"Ông": "Bà", "ông": "bà"}[male] + " {" + id + "}"
		}
		return words
	}
	d.Lines = slices.Clone(d.Lines)
	for i, l := range d.Lines {
		d.Lines[i].Text = addressed().ReplaceAllStringFunc(l.Text, address)
	}
	d.Recipients = slices.Clone(d.Recipients)
	for i, r := range d.Recipients {
		d.Recipients[i] = addressed().ReplaceAllStringFunc(r, address)
	}
	return d
}

// sexOf asks the document's own fields, and then the applicant's identity number. It is "" for anybody else.
func (f Facts) sexOf(name string, values map[string]string) string {
	var sex string
	if name != "" && strings.EqualFold(name, values[personField]) {
		stated := map[string]string{"male": idcard.Male, "female": idcard.Female}[values["sex"]]
		sex = cmp.Or(stated, idcard.SexOf(directory.NormalIdentity(values["identity"])))
	}
	if sex == "" && strings.EqualFold(name, f.Name) {
		return idcard.SexOf(directory.NormalIdentity(f.Identity))
	}
	return sex
}

// A commune stands before its province. A street may be named "Xã Đàn".
var communeInside = lazy.Regexp(`(?:,|tại) (Xã|Phường|Đặc khu) [^,\n]+, (?i:tỉnh|thành phố) `)

// InAddresses writes the kind of a commune in small letters inside the addresses of a text.
func InAddresses(s string) string {
	return communeInside().ReplaceAllStringFunc(s, func(place string) string {
		kind := communeInside().FindStringSubmatch(place)[1]
		return strings.Replace(place, kind, strings.ToLower(kind), 1)
	})
}
