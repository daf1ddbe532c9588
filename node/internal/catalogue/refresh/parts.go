package refresh

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/card"
	"motcua/directory/catalogue"
	"motcua/node/internal/base/lazy"
	"motcua/node/internal/base/sorting"
)

type procedure = directory.Procedure

// part is something that records say of a procedure.
type part struct {
	letter byte           // in stored readings
	path   string         // in the reader's findings, and in the key of its label
	mark   catalogue.Mark // that the reader sets where it has guessed
	prose  bool           // the catalogue may have it in fewer words
	// items is empty if the procedure says nothing of the part.
	items func(p *procedure) []item
	// take makes item i of p what item j of the record is. For i < 0 it adds one.
	take func(p *procedure, i int, record *procedure, j int)
	// drop is nil for a part that is one item.
	drop func(p *procedure, i int)
}

var parts = []part{
	{letter: 'n', path: "name", mark: catalogue.MarkText, items: nameItems,
		take: func(p *procedure, _ int, r *procedure, _ int) { p.Name.VI = r.Name.VI }},
	{letter: 'o', path: "office", mark: catalogue.MarkOffice, items: officeItems,
		take: func(p *procedure, _ int, r *procedure, _ int) { p.Level, p.Office = r.Level, r.Office }},
	{letter: 'l', path: "limit", mark: catalogue.MarkLimit, items: limitItems,
		take: func(p *procedure, _ int, r *procedure, _ int) { p.Limit = r.Limit }},
	{letter: 'f', path: "fees", mark: catalogue.MarkFee, items: feeItems, take: takeFees},
	{letter: 'd', path: "requirements", mark: catalogue.MarkRequirements, prose: true, items: documentItems,
		take: takeDocument,
		drop: func(p *procedure, i int) { p.Requirements = slices.Delete(p.Requirements, i, i+1) }},
	{letter: 'b', path: "legal_basis", items: actItems,
		take: func(p *procedure, _ int, r *procedure, j int) { p.LegalBasis = append(p.LegalBasis, r.LegalBasis[j]) },
		drop: func(p *procedure, i int) { p.LegalBasis = slices.Delete(p.LegalBasis, i, i+1) }},
	{letter: 'r', path: "result", mark: catalogue.MarkText, prose: true,
		items: func(p *procedure) []item { return textItems(p.Result) },
		take:  func(p *procedure, _ int, r *procedure, _ int) { p.Result.VI = r.Result.VI }},
	{letter: 'c', path: "conditions", mark: catalogue.MarkText, prose: true,
		items: func(p *procedure) []item { return textItems(p.Conditions) },
		take:  func(p *procedure, _ int, r *procedure, _ int) { p.Conditions.VI = r.Conditions.VI }},
	{letter: 's', path: "subjects", mark: catalogue.MarkSubjects, items: subjectItems,
		take: func(p *procedure, _ int, r *procedure, _ int) { p.Subjects = r.Subjects }},
	{letter: 'q', path: "decision", items: decisionItems,
		take: func(p *procedure, _ int, r *procedure, _ int) { p.Decision = r.Decision }},
}

// oneItem is a part that is compared exactly.
func oneItem(exact string, words func(lang string) string) []item {
	if exact == "" {
		return nil
	}
	return []item{newItem(directory.Text{VI: words("vi"), EN: words("en")}, "", "", exact)}
}

func textItems(t directory.Text) []item {
	if t.VI == "" {
		return nil
	}
	return []item{newItem(directory.Text{VI: t.VI}, t.VI, "", "")}
}

func nameItems(p *procedure) []item {
	return oneItem(strings.Join(wordsOf(card.NameKey(p.Name.VI)), " "), func(string) string { return p.Name.VI })
}

func officeItems(p *procedure) []item {
	place := cmp.Or(string(p.Office), string(p.Level))
	return oneItem(place, func(string) string { return place })
}

func limitItems(p *procedure) []item {
	if p.Limit.Unit == "" {
		return nil
	}
	words := func(lang string) string { return catalogue.LimitWords(p.Limit, lang) }
	return oneItem(fmt.Sprint(p.Limit.Amount, p.Limit.Unit), words)
}

