package nodecmd

import (
	"context"
	"fmt"
	"net"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/system"
	"motcua/node/server"
	"motcua/node/server/handler"
)

func read() *cli.Command {
	c := cli.New("node read", "", "show the desk of a folder that its office has left, for reading only",
		"motcua node read --data /var/lib/motcua/node")
	dir := c.DataFlag("`folder` of the stopped node")
	pages := c.Flags.String("http", "127.0.0.1:8081", "TCP `host:port` for the browser (plain HTTP)")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		l, err := net.Listen("tcp", *pages)
		if err != nil {
			return fmt.Errorf("%s: %w; choose another address with --http", c.Name, err)
		}
		defer l.Close()
		cfg := server.Config{Dir: *dir, HTTP: l, Pages: handler.WithoutReading()}
		if claim, err := system.OwnerOf(*dir); err == nil {
			defer claim.Restore() // the database makes files
		}
		return server.ReadLeft(ctx, cfg, func() {
			fmt.Fprintf(std.Out, "ready: sign in at http://%s/vi/desk. No action is stored. Ctrl-C ends it.\n", l.Addr())
		})
	}
	return c
}
