package web

import (
	"net/http"
	"strings"

	"motcua/directory"
	"motcua/node/page"
)

func (fp *factorPages) removeFactor(c *call, a directory.Account) error { return askRemove(c, a, nil) }

func askRemove(c *call, a directory.Account, faults []page.Problem) error {
	for _, f := range a.Factors {
		if f.ID != c.r.PathValue("factor") {
			continue
		}
		p := page.Ask{
			Heading: c.l.T("remove.title"), Text: c.l.T("remove.text", f.Label), Button: c.l.T("remove.do"),
			Danger: true, Back: c.base() + "/desk/account",
		}
		if len(a.Factors) == 1 {
			p.Warning = c.l.T("remove.last")
		}
		return c.askForm(p, faults)
	}
	return errNotFound
}

func (fp *factorPages) removeFactorDo(c *call, a directory.Account) error {
	if _, err := c.post(); err != nil {
		return err
	}
	err := fp.accounts.RemoveFactor(c.r.Context(), a, c.r.PathValue("factor"))
	if err == nil {
		return c.seeDone("/desk/account", "factor_gone")
	}
	faults, err := changeFault(c.l, "", err)
	if err != nil {
		return err
	}
	return askRemove(c, a, faults)
}

func (fp *factorPages) recovery(c *call, a directory.Account) error { return askRecovery(c, a, nil) }

func askRecovery(c *call, a directory.Account, faults []page.Problem) error {
	if !a.SecondFactor() {
		return c.see("/desk/account")
	}
	return c.askForm(page.Ask{
		Heading: c.l.T("codes.title"), Text: c.l.T("codes.text"), Warning: c.l.T("codes.new_text"),
		Button: c.l.T("codes.new_do"), Back: c.base() + "/desk/account",
	}, faults)
}

func (fp *factorPages) recoveryDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	key := c.token(a, v)
	_, err = fp.repeats.once(c.r.Context(), "recovery/"+key, func() (string, error) {
		codes, err := fp.accounts.NewRecovery(c.r.Context(), a)
		if err == nil {
			fp.secrets.put(key, strings.Join(codes, "\n"))
		}
		return "", err
	})
	if err == nil {
		http.Redirect(c.w, c.r, c.base()+"/desk/account/codes?of="+v.Get("once"), http.StatusSeeOther)
		return nil
	}
	faults, err := changeFault(c.l, "", err)
	if err != nil {
		return err
	}
	return askRecovery(c, a, faults)
}
