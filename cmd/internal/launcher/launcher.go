// Package launcher makes the launcher of a node's data folder, whose trials are processes of their own.
package launcher

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os/exec"
	"strings"
	"time"

	"motcua/cmd/internal/version"
	"motcua/directory"
	"motcua/node/server"
	"motcua/node/server/update"
)

// TrialTime bounds a trial, with the migration of the data that it may need.
const TrialTime = 30 * time.Minute

// Of returns the launcher of a data folder, for this program at its path.
func Of(dir, self string, log *slog.Logger) update.Launcher {
	return update.Launcher{
		Folder: update.Folder(dir), Installed: self, Version: version.Running().Version(),
		Migrates: server.Migrates(dir), Trial: runTrial, Now: time.Now, Log: log,
		CarryNumbers: func(snapshot string) error {
			return server.CarryNumbers(dir, snapshot, directory.DateOf(time.Now()), log)
		},
	}
}

func runTrial(ctx context.Context, program, dir string) (r update.Report, err error) {
	ctx, cancel := context.WithTimeout(ctx, TrialTime)
	defer cancel()
	out, err := exec.CommandContext(ctx, program, "node", "update", "trial", "--data", dir).Output()
	if ended, ok := errors.AsType[*exec.ExitError](err); ok {
		said, _, _ := strings.Cut(string(ended.Stderr), "\n")
		err = fmt.Errorf("%w: %.300s", cmp.Or(ctx.Err(), err), strings.TrimPrefix(said, "motcua: "))
	}
	if err == nil {
		err = json.Unmarshal(out, &r)
	}
	if err != nil {
		return r, fmt.Errorf("its trial failed: %w", err)
	}
	return r, nil
}
