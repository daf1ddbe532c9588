package directory

// Ground is a kind of request for which the directory takes an office's word. Append only.
type Ground string

// The grounds.
const (
	ForRecovery Ground = "recovery" // a password is set by a code
	ForIdentity Ground = "identity" // a desk proves an identity number
	ForMandate  Ground = "mandate"  // a desk records a mandate
	ForEnding   Ground = "ending"   // a mandate is ended
	ForClosing  Ground = "closing"  // a desk erases an account
	ForData     Ground = "data"     // a desk asks all offices for a person's data
	ForList     Ground = "list"     // a desk lists a person's documents at other offices
	ForPapers   Ground = "papers"   // a desk takes some of them
	ForContacts Ground = "contacts" // an office reads contacts, to send a message
	ForCode     Ground = "code"     // the same for a lost password, which anybody can report
)

// Quota is how many such requests an office has in a day. More than half of it raises an alarm.
func (g Ground) Quota() int {
	switch g {
	case ForData:
		return 20
	case ForRecovery, ForMandate:
		return 40
	case ForClosing:
		return MaxErasures
	case ForCode:
		return 60
	case ForIdentity, ForEnding, ForContacts:
		return 100
	case ForPapers:
		return 200
	case ForList:
		return 600
	}
	return 0
}

// ReadsContacts tells whether the ground names an account, and not an identity number.
func (g Ground) ReadsContacts() bool { return g == ForContacts || g == ForCode }

// OwnerNotice tells a person what an office has done on its word. Another office sends it.
type OwnerNotice struct {
	ID     string     `cbor:"1,keyasint"`
	At     int64      `cbor:"2,keyasint"` // Unix seconds
	Office OfficeCode `cbor:"3,keyasint"` // that has done it
	Ground Ground     `cbor:"4,keyasint"`
	To     []string   `cbor:"5,keyasint"`           // telephone number and e-mail address
	Code   string     `cbor:"6,keyasint,omitempty"` // undoes it
}

// Mask stands for the contacts of an account that an office may not read. Their own fields are empty.
type Mask struct {
	PhoneEnd string `cbor:"1,keyasint,omitempty"`
	// Changed is the account's version in which contacts or login last changed, 0 for never.
	Changed uint64 `cbor:"2,keyasint,omitempty"`
}

// PhoneEnd is the last three digits of the telephone number, also of a masked one.
func (a Account) PhoneEnd() string {
	if a.Masked != nil {
		return a.Masked.PhoneEnd
	}
	return a.Phone[max(0, len(a.Phone)-3):]
}
