package console

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/catalogue/refresh"
	"motcua/node/dossier/terms"
	"motcua/node/web/ui"
)

// termsSection previews what the portal would demand: for some answers of the form, or without them for each case.
func termsSection(s entryRequest, t editing.Tables, answers []byte) ui.BoardSection {
	p := s.entry.Procedure
	day := max(s.draft.Terms.From, s.Date())
	annexes := slices.Clone(t.Annexes)
	for _, a := range terms.WithCases(s.draft.Annexes, t.Annexes, []editing.Entry{*s.entry}, day) {
		a.From = day
		annexes = append(annexes, a)
	}
	d := terms.TablesOn(annexes, day, khanhhoa.Cards(annexes, day)).Define(p)

	out := ui.BoardSection{
		Title: s.Lang.T("centre.cases"),
		Heads: s.heads("submission.case", "procedure.limit", "procedure.fees", "centre.sheet.requirements"),
	}
	plain := terms.Of(d, terms.Situation{Day: day, Answers: answers})
	out.Lines = append(out.Lines, lineOfCells(termsCells(s, plain)...))
	if answers == nil {
		for _, chosen := range d.Examples()[1:] {
			example := terms.Of(d, terms.Situation{Day: day, Chosen: chosen})
			out.Lines = append(out.Lines, lineOfCells(termsCells(s, example)...))
		}
	}

	for _, longer := range d.Rules.Longer {
		added := directory.Limit{Amount: uint16(longer.Days), Unit: p.Limit.Unit}
		out.Notes = append(out.Notes, s.In(d.Place(longer.Place).Name)+": + "+s.Lang.Limit(added))
	}
	if plain.Delivery.InPerson.VI != "" {
		out.Notes = append(out.Notes, s.In(plain.Delivery.InPerson))
	}
	out.Notes = append(out.Notes, refresh.FiledAtWords(s.Lang, p))
	return out
}

func termsCells(s entryRequest, t terms.Terms) []ui.Cell {
	var chosen, documents []string
	for _, q := range t.Questions {
		if o, ok := q.Choice(q.Chosen); ok {
			chosen = append(chosen, s.In(q.Text)+" "+s.In(o.Text))
		}
	}
	for _, doc := range t.Documents {
		switch {
		case doc.Typed:
			documents = append(documents, s.In(doc.Name)+" ("+s.Lang.T("papers.typed")+")")
		case doc.Due:
			documents = append(documents, s.In(doc.Name))
		case !doc.Optional:
			documents = append(documents, s.In(doc.Name)+" ("+s.Lang.T("papers.only_shown")+")")
		}
	}

	fee := s.Lang.Money(t.Fees.Total())
	if t.Fees.Open() {
		fee = s.Lang.T("centre.cases_fee_open")
	}
	return []ui.Cell{
		{Text: cmp.Or(strings.Join(chosen, "; "), s.Lang.T("centre.cases_none"))},
		{Text: s.Lang.Limit(t.Procedure.Limit)},
		{Text: fee},
		{Text: strings.Join(documents, "; ")},
	}
}
