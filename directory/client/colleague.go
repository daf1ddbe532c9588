package client

import (
	"context"

	"motcua/directory"
	"motcua/directory/command"
)

// AddColleague makes an account of this office's staff, by its admin. A login that is taken is a Conflict.
func (c *Client) AddColleague(ctx context.Context, by By, a directory.Account) ([]directory.Account, error) {
	return c.changeAccount(ctx, &command.AddColleague{Account: a, By: by.asks()})
}
