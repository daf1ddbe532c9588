package command

import (
	"errors"
	"fmt"

	"motcua/directory"
)

// KindRestrictAgain is the kind of RestrictAgain.
const KindRestrictAgain Kind = 52

// MaxRestrictions bounds the accounts of one [RestrictAgain].
const MaxRestrictions = 100

// VersionsAnEpoch relates the versions of accounts to recoveries. A recovery lifts every version to its epoch times
// this, so a lower version is from before it.
const VersionsAnEpoch = 1000

// RestrictAgain takes away the access that a recovery of the directory has brought back. It gives none. Its answer
// lists the accounts that wait, because the office has erased as many as it may in a day.
type RestrictAgain struct {
	From     directory.OfficeCode `cbor:"1,keyasint"`
	Accounts []Restriction        `cbor:"2,keyasint"`
}

// Restriction is how far an account's access went in an office's last copy from before a recovery.
type Restriction struct {
	ID      directory.AccountID `cbor:"1,keyasint"`
	Version uint64              `cbor:"2,keyasint"`
	Erased  bool                `cbor:"3,keyasint,omitempty"`
	Since   int64               `cbor:"4,keyasint,omitempty"` // sessions issued before were over, Unix seconds
	// The rest is of staff. Grants and the ids of the Delegations given are those that were left.
	Disabled    *directory.Closed `cbor:"5,keyasint,omitempty"`
	Grants      []directory.Grant `cbor:"6,keyasint,omitempty"`
	Delegations []string          `cbor:"7,keyasint,omitempty"`
	// Params are the [directory.VerifierParams] of the copy, if it has a verifier. Their salt tells passwords apart.
	Params string `cbor:"480,keyasint,omitempty"`
}

// RestrictionOf reads the restriction from a copy of an account.
func RestrictionOf(a directory.Account) Restriction {
	r := Restriction{ID: a.ID, Version: a.Version, Erased: a.Erased(), Since: a.Since, Grants: a.Grants}
	r.Params, _ = directory.VerifierParams(a.Verifier)
	if a.Kind == directory.Staff && a.Disabled {
		r.Disabled = new(directory.Closed)
		if a.Closed != nil {
			*r.Disabled = *a.Closed
		}
	}
	for _, d := range a.Given {
		r.Delegations = append(r.Delegations, d.ID)
	}
	return r
}

// Kind returns KindRestrictAgain.
func (*RestrictAgain) Kind() Kind { return KindRestrictAgain }

// Validate checks the sender, the ids and the sizes.
func (c *RestrictAgain) Validate() error {
	if len(c.Accounts) == 0 || len(c.Accounts) > MaxRestrictions {
		return fmt.Errorf("restrictions of %d accounts, want 1 to %d", len(c.Accounts), MaxRestrictions)
	}
	for _, r := range c.Accounts {
		switch {
		case !plain(string(r.ID)):
			return errors.New("restriction: malformed id")
		case len(r.Params) > maxVerifier:
			return errors.New("restriction: the password's parameters are too long")
		case len(r.Grants) > directory.MaxGrants:
			return errors.New("restriction: too many grants")
		case r.Disabled != nil && len(r.Disabled.Reason) > directory.MaxReason:
			return errors.New("restriction: the reason is too long")
		}
	}
	return c.From.Validate()
}
