package web

import (
	"cmp"
	"context"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/blob"
	"motcua/node/outage"
	"motcua/node/page"
	"motcua/node/peer"
	"motcua/node/premises"
)

// outagePages are where a head declares that a system was down, and orders that this time does not count.
type outagePages struct {
	outages *outage.Register
	clocks  *outage.Clocks
	lookup  *lookup
}

func outagePeriod(c *call, o outage.Outage) string {
	from := c.l.Time(time.UnixMilli(o.From))
	if o.To == 0 {
		return c.l.T("outage.lasts", from)
	}
	return from + " – " + c.l.Time(time.UnixMilli(o.To))
}

func outageClocks(c *call, o outage.Outage) string {
	switch {
	case o.Order == nil:
		return c.l.T("outage.counts")
	case !o.Order.Done:
		return c.l.T("outage.ordered")
	}
	return c.l.N("outage.moved", o.Order.Moved)
}

func (h *outagePages) list(c *call, a directory.Account) error {
	return h.showList(c, a, url.Values{"from": {c.l.Time(c.now())}, "system": {outage.National}}, nil)
}

func (h *outagePages) showList(c *call, a directory.Account, v url.Values, faults []page.Problem) error {
	all, err := h.outages.Latest()
	if err != nil {
		return err
	}
	list := page.BoardSection{
		Text: c.l.T("outage.lead"), Empty: c.l.T("outage.none"),
		Heads: []string{c.l.T("outage.system"), c.l.T("outage.when"), c.l.T("outage.clocks")},
	}
	for _, o := range all {
		list.Lines = append(list.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: o.System, URL: c.base() + "/desk/outages/" + o.ID()},
			{Text: outagePeriod(c, o), Late: o.To == 0}, {Text: outageClocks(c, o)},
		}})
	}
	out := page.Board{
		Form: page.Form{Once: newOnce(), Problems: faults}, Heading: c.l.T("outage.title"), Back: c.base() + "/desk",
		Sections: []page.BoardSection{list},
	}
	if h.outages.IsHead(a) {
		out.Sections = append(out.Sections, page.BoardSection{
			Title: c.l.T("outage.declare"), Action: c.base() + "/desk/outages", Button: c.l.T("outage.declare"),
			Fields: page.Beside(declarationFields(c, v), faults),
		})
	}
	return c.show(out)
}

func declarationFields(c *call, v url.Values) []page.Field {
	system := page.Field{Name: "system", Label: c.l.T("outage.system"), Kind: page.RadioField}
	for _, s := range [][2]string{
		{outage.National, "outage.national"}, {outage.Population, "outage.population"}, {"", "outage.another"},
	} {
		system.Options = append(system.Options,
			page.Option{Value: s[0], Label: c.l.T(s[1]), Chosen: v.Get("system") == s[0]})
	}
	to := momentField(c, "to", "outage.to", v.Get("to"))
	to.Optional, to.Hint = true, c.l.T("outage.to_hint")
	return []page.Field{
		system,
		{Name: "other", Label: c.l.T("outage.other"), Kind: page.TextField, Value: v.Get("other"), Optional: true},
		momentField(c, "from", "outage.from", v.Get("from")), to, announcementField(c),
	}
}

func momentField(c *call, name, label, value string) page.Field {
	return page.Field{
		Name: name, Label: c.l.T(label), Hint: c.l.T("outage.moment"), Kind: page.TextField, Value: value, Width: "m",
	}
}

func announcementField(c *call) page.Field {
	hint := c.l.T("outage.file_hint", c.l.Size(outage.MaxNotice))
	return page.Field{Name: fileControl, Label: c.l.T("outage.file"), Hint: hint, Kind: page.FileField}
}

var clockTime = regexp.MustCompile(`(?i)(?:^|\s)([01]?\d|2[0-3]) ?(?::([0-5]\d)|(?:h|giờ ?|g)([0-5]\d)?)(?:[,\s]|$)`)

// typedMoment reads a date and a time of day, in either order, as Unix milliseconds. It is 0 where nothing was typed,
// and negative where that is no moment.
func typedMoment(s string) int64 {
	if s = input.Line(s); s == "" {
		return 0
	}
	m := clockTime.FindStringSubmatch(s)
	if m == nil {
		return -1
	}
	day, ok := input.Date(strings.Trim(strings.Replace(s, m[0], " ", 1), " ,"))
	if !ok {
		return -1
	}
	hour, _ := strconv.Atoi(m[1])
	minute, _ := strconv.Atoi(m[2] + m[3])
	return directory.Date(day).Time().Add(time.Duration(hour*60+minute) * time.Minute).UnixMilli()
}

// outageFaults words what is wrong with a form; the error is one that is not the form's.
func outageFaults(c *call, err error) ([]page.Problem, error) {
	if faults, _ := fieldFaults(c, err); faults != nil {
		return faults, nil
	}
	words, err := c.fileFault(err, outage.MaxNotice)
	return []page.Problem{{Field: fileControl, Text: words}}, err
}

func (h *outagePages) declare(c *call, a directory.Account) error {
	v, file, err := c.upload()
	if err != nil {
		return err
	}
	id, err := h.outages.Declare(c.r.Context(), a, outage.Outage{
		System: cmp.Or(typed(v, "other"), typed(v, "system")),
		From:   typedMoment(v.Get("from")), To: typedMoment(v.Get("to")),
	}, file)
	if err == nil {
		return c.see("/desk/outages/" + id)
	}
	faults, err := outageFaults(c, err)
	if err != nil {
		return err
	}
	return h.showList(c, a, v, faults)
}

