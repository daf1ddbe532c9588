package console

import (
	"cmp"
	"encoding/json"
	"slices"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/law"
	"motcua/node/base/sorting"
	"motcua/node/casework/counter"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/oversight/complaint"
)

// WatchLaw tells what rests on the acts that a book repeals or amends.
func WatchLaw(b law.Book, t catalogue.Tables, nodes []directory.OfficeCode) law.Report {
	return law.Watch(b, t, nodes, func(day directory.Date) []law.Use {
		return append(printedUses(t, day), ruleUses(t, day)...)
	})
}

// TouchedBy counts, for each change that was found in a text, what it would touch.
func TouchedBy(r law.Reading, t catalogue.Tables, nodes []directory.OfficeCode) (out []law.Tally) {
	if len(r.Found) == 0 {
		return nil
	}
	a := law.Act{Number: r.Number, From: cmp.Or(r.From, t.On)}
	for _, f := range r.Found {
		a.Changes = append(a.Changes, f.Change)
	}
	b := law.Among(t.Annexes, t.On).Without(r.Number)
	for i := range b.Acts { // what other acts have done does not hide what this one does
		b.Acts[i].Changes, b.Acts[i].To = nil, ""
	}
	report := WatchLaw(b.With(a), t, nodes)
	for _, f := range r.Found {
		out = append(out, law.TallyOf(report.Where(func(m law.Impact) bool { return m.Number == f.Number }).Impacts...))
	}
	return out
}

// annexList is the published annexes, as the packages of printed sheets ask for them.
type annexList []directory.Annex

func (l annexList) Annex(name string, on directory.Date) (directory.Annex, bool) {
	return directory.AnnexOn(l, name, on)
}

// printedUses lists the acts that slips, letters and results cite on a day.
func printedUses(t catalogue.Tables, day directory.Date) []law.Use {
	slips, _ := printtemplate.On(annexList(t.Annexes), day) // the set is whole in any case
	out := []law.Use{{
		Kind: law.Print, Annex: printtemplate.AnnexName, Basis: []string{slips.Basis},
		Name: directory.Text{VI: "Các mẫu phiếu của Bộ phận Một cửa", EN: "The slips and letters of the desk"},
	}}
	results := resulttemplate.On(annexList(t.Annexes), day)
	for _, p := range t.Current(day) {
		if d, ok := results.For(p.Code); ok {
			cited := slices.DeleteFunc(slices.Clone(d.Bases), func(n string) bool { return results.Replaced(n, day) })
			out = append(out, law.Use{
				Kind: law.Print, Procedure: p.Code, Annex: resulttemplate.Annex, Name: directory.Text{VI: d.Title}, Basis: cited,
			})
		}
	}
	return out
}

// ruleUses lists the acts that the items of further annexes name in their member "basis".
func ruleUses(t catalogue.Tables, day directory.Date) (out []law.Use) {
	kinds := slices.DeleteFunc(AnnexKinds(), func(k AnnexKind) bool {
		return k.Name != counter.ChannelsAnnex && k.Name != complaint.Annex
	})
	for _, k := range kinds {
		for _, item := range itemsOf(k.BodyOn(t, day)) {
			var rule struct {
				Procedure, Basis string
				Valid            directory.Period
			}
			if json.Unmarshal(item, &rule) == nil && (rule.Valid.To == "" || rule.Valid.To >= day) {
				out = append(out, law.Use{
					Kind: law.Rule, Procedure: rule.Procedure, Annex: k.Name, Name: directory.Text{VI: rule.Basis},
					Basis: []string{rule.Basis},
				})
			}
		}
	}
	return out
}

// itemsOf returns the members of an object. Of a member that is a list it returns the items.
func itemsOf(body []byte) (out []json.RawMessage) {
	var members map[string]json.RawMessage
	json.Unmarshal(body, &members) // what is no object has no items
	for _, name := range sorting.Keys(members) {
		var list []json.RawMessage
		if json.Unmarshal(members[name], &list) != nil {
			list = []json.RawMessage{members[name]}
		}
		out = append(out, list...)
	}
	return out
}

