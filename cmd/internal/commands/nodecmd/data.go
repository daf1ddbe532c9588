package nodecmd

import (
	"context"
	"fmt"

	"motcua/cmd/internal/cli"
	"motcua/node/backup/scrub"
	"motcua/node/store/damage"
)

func nodeCheckCommand() *cli.Command {
	c := cli.New("node check", "", "check the integrity of all stored data now; the node does so once a week",
		"motcua node check --data /var/lib/motcua/node")
	node := NodeServer(c)
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if err := node.Post(ctx, "/check", struct{}{}, nil); err != nil {
			return err
		}
		fmt.Fprintln(std.Out, "The node is reading its data. See what it finds with: motcua node status")
		return nil
	}
	return c
}

func nodeSettleCommand() *cli.Command {
	c := cli.New("node settle", "", "end the alarm about damage that cannot be repaired; it stays on record",
		`motcua node settle --data /var/lib/motcua/node --kind paper --reason "The applicant has brought it again."`)
	node := NodeServer(c)
	kind := c.Flags.String("kind", "", fmt.Sprint("`kind` of the damage, one of ", damage.Kinds()))
	code := c.Flags.String("code", "", "only the damage of the dossier with this `code` (default: all of the kind)")
	reason := c.Flags.String("reason", "", "`text` that says what the office has done about it")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		d := scrub.Decision{Code: *code, Reason: *reason}
		if *kind == "" || *reason == "" {
			return cli.Usagef("node settle: give --kind and --reason; see motcua node settle --help")
		}
		if err := d.Kind.UnmarshalText([]byte(*kind)); err != nil {
			return cli.Usagef("node settle: --kind: %v", err)
		}
		var out struct{ Settled int }
		if err := node.Post(ctx, "/settle", d, &out); err != nil {
			return err
		}
		fmt.Fprintf(std.Out, "Settled: %d. The desk and motcua node status keep the record.\n", out.Settled)
		return nil
	}
	return c
}

// roomWords say what a disk that is filling up does not take.
var roomWords = map[scrub.Room]string{
	scrub.NoPapers: "nearly full: documents are refused",
	scrub.Full:     "full: people can only sign in and read",
}
