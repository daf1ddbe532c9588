package server

import (
	"motcua/crypto/wire"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/state"
)

// personsChange is [caller.change] for mandates and pointers.
func (c caller) personsChange() (command.Command, error) {
	switch c.q.Op {
	case client.OpGiveMandate:
		cmd := new(command.GiveMandate)
		err := wire.Unmarshal(c.q.Body, &cmd.Mandate)
		cmd.Mandate.Given.Office = c.office
		return cmd, err
	case client.OpChangeMandate:
		cmd := new(command.ChangeMandate)
		err := wire.Unmarshal(c.q.Body, cmd)
		cmd.By.Office = c.office
		return cmd, err
	}
	cmd := &command.Point{Office: c.office}
	return cmd, wire.Unmarshal(c.q.Body, &cmd.Pointers)
}

// readPersons answers the questions about mandates and pointers.
func readPersons(t state.Reader, c caller) (any, error) {
	if c.q.Op == client.OpMandates {
		return find(c, "mandates", "", func(identity string) ([]directory.Mandate, bool, error) {
			all, err := state.Mandates(t, identity)
			return all, true, err
		})
	}
	return find(c, "follow pointers", "", func(probes []directory.Probe) (directory.Pointed, bool, error) {
		found, err := state.Follow(t, probes)
		return found, true, err
	})
}
