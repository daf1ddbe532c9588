package account

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// leastPassword returns how many characters a password needs: at the desk, the security policy may ask for more.
func leastPassword(c *site.Request, accounts *account.Accounts) int {
	if c.Site != ui.Desk {
		return session.MinPassword
	}
	return max(session.MinPassword, accounts.SecurityPolicy().Security().PasswordLength)
}

// withPasswordRule says beside the field of the next password how long it must be.
func withPasswordRule(c *site.Request, accounts *account.Accounts, fields []ui.Field) []ui.Field {
	if least := leastPassword(c, accounts); least > session.MinPassword {
		ui.Named(fields, "new").Hint = c.Lang.T("password.least_hint", least)
	}
	return fields
}

// policyFaults is passwordFaults for a form that staff use too.
func policyFaults(c *site.Request, accounts *account.Accounts, next, again string) []ui.Problem {
	if least := leastPassword(c, accounts); least > session.MinPassword && len([]rune(next)) < least {
		return []ui.Problem{{Field: "new", Text: passwordRule(c, accounts, account.ErrPasswordShort)}}
	}
	return passwordFaults(c.Lang, next, again)
}

// passwordRule words why the policy does not accept a password, "" for any other error.
func passwordRule(c *site.Request, accounts *account.Accounts, why error) string {
	rules := accounts.SecurityPolicy().Security()
	switch {
	case errors.Is(why, account.ErrPasswordShort):
		return c.Lang.T("password.short", rules.PasswordLength)
	case errors.Is(why, account.ErrPasswordOld):
		return c.Lang.T("password.expired", rules.PasswordDays)
	case errors.Is(why, account.ErrPasswordWeak):
		return c.Lang.T("password.weak")
	case errors.Is(why, account.ErrPasswordUsed):
		return c.Lang.T("password.used")
	}
	return ""
}

// passwordVoid tells whether the directory has taken away the password of one of this office's staff.
func (h *SignInPages) passwordVoid(login string) bool {
	staff, _ := h.Accounts.Rights.Staff() // as many as can be read
	i := slices.IndexFunc(staff, func(a directory.Account) bool { return a.Login == login })
	return i >= 0 && staff[i].Verifier != "" && session.Params(staff[i].Verifier) == ""
}
