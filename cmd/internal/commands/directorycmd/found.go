package directorycmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/serving"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/server"
)

func directoryFoundCommand() *cli.Command {
	c := cli.New("directory found", "CARD…", "found a province from the cards of its directory servers",
		"motcua directory found --out genesis --province \"Khánh Hòa\" --prefix H32 dir-1.card dir-2.card dir-3.card")
	out := c.Flags.String("out", "genesis", "`file` to write; every server needs the same")
	name := c.Flags.String("province", "", "`name` of the province")
	prefix := c.Flags.String("prefix", "", "`code` of the province, with which its offices' codes begin")
	key := c.Flags.String("recovery-key", "",
		"`file` to write the recovery key to, for a safe (default: the name of --out and .recovery)")
	shares := c.Flags.String("ceremony", "",
		"new `folder` for the shares of the key for backups (default: the name of --out and .shares)")
	split := addSplitFlags(c)
	c.Run = func(_ context.Context, std cli.Stdio, args []string) error {
		if *name == "" || *prefix == "" || len(args) == 0 {
			return cli.Usagef("directory found: give --province, --prefix and the cards")
		}
		if err := split.check(); err != nil {
			return err
		}

		*key = cmp.Or(*key, *out+".recovery")
		f := founding{genesis: *out, recoveryKey: *key, shares: cmp.Or(*shares, *out+".shares"), split: split}
		fingerprint, err := f.found(*name, directory.OfficeCode(*prefix), args)
		if err != nil {
			return err
		}
		split.report(std.Out, f.shares)
		fmt.Fprintf(std.Out, foundWords, *out, *key, fingerprint)
		return nil
	}
	return c
}

const foundWords = `wrote %s: bring it to every server; it holds a secret of the province
wrote %s: the recovery key. Whoever has it can open the directory's backups and replace all its servers;
without it, no backup opens, and a directory that lost a majority of its servers for good cannot be recovered unless
every node is enrolled anew. Put it on two USB drives or print it, lock them in two safes, try to read one back, and
delete it here. Never keep it on a server.
The fingerprint of the province, by which anybody checks evidence. Publish it, on paper too:
%s
`

// founding names the files that a founding writes.
type founding struct {
	genesis, recoveryKey, shares string
	split                        *split
}

// found writes all of them or none, and returns the province's fingerprint.
func (f founding) found(
	name string, prefix directory.OfficeCode, cards []string,
) (none directory.Fingerprint, _ error) {
	var members []directory.Member
	for _, path := range cards {
		m, err := readCard(path)
		if err != nil {
			return none, err
		}
		members = append(members, m)
	}
	g, err := server.Found(directory.Text{VI: name}, prefix, members, time.Now())
	if err != nil {
		return none, err
	}
	key, secret, err := server.NewRecoveryKey()
	if err != nil {
		return none, err
	}
	g.Recovery = key.Public().Bytes()

	if serving.Exists(f.genesis) || serving.Exists(f.shares) {
		return none, fmt.Errorf(
			"directory found: %s or %s exists; a genesis is made once, choose another --out if you mean it",
			f.genesis, f.shares)
	}
	if err := cli.WriteNew(f.recoveryKey, secret); err != nil {
		return none, fmt.Errorf(
			"directory found: %w; a recovery key is made once, choose another --recovery-key if you mean it", err)
	}
	if err := f.writeGenesis(&g, key); err != nil {
		return none, errors.Join(fmt.Errorf("directory found: %w", err), os.Remove(f.recoveryKey), os.RemoveAll(f.shares))
	}
	return g.Charter().Fingerprint(), nil
}

// writeGenesis makes the first key for backups, which the genesis brings to every server.
func (f founding) writeGenesis(g *directory.Genesis, signer *signed.Key) (err error) {
	if g.BackupKey, err = f.split.makeKey(f.shares, 1, signer); err != nil {
		return err
	}
	b, err := g.Bytes()
	if err != nil {
		return err
	}
	return cli.WriteNew(f.genesis, b)
}