func subjectItems(p *procedure) []item {
	return oneItem(setOf(slices.Clone(p.Subjects)), func(lang string) string {
		var names []string
		for _, id := range p.Subjects {
			names = append(names, catalogue.SubjectWords(id, lang))
		}
		return strings.Join(names, ", ")
	})
}

func setOf(all []string) string { return strings.Join(slices.Compact(sorting.Sorted(all)), " ") }

func priceOf(f directory.Fee) string { return fmt.Sprint(f.Amount, f.ByRule) }

// feeItems makes one item of all fees: merged one by one, a corrected fee and the Portal's could both be charged.
// Fees are compared by their amounts, because records give them no names.
func feeItems(p *procedure) []item {
	var prices []string
	for _, f := range p.Fees {
		prices = append(prices, priceOf(f))
	}
	return oneItem(cmp.Or(setOf(prices), "free"), func(lang string) string {
		var names []string
		for _, f := range p.Fees {
			names = append(names, catalogue.FeeWords(f, lang))
		}
		return cmp.Or(strings.Join(names, "; "), "0 đồng")
	})
}

// takeFees keeps the fees whose amounts stay. If one amount replaces another, the fee keeps its name for the tariffs.
func takeFees(p *procedure, _ int, record *procedure, _ int) {
	among := func(all []directory.Fee) func(directory.Fee) bool {
		return func(f directory.Fee) bool {
			return slices.ContainsFunc(all, func(g directory.Fee) bool { return priceOf(f) == priceOf(g) })
		}
	}
	added := slices.DeleteFunc(slices.Clone(record.Fees), among(p.Fees))
	gone := slices.DeleteFunc(slices.Clone(p.Fees), among(record.Fees))

	if len(added) == 1 && len(gone) == 1 {
		added[0].Name = gone[0].Name
		p.Fees[slices.Index(p.Fees, gone[0])] = added[0]
		return
	}
	p.Fees = append(slices.DeleteFunc(p.Fees, among(gone)), added...)
}

func documentItems(p *procedure) (out []item) {
	for _, q := range p.Requirements {
		count := fmt.Sprintf("%d+%d", q.Originals, q.Copies)
		shown := directory.Text{VI: shorten(q.Name.VI) + " (" + count + ") " + q.Note.VI}
		it := newItem(shown, q.Name.VI, q.Note.VI, fmt.Sprint(count, q.Optional))
		it.exact = count // editors decide what is optional, where a record leaves it open
		out = append(out, it)
	}
	return out
}

func takeDocument(p *procedure, i int, record *procedure, j int) {
	next := record.Requirements[j]
	if i >= 0 {
		old := p.Requirements[i]
		next.ID = old.ID
		next.Name.EN = old.Name.EN
		if next.Note.VI != "" {
			next.Note.EN = old.Note.EN
		}
		p.Requirements[i] = next
		return
	}

	hasID := func(q directory.Requirement) bool { return q.ID == next.ID }
	for n := 2; slices.ContainsFunc(p.Requirements, hasID); n++ {
		next.ID = fmt.Sprintf("%.35s_%d", record.Requirements[j].ID, n)
	}
	p.Requirements = append(p.Requirements, next)
}

var actNumber = lazy.Regexp(`\d[\d.]*\pL?\s*/\s*(\d{4}\s*/\s*)?\pL[\pL\d]*(\s?-\s?\p{Lu}{2,})?`)

// actKey is the same for all citations of an act that give its number.
func actKey(citation string) string {
	return strings.Join(wordsOf(cmp.Or(actNumber().FindString(strings.ToUpper(citation)), citation)), " ")
}

func actItems(p *procedure) (out []item) {
	for _, act := range p.LegalBasis {
		out = append(out, newItem(directory.Text{VI: act}, "", "", actKey(act)))
	}
	return out
}

func decisionItems(p *procedure) []item {
	return oneItem(actKey(p.Decision), func(string) string { return p.Decision })
}