func (h *outagePages) one(c *call, a directory.Account) error { return h.showOne(c, a, nil, nil) }

func (h *outagePages) showOne(c *call, a directory.Account, v url.Values, faults []page.Problem) error {
	o, err := h.outages.Get(a, c.r.PathValue("id"))
	if err != nil {
		return err
	}
	c.path = "/desk/outages/" + o.ID()
	at := c.base() + c.path
	out := page.Board{
		Form: page.Form{Once: newOnce(), Problems: faults}, Over: c.l.T("outage.title"), Heading: o.System,
		Back: c.base() + "/desk/outages", Answer: outageClocks(c, o), Sections: []page.BoardSection{h.facts(c, o)},
	}
	if h.outages.IsHead(a) && o.To == 0 {
		to := momentField(c, "to", "outage.to", cmp.Or(v.Get("to"), c.l.Time(c.now())))
		out.Sections = append(out.Sections, page.BoardSection{
			Title: c.l.T("outage.end"), Action: at + "/end", Button: c.l.T("outage.end_do"),
			Fields: page.Beside([]page.Field{to}, faults),
		})
	}
	if h.outages.IsHead(a) && o.Order == nil {
		out.Sections = append(out.Sections, page.BoardSection{
			Title: c.l.T("outage.order"), Text: c.l.T("outage.order_text"), Action: at + "/order",
			Button: c.l.T("outage.order_do"), Fields: page.Beside(h.orderFields(c, o, v), faults),
		})
	}
	return c.show(out)
}

func (h *outagePages) facts(c *call, o outage.Outage) (s page.BoardSection) {
	s.Rows = []page.Row{
		{Label: c.l.T("outage.when"), Value: outagePeriod(c, o)},
		{Label: c.l.T("outage.by"), Value: cmp.Or(o.By, c.l.T("outage.noticed"))},
	}
	if o.Notice != nil {
		s.More = page.Link{Label: c.l.T("outage.file") + ": " + o.Notice.Name, URL: c.base() + c.path + "/notice"}
	}
	if x := o.Order; x != nil {
		var fields []string
		for _, id := range x.Fields {
			fields = append(fields, h.lookup.fieldName(c, id))
		}
		s.Rows = append(s.Rows,
			page.Row{Label: c.l.T("outage.number"), Value: x.Number + ", " + x.By + ", " + c.l.Time(time.UnixMilli(x.At))},
			page.Row{Label: c.l.T("figures.field"), Value: cmp.Or(strings.Join(fields, ", "), c.l.T("outage.all"))})
	}
	return s
}

func (h *outagePages) orderFields(c *call, o outage.Outage, v url.Values) []page.Field {
	field := page.Field{Name: "field", Label: c.l.T("figures.field"), Kind: page.SelectField}
	field.Options = []page.Option{{Value: allFields, Label: c.l.T("outage.all"), Chosen: v.Get("field") == allFields}}
	for _, f := range h.outages.Catalogue.Fields(c.date()) {
		field.Options = append(field.Options,
			page.Option{Value: f.ID, Label: c.in(f.Name), Chosen: v.Get("field") == f.ID})
	}
	out := []page.Field{
		{Name: "number", Label: c.l.T("outage.number"), Kind: page.TextField, Value: v.Get("number"), Width: "m"}, field,
	}
	if o.Notice == nil {
		out = append(out, announcementField(c))
	}
	return out
}

const allFields = "*"

func (h *outagePages) end(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	return h.after(c, a, v, h.outages.End(c.r.Context(), a, c.r.PathValue("id"), typedMoment(v.Get("to"))))
}

func (h *outagePages) order(c *call, a directory.Account) (err error) {
	var v url.Values
	var file *blob.Upload
	if strings.HasPrefix(c.r.Header.Get("Content-Type"), "multipart/") {
		v, file, err = c.upload()
	} else {
		v, err = c.post()
	}
	if err != nil {
		return err
	}
	order := outage.Order{Number: typed(v, "number")}
	if field := typed(v, "field"); field != allFields {
		order.Fields = []string{field}
	}
	return h.after(c, a, v, h.outages.Order(c.r.Context(), a, c.r.PathValue("id"), order, file))
}

// after answers a form about an outage. What is not carried out in the time of a page is done in the background.
func (h *outagePages) after(c *call, a directory.Account, v url.Values, err error) error {
	if err != nil {
		faults, err := outageFaults(c, err)
		if err != nil {
			return err
		}
		return h.showOne(c, a, v, faults)
	}
	ctx, cancel := context.WithTimeout(c.r.Context(), premises.CallTime)
	defer cancel()
	if err := h.clocks.CarryOut(ctx); err != nil {
		c.log.Info("an order about an outage goes on in the background", "err", err)
	}
	return c.see("/desk/outages/" + c.r.PathValue("id"))
}

func (h *outagePages) notice(c *call, a directory.Account) error {
	o, err := h.outages.Get(a, c.r.PathValue("id"))
	if err != nil {
		return err
	}
	body, err := h.outages.OpenNotice(c.r.Context(), o)
	if err != nil {
		return err
	}
	defer body.Close()
	f := o.Notice
	return sendFile(c, f.Blob, peer.File{Name: f.Name, MediaType: f.MediaType, Size: f.Size}, body)
}
