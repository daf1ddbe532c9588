// Package contact keeps the address and telephone number that an office's admin has entered. On the office's own
// node they take the place of the directory's. [Portal] is the web address that the office gives to people.
package contact

import (
	"cmp"
	"context"
	"errors"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/node/store"
	"motcua/node/store/env"
)

// The names of the settings. They are stored, and package printing declares their table.
const (
	PhoneSetting   = "press/phone"
	AddressSetting = "press/address"
)

var printedPhone = lazy.Regexp(`^([+( .)-]*\d){4}.{0,50}$`)

// IsPhone accepts a number as an office writes it: also a short hotline, and with an extension behind it.
func IsPhone(s string) bool { return len(s) <= 100 && printedPhone().MatchString(s) }

// Finder returns a function that finds offices in the directory, and the node's own with what its admin has entered.
func Finder(here *env.Env) func(directory.OfficeCode) (directory.Office, bool) {
	return func(code directory.OfficeCode) (directory.Office, bool) {
		o, ok := here.Directory.Office(code)
		if code == here.Code {
			o = Apply(here.Store, o)
		}
		return o, ok
	}
}

// Apply returns the store's own office with what its admin has entered. What cannot be read stays the directory's.
func Apply(s *store.Store, own directory.Office) directory.Office {
	_ = s.View(func(t *store.Tx) error {
		phone, _, _ := t.Get(PhoneSetting)
		own.Phone = cmp.Or(string(phone), own.Phone)

		if address, _, _ := t.Get(AddressSetting); len(address) > 0 {
			own.Address = directory.Text{VI: string(address), EN: string(address)}
		}
		return nil
	})
	return own
}

// Set stores both. A value that is empty, or the same as the directory lists, follows the directory.
func Set(ctx context.Context, s *store.Store, listed directory.Office, address, phone string) error {
	if address == listed.Address.VI {
		address = ""
	}
	if phone == listed.Phone {
		phone = ""
	}

	return s.Update(ctx, func(t *store.Tx) error {
		return errors.Join(t.Set(AddressSetting, []byte(address)), t.Set(PhoneSetting, []byte(phone)))
	})
}
