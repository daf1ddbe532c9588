package nodecmd

import (
	"bytes"
	"context"
	"fmt"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/serving"
	"motcua/node/base/probe"
)

func nodeConnectionsCommand() *cli.Command {
	c := cli.New("node connections", "", "try every outside system with harmless calls, and say what differs",
		"motcua node connections --data /var/lib/motcua/node --report connections.txt")
	node := NodeServer(c)
	file := c.Flags.String("report", "", "also write it to this new `file`; secrets and personal numbers are struck out")
	asJSON := c.Flags.Bool("json", false, "print and write JSON, for programs")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *file != "" && serving.Exists(*file) {
			return cli.Usagef("node connections: %s exists; name another file", *file)
		}
		var r probe.Report
		if err := node.Post(ctx, "/connections", nil, &r); err != nil {
			return err
		}
		text := bytes.NewBufferString(r.String())
		if *asJSON {
			text.Reset()
			cli.PrintJSON(text, r)
		}
		std.Out.Write(text.Bytes())
		if *file != "" {
			if err := cli.WriteNew(*file, text.Bytes()); err != nil {
				return fmt.Errorf("write the report: %w", err)
			}
		}
		if names := r.Differing(); len(names) > 0 {
			return fmt.Errorf("these differ: %s; see above for what to do", strings.Join(names, ", "))
		}
		if names := r.Silent(); len(names) > 0 {
			return cli.Warningf("nothing differs, but these did not answer: %s", strings.Join(names, ", "))
		}
		return nil
	}
	return c
}
