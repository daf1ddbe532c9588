package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/node/openid"
	"motcua/node/server"
)

func nodeIdentityCommand() *cli.Command {
	c := cli.New("node identity", "",
		"let people sign in by the national identity (OpenID Connect); without flags, show and try the settings",
		"motcua node identity --data /var/lib/motcua/node --issuer https://sso.example.vn "+
			"--client motcua --secret vneid")
	node := addNodeFlags(c)
	var s openid.Service
	c.Flags.StringVar(&s.Issuer, "issuer", "", "`URL` of the service, or none")
	c.Flags.StringVar(&s.Client, "client", "", "`id` under which it knows this office")
	c.Flags.StringVar(&s.Secret, "secret", "",
		"`file` with the secret; a name without a folder is a credential of systemd")
	c.Flags.StringVar(&s.Claim, "claim", "", "`claim` with the identity number (default "+openid.NumberClaim+")")
	levels := c.Flags.String("levels", "", "`list` of the values of acr that prove an identity (default: any)")
	scopes := c.Flags.String("scopes", "", "`list` of scopes to ask for beside openid and profile")
	asJSON := c.Flags.Bool("json", false, "print JSON, for programs")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		list := func(s string) []string { return strings.Fields(strings.ReplaceAll(s, ",", " ")) }
		var in server.IdentityChange
		switch s.Levels, s.Scopes = list(*levels), list(*scopes); {
		case s.Issuer == "none":
			in.Service = new(openid.Service)
		case s.Issuer != "":
			in.Service = &s
		case s.Client+s.Secret+s.Claim+*levels+*scopes != "":
			return cli.Usagef("node identity: give all settings at once, --issuer among them")
		}
		tool, err := node.client(ctx, c.Name)
		if err != nil {
			return err
		}
		var now server.IdentityStatus
		if err := tool.Post(ctx, "/identity", in, &now); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, now)
		}
		printIdentity(std.Out, now)
		return nil
	}
	return c
}

func printIdentity(w io.Writer, s server.IdentityStatus) {
	fmt.Fprintf(w, "National identity: %s\nIt must know this redirect URI: %s\n",
		cmp.Or(s.Service.Issuer, "not set up"), s.Callback)
	if s.Service.Issuer != "" && len(s.Service.Levels) == 0 {
		fmt.Fprintln(w, "Every sign-in there proves an identity here. If it has weaker levels too, set --levels.")
	}
	if s.Problem != "" {
		fmt.Fprintf(w, "WARNING: nobody can sign in by it: %s\n", s.Problem)
	}
}
