package account

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account/session"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// How often the second factor is asked for again. A page that was opened in time may still be sent for a while.
const (
	// SignFresh is for how long after the second factor a signatory decides without showing it again.
	SignFresh = 30 * time.Minute
	// AccountFresh is the same for changes of factors and of other people's accounts.
	AccountFresh = 10 * time.Minute
	// FormGrace is how much longer a form holds that was opened in time.
	FormGrace = 30 * time.Minute
)

// FactorView is a second factor as its owner sees it.
type FactorView struct {
	ID, Label string
	Kind      directory.FactorKind
	RP        string // of a key: the name of the portal it was made for
	Added     time.Time
	Used      time.Time // last used here; zero: not yet
}

// Factors are an account's second factors and how many of its recovery codes are left.
func (si *SignIns) Factors(a directory.Account) (out []FactorView, left int, err error) {
	st, err := si.standing(a.ID)
	for _, f := range a.Factors {
		v := FactorView{ID: f.ID, Label: f.Label, Kind: f.Kind, RP: f.RP, Added: time.Unix(f.Added, 0)}
		if at := st.Last[f.ID]; at > 0 {
			v.Used = time.Unix(at, 0)
		}
		out = append(out, v)
	}
	for _, h := range a.Recovery {
		if !slices.Contains(st.Used, h) {
			left++
		}
	}
	return out, left, err
}

// ShowCode takes a code of one of an account's authenticators. It is true once for each code, and only after it is
// durably noted as used.
func (si *SignIns) ShowCode(ctx context.Context, a directory.Account, code string) (bool, error) {
	now, exact := si.Clock.Exact()
	if !exact {
		now = si.Now()
	}
	return si.showCode(ctx, a, code, now, exact)
}

// ShowCodeAt is ShowCode at a time that the person has told, for an office whose clock is in doubt.
func (si *SignIns) ShowCodeAt(ctx context.Context, a directory.Account, code string, now time.Time) (bool, error) {
	return si.showCode(ctx, a, code, now, false)
}

func (si *SignIns) showCode(
	ctx context.Context, a directory.Account, code string, now time.Time, exact bool,
) (bool, error) {
	return si.changeStanding(ctx, a.ID, func(st *standing) bool {
		for _, f := range a.Factors {
			if f.Kind != directory.TOTP {
				continue
			}
			if step, ok := si.drifts.check(a.ID, f, code, st.Steps[f.ID], now, exact); ok {
				st.used(f.ID, now)
				st.Steps = set(st.Steps, f.ID, step)
				return true
			}
		}
		return false
	})
}

// ShowKey takes what a security key has signed: the factor, and how many signatures it has counted. False: the key has
// been copied, or is not the account's.
func (si *SignIns) ShowKey(ctx context.Context, a directory.Account, factor string, count uint32) (bool, error) {
	keys := slices.Concat(a.Factors, a.Passkeys)
	i := slices.IndexFunc(keys, func(f directory.Factor) bool {
		return f.ID == factor && f.Kind == directory.WebAuthn
	})
	if i < 0 {
		return false, nil
	}
	synced := session.MadeSynced(keys[i]) || si.isSynced(a.ID, factor)
	return si.changeStanding(ctx, a.ID, func(st *standing) bool {
		if !synced && session.Copied(max(keys[i].SignCount, st.Counts[factor]), count) {
			si.Log.Warn("security key refused: its count has not grown", "account", a.ID)
			return false
		}
		st.used(factor, si.Now())
		st.Counts = set(st.Counts, factor, count)
		return true
	})
}

// syncedKeys are the keys that have said at this node that they are synced, by account and factor.
const syncedKeys = store.Book[bool]("people/synced-keys")

// NoteSynced comes before ShowKey for a key that says that it is synced. From then on its count shows nothing.
func (si *SignIns) NoteSynced(ctx context.Context, id directory.AccountID, factor string) error {
	if si.isSynced(id, factor) {
		return nil
	}
	return si.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		return syncedKeys.Put(t, string(id)+"/"+factor, true)
	})
}

func (si *SignIns) isSynced(id directory.AccountID, factor string) bool {
	synced, err := lifecycle.Get(si.Store, syncedKeys, string(id)+"/"+factor)
	return synced && err == nil
}

