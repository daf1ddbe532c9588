package exposure

import (
	"motcua/directory/breach"
)

// wording says why staff or a machine could see a record.
type wording struct{ staff, machine string }

// wordingOf keeps the released words of some kinds. No other kind needs its own.
func wordingOf(kind string) wording {
	const held = "held on the machine"
	switch breach.Kind(kind) {
	case breach.Account:
		return wording{"an admin sees the staff", "cached on the machine"}
	case breach.Complaint:
		return wording{"who leads the office reads its complaints", held}
	case breach.Entry:
		return wording{"in a book of certification", held}
	case breach.Request:
		return wording{"their own data was asked for at the desk", "their own data was asked for at the desk"}
	case breach.Resident:
		return wording{"in the list of residents", "in the list of residents"}
	}
	return wording{"open to the account's roles", held}
}
