package outgoing

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/internal/base/bilingual"
	"motcua/node/internal/casework/serial"
	"motcua/node/internal/records/reconcile"
	"motcua/node/internal/records/reconcile/finding"
	"motcua/node/store"
)

func (r *Register) audits() []reconcile.Check {
	return []reconcile.Check{{Name: "outgoing", Title: bilingual.Text("differs.in.outgoing"), Run: r.audit}}
}

func (r *Register) audit(ctx context.Context, scope reconcile.Scope, f *reconcile.Findings) error {
	_, counts, _ := book.Places()
	period, err := finding.Days(r.Premises, scope, counts)
	if err != nil {
		return err
	}
	return finding.InBooks(r.Premises, func(t *store.Tx) error {
		for year := period.From.Time().Year(); year <= period.To.Time().Year(); year++ {
			if err := ctx.Err(); err != nil {
				return err
			}
			kinds, err := book.Kinds(t, year)
			for _, kind := range kinds {
				err = errors.Join(err, auditSeries(t, serial.Series{Year: year, Kind: kind}, period.From, f))
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// auditSeries finds gaps, and documents that bear the number of another line.
func auditSeries(t *store.Tx, s serial.Series, since directory.Date, f *reconcile.Findings) error {
	add := func(key, number string) {
		d := finding.Of(key, fmt.Sprint(s.Kind, " ", s.Year), number)
		d.Day = max(since, s.FirstDay())
		d.Page = finding.Page(t, fmt.Sprintf("/desk/outgoing?year=%d&kind=%s", s.Year, url.QueryEscape(s.Kind)))
		f.Add(d)
	}
	gaps, err := book.Audit(t, s, since, func(e serial.Entry[Document]) bool {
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
