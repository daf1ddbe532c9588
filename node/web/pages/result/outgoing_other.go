package result

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/result/outgoing"
	"motcua/node/store/numbering"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The forms that take a number for a document without a dossier, and strike one out.
const (
	otherPath  = OutgoingPath + "/other"
	strikePath = OutgoingPath + "/strike"
)

func (h *outgoingPages) other(c *site.Request, a directory.Account) error {
	return h.askOther(c, a, url.Values{"kind": {c.Param("kind")}}, nil)
}

func otherFields(l i18n.Lang, v url.Values) []ui.Field {
	return []ui.Field{
		{Name: "subject", Label: l.T("outgoing.subject"), Value: site.Typed(v, "subject"), Max: 500},
		{Name: "signatory", Label: l.T("outgoing.c_signer"), Value: site.Typed(v, "signatory"), Max: 100},
		{Name: "recipient", Label: l.T("outgoing.c_to"), Value: site.Typed(v, "recipient"), Max: 300},
	}
}

// requiredFaults checks fields that must all be filled in.
func requiredFaults(l i18n.Lang, fields ...ui.Field) (faults []ui.Problem) {
	for _, f := range fields {
		if f.Value == "" {
			faults = append(faults, ui.FaultAt(l, f.Name, "outgoing.need", f.Label)...)
		}
		faults = append(faults, ui.Overlong(l, f)...)
	}
	return faults
}

func (h *outgoingPages) askOther(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	if !h.register.MayNumberOther(a) {
		return outgoing.ErrDenied
	}
	all, err := h.register.Standings(c.Date().Time().Year())
	if err != nil {
		return err
	}
	kind := kindField(c.Lang, all[:len(outgoing.Kinds())], v.Get("kind"))
	for i := range kind.Options {
		kind.Options[i].Label = c.Lang.T("outgoing.kind_next", all[i].Name, all[i].Next)
	}

	fields := append([]ui.Field{kind}, otherFields(c.Lang, v)...)
	if numbering.LostLately(h.register.Store, h.register.Now()) {
		fields = append(fields,
			ui.Field{Name: "lost", Label: c.Lang.T("lost.number"), Value: v.Get("lost"), Width: "m", Optional: true},
			ui.Field{Name: "lost-day", Label: c.Lang.T("lost.day"), Value: v.Get("lost-day"), Width: "m", Optional: true})
	}
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("outgoing.other"), Text: c.Lang.T("outgoing.other_how"), Button: c.Lang.T("outgoing.take"),
		Back: c.Base() + OutgoingPath, Fields: fields,
	}, faults)
}

func (h *outgoingPages) otherDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if faults := requiredFaults(c.Lang, otherFields(c.Lang, v)...); len(faults) > 0 {
		return h.askOther(c, a, v, faults)
	}
	document := outgoing.Other{
		Kind: v.Get("kind"), Subject: site.Typed(v, "subject"),
		Signatory: site.Typed(v, "signatory"), Recipient: site.Typed(v, "recipient"),
	}
	if faults := readLost(c.Lang, v, &document); len(faults) > 0 {
		return h.askOther(c, a, v, faults)
	}
	number, err := h.register.NumberOther(c.R.Context(), a, document, c.Token(a, v))
	if faults := site.RefusedAt(c, err, "kind"); faults != nil {
		return h.askOther(c, a, v, faults)
	}
	if err != nil {
		return err
	}

	to := fmt.Sprintf("%s?kind=%s&number=%d", OutgoingPath, url.QueryEscape(document.Kind), number)
	if document.Lost > 0 {
		to += fmt.Sprint("&year=", document.LostOn.Time().Year())
	}
	return c.RedirectDone(to, "outgoing")
}

// readLost reads the number and the day of a document whose entry was lost, if either is typed.
func readLost(l i18n.Lang, v url.Values, into *outgoing.Other) (faults []ui.Problem) {
	if site.Typed(v, "lost")+site.Typed(v, "lost-day") == "" {
		return nil
	}
	number, err := strconv.ParseUint(site.Typed(v, "lost"), 10, 32)
	if err != nil || number == 0 {
		return ui.FaultAt(l, "lost", "lost.need_number")
	}

	into.Lost = uint32(number)
	into.LostOn, faults = site.TypedDay(l, v, "lost-day")
	return faults
}

// otherAsked is the document without a dossier that the address names.
func (s shownSeries) otherAsked(c *site.Request) (outgoing.Line, bool) {
	number, _ := strconv.ParseUint(c.Param("number"), 10, 32)
	i := slices.IndexFunc(s.lines, func(l outgoing.Line) bool { return l.Number == uint32(number) && l.Of.IsOther() })
	if i < 0 {
		return outgoing.Line{}, false
	}
	return s.lines[i], true
}

// numberURL is the address of a page about one number of the series.
func (s shownSeries) numberURL(c *site.Request, path string, number uint32) string {
	return fmt.Sprintf("%s%s?%s&number=%d", c.Base(), path, s.values(s.Kind).Encode(), number)
}

// showOther puts that document above the register.
func (h *outgoingPages) showOther(c *site.Request, a directory.Account, s shownSeries, out *ui.Docket) {
	l, asked := s.otherAsked(c)
	if !asked {
		return
	}
	given := ui.Row{Label: c.Lang.T("outgoing.given"), Value: l.Of.Number + " – " + l.Of.Title}
	out.Rows = slices.Insert(out.Rows, 0, given)
	if s.from == "" && l.Of.Struck.At == 0 && h.register.MayNumberOther(a) {
		label := c.Lang.T("outgoing.strike", l.Of.Number)
		out.Buttons = append(out.Buttons, ui.Link{URL: s.numberURL(c, strikePath, l.Number), Label: label})
	}
}

// strike asks why the number that the address names is struck out.
func (h *outgoingPages) strike(c *site.Request, a directory.Account) error {
	s, err := h.asked(c, a)
	l, asked := s.otherAsked(c)
	if err != nil || !asked || s.from != "" {
		return cmp.Or[error](err, site.ErrNotFound)
	}

	heading := c.Lang.T("outgoing.strike", l.Of.Number)
	form := func(in url.Values) ui.Ask {
		return ui.Ask{
			Heading: heading, Text: c.Lang.T("outgoing.strike_how", l.Of.Title), Button: heading,
			Action: s.numberURL(c, strikePath, l.Number), Fields: []ui.Field{
				{Name: "reason", Label: c.Lang.T("outgoing.strike_why"), Value: site.Typed(in, "reason"), Max: 300},
			},
		}
	}
	back := OutgoingPath + "?" + s.values(s.Kind).Encode()
	return site.Submit(c, back, "reason", form, func(in url.Values) ([]ui.Problem, error) {
		if faults := requiredFaults(c.Lang, form(in).Fields...); len(faults) > 0 {
			return faults, nil
		}
		return saved(c, back, h.register.StrikeOther(c.R.Context(), a, s.Series, l.Number, site.Typed(in, "reason")))
	})
}
