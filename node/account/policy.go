package account

import (
	"context"
	"errors"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// policyName is the setting that keeps the security policy, as the directory last said.
const policyName = "factor-policy"

// safeguards is what the offline limit counts with. Keys are append only.
type safeguards struct {
	TwoPersons   bool `cbor:"1,keyasint,omitempty"` // only in stored rows, and never read
	OfflineDays  int  `cbor:"2,keyasint,omitempty"`
	DeskVouchers bool `cbor:"3,keyasint,omitempty"` // as TwoPersons
	// Heard is the end of the hour of the last roster, Unix seconds.
	Heard int64 `cbor:"4,keyasint,omitempty"`
}

const storedSafeguards = store.Book[safeguards]("people/safeguards") // one row, named ""

// keepPolicy stores the policy of a roster that has just come. It writes only what has changed.
func keepPolicy(t *store.Tx, p directory.FactorPolicy, now time.Time) error {
	next := safeguardsOf(p, now)
	if old, _, err := storedSafeguards.Get(t, ""); err != nil || old != next {
		if err := storedSafeguards.Put(t, "", next); err != nil {
			return err
		}
	}

	b, err := cbor.Marshal(p)
	if err != nil {
		return err
	}
	return setNew(t, policyName, b)
}

func safeguardsOf(p directory.FactorPolicy, now time.Time) safeguards {
	return safeguards{OfflineDays: p.Security().OfflineDays, Heard: now.Truncate(time.Hour).Add(time.Hour).Unix()}
}

// BeginOfflineLimit counts the days offline from now on, in data of a release in which that limit could be off.
func (ac *Accounts) BeginOfflineLimit(ctx context.Context) error {
	return ac.Store.Update(ctx, func(t *store.Tx) error {
		kept, _, err := storedSafeguards.Get(t, "")
		if ledger.UnlessDamaged(err) != nil || kept.Heard != 0 {
			return err
		}
		return storedSafeguards.Put(t, "", safeguardsOf(directory.FactorPolicy{}, ac.Now()))
	})
}

// SecurityPolicy returns the province's policy as this node last heard it: empty until the directory was first asked.
func (ac *Accounts) SecurityPolicy() (p directory.FactorPolicy) {
	err := ac.Store.View(func(t *store.Tx) error {
		b, ok, err := t.Get(policyName)
		if err != nil || !ok {
			return err
		}
		return cbor.Unmarshal(b, &p)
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

// IdleTime returns after how long without use an account's desk locks.
func (ac *Accounts) IdleTime(a directory.Account) time.Duration {
	rules := ac.SecurityPolicy().Security()
	minutes := rules.IdleMinutes
	if ac.administers(a) {
		minutes = min(minutes, rules.AdminIdleMinutes)
	}
	return time.Duration(minutes) * time.Minute
}

// followPolicy begins and ends what this node counts for the rules. So no day counts from before a rule came here.
func (ac *Accounts) followPolicy(ctx context.Context, staff ...directory.Account) (err error) {
	rules := ac.SecurityPolicy().Security()
	for _, a := range staff {
		err = errors.Join(err, ac.reviseStanding(ctx, a.ID, func(st *standing) bool {
			counted := ac.followDormancy(st, a)
			return ac.followPassword(st, a, rules) || counted
		}))
	}
	return err
}

// reviseStanding is changeStanding for a change that seldom applies: it begins no write unless it does.
func (ac *Accounts) reviseStanding(ctx context.Context, id directory.AccountID, change func(*standing) bool) error {
	st, err := ac.SignIns.standing(id)
	if err != nil || !change(&st) {
		return err
	}
	_, err = ac.SignIns.changeStanding(ctx, id, change)
	return err
}

// daysPassed tells whether so many days have passed since a time in Unix seconds. It is false if either is 0.
func (ac *Accounts) daysPassed(since int64, days int) bool {
	return since != 0 && days > 0 && ac.Now().After(time.Unix(since, 0).AddDate(0, 0, days))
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

// LeadsWithoutFactor tells whether a signatory or an admin has no second factor.
func (ac *Accounts) LeadsWithoutFactor(a directory.Account) bool {
	return !a.SecondFactor() && ac.Rights.Leads(a)
}
