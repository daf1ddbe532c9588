package certificate

import (
	"cmp"
	"errors"
	"time"

	"motcua/crypto/cbor"
	"motcua/node/base/i18n"
	"motcua/node/dossier/evidence"
)

// Name is what a part holds: the name of its book, or of its class.
func (p Part) Name(l i18n.Lang) string {
	if p.Book == "" {
		return p.Title.In(string(l))
	}
	name, _ := l.Message("records.book." + p.Book)
	return cmp.Or(name, p.Book)
}

// Period is for how long the records of a part were kept.
func (p Part) Period(l i18n.Lang) string {
	if p.Days > 0 {
		return l.N("records.days", p.Days)
	}
	return l.N("records.years", p.Years)
}

// Tell is the name with the time.
func (p Person) Tell(l i18n.Lang) string { return p.Name + ", " + l.Time(time.UnixMilli(p.At)) }

// Tell words a report, line by line. No line has a character that a terminal would obey.
func (r Report) Tell(l i18n.Lang) []string {
	lines := []string{l.T("records.check.good", r.Number, cmp.Or(r.OfficeName.In(string(l)), string(r.Office)))}
	if !r.Pinned {
		lines = append(lines, "! "+l.T("records.check.unpinned", r.Province))
	}
	if !r.Revoked.IsZero() {
		lines = append(lines, "! "+l.T("records.check.revoked", l.Time(r.Revoked)))
	}
	lines = append(lines, "", l.T("records.decision")+": "+r.Decision, l.T("records.proposer")+": "+r.Proposer.Tell(l))
	for _, a := range r.Approvers {
		lines = append(lines, l.T("records.approver")+": "+a.Tell(l))
	}
	lines = append(lines, l.T("records.ended_at")+": "+l.Time(time.UnixMilli(r.At)), "")
	for _, p := range r.Parts {
		n := l.Number(int64(p.Destroyed))
		lines = append(lines, l.T("records.check.part", p.Name(l), p.Year, n, p.Period(l), p.Basis))
	}
	for i := range lines {
		lines[i] = evidence.Plain(lines[i])
	}
	return lines
}

// Why words an error of [Check].
func Why(l i18n.Lang, err error) string {
	switch {
	case errors.Is(err, ErrForged):
		return l.T("records.check.forged")
	case errors.Is(err, ErrProvince):
		return l.T("records.check.province")
	case errors.Is(err, cbor.ErrNewer):
		return l.T("records.check.newer")
	}
	return l.T("records.check.damaged")
}
