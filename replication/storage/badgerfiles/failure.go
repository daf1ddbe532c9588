package badgerfiles

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/dgraph-io/badger/v4"

	"motcua/replication/storage/disk"
)

// When a sync fails, the system has dropped what did not come to the disk, and says no more of it: the next sync
// succeeds. Later commits would stand behind a gap, where nothing is found again. So the first failure ends the use of
// the store. At the next start the logs are written anew from what the system still has in memory.

// ErrFailed is returned for every update after a write to the disk has failed. The process must end, and start again.
var ErrFailed = errors.New("the disk has failed: the program must start again")

// unsyncedFile is there while logs may have to be written anew.
const unsyncedFile = "unsynced"

// Failure is the first failed write.
type Failure struct {
	dir  string
	done chan struct{}

	mu  sync.Mutex
	why error
}

// NewFailure watches the database of a folder.
// With an empty dir it belongs to no database, and serves [Failure.Watch] alone.
func NewFailure(dir string) *Failure { return &Failure{dir: dir, done: make(chan struct{})} }

// Set notes a failed write. Only the first counts. Who
// learns of it by Err finds the note on the disk, and Done closed.
func (f *Failure) Set(why error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.why != nil {
		return
	}
	f.why = fmt.Errorf("%w: %w", ErrFailed, why)
	// The file needs no sync: it matters only as long as the system's cache lasts. Where this fails too, the logs
	// stay as they are.
	if f.dir != "" {
		_ = os.WriteFile(filepath.Join(f.dir, unsyncedFile), nil, 0o600)
	}
	close(f.done)
}

// Err wraps ErrFailed once a write has failed, and is nil before.
func (f *Failure) Err() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.why
}

// Watch makes the first failed sync anywhere in a folder the failure, until stop is called. From then on every sync
// there fails, so that nothing more is acknowledged.
func (f *Failure) Watch(dir string) (stop func()) {
	return disk.Watch(dir, func(_ string, err error) error {
		if err != nil {
			f.Set(err)
		}
		return f.Err()
	})
}

// Done is closed when a write has failed.
func (f *Failure) Done() <-chan struct{} { return f.done }

// Logger is the logger to open Badger with. It notes the failed writes that Badger only logs.
func (f *Failure) Logger(log *slog.Logger) badger.Logger { return &logger{log: log, failed: f.Set} }

// logger passes on Badger's warnings and errors, and drops its chatter. A failed sync of the value log, of a table or
// of the manifest Badger only logs, and goes on.
type logger struct {
	log    *slog.Logger
	failed func(error)
}

// Errorf is called for whatever fails. Of that, only a value that cannot be read is no failed write.
func (l *logger) Errorf(f string, a ...any) {
	message := strings.TrimSpace(fmt.Sprintf(f, a...))
	if strings.HasPrefix(f, "Unable to read") || strings.HasPrefix(f, "Key:") {
		l.log.Debug("database", "message", message) // whoever reads it is told
		return
	}
	l.log.Error("database", "message", message)
	if !strings.HasPrefix(f, "Received err") { // it did not open, and says so itself
		l.fail(message)
	}
}

// Warningf is also called when tables could not be merged, which may have left a gap in the manifest.
func (l *logger) Warningf(f string, a ...any) {
	message := strings.TrimSpace(fmt.Sprintf(f, a...))
	l.log.Warn("database", "message", message)
	for _, v := range a {
		if _, ok := v.(error); ok {
			l.fail(message)
		}
	}
}

func (l *logger) fail(message string) {
	if l.failed != nil {
		l.failed(errors.New(message))
	}
}

func (l *logger) Infof(string, ...any)  {}
func (l *logger) Debugf(string, ...any) {}

// renew writes the logs anew after a failed sync: the system still has in memory what is not on the disk.
func (m *mender) renew(names []string) error {
	marker := filepath.Join(m.dir, unsyncedFile)
	if _, err := os.Stat(marker); errors.Is(err, os.ErrNotExist) {
		return nil
	}
	for _, name := range names {
		b, err := readAll(filepath.Join(m.db, name))
		if err == nil {
			err = disk.WriteFile(filepath.Join(m.db, name), b)
		}
		if err != nil {
			return err
		}
	}
	m.log.Warn("logs were written anew after a failed sync", "path", m.db)
	return os.Remove(marker)
}
