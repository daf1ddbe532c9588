package democmd

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchTransferCommand() *cli.Command {
	c := cli.New("bench transfer", "",
		"measure transfers over long and lossy connections, simulated between sockets of this machine",
		"motcua bench transfer --short\nmotcua bench transfer --line 600ms-2%-4M --line dark --json")
	asJSON := c.Flags.Bool("json", false, goalsHelp)
	short := c.Flags.Bool("short", false, quickHelp)
	var lines []string
	c.Flags.Func("line",
		"measure this `connection` only, given once or more, of "+strings.Join(bench.TransferLines(), ", ")+
			" (default: all but the last, which takes an hour)",
		func(s string) error {
			if !slices.Contains(bench.TransferLines(), s) {
				return errors.New("there is no such connection")
			}
			lines = append(lines, s)
			return nil
		})
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		progress := bench.Progress(std.Err)
		var one sync.Mutex
		config := bench.TransferConfig{Lines: lines, Short: *short, Progress: func(s string) {
			one.Lock()
			defer one.Unlock()
			progress(s)
		}}
		return measured(std, *asJSON, func(emit emitter) error { return bench.Transfer(ctx, config, emit) })
	}
	return c
}
