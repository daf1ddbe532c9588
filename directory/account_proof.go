package directory

import "slices"

// Way is how somebody has shown who they are. Append only.
type Way string

// The first three ways prove an identity number. A code proves only that somebody reads a telephone or a mailbox.
const (
	ByDesk     Way = "desk"     // an officer has compared the person with the card
	ByNational Way = "national" // the national identity service has signed the person in
	ByChip     Way = "chip"     // a reader has checked the card's chip, at a desk or for that service
	ByPhone    Way = "phone"
	ByEmail    Way = "email"
)

// Proofs is what the owner of an account has shown beside the password. Each ends when what it proves is changed.
type Proofs struct {
	// Identity is how number and name were proved, "" while they are only claimed. At is in Unix seconds.
	Identity Way        `cbor:"1,keyasint,omitempty" json:"identity,omitempty"`
	At       int64      `cbor:"2,keyasint,omitempty" json:"at,omitempty"`
	Office   OfficeCode `cbor:"3,keyasint,omitempty" json:"office,omitempty"`
	// Lost is when the account lost its number to somebody who proved it, in Unix seconds.
	Lost int64 `cbor:"4,keyasint,omitempty" json:"lost,omitempty"`
	// Phone and Email tell that the owner has typed a code that was sent there.
	Phone bool `cbor:"5,keyasint,omitempty" json:"phone,omitempty"`
	Email bool `cbor:"6,keyasint,omitempty" json:"email,omitempty"`
	// AccessWait confines the account to the office that recovered it, NumberWait the proof to the one that made it.
	AccessWait Wait `cbor:"465,keyasint,omitzero" json:"access_wait,omitzero"`
	NumberWait Wait `cbor:"466,keyasint,omitzero" json:"number_wait,omitzero"`
}

// Proved tells whether the account's identity number and name are known to be its owner's. Anybody can claim a number.
func (a Account) Proved() bool { return a.Identity != "" && a.Proofs.Identity != "" }

// Contact returns the telephone number or the e-mail address, and whether it is confirmed.
func (a Account) Contact(w Way) (to string, confirmed bool) {
	switch w {
	case ByPhone:
		return a.Phone, a.Proofs.Phone
	case ByEmail:
		return a.Email, a.Proofs.Email
	}
	return "", false
}

// WithoutProofs returns the account as a node reads it that knows neither proofs nor passkeys.
func (a Account) WithoutProofs() Account {
	a.Proofs, a.Passkeys, a.Masked = Proofs{}, nil, nil
	return a
}

// HasProofs tells whether the account has proofs or passkeys.
func (a Account) HasProofs() bool { return a.Proofs != Proofs{} || len(a.Passkeys) > 0 }

// Aliases are what the owner may type in place of the login.
func (a Account) Aliases() []string {
	return slices.DeleteFunc([]string{a.Identity, a.Phone, a.Email}, func(s string) bool { return s == "" })
}

// Alias folds a typed identity number, telephone number or e-mail address. It is "" for anything else.
func Alias(typed string) string {
	for _, s := range []string{NormalIdentity(typed), NormalPhone(typed)} {
		if ValidIdentity(s) || ValidPhone(s) {
			return s
		}
	}
	if s := NormalLogin(typed); ValidEmail(s) {
		return s
	}
	return ""
}

// MaxSharing bounds the accounts that sign in by one telephone number or e-mail address, as a family does.
const MaxSharing = 5

// MaxNamed bounds the accounts that one typed name may mean: it may also be a login and a tax code.
const MaxNamed = MaxSharing + 2

// MaxRecoveries bounds the passwords that one office sets in a day for people who have shown a code or their national
// identity.
const MaxRecoveries = 100
