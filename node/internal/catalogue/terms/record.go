package terms

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/guide"
)

// fromRecord is the source of the rules that [WithCases] writes, and may write again.
const fromRecord = "record"

var (
	whichDocuments = directory.Text{VI: "Hồ sơ thuộc trường hợp nào?", EN: "Which case applies?"}
	whichLimit     = directory.Text{VI: "Thời hạn tính theo trường hợp nào?", EN: "Which case sets the time limit?"}
)

// WithCases returns a draft's own configuration tables, and among them "cases" if its entries change that table.
// Rules that an editor has written stay as they are. What remote communes add holds in all of the table's places.
func WithCases(own, published []directory.Annex, entries []catalogue.Entry, on directory.Date) []directory.Annex {
	isCases := func(a directory.Annex) bool { return a.Name == Annex }
	table, found := find(own, isCases)
	if !found {
		table, _ = directory.AnnexOn(published, Annex, on)
		table.From = on
	}
	book, _ := Read(table.Body)     // one that is not published is empty
	before, _ := json.Marshal(book) // it was read from JSON

	for i := range entries {
		book.putCases(&entries[i])
	}

	table.Name = Annex
	table.Body, _ = json.Marshal(book)
	if slices.Equal(before, table.Body) {
		return own
	}
	return append(slices.DeleteFunc(slices.Clone(own), isCases), table)
}

// putCases replaces the rules that an earlier record gave. It asks one question for the limits, one for the documents.
func (b *Book) putCases(e *catalogue.Entry) {
	isOwn := func(r Rules) bool { return r.Procedure == e.Code }
	old, found := find(b.Procedures, isOwn)
	if e.Cases == nil || found && old.Source != fromRecord {
		return
	}

	id := strings.ToLower(strings.ReplaceAll(e.Code, ".", "_"))
	byLimit := guide.Question{ID: "limit_" + id, Text: whichLimit}
	byDocuments := guide.Question{ID: "documents_" + id, Text: whichDocuments}
	rules := Rules{Procedure: e.Code, Source: fromRecord, Documents: map[string]guide.Condition{}}
	for i, c := range e.Cases {
		q, option := &byDocuments, fmt.Sprint(i+1)
		if c.Limit.Unit != "" {
			q = &byLimit
			rules.Limits = append(rules.Limits, LimitRule{When: guide.Condition{q.ID: {option}}, Limit: c.Limit})
		}
		q.Options = append(q.Options, guide.Option{ID: option, Text: directory.Text{VI: c.Name}})
		for _, document := range c.Documents {
			rules.Documents[document] = guide.Condition{q.ID: append(rules.Documents[document][q.ID], option)}
		}
	}
	for _, place := range b.Places {
		if e.Longer > 0 {
			rules.Longer = append(rules.Longer, Longer{Place: place.ID, Days: e.Longer})
		}
	}

	for _, q := range []guide.Question{byDocuments, byLimit} {
		b.Questions = replace(b.Questions, func(old guide.Question) bool { return old.ID == q.ID }, q, q.Options != nil)
		if q.Options != nil {
			rules.Questions = append(rules.Questions, q.ID)
		}
	}
	b.Procedures = replace(b.Procedures, isOwn, rules, len(e.Cases)+len(rules.Longer) > 0)
}

// replace puts an item in the place of the old one, or at the end. If it is not needed, the old one only goes.
func replace[T any](all []T, isOld func(T) bool, item T, needed bool) []T {
	i := slices.IndexFunc(all, isOld)
	switch {
	case !needed:
		return slices.DeleteFunc(all, isOld)
	case i < 0:
		return append(all, item)
	}
	all[i] = item
	return all
}
