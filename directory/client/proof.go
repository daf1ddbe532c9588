package client

import (
	"context"

	"motcua/directory"
	"motcua/directory/command"
)

// allParams returns the parameters of the verifiers that a name may mean, at least one.
func allParams(ctx context.Context, c *Client, name string) (all []string, err error) {
	if directory.Alias(name) != "" {
		err = c.ask(ctx, "sign in", OpAllParams, name, &all)
		if len(all) > 0 || err != nil {
			return all[:min(len(all), directory.MaxNamed)], err
		}
	}
	all = make([]string, 1)
	return all, c.ask(ctx, "sign in", OpParams, name, &all[0])
}

// Find returns the citizens and businesses with a login, identity number, telephone number or e-mail address.
func (c *Client) Find(ctx context.Context, name string) (out []directory.Account, err error) {
	err = c.ask(ctx, "find account", OpFind, name, &out)
	return out, err
}

// Recover sets a password on this office's word. It is Denied unless what was shown is confirmed or proved.
func (c *Client) Recover(ctx context.Context, cmd command.Recover) (out directory.Account, err error) {
	err = c.ask(ctx, "recover account", OpRecover, cmd, &out)
	return out, err
}
