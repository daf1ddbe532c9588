package account

import (
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func (fp *factorPages) removeFactor(c *site.Request, a directory.Account) error {
	return askRemove(c, a, nil)
}

func askRemove(c *site.Request, a directory.Account, faults []ui.Problem) error {
	for _, f := range a.Factors {
		if f.ID != c.R.PathValue("factor") {
			continue
		}
		p := ui.Ask{
			Heading: c.Lang.T("remove.title"), Text: c.Lang.T("remove.text", f.Label), Button: c.Lang.T("remove.do"),
			Danger: true, Back: c.Base() + "/desk/account",
		}
		if len(a.Factors) == 1 {
			p.Warning = c.Lang.T("remove.last")
		}
		return c.AskForm(p, faults)
	}
	return site.ErrNotFound
}

func (fp *factorPages) removeFactorDo(c *site.Request, a directory.Account) error {
	if _, err := c.Post(); err != nil {
		return err
	}
	err := fp.accounts.RemoveFactor(c.R.Context(), a, c.R.PathValue("factor"))
	if err == nil {
		return c.RedirectDone("/desk/account", "factor_gone")
	}
	faults, err := changeFault(c, "", err)
	if err != nil {
		return err
	}
	return askRemove(c, a, faults)
}

func (fp *factorPages) recovery(c *site.Request, a directory.Account) error {
	return askRecovery(c, a, nil)
}

func askRecovery(c *site.Request, a directory.Account, faults []ui.Problem) error {
	if !a.SecondFactor() {
		return c.Redirect("/desk/account")
	}
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("codes.title"), Text: c.Lang.T("codes.text"), Warning: c.Lang.T("codes.new_text"),
		Button: c.Lang.T("codes.new_do"), Back: c.Base() + "/desk/account",
	}, faults)
}

func (fp *factorPages) recoveryDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	key := c.Token(a, v)
	codes, err := fp.accounts.NewRecovery(c.R.Context(), a)
	if err == nil {
		fp.secrets.Put(key, strings.Join(codes, "\n"))
		return c.Redirect("/desk/account/codes?of=" + url.QueryEscape(c.Once(v)))
	}
	faults, err := changeFault(c, "", err)
	if err != nil {
		return err
	}
	return askRecovery(c, a, faults)
}
