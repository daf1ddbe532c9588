package nodecmd

import (
	"context"
	"fmt"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/node/base/i18n"
	"motcua/node/payment/bankfeed"
	"motcua/node/payment/reconcile"
)

// BankCommand is motcua node bank.
func BankCommand(addNode provincecmd.NodeFlags) *cli.Command {
	c := cli.New("node bank", "", "match the bank's payment notices to fees; without flags, show whether it answers",
		"motcua node bank --data /var/lib/motcua/node --provider sepay --secret bank\n"+
			"motcua node bank --data /var/lib/motcua/node --url https://bank.example.vn/transactions --secret bank")
	reach, s := addNode(c), new(bankfeed.Settings)
	c.Flags.StringVar(&s.Provider, "provider", "", "`name` of the service: sepay or casso (default: a gateway at --url)")
	c.Flags.StringVar(&s.URL, "url", "", "`address` of the bank's gateway, or none; a provider has its own")
	c.Flags.StringVar(&s.Secret, "secret", "", "`file` with the secret"+credentialHint)
	c.Flags.BoolVar(&s.Alone, "alone", false, "ask the provider more often: no other office has this node's IP address")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		in, err := bankOrder(s)
		if err != nil {
			return err
		}
		var contact reconcile.Contact
		if err := reach.Post(ctx, "/bank", in, &contact); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, contact)
		}
		fmt.Fprintln(std.Out, contact.Words(i18n.EN))
		return nil
	}
	return c
}

// bankOrder is nil where the flags change nothing.
func bankOrder(s *bankfeed.Settings) (*bankfeed.Settings, error) {
	switch s.Provider = strings.ToLower(strings.TrimSpace(s.Provider)); {
	case s.URL == "none" || s.Provider == "none":
		return &bankfeed.Settings{}, nil
	case *s == bankfeed.Settings{}:
		return nil, nil
	case s.Provider == "" && s.Alone:
		return nil, cli.Usagef("node bank: --alone goes with --provider")
	case s.Provider != "" && s.Secret == "":
		return nil, cli.Usagef("node bank: give --provider and --secret together")
	case s.Provider == "" && (s.URL == "" || s.Secret == ""):
		return nil, cli.Usagef("node bank: give --url and --secret together")
	}
	return s, nil
}
