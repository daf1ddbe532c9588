package client

import (
	"context"

	"motcua/directory"
	"motcua/directory/command"
)

// AddColleague makes an account of this office's staff, by its admin. A login that is taken is a Conflict.
func (c *Client) AddColleague(ctx context.Context, by By, a directory.Account) ([]directory.Account, error) {
	return c.Change(ctx, by, &command.AddColleague{Account: a})
}

// OpAppointments lists the proposals of signatories.
const OpAppointments Op = 101 // nothing → []command.Appointment of the caller's office

// Appointments returns this office's proposals of signatories.
func (c *Client) Appointments(ctx context.Context) (all []command.Appointment, err error) {
	err = c.ask(ctx, "appointments", OpAppointments, struct{}{}, &all)
	return all, err
}
