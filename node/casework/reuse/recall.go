package reuse

import (
	"maps"
	"slices"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/casework/customer"
	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/dossier/documentkind"
	"motcua/node/dossier/form"
)

// Recall finds what an account has already told of the people of a form: their own particulars, and the spouse. It
// reads only dossiers of that account, and the newest answer holds. It leaves out declarations and facts of a case.
func (f Found) Recall(b *documentkind.Book, n Need) Offer {
	out := f.recallOf(b, n)
	if len(n.filers) > 0 {
		out = append(out, f.recallOf(b, n.ofFiler())...)
	}
	return out
}

func (f Found) recallOf(b *documentkind.Book, n Need) (out Offer) {
	topics, done := lastingTopics(b), map[string]bool{}
	for _, d := range f.Dossiers {
		group := d.groupAbout(n.Subject)
		if group == "" || d.Subject.Account == "" {
			continue
		}
		it := Item{From: d, sources: map[string]string{}}
		about := d.seenAs(group, n.Subject)
		for _, q := range n.Fields {
			if done[n.wholes[q.ID]] || n.isDeclaration(q) {
				continue
			}
			for _, t := range topics {
				if source := n.sources(q, t, about)[q.ID]; source != "" && !presumesMarriage(n, q, t) {
					it.Fields, it.sources[q.ID] = append(it.Fields, q), strings.Replace(source, self, group, 1)
					break
				}
			}
		}
		for _, q := range it.Fields {
			done[n.wholes[q.ID]] = true
		}
		if len(it.Fields) > 0 {
			out = append(out, it)
		}
	}
	return out
}

// lastingTopics have only the facts that belong to a person, whichever case they were told for.
func lastingTopics(b *documentkind.Book) (out []documentkind.Topic) {
	for _, t := range b.Topics {
		t.Facts = slices.DeleteFunc(slices.Clone(t.Facts), func(f documentkind.Fact) bool {
			return !slices.ContainsFunc(f, func(id string) bool { return strings.HasPrefix(id, "_") })
		})
		if t.Own && len(t.Facts) > 0 {
			out = append(out, t)
		}
	}
	return out
}

// presumesMarriage tells a question for the spouse that no earlier answer of its form leads to. A marriage may have
// ended, or have been refused, so that answer is only offered.
func presumesMarriage(n Need, q form.Field, t documentkind.Topic) bool {
	return len(q.Shown) == 0 && t.Source(n.Procedure, q.ID, "", []string{spouse + ".name"}) != ""
}

// groupAbout is the group under which a dossier has its answers about a person; "" for none.
func (p Past) groupAbout(who dossier.Applicant) string {
	switch {
	case surelySame(who, p.Subject) && !p.AboutAnother:
		return self
	case p.Relation != "" && normalize.Key(who.Name) == normalize.Key(p.Filer):
		return filer
	}
	return ""
}

// surelySame is stricter than [same], since nobody ticks what is recalled. Within a family, names often differ by a
// mark alone: Hùng and Hưng, Thúy and Thùy. So without a number, the marks count.
func surelySame(a, b dossier.Applicant) bool {
	return a.Identity == b.Identity &&
		(normalize.Key(a.Name) == normalize.Key(b.Name) || a.Identity != "" && customer.SameName(a.Name, b.Name))
}

// seenAs returns the dossier with the answers of a group under self. It leaves out an address, phone or e-mail that
// the person's account has changed since, or may have.
func (p Past) seenAs(group string, now dossier.Applicant) Past {
	then := p.Subject
	if group == filer {
		then = dossier.Applicant{}
	}
	moved := now.Address != "" && now.Address != then.Address
	changed := map[string]bool{
		"residence": moved, "address": moved, "phone": now.Phone != "" && now.Phone != then.Phone,
		"email": now.Email != "" && now.Email != then.Email,
	}
	var answered []string
	for _, id := range p.Answered {
		rest, inGroup := strings.CutPrefix(id, group+".")
		part, _, _ := strings.Cut(rest, ".")
		if inGroup && !changed[part] {
			answered = append(answered, self+"."+rest)
		} else if !inGroup && group == self {
			answered = append(answered, id)
		}
	}
	p.Answered = answered
	return p
}

// Overlay puts recalled answers into the values of a page, and returns their ids. A place or paper is replaced whole.
// A group of a person whom the values do not name takes nothing: it is about somebody else.
func Overlay(f *form.Form, values, recalled map[string]string) (ids []string) {
	wholes := map[string]bool{}
	for id, value := range recalled {
		q, _ := f.Field(id)
		group, _, _ := strings.Cut(id, ".")
		if _, named := f.Field(group + ".name"); value != "" && (!named || values[group+".name"] != "") {
			ids, wholes[wholeOf(f.Parts(), q)] = append(ids, id), true
		}
	}
	maps.DeleteFunc(values, func(id, _ string) bool {
		q, ok := f.Field(id)
		return ok && wholes[wholeOf(f.Parts(), q)]
	})
	for _, id := range ids {
		values[id] = recalled[id]
	}
	return ids
}

// family offers the filer as a parent of the form's child, and the filer's spouse as the other parent or in a
// marriage. Nothing says that they are, so these items are never proposed.
func (f Found) family(n Need) Offer {
	switch idcard.SexOf(n.Filer.Identity) {
	case idcard.Female:
		return slices.Concat(
			f.personAs(n, self, "mother", "reuse.as_mother"), f.personAs(n, spouse, "father", "reuse.spouse_as_father"),
			f.personAs(n, spouse, "husband", "reuse.as_husband"))
	case idcard.Male:
		return slices.Concat(
			f.personAs(n, self, "father", "reuse.as_father"), f.personAs(n, spouse, "mother", "reuse.spouse_as_mother"),
			f.personAs(n, spouse, "wife", "reuse.as_wife"))
	}
	return nil
}

// personAs offers what the filer's newest dossier says under one group, for a group of the form that is not begun.
func (f Found) personAs(n Need, from, to, label string) Offer {
	open := slices.ContainsFunc(n.Fields, func(q form.Field) bool { return q.ID == to+".name" })
	parent := to == "mother" || to == "father"
	if !open || parent && !n.newborn {
		return nil
	}
	for _, d := range f.Dossiers {
		if d.groupAbout(n.Filer) != self || !slices.Contains(d.Answered, from+".name") {
			continue
		}
		it := Item{
			ID: answerItem + "as-" + to + "-" + d.Code, From: d, sources: map[string]string{},
			Topic: i18n.Both(label),
		}
		for _, q := range n.Fields {
			part, inside := strings.CutPrefix(q.ID, to+".")
			if inside && slices.Contains(d.Answered, from+"."+part) && !n.isDeclaration(q) {
				it.Fields, it.sources[q.ID] = append(it.Fields, q), from+"."+part
			}
		}
		if parent {
			it.implied = map[string]string{"parents": "both"}
		}
		return Offer{it}
	}
	return nil
}
