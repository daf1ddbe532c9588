package people

import (
	"time"

	"motcua/crypto/wire"
	"motcua/directory"
	"motcua/node/store"
)

// policyName is the setting that keeps the security policy, as the directory last said.
const policyName = "factor-policy"

// SecurityPolicy returns the province's policy as this node last heard it: empty until the directory was first asked.
func (ac *Accounts) SecurityPolicy() (p directory.FactorPolicy) {
	err := ac.Store.View(func(t *store.Tx) error {
		b, ok, err := t.Get(policyName)
		if err != nil || !ok {
			return err
		}
		return wire.Unmarshal(b, &p)
	})
	if err != nil {
		ac.Log.Error("security policy not read", "err", err)
	}
	return p
}

// administers tells whether the stricter rules for admins bind an account. A role of the province counts as such.
func (ac *Accounts) administers(a directory.Account) bool {
	return ac.Rights.IsAdmin(a) || len(a.StewardRoles(ac.Code, ac.Today())) > 0
}

// IdleTime returns after how long without use an account's desk locks, 0 for never.
func (ac *Accounts) IdleTime(a directory.Account) time.Duration {
	if a.Kind != directory.Staff {
		return 0
	}

	rules := ac.SecurityPolicy().Security()
	minutes := rules.IdleMinutes
	shorter := rules.AdminIdleMinutes > 0 && (minutes == 0 || rules.AdminIdleMinutes < minutes)
	if shorter && ac.administers(a) {
		minutes = rules.AdminIdleMinutes
	}
	return time.Duration(minutes) * time.Minute
}

// NeedsFactor tells whether an account has no second factor and must have one here, and from when on: today or before,
// or a day to come; "" for who need not.
func (ac *Accounts) NeedsFactor(a directory.Account) (from directory.Date) {
	if a.Kind != directory.Staff || a.SecondFactor() {
		return ""
	}
	if len(a.StewardRoles(ac.Code, ac.Today())) > 0 {
		return ac.Today()
	}
	for _, n := range ac.SecurityPolicy().Needs {
		if a.Has(ac.Code, n.Role, ac.Today()) && (from == "" || n.From < from) {
			from = n.From
		}
	}
	return from
}

// MustAddFactor tells whether an account can do nothing here before it has a second factor.
func (ac *Accounts) MustAddFactor(a directory.Account) bool {
	from := ac.NeedsFactor(a)
	return from != "" && from <= ac.Today()
}
