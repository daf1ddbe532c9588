package client

import (
	"context"

	"motcua/directory"
	"motcua/directory/command"
)

// The operations of proofs. The first five are older operations whose accounts come with proofs and passkeys, which an
// older node could not read. A server that lacks them answers Newer, and then no other is asked: no account has a
// proof before all servers are upgraded.
const (
	opEnterWhole  Op = 160
	opChangeWhole Op = 161
	opResetWhole  Op = 162
	opPersonWhole Op = 163
	opJoinWhole   Op = 164

	OpAllParams Op = 165 // typed name → []string, the parameters of each verifier that it may mean
	OpFind      Op = 166 // typed name → []directory.Account of citizens and businesses, without verifiers
	OpRecover   Op = 167 // command.Recover → directory.Account
)

var olderOps = map[Op]Op{
	opEnterWhole: OpEnter, opChangeWhole: OpChangeAccount, opResetWhole: OpReset, opPersonWhole: OpPerson,
	opJoinWhole: OpJoin,
}

// Older returns the operation that does the same without proofs, or op itself.
func (op Op) Older() Op {
	if older, ok := olderOps[op]; ok {
		return older
	}
	return op
}

// WithProofs tells whether the asker reads proofs and passkeys.
func (op Op) WithProofs() bool { return op >= opEnterWhole && op <= OpRecover }

// askWhole asks for accounts with their proofs, or as before where the servers know none.
func askWhole(ctx context.Context, c *Client, name string, op Op, body, out any) error {
	err := c.ask(ctx, name, op, body, out)
	if directory.CodeOf(err) == directory.Newer {
		err = c.ask(ctx, name, op.Older(), body, out)
	}
	return err
}

// allParams returns the parameters of the verifiers that a name may mean, at least one.
func allParams(ctx context.Context, c *Client, name string) (all []string, err error) {
	if directory.Alias(name) != "" {
		err = c.ask(ctx, "sign in", OpAllParams, name, &all)
		if len(all) > 0 || err != nil && directory.CodeOf(err) != directory.Newer {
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
