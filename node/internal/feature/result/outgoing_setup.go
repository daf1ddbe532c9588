package result

import (
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/internal/casework/outgoing"
	"motcua/node/internal/casework/serial"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
)

func (h *outgoingPages) last(c *site.Request, a directory.Account) error {
	return h.askLast(c, a, c.R.URL.Query(), nil)
}

func (h *outgoingPages) askLast(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	if !h.register.MaySetLast(a) {
		return outgoing.ErrDenied
	}
	year := c.Date().Time().Year()
	all, err := h.register.Standings(year)
	if err != nil {
		return err
	}
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("outgoing.go_on"), Text: c.Lang.T("outgoing.go_on_how", year), Button: c.Lang.T("outgoing.save"),
		Back: c.Base() + OutgoingPath, Fields: []ui.Field{kindField(c.Lang, all, v.Get("kind")), {
			Name: "last", Label: c.Lang.T("outgoing.last"), Hint: c.Lang.T("outgoing.last_how"), Value: v.Get("last"),
			Width: "s", Mode: "numeric",
		}},
	}, faults)
}

func (h *outgoingPages) lastDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	all, err := h.register.Standings(c.Date().Time().Year())
	if err != nil {
		return err
	}
	var faults []ui.Problem
	kind := v.Get("kind")
	if !slices.ContainsFunc(all, func(s outgoing.Standing) bool { return s.Sign == kind }) {
		faults = append(faults, ui.Problem{Field: "kind", Text: c.Lang.T("outgoing.bad_kind")})
	}
	last, errLast := strconv.ParseUint(site.Typed(v, "last"), 10, 32)
	if errLast != nil || last > serial.MaxNumber {
		faults = append(faults, ui.Problem{Field: "last", Text: c.Lang.T("outgoing.bad_last")})
	}
	if len(faults) == 0 {
		faults, err = ruleFault(c, "last", h.register.GoOnFrom(c.R.Context(), a, kind, uint32(last)))
	}
	switch {
	case err != nil:
		return err
	case len(faults) > 0:
		return h.askLast(c, a, v, faults)
	}
	return c.RedirectDone(OutgoingPath+"?kind="+url.QueryEscape(kind), "outgoing")
}

// clerkPrefix begins the name of a records clerk's tick; the login follows.
const clerkPrefix = "clerk-"

func (h *outgoingPages) settings(c *site.Request, a directory.Account) error {
	s, err := h.register.Settings()
	if err != nil {
		return err
	}
	return h.askSettings(c, a, s, nil)
}

func (h *outgoingPages) askSettings(
	c *site.Request, a directory.Account, s outgoing.Settings, faults []ui.Problem,
) error {
	if !h.register.Leads(a) {
		return outgoing.ErrDenied
	}
	staff, err := h.register.Staff()
	if err != nil {
		return err
	}
	fields := []ui.Field{
		{Name: "sign", Label: c.Lang.T("outgoing.sign"), Hint: c.Lang.T("outgoing.sign_how"), Value: s.Office, Width: "m"},
	}
	for i, x := range staff {
		f := ui.Field{Name: clerkPrefix + x.Login, Label: x.Name, Hint: x.Login, Kind: ui.CheckField}
		if slices.Contains(s.Clerks, x.ID) {
			f.Value = "true"
		}
		if i == 0 {
			f.Section = c.Lang.T("outgoing.clerks")
		}
		fields = append(fields, f)
	}
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("outgoing.settings"), Text: c.Lang.T("outgoing.clerks_how"), Button: c.Lang.T("outgoing.save"),
		Back: c.Base() + OutgoingPath, Fields: fields,
	}, faults)
}

func (h *outgoingPages) settingsDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	staff, err := h.register.Staff()
	if err != nil {
		return err
	}
	s := outgoing.Settings{Office: site.Typed(v, "sign")}
	for _, x := range staff {
		if v.Get(clerkPrefix+x.Login) != "" {
			s.Clerks = append(s.Clerks, x.ID)
		}
	}
	switch faults, err := ruleFault(c, "sign", h.register.Set(c.R.Context(), a, s)); {
	case err != nil:
		return err
	case len(faults) > 0:
		return h.askSettings(c, a, s, faults)
	}
	return c.RedirectDone(OutgoingPath, "outgoing")
}
