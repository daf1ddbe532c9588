package outage

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/casework/outage"
	"motcua/node/integration/national/bridge"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// outagePages are where a head declares that a system was down, and orders that this time does not count.
type outagePages struct {
	outages *outage.Register
	clocks  *outage.Clocks
}

func OutagePeriod(c *site.Request, o outage.Outage) string {
	from := c.Lang.Time(time.UnixMilli(o.From))
	if o.To == 0 {
		return c.Lang.T("outage.lasts", from)
	}
	return from + " – " + c.Lang.Time(time.UnixMilli(o.To))
}

func outageClocks(c *site.Request, o outage.Outage) string {
	switch {
	case o.Order == nil:
		return c.Lang.T("outage.counts")
	case !o.Order.Done:
		return c.Lang.T("outage.ordered")
	}
	return c.Lang.N("outage.moved", o.Order.Moved)
}

func (h *outagePages) list(c *site.Request, a directory.Account) error {
	return h.showList(c, a, url.Values{"from": {c.Lang.Time(c.Now())}, "system": {outage.National}}, nil)
}

func (h *outagePages) showList(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	all, err := h.outages.Latest()
	if err != nil {
		return err
	}
	list := ui.BoardSection{
		Text: c.Lang.T("outage.lead"), Empty: c.Lang.T("outage.none"),
		Heads: ui.Heads(c.Lang, "outage.system", "outage.when", "outage.clocks"),
	}
	for _, o := range all {
		list.Lines = append(list.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: o.System, URL: c.Base() + "/desk/outages/" + o.ID()},
			{Text: OutagePeriod(c, o), Late: o.To == 0}, {Text: outageClocks(c, o)},
		}})
	}
	out := ui.Board{
		Form: site.NewForm(faults...), Heading: c.Lang.T("outage.title"), Back: c.Base() + "/desk",
		Sections: []ui.BoardSection{list},
	}
	if h.outages.IsHead(a) {
		out.Sections = append(out.Sections, ui.BoardSection{
			Title: c.Lang.T("outage.declare"), Action: c.Base() + "/desk/outages", Button: c.Lang.T("outage.declare"),
			Fields: ui.Beside(declarationFields(c, v, bridge.TermsAt(h.outages.Env).Elsewhere), faults),
		})
	}
	return c.Show(out)
}

func declarationFields(c *site.Request, v url.Values, elsewhere []bridge.Elsewhere) []ui.Field {
	system := ui.Field{Name: "system", Label: c.Lang.T("outage.system"), Kind: ui.RadioField}
	for _, s := range [][2]string{
		{outage.National, "outage.national"}, {outage.Population, "outage.population"}, {"", "outage.another"},
	} {
		system.Options = append(system.Options,
			ui.Option{Value: s[0], Label: c.Lang.T(s[1]), Chosen: v.Get("system") == s[0]})
	}
	for _, e := range elsewhere { // other offices hear of an outage only under these names
		option := ui.Option{Value: e.System, Label: e.System, Chosen: v.Get("system") == e.System}
		if !slices.ContainsFunc(system.Options, func(o ui.Option) bool { return o.Value == e.System }) {
			system.Options = slices.Insert(system.Options, len(system.Options)-1, option)
		}
	}

	to := momentField(c, "to", "outage.to", v.Get("to"))
	to.Optional, to.Hint = true, c.Lang.T("outage.to_hint")
	return []ui.Field{
		system,
		{Name: "other", Label: c.Lang.T("outage.other"), Kind: ui.TextField, Value: v.Get("other"), Optional: true},
		momentField(c, "from", "outage.from", v.Get("from")), to, announcementField(c),
	}
}

func momentField(c *site.Request, name, label, value string) ui.Field {
	return ui.Field{
		Name: name, Label: c.Lang.T(label), Hint: c.Lang.T("outage.moment"), Kind: ui.TextField, Value: value, Width: "m",
	}
}

func announcementField(c *site.Request) ui.Field {
	hint := c.Lang.T("outage.file_hint", c.Lang.Size(outage.MaxNotice))
	return ui.Field{Name: site.FileControl, Label: c.Lang.T("outage.file"), Hint: hint, Kind: ui.FileField}
}

// outageFaults words what is wrong with a form; the error is one that is not the form's.
func outageFaults(c *site.Request, err error) ([]ui.Problem, error) {
	if faults, _ := site.FieldFaults(c, err); faults != nil {
		return faults, nil
	}
	words, err := c.FileFault(err, outage.MaxNotice)
	return []ui.Problem{{Field: site.FileControl, Text: words}}, err
}

func (h *outagePages) declare(c *site.Request, a directory.Account) error {
	v, file, err := c.Upload()
	if err != nil {
		return err
	}
	id, err := h.outages.Declare(c.R.Context(), a, outage.Outage{
		System: cmp.Or(site.Typed(v, "other"), site.Typed(v, "system")),
		From:   site.TypedMoment(v.Get("from")), To: site.TypedMoment(v.Get("to")),
	}, file)
	if err == nil {
		return c.Redirect("/desk/outages/" + id)
	}
	faults, err := outageFaults(c, err)
	if err != nil {
		return err
	}
	return h.showList(c, a, v, faults)
}

