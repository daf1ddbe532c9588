package nodecmd

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
	"motcua/node/account/oidc"
	"motcua/node/office/config"
	"motcua/node/server"
)

func nodeIdentityCommand() *cli.Command {
	c := cli.New("node identity", "",
		"let people sign in by the national identity (OpenID Connect); without flags, show and try the settings",
		"motcua node identity --data /var/lib/motcua/node --issuer https://sso.example.vn "+
			"--client motcua --secret vneid --levels LIST\n"+
			"motcua node identity --data /var/lib/motcua/node --preset national --client ID --secret vneid --levels LIST")
	node := NodeServer(c)
	service := AddIdentityFlags(c)
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		s, err := service()
		if err != nil {
			return err
		}
		var now server.IdentityStatus
		if err := node.Post(ctx, "/identity", server.IdentityChange{Service: s}, &now); err != nil {
			return err
		}
		return cli.Show(std, *asJSON, now, printIdentity)
	}
	return c
}

func printIdentity(w io.Writer, s server.IdentityStatus) {
	fmt.Fprintf(w, "National identity: %s\nIt must know this redirect URI: %s\n",
		cmp.Or(s.Service.Issuer, "not set up"), s.Callback)
	if s.Service.Issuer != "" && len(s.Service.Levels) == 0 {
		fmt.Fprintln(w, "Every sign-in there proves an identity here. If it has weaker levels too, set --levels.")
	}
	if s.Unnamed {
		fmt.Fprintln(w, "Its sign-ins hold at this office only, until the province names it: motcua settings set --identity")
	}
	if s.Problem != "" {
		fmt.Fprintf(w, "WARNING: nobody can sign in by it: %s\n", s.Problem)
	}
}

// IdentityAnnexes returns what settings set --identity publishes for a file, nil if none is given.
func IdentityAnnexes(file string) ([]directory.Annex, error) {
	switch file {
	case "":
		return nil, nil
	case config.None:
		return []directory.Annex{oidc.Annex()}, nil
	}

	b, err := provincecmd.FileStart(file, directory.MaxAnnex)
	if err != nil {
		return nil, err
	}
	var s server.IdentityStatus
	if json.Unmarshal(b, &s) != nil || s.Service.Issuer == "" {
		return nil, cli.Usagef("settings set: %s names no service; write it with motcua node identity --json", file)
	}
	return []directory.Annex{oidc.Annex(s.Service)}, nil
}
