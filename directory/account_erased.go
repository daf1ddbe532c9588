package directory

import "motcua/crypto/digest"

// erasedReason is the reason in the [Closed] of an erased account.
const erasedReason = "closed at its owner's request"

// MaxErasures bounds the accounts that are erased through one office in a day.
const MaxErasures = 50

// MaxErased bounds the erased accounts in one answer of the directory.
const MaxErased = 200

// Tombstone is what stays of an account that was erased at a time, Unix seconds. It names nobody. To a node that knows
// no erasing it is a disabled account, which replaces that node's copy.
func (a Account) Tombstone(at int64, by Actor) Account {
	return Account{
		ID: a.ID, Login: erasedLogin(a.ID), Kind: a.Kind, Name: "–", Verifier: "none", Disabled: true,
		Version: a.Version + 1, Since: max(at, a.Since+1), Closed: &Closed{Reason: erasedReason, At: at, By: by},
	}
}

// Erased tells whether the account is a tombstone.
func (a Account) Erased() bool {
	return a.Closed != nil && a.Closed.Reason == erasedReason && a.Login == erasedLogin(a.ID)
}

// erasedLogin has the form of a login, and is too long for anybody to have chosen it by chance.
func erasedLogin(id AccountID) string { return "closed-" + digest.Of([]byte(id)).String()[:32] }
