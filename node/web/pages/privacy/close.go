package privacy

import (
	"errors"
	"net/http"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/dualcontrol"
	"motcua/node/records/privacy"
	"motcua/node/store/env"
	accountpages "motcua/node/web/pages/account"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// closeOwn asks for the password, and closes the account.
func (p *pages) closeOwn(c *site.Request, who privacy.Person) error {
	if c.R.Method != http.MethodPost {
		return p.askClose(c, who)
	}
	v, err := c.Post()
	if err != nil {
		return err
	}
	login, address := who.Account.Login, c.Address()
	if p.limiter.Try(login, address) > 0 {
		return p.askClose(c, who, ui.Problem{Field: "password", Text: c.Lang.T("fault.too_many")})
	}
	switch err = p.accounts.CloseOwn(c.R.Context(), who.Account, v.Get("password")); {
	case err == nil:
		p.limiter.Right(login, address)
		return c.SignedOut("/", "account_closed")
	case errors.Is(err, account.ErrPassword):
		return p.askClose(c, who, ui.Problem{Field: "password", Text: c.Lang.T("rights.wrong_password")})
	}
	p.limiter.Void(login, address)
	return p.refuseClose(c, who, err)
}

func (p *pages) askCloseAtDesk(c *site.Request, who privacy.Person) error {
	if who.Account.ID == "" {
		return c.Redirect(homeOf(c))
	}
	return p.askClose(c, who)
}

func (p *pages) closeAtDesk(c *site.Request, clerk directory.Account) error {
	card, ok := p.cardOf(c, clerk)
	v, err := c.Post()
	switch {
	case err != nil:
		return err
	case !ok:
		return c.RedirectDone(deskPath, "visit_over")
	case v.Get("asked") == "":
		return p.visiting(privacy.View, func(c *site.Request, who privacy.Person) error {
			return p.askClose(c, who, ui.Problem{Field: "asked", Text: c.Lang.T("rights.not_asked")})
		})(c, clerk)
	}
	action := dualcontrol.Action{Kind: dualcontrol.CloseAccount, Name: card.Name, Identity: card.Identity}
	err = p.behalf.Do(c, clerk, action, func() error { return p.service.CloseAtDesk(c.R.Context(), clerk, card) })
	switch {
	case errors.Is(err, accountpages.ErrAsked):
		return nil
	case err == nil:
		return c.RedirectDone(homeOf(c), "account_closed")
	case directory.CodeOf(err) == directory.NotFound: // it was closed meanwhile
		return c.Redirect(homeOf(c))
	default:
		return p.visiting(privacy.View, func(c *site.Request, who privacy.Person) error {
			return p.refuseClose(c, who, err)
		})(c, clerk)
	}
}

// refuseClose says why the directory has not closed the account.
func (p *pages) refuseClose(c *site.Request, who privacy.Person, err error) error {
	var key string
	switch code := directory.CodeOf(err); {
	case code == directory.Exhausted:
		key = "rights.too_many"
	case code == directory.Denied && who.Account.Proofs.AccessWait.Runs(c.Now()):
		key = "rights.close_waits"
	case code == directory.Denied:
		key = "rights.close_denied"
	case env.OutOfReach(err):
		key = "rights.close_cut"
	default:
		return err
	}
	return p.askClose(c, who, ui.Problem{Text: c.Lang.T(key)})
}

// askClose says what closing does. A rate limit keeps nobody from it: the page then lists no dossier.
func (p *pages) askClose(c *site.Request, who privacy.Person, faults ...ui.Problem) error {
	v, err := p.service.Survey(c.R.Context(), who)
	if errors.Is(err, privacy.ErrTooOften) {
		v, err = privacy.Survey{Person: who, NoDirectory: true}, nil
	}
	if err != nil {
		return err
	}
	return c.Show(p.wordingOf(c).closing(v, site.NewForm(faults...)))
}

// closing is the page that asks whether to close an account.
func (w wording) closing(v privacy.Survey, form ui.Form) ui.Ways {
	open := ui.Way{Title: w.T("rights.open"), Text: w.T("rights.open_text")}
	for _, d := range v.Dossiers {
		if d.Tie == privacy.ByAccount && !d.Status.Ended() {
			open.Items = append(open.Items, ui.WayItem{Name: d.Code, Note: w.dossierSummary(d)})
		}
	}
	for _, k := range complaintsOf(v) {
		if k.Case != nil && k.Case.Validate() == nil && k.Case.Open() {
			open.Items = append(open.Items, ui.WayItem{Name: k.Case.Code, Note: w.T("complaint.kind." + string(k.Kind))})
		}
	}
	switch {
	case !v.Complete():
		open.Warning = w.T("rights.open_unsure")
	case open.Items == nil:
		open.Text = w.T("rights.open_none")
	}
	ask := ui.Way{
		Warning: w.T("rights.close_final"), Action: w.base + closePath, Once: form.Once, Button: w.T("rights.close_do"),
		Fields: []ui.Field{
			{
				Name: "password", Label: w.T("rights.password"), Hint: w.T("rights.password_hint"), Kind: ui.PassField,
				Auto: "current-password",
			},
		},
	}
	if v.AtDesk() {
		ask.Action = w.home + "/close"
		ask.Fields = []ui.Field{{Name: "asked", Label: w.T("rights.asked"), Kind: ui.CheckField}}
	}
	ask.Fields = ui.Beside(ask.Fields, form.Problems)
	return ui.Ways{
		Form: form, Heading: w.T("rights.close"), Text: w.T("rights.close_lead", v.Account.Login, v.Account.Name),
		Back: w.home, Parts: []ui.Way{
			{
				Rows: ui.Rows(w.Lang,
					"rights.goes", w.T("rights.goes_text"),
					"rights.ends", w.T("rights.ends_text"),
					"rights.stays", w.T("rights.stays_text"),
					"rights.unreached", w.T("rights.unreached_text")),
				Links: []ui.Link{{URL: w.home, Label: w.T("rights.download_first")}},
			},
			open, ask,
		},
	}
}
