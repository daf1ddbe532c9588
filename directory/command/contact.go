package command

import (
	"fmt"

	"motcua/directory"
	"motcua/directory/lazy"
)

// dialled is one number as people write it: with its area code, or a hotline such as 1022 or 1900 1234.
var dialled = lazy.Regexp(`^\(?((0|\+84)([ .()-]{0,2}[0-9]){9,10}|1([ .-]?[0-9]){3,9})$`)

func (o OfficeChange) setsContact() bool { return o.Phone != "" || o.Address != directory.Text{} }

func (o OfficeChange) validateContact() error {
	switch a := o.Address; {
	case !o.setsContact():
		return fmt.Errorf("office %s: neither a telephone number nor an address", o.Office)
	case o.Phone != "" && !dialled().MatchString(o.Phone):
		return fmt.Errorf("office %s: telephone %.40q: want one number with its leading 0, as in 0258 372 7001",
			o.Office, o.Phone)
	case a.VI == "" && a.EN != "" || len(a.VI) > maxName || len(a.EN) > maxName:
		return fmt.Errorf("office %s: no Vietnamese address, or one of over %d bytes", o.Office, maxName)
	}
	return nil
}
