package people

import (
	"motcua/crypto/wire"
	"motcua/directory"
	"motcua/node/store"
)

// policyName is the setting that keeps who must have a second factor, as the directory last said.
const policyName = "factor-policy"

// policy is empty until the directory was first asked.
func (ac *Accounts) policy() (p directory.FactorPolicy) {
	err := ac.Store.View(func(t *store.Tx) error {
		b, ok, err := t.Get(policyName)
		if err != nil || !ok {
			return err
		}
		return wire.Unmarshal(b, &p)
	})
	if err != nil {
		ac.Log.Error("policy of second factors not read", "err", err)
	}
	return p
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
	for _, n := range ac.policy().Needs {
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
