package state

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/command"
)

const contactsKey = "meta/contacts"

func contactKey(value string) string { return "contact/" + value }

// ContactsIndexed tells whether every account is entered by its telephone number and e-mail address.
func ContactsIndexed(r Reader) (bool, error) {
	x, _, err := get[indexed](r, contactsKey)
	return x.Done, err
}

// writeContacts lists an account under its telephone number and its e-mail address. It is called after the account is
// written.
func (t accountTable) writeContacts(old, now directory.Account) error {
	if t.level < command.LevelProofs || now.Kind == directory.Staff {
		return nil
	}
	var errs []error
	for _, way := range []directory.Way{directory.ByPhone, directory.ByEmail} {
		was, _ := old.Contact(way)
		is, _ := now.Contact(way)
		for _, value := range slices.Compact([]string{was, is}) {
			if value != "" {
				errs = append(errs, t.relist(way, value, now.ID))
			}
		}
	}
	return errors.Join(errs...)
}

// relist brings the list of a contact up to date with one account. Those that have confirmed it come first, so that
// strangers cannot crowd them out.
func (t accountTable) relist(way directory.Way, value string, id directory.AccountID) error {
	ids, _, errList := get[[]directory.AccountID](t, contactKey(value))
	all, err := bearers(t, append(ids, id), value)
	var confirmed, claimed []directory.AccountID
	for _, a := range all {
		if _, ok := a.Contact(way); ok {
			confirmed = append(confirmed, a.ID)
		} else {
			claimed = append(claimed, a.ID)
		}
	}
	if ids = append(confirmed, claimed...); len(ids) == 0 {
		t.Delete(contactKey(value))
		return errors.Join(errList, err)
	}
	return errors.Join(errList, err, put(t, contactKey(value), ids[:min(len(ids), directory.MaxSharing)]))
}

// bearers reads those of some accounts that have an alias, each once.
func bearers(r Reader, ids []directory.AccountID, alias string) (out []directory.Account, _ error) {
	for i, id := range ids {
		a, _, err := AccountByID(r, id)
		if err != nil {
			return nil, err
		}
		counts := a.Merged == "" && a.Kind != directory.Staff && slices.Index(ids, id) == i
		if counts && slices.Contains(a.Aliases(), alias) {
			out = append(out, a)
		}
	}
	return out, nil
}

// AccountsByName returns the accounts that a typed name may mean, at most directory.MaxNamed: the one with this login,
// then citizens and businesses with this identity number, telephone number or e-mail address.
func AccountsByName(r Reader, name string) (out []directory.Account, err error) {
	first, ok, err := AccountByLogin(r, name)
	if ok {
		out = append(out, first)
	}
	alias := directory.Alias(name)
	if err != nil || alias == "" {
		return out, err
	}
	numbered, errNumber := accountsOfNumber(r, alias)
	ids, _, errList := get[[]directory.AccountID](r, contactKey(alias))
	reached, err := bearers(r, ids, alias)
	for _, a := range append(numbered, reached...) {
		if !slices.ContainsFunc(out, func(b directory.Account) bool { return b.ID == a.ID }) {
			out = append(out, a)
		}
	}
	return out[:min(len(out), directory.MaxNamed)], errors.Join(errNumber, errList, err)
}
