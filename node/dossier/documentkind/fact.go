package documentkind

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
)

// Fact lists the fields that ask for the same: by id, or as PROCEDURE/ID where an id means several things.
// GROUP.* stands for each question of a group, and matches the same question of the other groups.
type Fact []string

func (f Fact) has(procedure, field string) bool {
	return slices.Contains(f, field) || slices.Contains(f, procedure+"/"+field)
}

// Details are the fields that ask for what is known of the person or organisation concerned.
type Details struct {
	Name         Fact `json:"name"`
	Organisation Fact `json:"organisation"`
	TaxCode      Fact `json:"tax_code"`
}

// Topic is facts that are taken from one dossier together, so that two parcels of land are never mixed.
type Topic struct {
	ID    string         `json:"id"`
	Label directory.Text `json:"label"`
	Own   bool           `json:"own,omitempty"` // they are about the person concerned
	Facts []Fact         `json:"facts"`
}

// Source returns the field of an earlier dossier that answers a field of a procedure, "" for none.
func (t Topic) Source(procedure, field, earlier string, answered []string) string {
	for _, f := range t.Facts {
		want, ok := f.part(procedure, field)
		if !ok {
			continue
		}
		for _, id := range answered {
			if part, ok := f.part(earlier, id); ok && part == want {
				return id
			}
		}
	}
	return ""
}

// part tells whether a field asks for the fact. Of a field in a group, it returns the id inside that group.
func (f Fact) part(procedure, field string) (string, bool) {
	if f.has(procedure, field) {
		return "", true
	}
	for _, id := range f {
		group, isGroup := strings.CutSuffix(strings.TrimPrefix(id, procedure+"/"), ".*")
		if part, inside := strings.CutPrefix(field, group+"."); isGroup && inside {
			return part, true
		}
	}
	return "", false
}

// AboutAnother tells that a form names another person than its dossier does.
func (b *Book) AboutAnother(procedure string, values map[string]string, name string) bool {
	for id, v := range values {
		if v != "" && b.Details.Name.has(procedure, id) && normalize.Name(v) != normalize.Name(name) {
			return true
		}
	}
	return false
}

// Detail answers a field from the details of the person concerned, "" if it asks for none. Relation may be "".
func (b *Book) Detail(procedure string, q form.Field, who dossier.Applicant, relation string) string {
	firm := directory.KindOf(who.Identity) == directory.Business
	named := slices.ContainsFunc(b.Relations, func(r Relation) bool {
		return r.ID == relation && Fact(r.NameFields).has(procedure, q.ID)
	})
	switch {
	case q.Kind != form.Text:
		return ""
	case named, !firm && b.Details.Name.has(procedure, q.ID), firm && b.Details.Organisation.has(procedure, q.ID):
		return who.Name
	case firm && b.Details.TaxCode.has(procedure, q.ID):
		return who.Identity
	}
	return map[string]string{
		"name": who.Name, "tel": who.Phone, "email": who.Email, "street-address": who.Address,
	}[q.Autocomplete]
}
