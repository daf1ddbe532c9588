package result

import (
	"errors"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/result/outgoing"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// clerkPrefix begins the name of a records clerk's tick; the login follows.
const clerkPrefix = "clerk-"

// settings asks for the office's sign, and for its records clerks.
func (h *outgoingPages) settings(c *site.Request, a directory.Account) error {
	if !h.register.Leads(a) {
		return outgoing.ErrDenied
	}
	s, errSettings := h.register.Settings()
	staff, err := h.register.Staff()
	if err = errors.Join(errSettings, err); err != nil {
		return err
	}

	form := func(url.Values) ui.Ask { return settingsForm(c.Lang, s, staff) }
	return site.Submit(c, OutgoingPath, "sign", form, func(in url.Values) ([]ui.Problem, error) {
		s = outgoing.Settings{Office: site.Typed(in, "sign")}
		for _, x := range staff {
			if in.Get(clerkPrefix+x.Login) != "" {
				s.Clerks = append(s.Clerks, x.ID)
			}
		}
		return saved(c, OutgoingPath, h.register.Set(c.R.Context(), a, s))
	})
}

// saved lets the page that follows say that the register has taken a change, unless it has failed.
func saved(c *site.Request, next string, err error) ([]ui.Problem, error) {
	if err == nil {
		c.SetNotice(c.Base()+next, "outgoing")
	}
	return nil, err
}

func settingsForm(l i18n.Lang, s outgoing.Settings, staff []directory.Account) ui.Ask {
	fields := []ui.Field{
		{Name: "sign", Label: l.T("outgoing.sign"), Hint: l.T("outgoing.sign_how"), Value: s.Office, Width: "m"},
	}
	for i, x := range staff {
		f := ui.Field{Name: clerkPrefix + x.Login, Label: x.Name, Hint: x.Login, Kind: ui.CheckField}
		if slices.Contains(s.Clerks, x.ID) {
			f.Value = "true"
		}
		if i == 0 {
			f.Section = l.T("outgoing.clerks")
		}
		fields = append(fields, f)
	}
	return ui.Ask{
		Heading: l.T("outgoing.settings"), Text: l.T("outgoing.clerks_how"), Button: l.T("outgoing.save"), Fields: fields,
	}
}
