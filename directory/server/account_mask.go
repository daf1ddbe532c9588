package server

import (
	"motcua/directory"
	"motcua/directory/state"
)

// masked returns an account as an office may read it that its owner is not visiting. Typed is what the office has
// searched for.
func (s *accountService) masked(
	t state.Reader, c caller, a directory.Account, typed string,
) (directory.Account, error) {
	a = a.WithoutVerifier()
	if a.Kind == directory.Staff || a.Erased() {
		return a, nil
	}
	if v, ok := c.voucher(t, s.limits.now()); ok && v.Account == a.ID {
		return a, nil
	}

	mask := directory.Mask{PhoneEnd: a.PhoneEnd()}
	history, err := state.HistoryOf(t, a)
	for _, line := range history {
		edits := line.Act == directory.ActEdited || line.Act == directory.ActReplaced || line.Act == directory.ActRenamed
		if edits && line.Account == a.ID {
			mask.Changed = max(mask.Changed, line.Version)
		}
	}

	if directory.Alias(a.Login) != "" && a.Login != typed { // the login may be a contact
		a.Login = string(a.ID)
	}
	a.Phone, a.Email, a.Address = "", "", ""
	a.Masked = &mask
	return a, err
}