func (h *outagePages) one(c *site.Request, a directory.Account) error {
	return h.showOne(c, a, nil, nil)
}

func (h *outagePages) showOne(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	o, err := h.outages.Get(a, c.R.PathValue("id"))
	if err != nil {
		return err
	}
	c.OwnPath = "/desk/outages/" + o.ID()
	at := c.Base() + c.OwnPath
	out := ui.Board{
		Form: site.NewForm(faults...), Over: c.Lang.T("outage.title"), Heading: o.System,
		Back: c.Base() + "/desk/outages", Answer: outageClocks(c, o), Sections: []ui.BoardSection{outageFacts(c, o)},
	}
	if h.outages.IsHead(a) && o.To == 0 {
		to := momentField(c, "to", "outage.to", cmp.Or(v.Get("to"), c.Lang.Time(c.Now())))
		out.Sections = append(out.Sections, ui.BoardSection{
			Title: c.Lang.T("outage.end"), Action: at + "/end", Button: c.Lang.T("outage.end_do"),
			Fields: ui.Beside([]ui.Field{to}, faults),
		})
	}
	if h.outages.IsHead(a) && o.Order == nil {
		out.Sections = append(out.Sections, ui.BoardSection{
			Title: c.Lang.T("outage.order"), Text: c.Lang.T("outage.order_text"), Action: at + "/order",
			Button: c.Lang.T("outage.order_do"), Fields: ui.Beside(h.orderFields(c, o, v), faults),
		})
	}
	return c.Show(out)
}

func outageFacts(c *site.Request, o outage.Outage) (s ui.BoardSection) {
	s.Rows = ui.Rows(c.Lang,
		"outage.when", OutagePeriod(c, o),
		"outage.by", cmp.Or(o.By, c.Lang.T("outage.noticed")))
	if o.Notice != nil {
		s.More = ui.Link{Label: c.Lang.T("outage.file") + ": " + o.Notice.Name, URL: c.Base() + c.OwnPath + "/notice"}
	}
	if x := o.Order; x != nil {
		var fields []string
		for _, id := range x.Fields {
			fields = append(fields, c.Lookup.FieldName(c, id))
		}
		s.Rows = append(s.Rows, ui.Rows(c.Lang,
			"outage.number", x.Number+", "+x.By+", "+c.Lang.Time(time.UnixMilli(x.At)),
			"figures.field", cmp.Or(strings.Join(fields, ", "), c.Lang.T("outage.all")))...)
	}
	return s
}

func (h *outagePages) orderFields(c *site.Request, o outage.Outage, v url.Values) []ui.Field {
	field := ui.Field{Name: "field", Label: c.Lang.T("figures.field"), Kind: ui.SelectField}
	field.Options = []ui.Option{{Value: allFields, Label: c.Lang.T("outage.all"), Chosen: v.Get("field") == allFields}}
	for _, f := range h.outages.Catalogue.Fields(c.Date()) {
		field.Options = append(field.Options,
			ui.Option{Value: f.ID, Label: c.In(f.Name), Chosen: v.Get("field") == f.ID})
	}
	out := []ui.Field{
		{Name: "number", Label: c.Lang.T("outage.number"), Kind: ui.TextField, Value: v.Get("number"), Width: "m"}, field,
	}
	if o.Notice == nil {
		out = append(out, announcementField(c))
	}
	return out
}

const allFields = "*"

func (h *outagePages) end(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	return h.after(c, a, v, h.outages.End(c.R.Context(), a, c.R.PathValue("id"), site.TypedMoment(v.Get("to"))))
}

func (h *outagePages) order(c *site.Request, a directory.Account) (err error) {
	var v url.Values
	var file *blob.Upload
	if strings.HasPrefix(c.R.Header.Get("Content-Type"), "multipart/") {
		v, file, err = c.Upload()
	} else {
		v, err = c.Post()
	}
	if err != nil {
		return err
	}
	order := outage.Order{Number: site.Typed(v, "number")}
	if field := site.Typed(v, "field"); field != allFields {
		order.Fields = []string{field}
	}
	return h.after(c, a, v, h.outages.Order(c.R.Context(), a, c.R.PathValue("id"), order, file))
}

// after answers a form about an outage. What is not carried out in the time of a page is done in the background.
func (h *outagePages) after(c *site.Request, a directory.Account, v url.Values, err error) error {
	if err != nil {
		faults, err := outageFaults(c, err)
		if err != nil {
			return err
		}
		return h.showOne(c, a, v, faults)
	}
	ctx, cancel := context.WithTimeout(c.R.Context(), env.CallTime)
	defer cancel()
	if err := h.clocks.CarryOut(ctx); err != nil {
		c.Log.Info("an order about an outage goes on in the background", "err", err)
	}
	return c.Redirect("/desk/outages/" + c.R.PathValue("id"))
}

func (h *outagePages) notice(c *site.Request, a directory.Account) error {
	o, err := h.outages.Get(a, c.R.PathValue("id"))
	if err != nil {
		return err
	}
	body, err := h.outages.OpenNotice(c.R.Context(), o)
	if err != nil {
		return err
	}
	defer body.Close()
	f := o.Notice
	return site.SendFile(c, f.Blob, peer.File{Name: f.Name, MediaType: f.MediaType, Size: f.Size}, body)
}
