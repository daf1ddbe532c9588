package directorycmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/pilot"
	"motcua/cmd/internal/system"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/server"
	"motcua/replication/job"
)

// DailyBackups is how many of them are kept.
const DailyBackups = 14

// DailyBackup writes a backup of the server of a data folder each day, and tells how that goes.
type DailyBackup struct {
	Data, Folder string
	last         atomic.Pointer[health.Backup] // so that a folder that hangs does not hold up the status
}

func (d *DailyBackup) Status() health.Backup {
	if b := d.last.Load(); b != nil {
		return *b
	}
	return health.Backup{Folder: d.Folder}
}

func (d *DailyBackup) Job() job.Job {
	return job.Job{
		Name: "backup/daily", Delay: 5 * time.Minute, Every: time.Hour,
		Retry: job.Backoff{First: time.Minute, Max: 15 * time.Minute},
		Start: func(context.Context) error {
			if server.CheckStoreDisk(d.Data, d.Folder) != nil {
				return nil // the store reports it, and only until the disk is back
			}
			return d.note(tryFolder(d.Folder))
		},
		Do: func(ctx context.Context) error {
			return d.note(BackUpDay(ctx, d.Data, d.Folder, directory.DateOf(time.Now())))
		},
	}
}

// note keeps the result of an attempt, and the time of the newest backup.
func (d *DailyBackup) note(err error) error {
	if errors.Is(err, syscall.EROFS) {
		err = fmt.Errorf("%w; under systemd choose a folder below /srv/backup, or name it in ReadWritePaths", err)
	}
	b := d.Status()
	if b.Problem = ""; err != nil {
		b.Problem = err.Error()
	}
	if all, _ := dailyFiles(d.Folder); len(all) > 0 {
		if info, err := all[len(all)-1].Info(); err == nil {
			b.Newest = info.ModTime()
		}
	}
	d.last.Store(&b)
	return err
}

// tryFolder makes the folder, and checks that a file can be made in it.
func tryFolder(folder string) error {
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(folder, ".backup-*")
	if err != nil {
		return err
	}
	return errors.Join(f.Close(), os.Remove(f.Name()))
}

// dailyFiles lists the daily backups, oldest first.
func dailyFiles(folder string) ([]os.DirEntry, error) {
	all, err := os.ReadDir(folder)
	daily := regexp.MustCompile(`^daily-\d{4}-\d\d-\d\d\.backup$`)
	return slices.DeleteFunc(all, func(e os.DirEntry) bool { return !daily.MatchString(e.Name()) }), err
}

// BackUpDay writes the backup of a day unless it is there. Only then does it remove the oldest.
func BackUpDay(ctx context.Context, data, folder string, on directory.Date) error {
	if err := server.CheckStoreDisk(data, folder); err != nil { // an empty mount point is on the data's disk
		return err
	}

	path := filepath.Join(folder, "daily-"+string(on)+".backup")
	if _, err := os.Stat(path); err == nil {
		return nil
	}
	if err := tryFolder(folder); err != nil {
		return err
	}
	tool, err := adminsocket.NewClient(data)
	if err != nil {
		return err
	}
	if _, _, err := backUp(ctx, cli.Stdio{Out: io.Discard, Err: io.Discard}, tool, path); err != nil {
		return err
	}
	all, err := dailyFiles(folder)
	for _, e := range all[:max(0, len(all)-DailyBackups)] {
		err = errors.Join(err, os.Remove(filepath.Join(folder, e.Name())))
	}
	return err
}

// checkFirstBackups keeps the installed service from founding a province whose backups would be lost with the server.
// A pilot's setup has chosen a target, and a server that joins has others beside it.
func checkFirstBackups(data, backups string) error {
	genesis, _ := os.ReadFile(filepath.Join(data, "genesis"))
	_, err := directory.ReadGenesis(genesis)
	isFounding := err == nil && !serving.Exists(filepath.Join(data, server.GenesisFile))
	if !isFounding || !system.IsService() || pilot.Made(data) || backups != "" && !system.SameDisk(data, backups) {
		return nil
	}
	return directory.Final(errors.New("directory serve: the directory's backups need another disk than its data: " +
		"mount one at /srv/backup, and name a folder there as MOTCUA_BACKUPS in /etc/default/motcua-directory"))
}
