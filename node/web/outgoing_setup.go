package web

import (
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/internal/outgoing"
	"motcua/node/internal/serial"
	"motcua/node/page"
)

func (h *outgoingPages) last(c *call, a directory.Account) error {
	return h.askLast(c, a, c.r.URL.Query(), nil)
}

func (h *outgoingPages) askLast(c *call, a directory.Account, v url.Values, faults []page.Problem) error {
	if !h.register.MaySetLast(a) {
		return outgoing.ErrDenied
	}
	year := c.date().Time().Year()
	all, err := h.register.Standings(year)
	if err != nil {
		return err
	}
	return c.askForm(page.Ask{
		Heading: c.l.T("outgoing.go_on"), Text: c.l.T("outgoing.go_on_how", year), Button: c.l.T("outgoing.save"),
		Back: c.base() + outgoingPath, Fields: []page.Field{kindField(c.l, all, v.Get("kind")), {
			Name: "last", Label: c.l.T("outgoing.last"), Hint: c.l.T("outgoing.last_how"), Value: v.Get("last"),
			Width: "s", Mode: "numeric",
		}},
	}, faults)
}

func (h *outgoingPages) lastDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	all, err := h.register.Standings(c.date().Time().Year())
	if err != nil {
		return err
	}
	var faults []page.Problem
	kind := v.Get("kind")
	if !slices.ContainsFunc(all, func(s outgoing.Standing) bool { return s.Sign == kind }) {
		faults = append(faults, page.Problem{Field: "kind", Text: c.l.T("outgoing.bad_kind")})
	}
	last, errLast := strconv.ParseUint(typed(v, "last"), 10, 32)
	if errLast != nil || last > serial.MaxNumber {
		faults = append(faults, page.Problem{Field: "last", Text: c.l.T("outgoing.bad_last")})
	}
	if len(faults) == 0 {
		faults, err = ruleFault(c, "last", h.register.GoOnFrom(c.r.Context(), a, kind, uint32(last)))
	}
	switch {
	case err != nil:
		return err
	case len(faults) > 0:
		return h.askLast(c, a, v, faults)
	}
	return c.seeDone(outgoingPath+"?kind="+url.QueryEscape(kind), "outgoing")
}

// clerkPrefix begins the name of a records clerk's tick; the login follows.
const clerkPrefix = "clerk-"

func (h *outgoingPages) settings(c *call, a directory.Account) error {
	s, err := h.register.Settings()
	if err != nil {
		return err
	}
	return h.askSettings(c, a, s, nil)
}

func (h *outgoingPages) askSettings(c *call, a directory.Account, s outgoing.Settings, faults []page.Problem) error {
	if !h.register.Leads(a) {
		return outgoing.ErrDenied
	}
	staff, err := h.register.Staff()
	if err != nil {
		return err
	}
	fields := []page.Field{
		{Name: "sign", Label: c.l.T("outgoing.sign"), Hint: c.l.T("outgoing.sign_how"), Value: s.Office, Width: "m"},
	}
	for i, x := range staff {
		f := page.Field{Name: clerkPrefix + x.Login, Label: x.Name, Hint: x.Login, Kind: page.CheckField}
		if slices.Contains(s.Clerks, x.ID) {
			f.Value = "true"
		}
		if i == 0 {
			f.Section = c.l.T("outgoing.clerks")
		}
		fields = append(fields, f)
	}
	return c.askForm(page.Ask{
		Heading: c.l.T("outgoing.settings"), Text: c.l.T("outgoing.clerks_how"), Button: c.l.T("outgoing.save"),
		Back: c.base() + outgoingPath, Fields: fields,
	}, faults)
}

func (h *outgoingPages) settingsDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	staff, err := h.register.Staff()
	if err != nil {
		return err
	}
	s := outgoing.Settings{Office: typed(v, "sign")}
	for _, x := range staff {
		if v.Get(clerkPrefix+x.Login) != "" {
			s.Clerks = append(s.Clerks, x.ID)
		}
	}
	switch faults, err := ruleFault(c, "sign", h.register.Set(c.r.Context(), a, s)); {
	case err != nil:
		return err
	case len(faults) > 0:
		return h.askSettings(c, a, s, faults)
	}
	return c.seeDone(outgoingPath, "outgoing")
}
