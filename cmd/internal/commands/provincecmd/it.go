package provincecmd

import (
	"context"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
)

// DirectoryTool returns the client of the folder that a command's --data names.
func DirectoryTool(name, dir string) (*adminsocket.Client, error) {
	if err := cli.RequireData(name, dir); err != nil {
		return nil, err
	}
	return adminsocket.NewClient(dir)
}

const DirectoryFolder = "`folder` of a running directory server, or your own (motcua engineer)"

// Server reaches the running server that a command's flags name. Call it once the flags are parsed.
// Get and Post are for a command that sends one request; any other keeps the client.
type Server func(context.Context) (*adminsocket.Client, error)

// NodeFlags adds the flags that name a node to a command, and returns that node.
type NodeFlags func(*cli.Command) Server

// ServerFlag adds --data, and returns the server that runs in that folder.
func ServerFlag(c *cli.Command, usage string) Server {
	dir := c.Flags.String("data", "", usage)
	return func(context.Context) (*adminsocket.Client, error) { return DirectoryTool(c.Name, *dir) }
}

// DirectoryFlag is [ServerFlag] for a command of the directory.
func DirectoryFlag(c *cli.Command) Server { return ServerFlag(c, DirectoryFolder) }

// Get reaches the server, and calls [adminsocket.Client.Get].
func (reach Server) Get(ctx context.Context, path string, out any) error {
	tool, err := reach(ctx)
	if err != nil {
		return err
	}
	return tool.Get(ctx, path, out)
}

// Post reaches the server, and calls [adminsocket.Client.Post].
func (reach Server) Post(ctx context.Context, path string, in, out any) error {
	tool, err := reach(ctx)
	if err != nil {
		return err
	}
	return tool.Post(ctx, path, in, out)
}
