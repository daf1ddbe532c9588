package privacy

import (
	"errors"
	"net/http"

	"motcua/directory"
	"motcua/node/records/privacy"
	"motcua/node/store/env"
	"motcua/node/store/retention"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// handler serves a page about a person.
type handler func(*site.Request, privacy.Person) error

// own serves somebody's own page. A mandate opens none.
func own(next handler) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		return next(c, privacy.Own(env.Citizen{Account: a, SignedInAt: c.Session.Office}))
	}
}

// homeOf is the path of the page that shows what is held.
func homeOf(c *site.Request) string {
	if c.Site == ui.Desk {
		return deskPath + "/" + c.R.PathValue("visit")
	}
	return ownPath
}

func (p *pages) wordingOf(c *site.Request) wording {
	return wording{
		Lang: c.Lang, base: c.Base(), home: c.Base() + homeOf(c), here: c.Here, now: c.Now(), today: c.Date(),
		schedule: retention.On(p.service.Catalogue, c.Date()),
		office:   func(code directory.OfficeCode) string { return c.Lookup.OfficeName(c, code) },
		procedure: func(code string, version uint32) string {
			if x, ok := p.service.Catalogue.Procedure(code, version); ok {
				return c.Short(x)
			}
			return code
		},
	}
}

func (p *pages) show(c *site.Request, who privacy.Person) error {
	v, err := p.service.Survey(c.R.Context(), who)
	if err != nil {
		return showLimit(c, err)
	}
	return c.Show(p.wordingOf(c).page(v, site.NewOnce()))
}

// showLimit says which rate limit was reached. Any other error stays one.
func showLimit(c *site.Request, err error) error {
	var key string
	switch {
	case errors.Is(err, privacy.ErrTooOften):
		key = "rights.too_often"
	case errors.Is(err, privacy.ErrTooManyToday):
		key = "rights.too_many"
	case errors.Is(err, privacy.ErrBusy):
		key = "rights.busy"
	default:
		return err
	}
	return c.ShowAs(http.StatusTooManyRequests, ui.Ways{
		Heading: c.Lang.T("privacy.title"), Back: c.Base() + homeOf(c), Parts: []ui.Way{{
			Warning: c.Lang.T(key), Text: c.Lang.T("rights.limits", privacy.MaxDownloads, privacy.MaxErrands),
		}},
	})
}
