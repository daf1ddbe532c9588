package account

import (
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/web/site"
)

// members finds members of staff and says what they did and delegated. It also serves the pages that delegate.
type members struct {
	staff *account.Staff
}

// delegations are those that an account acts by and those it has made, as far as they are of this office and not over.
func (mb *members) delegations(c *site.Request, a directory.Account) (acting, given []DelegationRow) {
	row := func(d directory.Delegation, person directory.AccountID) DelegationRow {
		return DelegationRow{
			ID: d.ID, From: string(d.From), Person: mb.staff.NameOf(person), What: c.Lookup.Grant(c, d.Grant),
			Decision: d.Decision,
		}
	}
	here := func(d directory.Delegation) bool {
		return d.Grant.Office == c.Here && d.Grant.Valid.To >= c.Date()
	}
	for _, d := range a.Acting {
		if here(d) {
			acting = append(acting, row(d, d.From))
		}
	}
	for _, d := range a.Given {
		if here(d) {
			given = append(given, row(d, d.To))
		}
	}
	return acting, given
}

func (mb *members) changedBy(c *site.Request, a directory.Account, by directory.Actor) string {
	switch {
	case by.Province():
		return c.Lang.T("history.it")
	case by.Account == "" || a.Is(by.Account):
		return c.Lang.T("history.you")
	case by.Office == c.Here:
		return c.Lang.T("history.admin", mb.staff.NameOf(by.Account))
	}
	return c.Lang.T("history.admin", c.Lookup.OfficeName(c, by.Office))
}

// about is whom a page of the admin's is about.
func (mb *members) about(c *site.Request, a directory.Account) (directory.Account, error) {
	return mb.staff.Member(a, directory.AccountID(c.R.PathValue("id")))
}
