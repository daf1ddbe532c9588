package selfaudit

import (
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store/consistency"
)

// Report is the outcome of an audit.
type Report struct {
	Office directory.OfficeCode `json:"office"`
	Summary
	Whole  bool     `json:"whole"` // every check has read all records
	Checks []Result `json:"checks"`
}

// Result is the outcome of one check. With an Error, its findings are incomplete.
type Result struct {
	Name  string         `json:"name"`
	Title directory.Text `json:"title"`
	consistency.Findings
	Error string `json:"error,omitempty"`
}

// Summary is a report in one line. The zero value says that there was no audit.
type Summary struct {
	At          int64 `json:"at"` // when it began, Unix seconds
	Differences int   `json:"differences"`
	Failed      int   `json:"failed"`         // checks with an error
	Open        int   `json:"open,omitempty"` // open matters, which are no differences
}

func (r *Report) add(result Result) {
	r.Checks = append(r.Checks, result)
	r.Differences += result.Count()
	r.Open += result.Open
	if result.Error != "" {
		r.Failed++
	}
}

// Count is the number of differences, listed or not.
func (r Result) Count() int { return len(r.Differences) + r.More }

// Unlisted is the number of differences and open matters that are only counted.
func (r Result) Unlisted() int { return r.More + r.Open - len(r.Matters) }

// Verdict says in a few words how a check has ended.
func (r Result) Verdict(l i18n.Lang) string {
	switch {
	case r.Error != "":
		return l.T("selfcheck.check_failed")
	case r.Count() > 0:
		return l.N("selfcheck.check_differs", r.Count())
	case r.Open > 0:
		return l.N("selfcheck.check_open", r.Open)
	}
	return l.T("selfcheck.check_agrees")
}

// Agrees tells that every check has run to its end and found no difference.
func (s Summary) Agrees() bool { return s.At != 0 && s.Differences == 0 && s.Failed == 0 }

// Verdict says in one line how an audit has ended. Beside an open matter, it does not say that the records agree.
func (s Summary) Verdict(l i18n.Lang) string {
	switch {
	case s.Open == 0:
		return s.ofRecords(l)
	case s.Differences+s.Failed == 0:
		return l.N("selfcheck.open", s.Open)
	}
	return s.ofRecords(l) + " " + l.N("selfcheck.open", s.Open)
}

// NeedsAttention tells whether anything was found, or could not be checked.
func (s Summary) NeedsAttention() bool { return s.Differences+s.Failed+s.Open > 0 }

func (s Summary) ofRecords(l i18n.Lang) string {
	at := l.Time(time.Unix(s.At, 0))
	switch {
	case s.At == 0:
		return l.T("selfcheck.never")
	case s.Agrees():
		return l.T("selfcheck.agrees", at)
	case s.Failed > 0:
		return l.N("selfcheck.incomplete", s.Differences, at)
	}
	return l.N("selfcheck.differs", s.Differences, at)
}
