package web

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/node/bridge"
	"motcua/node/dossier"
	"motcua/node/national"
	"motcua/node/page"
	"motcua/node/text"
)

// strayPages mend the differences that need a person.
type strayPages struct{ bridge *bridge.Bridge }

func (h *strayPages) waiting(c *call, a directory.Account) ([]page.Count, error) {
	n, err := h.bridge.Stuck(a)
	return []page.Count{{Label: c.l.T("national.stuck"), URL: c.base() + "/desk/national", N: n, Alarm: true}}, err
}

// refusedAt puts any rule's refusal beside one field. It is nil for other errors.
func refusedAt(c *call, err error, field string) []page.Problem {
	if r, ok := errors.AsType[*dossier.Rule](err); ok {
		return []page.Problem{{Field: field, Text: c.in(r.Message)}}
	}
	return nil
}

func (h *strayPages) show(c *call, a directory.Account) error { return h.showWith(c, a, nil, nil) }

func settlingReason(l text.Lang, v url.Values) page.Field {
	return page.Field{
		Name: "reason", Label: l.T("national.reason"), Kind: page.AreaField, Value: v.Get("reason"), Max: 500,
	}
}

func (h *strayPages) showWith(c *call, a directory.Account, v url.Values, faults []page.Problem) error {
	s, err := h.bridge.Stray(a, c.r.PathValue("id"))
	if err != nil {
		return err
	}
	c.path = "/desk/national/strays/" + url.PathEscape(s.ID)
	l, at := c.l, c.base()+c.path
	out := page.Board{
		Form: page.Form{Once: newOnce(), Problems: faults}, Over: s.KindWords(l), Answer: s.Words(l),
		Heading: cmp.Or(s.Code, l.T("national.difference")), Back: c.base() + "/desk/national",
	}
	if s.Letter > 0 && s.Kind != national.KindWish {
		out.Sections = append(out.Sections, page.BoardSection{
			Title: l.T("national.assign"), Text: l.T("national.assign_text"), Action: at + "/assign",
			Button: l.T("national.assign"),
			Fields: page.Beside([]page.Field{h.officeField(c, cmp.Or(v.Get("office"), s.Office))}, faults),
		})
	}
	title, lead := l.T("national.settle"), l.T("national.settle_text")
	if s.Kind == national.KindFiling {
		title, lead = l.T("national.refuse"), l.T("national.refuse_text")
	}
	out.Sections = append(out.Sections, page.BoardSection{
		Title: title, Text: lead, Action: at + "/settle", Button: title,
		Fields: page.Beside([]page.Field{settlingReason(l, v)}, faults),
	})
	return c.show(out)
}

func (h *strayPages) officeField(c *call, chosen string) page.Field {
	f := page.Field{Name: "office", Label: c.l.T("national.office"), Kind: page.SelectField, Value: chosen}
	for _, o := range h.bridge.Offices() {
		name := c.name(h.bridge.Ref(string(o), c.date()))
		f.Options = append(f.Options, page.Option{Value: string(o), Label: name, Chosen: string(o) == chosen})
	}
	fold.Sort(f.Options, func(o page.Option) string { return o.Label })
	return f
}

func (h *strayPages) assign(c *call, a directory.Account) error {
	return h.do(c, a, "office", h.bridge.Assign)
}
func (h *strayPages) settle(c *call, a directory.Account) error {
	return h.do(c, a, "reason", h.bridge.Settle)
}

func (h *strayPages) do(c *call, a directory.Account, field string,
	mend func(ctx context.Context, a directory.Account, id, typed string) error) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	faults := page.Overlong(c.l, settlingReason(c.l, v))
	if faults == nil {
		err = mend(c.r.Context(), a, c.r.PathValue("id"), typed(v, field))
		faults = refusedAt(c, err, field)
	}
	if faults != nil {
		return h.showWith(c, a, v, faults)
	}
	if err != nil && directory.CodeOf(err) != directory.NotFound { // else the form was sent twice
		return err
	}
	return c.see("/desk/national")
}

func (h *strayPages) names(c *call, a directory.Account) error { return h.showNames(c, a, nil, nil) }

func (h *strayPages) showNames(c *call, a directory.Account, v url.Values, faults []page.Problem) error {
	names, err := h.bridge.Names(a)
	if err != nil {
		return err
	}
	l := c.l
	out := page.TillPage{
		Heading: l.T("national.names"), Text: l.T("national.names_text"), Back: c.base() + "/desk/national",
	}
	for _, ours := range slices.Sorted(maps.Keys(names)) {
		out.Rows = append(out.Rows, page.Row{Label: ours, Value: names[ours]})
	}
	out.Ask = &page.TillForm{Button: l.T("national.rename"), Fields: []page.Field{
		{Name: "ours", Label: l.T("national.old_name"), Kind: page.TextField, Value: v.Get("ours"), Width: "m"},
		{
			Name: "theirs", Label: l.T("national.new_name"), Hint: l.T("national.new_name_hint"), Kind: page.TextField,
			Value: v.Get("theirs"), Width: "m", Optional: true,
		},
	}}
	return showTill(c, out, faults)
}

func (h *strayPages) rename(c *call, a directory.Account) error {
	v, err := c.post()
	if err == nil {
		err = h.bridge.Rename(c.r.Context(), a, typed(v, "ours"), typed(v, "theirs"))
	}
	if faults := refusedAt(c, err, "ours"); faults != nil {
		return h.showNames(c, a, v, faults)
	}
	if err != nil {
		return err
	}
	return c.seeDone("/desk/national", "mending")
}
