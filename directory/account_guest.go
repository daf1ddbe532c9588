package directory

import "strings"

// GuestPrefix begins the id of somebody who files without an account. Such an id stands in dossiers and tracks as that
// of an account does, but the directory has no row for it.
const GuestPrefix = "guest:"

// IsGuest tells whether the id is that of somebody without an account.
func (id AccountID) IsGuest() bool { return strings.HasPrefix(string(id), GuestPrefix) }
