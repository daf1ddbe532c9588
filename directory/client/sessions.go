package client

import (
	"context"
	"errors"

	"motcua/directory"
	"motcua/directory/command"
)

// NoRoleOp is the Op of the Denied that answers the right password of staff who have no role at the office that asks.
// The code stays Denied, which every node understands.
const NoRoleOp = "sign in without a role"

// IsNoRole tells that answer from the one to a wrong password.
func IsNoRole(err error) bool {
	e, ok := errors.AsType[*directory.Error](err)
	return ok && e.Op == NoRoleOp
}

// AccountVersion returns the version of an account, NotFound if there is none. It says nothing about the person, so an
// office may ask it for every page.
func (c *Client) AccountVersion(ctx context.Context, id directory.AccountID) (version uint64, err error) {
	err = c.ask(ctx, "account version", OpVersion, id, &version)
	return version, err
}

// EndSessions ends all sessions of the asker's own account, at every office that hears of it.
func (c *Client) EndSessions(ctx context.Context, by By) ([]directory.Account, error) {
	return c.Change(ctx, by, &command.EndSessions{ID: by.Account})
}

// ErasedAfter names the last erased account that a node has heard of. An empty ID stands before all of its second.
type ErasedAfter struct {
	At int64               `cbor:"1,keyasint"` // Unix seconds
	ID directory.AccountID `cbor:"2,keyasint,omitempty"`
}

// Erased returns the tombstones of erased accounts, the oldest first, at most directory.MaxErased.
func (c *Client) Erased(ctx context.Context, after ErasedAfter) (out []directory.Account, err error) {
	err = c.ask(ctx, "erased accounts", OpErased, after, &out)
	return out, err
}

// RestrictAgain files what this office's copies of accounts forbade before a recovery. It returns the accounts that
// must be filed again on another day.
func (c *Client) RestrictAgain(
	ctx context.Context, all []command.Restriction,
) (waiting []directory.AccountID, err error) {
	err = c.ask(ctx, "restrict again", OpRestrictAgain, all, &waiting)
	return waiting, err
}
