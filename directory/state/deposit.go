package state

import (
	"motcua/crypto/digest"
	"motcua/directory/command"
)

func depositKey(name string) string { return "deposit/" + digest.Of([]byte(name)).String() }

func deposit(s Store, c command.Command) error {
	d, ok := c.(*command.Deposit)
	if !ok {
		return without(c)
	}
	return put(s, depositKey(d.Name), d.Value)
}

// Deposited returns the value of a [command.Deposit], nil for none.
func Deposited(r Reader, name string) ([]byte, error) {
	return getOrZero[[]byte](r, depositKey(name))
}
