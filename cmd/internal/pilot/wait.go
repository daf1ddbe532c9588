package pilot

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
	"motcua/directory/server"
)

// patience is for how long a step waits for the servers.
const patience = 4 * time.Minute

// await repeats a check until it passes. After the limit it returns the check's last error.
func await(ctx context.Context, limit time.Duration, check func() error) error {
	end := time.Now().Add(limit)
	for {
		err := check()
		if err == nil || time.Now().After(end) {
			return err
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(250 * time.Millisecond):
		}
	}
}

// insist repeats a step for as long as a server asks for that, as one does on an overloaded machine.
// Only the words of its error cross the admin socket.
func insist(ctx context.Context, step func(context.Context) error) error {
	var last error
	gaveUp := await(ctx, patience, func() error {
		last = step(ctx)
		if last != nil && strings.Contains(last.Error(), ": try again") {
			return last
		}
		return nil
	})
	return cmp.Or(gaveUp, last)
}

// get asks the running server of a data folder.
func get(ctx context.Context, dir, path string, answer any) error {
	tool, err := adminsocket.NewClient(dir)
	if err != nil {
		return err
	}
	return tool.Get(ctx, path, answer)
}

// awaitDirectory waits until the server of a folder votes, and the directory takes changes.
func awaitDirectory(ctx context.Context, dir string) error {
	return await(ctx, patience, func() error {
		var s server.Status
		if err := get(ctx, dir, "/status", &s); err != nil {
			return err
		}
		votes := slices.ContainsFunc(s.Servers, func(v server.ServerStatus) bool {
			return v.Name == s.Name && v.State == directory.Voting.String() && v.Role != "non-voter"
		})
		if !votes || s.Leader == "" || s.Edition == 0 {
			return cli.Errorf("the directory is not ready: check that its servers run and reach %s", s.Addr)
		}
		return nil
	})
}

func waitCommand() *cli.Command {
	c := cli.New("directory wait", "", "wait up to four minutes until this server votes and the directory takes changes",
		"motcua directory wait")
	dir := c.DataFlag(provincecmd.DirectoryFolder)
	c.Run = func(ctx context.Context, _ cli.Stdio, _ []string) error {
		return awaitDirectory(ctx, *dir)
	}
	return c
}
