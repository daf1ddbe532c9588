package account

import (
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/dualcontrol"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// countReviews gives the first page a line for each kind of review that is open.
func (p confirmationPages) countReviews(c *site.Request, a directory.Account) (lines []ui.Count, _ error) {
	open, err := p.behalf.Reviews(a)
	count := map[dualcontrol.ReviewKind]int{}
	for _, r := range open {
		count[r.Kind]++
	}

	for _, kind := range sorting.Keys(count) {
		label := c.Lang.T("review." + string(kind))
		lines = append(lines, ui.Count{Label: label, URL: c.Base() + confirmationsPath, N: count[kind], Alarm: true})
	}
	return lines, err
}

// reviewForm says what has happened and what to do about it, and lets a signatory settle it.
func (p confirmationPages) reviewForm(c *site.Request, r dualcontrol.Review) ui.Way {
	l, key := c.Lang, "review."+string(r.Kind)
	form := ui.Way{
		Title: l.T(key), Warning: i18n.Address(r.Persons, l.Time(time.UnixMilli(r.At))), Text: l.T(key + "_do"),
		Button: l.T("review.settle"), Hidden: []ui.Row{{Label: "review", Value: r.ID()}},
	}
	if r.What.VI != "" {
		form.Rows = ui.Rows(l, "behalf.action", c.In(r.What))
	}
	if r.Shell != "" {
		form.Rows = ui.Rows(l, "review.shell", r.Shell)
	}

	for _, e := range r.Actions {
		item := ui.WayItem{Name: l.T("review.confirmed", e.Colleague)}
		item.Note = i18n.Address(l.T(e.Words), l.Time(time.UnixMilli(e.At)))
		if e.Colleague == "" {
			err := p.behalf.Store.View(func(t *store.Tx) error {
				row, err := t.Rows().Get(e.Chain)
				item.Name = ledger.LineCode(row)
				return err
			})
			if err != nil {
				item.Name = l.T("review.gone")
			} else {
				item.Do = c.Link("/desk/dossiers/"+e.Chain.String(), "review.open")
			}
		}
		form.Items = append(form.Items, item)
	}
	return form
}
