package national

import (
	"cmp"
	"context"
	"net/url"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// strayPages mend the differences that need a person.
type strayPages struct{ bridge *bridge.Bridge }

func (h *strayPages) waiting(c *site.Request, a directory.Account) ([]ui.Count, error) {
	n, err := h.bridge.Stuck(a)
	return []ui.Count{{Label: c.Lang.T("national.stuck"), URL: c.Base() + "/desk/national", N: n, Alarm: true}}, err
}

func (h *strayPages) show(c *site.Request, a directory.Account) error {
	return h.showWith(c, a, nil, nil)
}

func settlingReason(l i18n.Lang, v url.Values) ui.Field {
	return ui.Field{
		Name: "reason", Label: l.T("national.reason"), Kind: ui.AreaField, Value: v.Get("reason"), Max: 500,
	}
}

func (h *strayPages) showWith(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	s, err := h.bridge.Stray(a, c.R.PathValue("id"))
	if err != nil {
		return err
	}
	c.OwnPath = "/desk/national/strays/" + url.PathEscape(s.ID)
	l, at := c.Lang, c.Base()+c.OwnPath
	out := ui.Board{
		Form: site.NewForm(faults...), Over: s.KindWords(l), Answer: s.Words(l),
		Heading: cmp.Or(s.Code, l.T("national.difference")), Back: c.Base() + "/desk/national",
	}
	if s.Assignable() {
		out.Sections = append(out.Sections, ui.BoardSection{
			Title: l.T("national.assign"), Text: l.T("national.assign_text"), Action: at + "/assign",
			Button: l.T("national.assign"),
			Fields: ui.Beside([]ui.Field{h.officeField(c, cmp.Or(v.Get("office"), s.Office))}, faults),
		})
	}
	title, lead := l.T("national.settle"), l.T("national.settle_text")
	if s.Kind == national.KindFiling {
		title, lead = l.T("national.refuse"), l.T("national.refuse_text")
	}
	out.Sections = append(out.Sections, ui.BoardSection{
		Title: title, Text: lead, Action: at + "/settle", Button: title,
		Fields: ui.Beside([]ui.Field{settlingReason(l, v)}, faults),
	})
	return c.Show(out)
}

func (h *strayPages) officeField(c *site.Request, chosen string) ui.Field {
	f := ui.Field{Name: "office", Label: c.Lang.T("national.office"), Kind: ui.SelectField, Value: chosen}
	for _, o := range h.bridge.Offices() {
		name := c.OfficeName(h.bridge.Ref(string(o), c.Date()))
		f.Options = append(f.Options, ui.Option{Value: string(o), Label: name, Chosen: string(o) == chosen})
	}
	normalize.Sort(f.Options, func(o ui.Option) string { return o.Label })
	return f
}

func (h *strayPages) assign(c *site.Request, a directory.Account) error {
	return h.do(c, a, "office", h.bridge.Assign)
}
func (h *strayPages) settle(c *site.Request, a directory.Account) error {
	return h.do(c, a, "reason", h.bridge.Settle)
}

func (h *strayPages) do(c *site.Request, a directory.Account, field string,
	mend func(ctx context.Context, a directory.Account, id, typed string) error) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	faults := ui.Overlong(c.Lang, settlingReason(c.Lang, v))
	if faults == nil {
		err = mend(c.R.Context(), a, c.R.PathValue("id"), site.Typed(v, field))
		faults = site.RefusedAt(c, err, field)
	}
	if faults != nil {
		return h.showWith(c, a, v, faults)
	}
	if err != nil && directory.CodeOf(err) != directory.NotFound { // else a colleague was faster
		return err
	}
	return c.Redirect("/desk/national")
}

func (h *strayPages) names(c *site.Request, a directory.Account) error {
	return h.showNames(c, a, nil, nil)
}

func (h *strayPages) showNames(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	names, err := h.bridge.Names(a)
	if err != nil {
		return err
	}
	l := c.Lang
	out := ui.TillPage{
		Heading: l.T("national.names"), Text: l.T("national.names_text"), Back: c.Base() + "/desk/national",
	}
	for _, ours := range sorting.Keys(names) {
		out.Rows = append(out.Rows, ui.Row{Label: ours, Value: names[ours]})
	}
	out.Ask = &ui.TillForm{Button: l.T("national.rename"), Fields: []ui.Field{
		{Name: "ours", Label: l.T("national.old_name"), Kind: ui.TextField, Value: v.Get("ours"), Width: "m"},
		{
			Name: "theirs", Label: l.T("national.new_name"), Hint: l.T("national.new_name_hint"), Kind: ui.TextField,
			Value: v.Get("theirs"), Width: "m", Optional: true,
		},
	}}
	return site.ShowTill(c, out, faults)
}

func (h *strayPages) rename(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err == nil {
		err = h.bridge.Rename(c.R.Context(), a, site.Typed(v, "ours"), site.Typed(v, "theirs"))
	}
	if faults := site.RefusedAt(c, err, "ours"); faults != nil {
		return h.showNames(c, a, v, faults)
	}
	if err != nil {
		return err
	}
	return c.RedirectDone("/desk/national", "mending")
}
