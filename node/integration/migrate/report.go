package migrate

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/base/i18n"
)

// Report is what checking has found, and what publishing would do.
type Report struct {
	Findings  []Finding `json:"findings"`
	Changes   []Change  `json:"changes"`
	Unchanged int       `json:"unchanged"`
	Elsewhere int       `json:"elsewhere"` // dossiers of other offices
	// LeftOut names the rows that are no records, such as titles and totals. A record that is left out is a finding.
	LeftOut []directory.Text `json:"left_out,omitempty"`
	// Questions are about the headings and words that only a person can explain.
	Questions []catalogue.Question `json:"questions,omitempty"`
	// Listed counts the dossiers of a list that are added or changed. Changes has the first few.
	Listed int `json:"listed,omitempty"`

	failures int // the errors that were found, listed or not
}

// maxErrors bounds the errors that a report lists.
const maxErrors = 10_000

// full tells whether a report takes no more findings. It has errors then, so nothing is moved in.
func (r *Report) full() bool { return r.failures > maxErrors }

// Finding is a fault of a cell, row or sheet. An error keeps the whole from being published.
type Finding struct {
	Severity catalogue.Severity `json:"severity"`
	Code     string             `json:"code"`
	Place    string             `json:"place"` // file:sheet:row
	Column   directory.Text     `json:"column,omitzero"`
	Message  directory.Text     `json:"message"`
}

// Change is an office, account or dossier that is added or changed.
type Change struct {
	ID    string         `json:"id"` // code or login
	Added bool           `json:"added"`
	What  directory.Text `json:"what"`
}

// Errors counts the findings that are errors.
func (r *Report) Errors() int {
	isWarning := func(f Finding) bool { return f.Severity != catalogue.Error }
	return len(slices.DeleteFunc(slices.Clone(r.Findings), isWarning))
}

// Add joins another report to this one.
func (r *Report) Add(more Report) {
	r.Findings, r.Changes = append(r.Findings, more.Findings...), append(r.Changes, more.Changes...)
	r.Unchanged, r.Elsewhere = r.Unchanged+more.Unchanged, r.Elsewhere+more.Elsewhere
	r.LeftOut = append(r.LeftOut, more.LeftOut...)
}

// spot is a row about which findings are made.
type spot struct {
	report *Report
	place  string
}

func (s spot) fail(column, key string, args ...any) {
	s.find(catalogue.Error, column, key, i18n.Both(key, args...))
}

func (s spot) warn(column, key string, args ...any) {
	s.find(catalogue.Warning, column, key, i18n.Both(key, args...))
}

func (s spot) find(severity catalogue.Severity, column, key string, message directory.Text) {
	if s.report.full() {
		return
	}
	if severity == catalogue.Error {
		s.report.failures++
	}
	if s.report.full() {
		column, key, message = "", "movein.many_errors", i18n.Both("movein.many_errors", maxErrors)
	}
	code := key[strings.Index(key, ".")+1:]
	f := Finding{Severity: severity, Code: code, Place: s.place, Message: message}
	if column != "" {
		f.Column = heading(column)
	}
	s.report.Findings = append(s.report.Findings, f)
}
