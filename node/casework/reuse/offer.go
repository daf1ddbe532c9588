package reuse

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/customer"
	"motcua/node/dossier"
	"motcua/node/dossier/documentkind"
	"motcua/node/dossier/form"
)

// Need is what a filing still lacks.
type Need struct {
	Procedure      string
	Subject, Filer dossier.Applicant
	Papers         []directory.Requirement
	Fields         []form.Field
	// The groups of the form that are about the subject, and about who files for another: see [Need.Ask].
	subjects, filers []string
	wholes           map[string]string // the place or paper that each of the Fields is part of, or else its own id
	newborn          bool              // the form is about a child who is neither of them
}

// Offer is what earlier dossiers have for a Need: papers by requirement, the best first, and then answers.
type Offer []Item

// Item is a paper, or some answers, of one dossier.
type Item struct {
	ID   string // names it in a form
	From Past
	// Proposed is set where there is no doubt that it is the right one.
	Proposed bool

	Paper Paper
	For   directory.Requirement

	Topic   directory.Text    // zero for all answers to the same procedure
	Fields  []form.Field      // that it answers; none for a paper
	sources map[string]string // the fields of From, by those
	implied map[string]string // answers that its Topic states, without which the form would not ask for the Fields
}

// The items for one requirement, and for one topic.
const maxPapers, maxAnswers = 4, 2

// Offer matches what was found with what is needed.
func (f Found) Offer(b *documentkind.Book, n Need, now time.Time) (out Offer) {
	titles := map[string]documentkind.Name{}
	for _, d := range f.Dossiers {
		for _, p := range d.Papers {
			if _, known := titles[p.Title.VI]; !known {
				titles[p.Title.VI] = b.Name(p.Title.VI)
			}
		}
	}
	for _, r := range n.Papers {
		out = append(out, f.papersFor(n, r, b.Name(r.Name.VI), titles, now)...)
	}
	out = append(out, f.answersOn(n, documentkind.Topic{})...)
	for _, t := range b.Topics {
		out = append(out, f.answersOn(n, t)...)
		if t.Own {
			out = append(out, f.answersOn(n.ofFiler(), t)...)
		}
	}
	return append(out, f.family(n)...)
}

// same tells whether a name and a number are a person's. A child may have no number.
func same(who dossier.Applicant, name, identity string) bool {
	return customer.SameName(who.Name, name) && (who.Identity == identity || who.Identity == "" || identity == "")
}

func (f Found) papersFor(
	n Need, r directory.Requirement, want documentkind.Name, titles map[string]documentkind.Name, now time.Time,
) (out Offer) {
	owner := n.Subject
	if r.ID == documentkind.FilersCard {
		owner = n.Filer
	}
	for _, d := range f.Dossiers {
		for _, p := range d.Papers {
			own := same(owner, p.Owner.Name, p.Owner.Identity)
			fit := want.Fit(titles[p.Title.VI], own)
			relation := strings.HasPrefix(r.ID, documentkind.PaperPrefix) && p.Requirement == r.ID
			if fit == documentkind.None || want.TooOld(time.UnixMilli(p.At), now) || relation && !own {
				continue
			}
			out = append(out, Item{
				ID: PaperItem + r.ID + "-" + p.Files[0].Plain.String()[:16], From: d, Paper: p, For: r,
				// An optional paper may be none of this office's business, so the person ticks it.
				Proposed: !r.Optional && (fit == documentkind.Sure && !d.AboutAnother || relation && want.HasKind()),
			})
		}
	}
	sorting.SortStableFunc(out, func(a, b Item) int {
		return cmp.Or(first(a.Proposed)-first(b.Proposed), cmp.Compare(b.Paper.At, a.Paper.At))
	})
	var once Offer
	for _, it := range out {
		if len(once) < maxPapers && !slices.ContainsFunc(once, func(o Item) bool { return o.ID == it.ID }) {
			it.Proposed = it.Proposed && len(once) == 0
			once = append(once, it)
		}
	}
	return once
}

func first(is bool) int {
	if is {
		return 0
	}
	return 1
}

// answersOn offers the answers on a topic. The zero topic is the whole form of the same procedure.
func (f Found) answersOn(n Need, t documentkind.Topic) (out Offer) {
	for _, d := range f.Dossiers {
		own := same(n.Subject, d.Subject.Name, d.Subject.Identity)
		if t.Own && (!own || d.AboutAnother) || t.ID == "" && (!own || d.Procedure != n.Procedure) {
			continue
		}
		it := Item{
			ID: answerItem + t.ID + "-" + d.Code, From: d, Topic: t.Label, Proposed: t.Own,
			sources: map[string]string{},
		}
		for _, q := range n.Fields {
			if n.isDeclaration(q) {
				continue
			}
			if sources := n.sources(q, t, d); len(sources) > 0 {
				it.Fields = append(it.Fields, q)
				maps.Copy(it.sources, sources)
			}
		}
		if len(it.Fields) == 0 {
			continue
		}
		if out = append(out, it); t.Own || len(out) == maxAnswers {
			break
		}
	}
	return out
}

// Household lists the newest dossier of each person or organisation for which the account has filed by a relation.
func (f Found) Household() (out []Past) {
	for _, d := range f.Dossiers {
		listed := func(o Past) bool { return same(o.Subject, d.Subject.Name, d.Subject.Identity) }
		if d.Relation != "" && !slices.ContainsFunc(out, listed) {
			out = append(out, d)
		}
	}
	return out
}

// How the ids of items begin.
const (
	PaperItem  = "use-"
	answerItem = "say-"
)

// IsItem tells whether a field of a form has the id of an item.
func IsItem(name string) bool {
	return strings.HasPrefix(name, PaperItem) || strings.HasPrefix(name, answerItem)
}
