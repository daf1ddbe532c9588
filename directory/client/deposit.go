package client

import (
	"context"

	"motcua/directory"
)

// The operations of an office's deposits.
const (
	OpChangeDeposits Op = 233 // directory.DepositChange of the caller's office → nothing
	OpDeposits       Op = 234 // directory.DepositQuery → directory.DepositPage of the caller's office
)

// Deposits are those of this office: see [directory.Deposit].
type Deposits struct{ Client *Client }

// Change returns once the change is durable.
func (d Deposits) Change(ctx context.Context, c directory.DepositChange) error {
	return d.Client.ask(ctx, "change deposits", OpChangeDeposits, c, nil)
}

// List returns a page that reflects every change made before.
func (d Deposits) List(ctx context.Context, q directory.DepositQuery) (p directory.DepositPage, err error) {
	err = d.Client.With(Linearizable).ask(ctx, "deposits", OpDeposits, q, &p)
	return p, err
}