// LawDraft is what a draft does to the list of legal acts. It keeps the edits and not the list, so that it does not
// undo what another editor publishes meanwhile.
type LawDraft struct {
	Entered []law.Act `json:"entered,omitempty"`
	Removed []string  `json:"removed,omitempty"`
	// Read is what was found in the text that was pasted last, until the editor has confirmed it.
	Read *law.Reading `json:"read,omitempty"`
}

// Empty tells whether it changes nothing.
func (l LawDraft) Empty() bool { return len(l.Entered)+len(l.Removed) == 0 }

// Enter adds an act, or replaces the one of its number.
func (l *LawDraft) Enter(a law.Act) {
	l.Entered = law.Book{Acts: l.Entered}.With(a).Acts
	l.Removed = slices.DeleteFunc(l.Removed, func(n string) bool { return law.Same(n, a.Number) })
}

// Remove takes an act out of the list.
func (l *LawDraft) Remove(number string) {
	l.Entered, l.Removed = law.Book{Acts: l.Entered}.Without(number).Acts, append(l.Removed, number)
}

// Book is the list of acts as the draft would publish it.
func (d *Draft) Book(t catalogue.Tables) law.Book {
	b := law.Among(t.Annexes, t.On)
	if i := slices.IndexFunc(d.Annexes, isLaw); i >= 0 {
		b = law.Parse(d.Annexes[i].Body)
	}
	for _, n := range d.Law.Removed {
		b = b.Without(n)
	}
	for _, a := range d.Law.Entered {
		b = b.With(a)
	}
	return b
}

func isLaw(a directory.Annex) bool { return a.Name == law.Annex }

// withLaw adds the draft's list of acts to the annexes that it publishes, if that differs from the one in force.
func (d *Draft) withLaw(annexes []directory.Annex, t catalogue.Tables) []directory.Annex {
	if d.Law.Empty() {
		return annexes
	}
	all, b := slices.DeleteFunc(slices.Clone(annexes), isLaw), d.Book(t)
	if entered, removed := b.Differing(law.Among(t.Annexes, t.On)); len(entered)+len(removed) == 0 {
		return all
	}
	return append(all, b.Annex())
}

// LawReview is what an order does to the list of legal acts, and what rests on the acts that it enters.
type LawReview struct {
	Entered []law.Act  `json:"entered"`
	Removed []law.Act  `json:"removed"`
	Report  law.Report `json:"report"`
}

// ReviewLaw compares a list of acts with the one in force.
func ReviewLaw(b law.Book, t catalogue.Tables, nodes []directory.OfficeCode) *LawReview {
	r := new(LawReview)
	r.Entered, r.Removed = b.Differing(law.Among(t.Annexes, t.On))
	r.Report = WatchLaw(b, t, nodes).Where(func(m law.Impact) bool {
		return slices.ContainsFunc(r.Entered, func(a law.Act) bool { return a.Number == cmp.Or(m.By, m.Number) })
	})
	return r
}

// reviewLaw looks at the catalogue as it will be after an order. It is nil if that leaves the list of acts alone.
func reviewLaw(o admin.Order, t catalogue.Tables, nodes []directory.OfficeCode) *LawReview {
	i := slices.IndexFunc(o.Annexes, isLaw)
	if i < 0 {
		return nil
	}
	t.Procedures, t.Withdrawn = slices.Concat(t.Procedures, o.Procedures), slices.Concat(t.Withdrawn, o.Withdrawals)
	t.Annexes = slices.Concat(t.Annexes, slices.DeleteFunc(slices.Clone(o.Annexes), isLaw))
	return ReviewLaw(law.Parse(o.Annexes[i].Body), t, nodes)
}
