package outgoing

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/numbering"
)

func (r *Register) audits() []consistency.Check {
	return []consistency.Check{{Name: "outgoing", Title: i18n.Both("differs.in.outgoing"), Run: r.audit}}
}

func (r *Register) audit(ctx context.Context, scope consistency.Scope, f *consistency.Findings) error {
	_, counts, _ := book.Places()
	period, err := finding.Days(r.Env, scope, counts)
	if err != nil {
		return err
	}
	return finding.InBooks(r.Env, func(t *store.Tx) error {
		for year := period.From.Time().Year(); year <= period.To.Time().Year(); year++ {
			if err := ctx.Err(); err != nil {
				return err
			}
			kinds, err := book.Kinds(t, year)
			for _, kind := range kinds {
				err = errors.Join(err, auditSeries(t, numbering.Series{Year: year, Kind: kind}, period.From, f))
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// auditSeries finds gaps, and documents that bear the number of another line.
func auditSeries(t *store.Tx, s numbering.Series, since directory.Date, f *consistency.Findings) error {
	add := func(key, number string) {
		d := finding.Of(key, fmt.Sprint(s.Kind, " ", s.Year), number)
		d.Day = max(since, s.FirstDay())
		d.Page = finding.Page(t, fmt.Sprintf("/desk/outgoing?year=%d&kind=%s", s.Year, url.QueryEscape(s.Kind)))
		f.Add(d)
	}
	gaps, err := book.Audit(t, s, since, func(e numbering.Entry[Document]) bool {
		f.Compared++
		if !e.Of.Typed && !strings.HasPrefix(e.Of.Number, Digits(e.Number)+"/") {
			add("differs.number_misplaced", e.Of.Number)
		}
		return e.Of.Typed
	})
	if err != nil {
		return err
	}
	for _, gap := range gaps {
		add("differs.gap", gap.Numbers())
	}
	return nil
}
