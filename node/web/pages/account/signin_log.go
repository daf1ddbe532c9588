package account

import (
	"time"

	"motcua/directory"
	"motcua/node/account/signinlog"
	"motcua/node/base/i18n"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const logPath = "/sign-in-log"

// logPages show the sign-in log of an account to its owner, and that of staff to their admin.
type logPages struct {
	log     signinlog.Log
	members *members
}

func mountLog(h *site.Host, p logPages) {
	h.Portal("GET /account"+logPath, h.Auth.Self(site.StageNone, p.own))
	h.Desk("GET /desk/account"+logPath, p.own)
	h.Desk("GET /desk/staff/{id}"+logPath, p.ofMember)
}

func (p logPages) own(c *site.Request, a directory.Account) error {
	return p.show(c, a, c.Base()+c.AccountPath())
}

func (p logPages) ofMember(c *site.Request, admin directory.Account) error {
	a, err := p.members.about(c, admin)
	if err != nil {
		return err
	}
	return p.show(c, a, memberURL(c, a.ID))
}

func (p logPages) show(c *site.Request, a directory.Account, back string) error {
	all, err := p.log.Of(a.ID)
	if err != nil {
		return err
	}
	l := c.Lang
	list := ui.Way{Title: a.Name}
	for _, e := range all {
		outcome := "signinlog.succeeded"
		if e.Failed {
			outcome = "signinlog.failed"
		}
		list.Items = append(list.Items, ui.WayItem{
			Name: l.T(outcome, l.T("signinlog.way."+string(e.Way))),
			Note: i18n.Address(l.Time(time.Unix(e.At, 0)), e.Browser, e.Address),
		})
	}
	if len(all) == 0 {
		list.Text = l.T("signinlog.none")
	}
	return c.Show(ui.Ways{
		Heading: l.T("signinlog.title"), Text: l.T("signinlog.lead", signinlog.Days, signinlog.Most), Back: back,
		Parts: []ui.Way{list},
	})
}
