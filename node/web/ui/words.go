package ui

import (
	"slices"

	"motcua/node/base/i18n"
)

// These functions make the small parts of a page from the keys of their words.

// FaultAt returns one problem, which stands beside the field. Without a field it stands above the form.
func FaultAt(l i18n.Lang, field, key string, args ...any) []Problem {
	return []Problem{{Field: field, Text: l.T(key, args...)}}
}

// Heads returns the headings of a table's columns.
func Heads(l i18n.Lang, keys ...string) (heads []string) {
	for _, key := range keys {
		heads = append(heads, l.T(key))
	}
	return heads
}

// Rows returns a row for each pair of a label's key and a value.
func Rows(l i18n.Lang, pairs ...string) (rows []Row) {
	for p := range slices.Chunk(pairs, 2) {
		rows = append(rows, Row{Label: l.T(p[0]), Value: p[1]})
	}
	return rows
}

// Choose marks the options that have one of the values, and no others. It changes the slice and returns it.
func Choose(options []Option, values ...string) []Option {
	for i, o := range options {
		options[i].Chosen = slices.Contains(values, o.Value)
	}
	return options
}

// Offer adds an option to a field. It is marked if its value is the chosen one.
func Offer(f *Field, value, label, chosen string) {
	f.Options = append(f.Options, Option{Value: value, Label: label, Chosen: value == chosen})
}

// ChosenAt returns where the first marked option stands, or -1.
func ChosenAt(options []Option) int {
	return slices.IndexFunc(options, func(o Option) bool { return o.Chosen })
}