// ShowRecovery takes one of an account's recovery codes, once. The directory is told now, or when it is in reach.
func (si *SignIns) ShowRecovery(ctx context.Context, a directory.Account, code string) (bool, error) {
	h, ok := session.CheckRecovery(a.ID, code, a.Recovery)
	if !ok {
		return false, nil
	}
	done, err := si.changeStanding(ctx, a.ID, func(st *standing) bool {
		if slices.Contains(st.Used, h) {
			return false
		}
		// Codes that are not the account's any more need not be remembered.
		st.Used = slices.DeleteFunc(st.Used, func(d digest.Digest) bool { return !slices.Contains(a.Recovery, d) })
		st.Used = append(st.Used, h)
		return true
	})
	if done {
		si.spend.Store(true)
		si.Reach.Poke()
	}
	return done, err
}

func (st *standing) used(factor string, now time.Time) { st.Last = set(st.Last, factor, now.Unix()) }

// set is m with a value; a nil map is made.
func set[V any](m map[string]V, key string, v V) map[string]V {
	if m == nil {
		m = map[string]V{}
	}
	m[key] = v
	return m
}

// spent are the recovery codes used here that the directory still has.
func (si *SignIns) spent(a directory.Account) (out []digest.Digest) {
	st, err := si.standing(a.ID)
	if err != nil {
		si.Log.Error("standing not read", "account", a.ID, "err", err)
	}
	for _, h := range st.Used {
		if slices.Contains(a.Recovery, h) {
			out = append(out, h)
		}
	}
	return out
}

// AddFactor adds a second factor to somebody's own account; step is that of the code it was shown by, which is used
// up, 0 for a key. With the first factor come recovery codes, to be shown once.
func (ac *Accounts) AddFactor(
	ctx context.Context, actor directory.Account, f directory.Factor, step int64,
) (codes []string, err error) {
	var hashes []digest.Digest
	if len(actor.Factors) == 0 {
		codes, hashes = session.NewRecovery(actor.ID)
	}
	f.ID, f.Label = newID(), env.Visible(f.Label)
	err = ac.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		return ac.Servers.Factors.AddFactor(ctx, by, f, hashes)
	})
	if err == nil && step > 0 {
		// A crash before this leaves the code good for once more, within a minute.
		_, err = ac.SignIns.changeStanding(ctx, actor.ID, func(st *standing) bool {
			st.Steps = set(st.Steps, f.ID, step)
			return true
		})
	}
	return codes, err
}

func newID() string {
	var b [12]byte
	rand.Read(b[:])
	return hex.EncodeToString(b[:])
}

// RemoveFactor removes one of somebody's own factors.
func (ac *Accounts) RemoveFactor(ctx context.Context, actor directory.Account, factor string) error {
	return ac.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		return ac.Servers.Factors.RemoveFactor(ctx, by, factor)
	})
}

// NewRecovery replaces somebody's recovery codes and returns the new ones, to be shown once.
func (ac *Accounts) NewRecovery(ctx context.Context, actor directory.Account) ([]string, error) {
	codes, hashes := session.NewRecovery(actor.ID)
	err := ac.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		return ac.Servers.Factors.NewRecovery(ctx, by, hashes)
	})
	return codes, err
}

// reportSpent tells the directory of the recovery codes used here, which may have been while the line was cut.
func (ac *Accounts) reportSpent(ctx context.Context) error {
	if ac.Servers.Doors == nil {
		return nil
	}
	staff, err := ac.Rights.Staff()
	if err != nil {
		return err
	}
	for _, a := range staff {
		for _, h := range ac.SignIns.spent(a) {
			err := ac.change(ctx, a, func(ctx context.Context, by client.By) ([]directory.Account, error) {
				return ac.Servers.Factors.UseRecovery(ctx, by, h)
			})
			if err != nil && directory.CodeOf(err) != directory.NotFound {
				ac.SignIns.spend.Store(true)
				return err
			}
		}
	}
	return nil
}

// ReportIfSpent tells the directory of recovery codes that were used since it was last told.
func (ac *Accounts) ReportIfSpent(ctx context.Context) error {
	if !ac.SignIns.spend.Swap(false) {
		return nil
	}
	return ac.reportSpent(ctx)
}
