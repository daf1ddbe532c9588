package account

import (
	"context"
	"slices"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"motcua/directory"
	"motcua/node/account/session"
)

// Why a password is not accepted. Their code is Invalid.
var (
	ErrPasswordShort = directory.Errorf("check password", directory.Invalid, "it is shorter than the policy allows")
	ErrPasswordOld   = directory.Errorf("check password", directory.Invalid, "it is older than the policy allows")
	ErrPasswordUsed  = directory.Errorf("check password", directory.Invalid, "it was used before")
	ErrPasswordWeak  = directory.Errorf("check password", directory.Invalid, "it is easy to guess")
)

// passwordUse is what this node knows of the present password of one of its staff.
type passwordUse struct {
	Params string `cbor:"1,keyasint"` // of its verifier; the salt tells passwords apart
	Since  int64  `cbor:"2,keyasint"` // when it was first seen under a rule or as a first password, Unix seconds
	// Below is a length that it was found not to have, 0 for none, or foundWeak.
	Below int `cbor:"3,keyasint,omitempty"`
}

// foundWeak stands in passwordUse.Below for a password that is easy to guess. Release 0.5 passes over it.
const foundWeak = -1

// firstPasswordDays is for how long a password that somebody else has set opens the desk, from when this node saw it.
const firstPasswordDays = 14

// FirstPasswordExpired tells whether an account still has a password that somebody else has set, for too long.
func (ac *Accounts) FirstPasswordExpired(a directory.Account) bool {
	if !a.MustChange {
		return false
	}

	st, _ := ac.SignIns.standing(a.ID) // without a standing, no session holds anyway
	return st.Password.Params == session.Params(a.Verifier) && ac.daysPassed(st.Password.Since, firstPasswordDays)
}

// followPassword notes a password that has changed, and forgets what no rule needs.
func (ac *Accounts) followPassword(st *standing, a directory.Account, rules directory.SecurityRules) (changed bool) {
	was := *st
	params := session.Params(a.Verifier)
	if rules.PasswordLength == 0 && rules.PasswordDays == 0 && !a.MustChange {
		st.Password = passwordUse{}
	} else if params != "" && params != st.Password.Params {
		st.Password = passwordUse{Params: params, Since: ac.Now().Unix()}
	}

	if !ac.administers(a) {
		st.Former = nil
	} else if params != "" && !slices.Contains(st.Former, a.Verifier) {
		st.Former = append(st.Former, a.Verifier)
	}
	st.Former = st.Former[max(0, len(st.Former)-rules.PasswordHistory):]

	return st.Password != was.Password || !slices.Equal(st.Former, was.Former)
}

func isShort(password string, rules directory.SecurityRules) bool {
	return utf8.RuneCountInString(norm.NFC.String(password)) < rules.PasswordLength
}

// isWeak tells whether a password is easy to guess for somebody who knows its owner and the province.
func (ac *Accounts) isWeak(password string, owner directory.Account) bool {
	var offices []string
	for _, o := range ac.Directory.Offices(ac.Today()) {
		offices = append(offices, o.NameOn(ac.Today()).VI)
	}
	return guessable(password, []string{owner.Login, owner.Name, owner.Identity, owner.Phone, owner.Email}, offices)
}

// NotePassword holds a password that was right against the policy: a verifier does not tell its length.
func (ac *Accounts) NotePassword(ctx context.Context, a directory.Account, password string) {
	rules := ac.SecurityPolicy().Security()
	if a.Kind != directory.Staff {
		return
	}

	var below int
	switch {
	case isShort(password, rules):
		below = rules.PasswordLength
	case rules.PasswordLength > 0 && ac.isWeak(password, a): // without that rule, an existing password stays
		below = foundWeak
	default:
		return
	}

	_, err := ac.SignIns.changeStanding(ctx, a.ID, func(st *standing) bool {
		ac.followPassword(st, a, rules)
		st.Password.Below = below
		return true
	})
	if err != nil {
		ac.Log.Warn("weak password not noted", "account", a, "err", err)
	}
}

// PasswordDue returns why the policy wants an account's password changed: ErrPasswordShort, ErrPasswordWeak,
// ErrPasswordOld or nil.
func (ac *Accounts) PasswordDue(a directory.Account) error {
	if a.Kind != directory.Staff {
		return nil
	}
	st, _ := ac.SignIns.standing(a.ID) // without a standing, no session holds anyway
	known := st.Password
	if known.Params == "" || known.Params != session.Params(a.Verifier) {
		return nil
	}

	rules := ac.SecurityPolicy().Security()
	switch {
	case known.Below > 0 && known.Below <= rules.PasswordLength:
		return ErrPasswordShort
	case known.Below == foundWeak && rules.PasswordLength > 0:
		return ErrPasswordWeak
	case ac.administers(a) && ac.daysPassed(known.Since, rules.PasswordDays):
		return ErrPasswordOld
	}
	return nil
}

// allowPassword holds the next password of an account against the policy. The present one must have been shown, or
// this would let strangers guess at the former ones.
func (ac *Accounts) allowPassword(ctx context.Context, a directory.Account, next string) error {
	if a.Kind != directory.Staff {
		return nil
	}
	if isShort(next, ac.SecurityPolicy().Security()) {
		return ErrPasswordShort
	}

	if err := ac.followPolicy(ctx, a); err != nil {
		return err
	}
	st, err := ac.SignIns.standing(a.ID)
	if err != nil {
		return err
	}
	for _, verifier := range st.Former {
		used, err := ac.Passwords.Check(ctx, verifier, next)
		if err != nil {
			return err
		}
		if used {
			return ErrPasswordUsed
		}
	}
	return nil
}
