package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"motcua/cmd/admin"
	"motcua/cmd/internal/cli"
	"motcua/crypto/job"
	"motcua/directory"
)

// dailyBackups is how many of them are kept.
const dailyBackups = 14

// dailyBackup returns the job that writes a backup of the server of a data folder each day.
func dailyBackup(data, folder string) job.Job {
	do := func(ctx context.Context) error { return backUpDay(ctx, data, folder, directory.DateOf(time.Now())) }
	return job.Job{Name: "backup/daily", Do: do, Delay: 5 * time.Minute, Every: time.Hour}
}

// backUpDay writes the backup of a day unless it is there. Only then does it remove the oldest.
func backUpDay(ctx context.Context, data, folder string, on directory.Date) error {
	path := filepath.Join(folder, "daily-"+string(on)+".backup")
	if _, err := os.Stat(path); err == nil {
		return nil
	}
	tool, err := admin.NewClient(data)
	if err != nil {
		return err
	}
	if _, _, err := backUp(ctx, cli.Stdio{Out: io.Discard, Err: io.Discard}, tool, path); err != nil {
		return err
	}
	all, err := os.ReadDir(folder)
	daily := regexp.MustCompile(`^daily-\d{4}-\d\d-\d\d\.backup$`)
	all = slices.DeleteFunc(all, func(e os.DirEntry) bool { return !daily.MatchString(e.Name()) })
	for _, e := range all[:max(0, len(all)-dailyBackups)] {
		err = errors.Join(err, os.Remove(filepath.Join(folder, e.Name())))
	}
	return err
}
