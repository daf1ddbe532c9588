package doctorcmd

import (
	"context"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/doctor/approval"
	"motcua/cmd/internal/doctor/findings"
	"motcua/cmd/internal/host"
	node "motcua/node/server"
)

// printApproval prints the table of controls of a host or a node. No state of a control is an error.
func printApproval(ctx context.Context, std cli.Stdio, s findings.Server, lang string, asJSON bool) error {
	switch s.Kind {
	case findings.Host:
		return printControls[host.Status](ctx, std, s.Dir, lang, asJSON)
	case findings.Node:
		return printControls[node.Status](ctx, std, s.Dir, lang, asJSON)
	}
	return cli.Usagef("give --approval on a machine that runs offices")
}

func printControls[T any](ctx context.Context, std cli.Stdio, dir, lang string, asJSON bool) error {
	tool, err := adminsocket.NewClient(dir)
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
