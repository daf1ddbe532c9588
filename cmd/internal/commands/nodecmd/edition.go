package nodecmd

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory/edition"
	"motcua/node/server"
	"motcua/replication/storage/disk"
)

func DirectoryEditionCommand() *cli.Command {
	c := cli.New("directory edition", "FILE",
		"write the newest edition to a file, for offices that are offline",
		"motcua directory edition --data /var/lib/motcua/directory /media/usb/edition")
	return writesEdition(c, provincecmd.DirectoryFlag(c))
}

func nodeEditionCommand() *cli.Command {
	c := cli.New("node edition", "FILE", "write the edition that a node has to a file, for another office",
		"motcua node edition --data /var/lib/motcua/node /media/usb/edition")
	return writesEdition(c, NodeServer(c))
}

// writesEdition makes c the command that writes the edition of a server to a file.
func writesEdition(c *cli.Command, reach provincecmd.Server) *cli.Command {
	c.NeedArg("name the file")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		tool, err := reach(ctx)
		if err != nil {
			return err
		}
		return writeEdition(ctx, std, tool, args[0])
	}
	return c
}

// writeEdition keeps the edition that a server hands out, whole or not at all.
func writeEdition(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, path string) error {
	body, _, err := tool.Stream(ctx, http.MethodGet, "/edition", "", nil)
	if err != nil {
		return err
	}
	defer body.Close()
	b, err := io.ReadAll(io.LimitReader(body, edition.MaxSigned+1))
	if err == nil {
		b, err = edition.Pack(b)
	}
	if err == nil {
		err = disk.WriteFile(filepath.Clean(path), b)
	}
	if err != nil {
		return fmt.Errorf("write edition: %w", err)
	}
	fmt.Fprintf(std.Out, "wrote %s, %d bytes\nAt the office: motcua node edition install --data FOLDER %s\n",
		path, len(b), path)
	return nil
}

func nodeEditionInstallCommand() *cli.Command {
	c := cli.New("node edition install", "FILE",
		"have a running node verify an edition from a file and take it into use",
		"motcua node edition install --data /var/lib/motcua/node /media/usb/edition")
	node := NodeServer(c)
	c.NeedArg("name the file")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		tool, err := node(ctx)
		if err != nil {
			return err
		}
		f, err := os.Open(args[0])
		if err != nil {
			return fmt.Errorf("install edition: %w; is the USB drive plugged in?", err)
		}
		defer f.Close()
		var out server.EditionReport
		if err := tool.Send(ctx, "/edition", f, &out); err != nil {
			return err
		}
		if !out.Newer {
			fmt.Fprintf(std.Out, "The node has edition %d already: nothing to do.\n", out.Edition)
			return nil
		}
		fmt.Fprintf(std.Out, "The node goes by edition %d now.\n", out.Edition)
		return nil
	}
	return c
}
