package inventory

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/records/privacy"
	"motcua/node/store/lifecycle"
	"motcua/node/store/retention"
)

// Section is a heading with its lines, for the page and the command alike.
type Section struct {
	Title string
	Lines []Line
}

// Line is one fact.
type Line struct {
	Label string `json:"label"`
	Value string `json:"value"`
}

// Lead names the office and the time.
func (v Inventory) Lead(l i18n.Lang) string { return l.T("inventory.lead", v.Name, l.Time(v.At)) }

// Sections lays the inventory out.
func (v Inventory) Sections(l i18n.Lang) (all []Section) {
	if len(v.Undeclared) > 0 {
		s := Section{Title: l.T("inventory.undeclared")}
		for _, place := range sorting.Keys(v.Undeclared) {
			s.Lines = append(s.Lines, Line{place, strconv.Itoa(v.Undeclared[place])})
		}
		all = append(all, s)
	}
	for _, k := range v.Kinds {
		lines := []Line{
			{l.T("inventory.data"), strings.Join(k.Data, ". ")},
			{l.T("inventory.rows"), strconv.Itoa(k.Rows)},
			{l.T("inventory.kept"), strings.Join(k.Kept, ". ")},
			{l.T("inventory.successor"), strings.Join(k.Merger, " ")},
			{l.T("inventory.after_loss"), strings.Join(k.Loss, " ")},
			{l.T("inventory.misses"), strings.Join(k.Misses, " ")},
		}
		all = append(all, Section{k.Title, slices.DeleteFunc(lines, func(x Line) bool { return x.Value == "" })})
	}
	return append(all, Section{l.T("inventory.schedule"), v.Schedule})
}

// describe adds the answers of a table. The main one comes first.
func (k *Kind) describe(l i18n.Lang, t lifecycle.Table, schedule retention.Schedule) {
	lang := string(l)
	kept := privacy.TermOf(t).In(lang)
	if t.Kept.Kind == lifecycle.KeptScheduled {
		kept = classWords(l, schedule.OfBook(t.Kept.Class))
	}
	k.Tables = append(k.Tables, t.Place.String())
	k.Data = with(k.Data, cmp.Or(t.Persons.Data.In(lang), kindWords(l, "inventory.persons.", string(t.Persons.Kind))))
	if len(k.Tables) == 1 {
		k.Kept = with(k.Kept, kept)
		k.Merger = with(k.Merger, kindWords(l, "inventory.merger.", string(t.Merger.Kind)), t.Merger.Advice.In(lang))
	}
	if len(k.Tables) == 1 || k.isRebuilt { // what is rebuilt is lost with its source
		k.isRebuilt = t.Loss.Kind == lifecycle.LossRebuilt
		k.Loss = with(nil, kindWords(l, "inventory.loss.", string(t.Loss.Kind)), t.Loss.Advice.In(lang))
	}
	k.Misses = with(k.Misses, t.Persons.Search.Misses.In(lang))
}

func classWords(l i18n.Lang, c retention.Class) string { return privacy.KeepOf(c, "").Words(l, "") }

// kindWords is the kind's own name where it has no words.
func kindWords(l i18n.Lang, prefix, kind string) string {
	words, err := l.Message(prefix + kind)
	if err != nil {
		return kind
	}
	return words
}

// with adds the answers that a list lacks.
func with(list []string, answers ...string) []string {
	for _, answer := range answers {
		if answer != "" && !slices.Contains(list, i18n.Upper(answer)) {
			list = append(list, i18n.Upper(answer))
		}
	}
	return list
}
