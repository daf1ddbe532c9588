package nodecmd

import (
	"context"
	"fmt"
	"io"

	"motcua/cmd/internal/cli"
	"motcua/node/base/i18n"
	"motcua/node/records/privacy/inventory"
)

func nodeInventoryCommand() *cli.Command {
	c := cli.New("node inventory", "", "list the personal data that the office holds, and how long they are kept",
		"motcua node inventory --data /var/lib/motcua/node --lang vi")
	node := NodeServer(c)
	lang := c.Language("en")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		var v inventory.Inventory
		if err := node.Get(ctx, "/inventory?lang="+*lang, &v); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, v)
		}
		printInventory(std.Out, i18n.Lang(*lang), v)
		return nil
	}
	return c
}

func printInventory(w io.Writer, l i18n.Lang, v inventory.Inventory) {
	fmt.Fprintln(w, l.T("inventory.title"))
	fmt.Fprintln(w, v.Lead(l))
	for _, section := range v.Sections(l) {
		fmt.Fprintf(w, "\n%s\n", section.Title)
		for _, line := range section.Lines {
			fmt.Fprintf(w, "  %s: %s\n", line.Label, line.Value)
		}
	}
}
