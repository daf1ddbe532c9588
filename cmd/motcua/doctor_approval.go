package main

import (
	"context"
	"time"

	"motcua/cmd/admin"
	"motcua/cmd/internal/approval"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/host"
	node "motcua/node/server"
)

// printApproval prints the table of controls for a server whose status is a T. Only a silent server is an error.
func printApproval[T any](ctx context.Context, std cli.Stdio, dir, lang string, asJSON bool) error {
	tool, err := admin.NewClient(dir)
	if err != nil {
		return err
	}
	var status T
	if err := tool.Get(ctx, "/status", &status); err != nil {
		return err
	}

	var disk approval.Disk
	if !tool.Remote {
		disk = approval.DiskOf(dir)
	}
	if asJSON {
		return cli.PrintJSON(std.Out, approval.Of(officesToApprove(status), disk, time.Now(), "en"))
	}
	approval.Of(officesToApprove(status), disk, time.Now(), lang).Print(std.Out)
	return nil
}

func officesToApprove(status any) approval.Offices {
	offices := approval.Offices{}
	switch s := status.(type) {
	case node.Status:
		offices[s.Office] = &s
	case host.Status:
		for _, o := range s.Offices {
			if o.State != host.Moved {
				offices[string(o.Office)] = o.Node
			}
		}
	}
	return offices
}
