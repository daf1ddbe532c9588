package nodecmd

import (
	"context"
	"fmt"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/server"
)

func nodeProgramKeyCommand() *cli.Command {
	c := cli.New("node program-key", "", "create an API key and print it; the desk lists and revokes keys",
		`motcua node program-key --data /var/lib/motcua/node --name "Sổ hộ tịch" --purpose "ghi sổ hộ tịch" `+
			`--fields civil_status --roles specialist --personal all`)
	node := NodeServer(c)
	name := c.Flags.String("name", "", "`name` of the program, which histories show")
	purpose := c.Flags.String("purpose", "", "`text` that applicants read in the access log")
	fields := c.Flags.String("fields", "", "`ids` of fields of work, with commas, or all")
	roles := c.Flags.String("roles", "", "`roles` with commas: desk, specialist (default: it only reads)")
	personal := c.Flags.String("personal", "none", "personal `data` that it sees: none, name or all")
	days := c.Flags.Int("days", 365, fmt.Sprint("`number` of days after which it ends, at most ", apikey.MaxDays))
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		terms := apikey.Terms{
			Name: *name, Purpose: *purpose, Fields: cli.List(*fields), Personal: apikey.Personal(*personal),
			Until: directory.DateOf(time.Now()).AddDays(*days), // for a node that does not read the days
		}
		if *name == "" || *purpose == "" || len(terms.Fields) == 0 {
			return cli.Usagef("%s: give --name, --purpose and --fields; see motcua %[1]s --help", c.Name)
		}
		if *fields == "all" {
			terms.Fields = nil
		}
		for _, r := range cli.List(*roles) {
			terms.Roles = append(terms.Roles, directory.Role(r))
		}
		var made server.ProgramKey
		if err := node.Post(ctx, fmt.Sprint("/program-key?days=", *days), terms, &made); err != nil {
			return err
		}
		fmt.Fprintln(std.Out, made.Secret)
		return nil
	}
	return c
}
