package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/edition"
	"motcua/directory/server/cluster"
	"motcua/directory/server/tables"
	"motcua/replication/job"
)

// wayBackLife is how long the backup from before an upgrade is kept. It holds accounts that may be erased since.
const wayBackLife = 30 * 24 * time.Hour

// ErrNoWayBack is returned for a server that has kept no backup from before its upgrade.
var ErrNoWayBack = errors.New("it has no snapshot: a lone server keeps one for 30 days after an upgrade")

func (s *Server) wayBackJob() job.Job {
	expire := func(context.Context) error {
		path := filepath.Join(s.cfg.Dir, cluster.WayBackFile)
		info, err := os.Stat(path)
		if errors.Is(err, fs.ErrNotExist) {
			return job.ErrDone
		}
		if err != nil || s.cfg.Now().Sub(info.ModTime()) < wayBackLife {
			return err
		}
		return os.Remove(path)
	}
	return job.Job{Name: "tables/way-back", Do: expire, Every: 24 * time.Hour}
}

// LaterWork is what a directory has decided since its upgrade. The offices report their dossiers again by themselves.
type LaterWork struct {
	Since        time.Time
	Accounts     int      // that were made or changed
	Disabled     []string // the logins of those among them that were disabled or closed
	Mandates     int
	Publications int
	Nodes        int   // that were enrolled or revoked
	Unknown      error // why the present tables do not tell
}

// IsEmpty tells whether going back sets nothing aside that a person has done.
func (w LaterWork) IsEmpty() bool {
	return w.Accounts+w.Mandates+w.Publications+w.Nodes == 0 && w.Unknown == nil
}

// counter returns the number in which a row counts, nil for none.
func (w *LaterWork) counter(key string) *int {
	table, _, _ := strings.Cut(key, "/")
	return map[string]*int{
		"account": &w.Accounts, "mandate": &w.Mandates, "publication": &w.Publications, "node": &w.Nodes,
	}[table]
}

// WorkSinceUpgrade compares the tables of a stopped server with its backup from before the upgrade.
func WorkSinceUpgrade(q Recovery) (work LaterWork, err error) {
	before := map[string]digest.Digest{}
	err = q.withWayBack(func(b *cluster.Backup) error {
		work.Since = time.UnixMilli(b.Head.Created)
		return b.Scan(func(key string, value []byte) {
			if work.counter(key) != nil {
				before[key] = digest.Of(value)
			}
		})
	})
	if err != nil {
		return work, err
	}

	servers := 0
	_, work.Unknown = q.folder().Rows(func(key string, value []byte) error {
		if strings.HasPrefix(key, "member/") {
			servers++
		}
		count := work.counter(key)
		if count == nil || before[key] == digest.Of(value) {
			return nil
		}

		*count++
		var a directory.Account
		if count == &work.Accounts && cbor.UnmarshalKept(value, &a) == nil && a.Disabled {
			work.Disabled = append(work.Disabled, cmp.Or(a.Login, string(a.ID)))
		}
		return nil
	})
	switch {
	case errors.Is(work.Unknown, tables.ErrBusy):
		return work, work.Unknown
	case servers > 1:
		return work, fmt.Errorf("it has %d servers now, and the snapshot is of one: restore a backup", servers)
	}
	return work, nil
}

// GoBack gives a stopped lone server its tables from before the upgrade, and moves the present ones into a folder.
// To the offices that is a recovery, so they follow although they have seen later editions. After a crash, repeat it.
func GoBack(q Recovery, aside string) error {
	s, self, err := q.identify()
	if err != nil {
		return err
	}
	q.Identity = s.identity

	var signed edition.SignedSuccession
	err = q.withWayBack(func(b *cluster.Backup) error {
		if err := q.folder().SetAside(aside); err != nil {
			return fmt.Errorf("set the tables aside: %w", err)
		}
		return cluster.Restore(q.folder(), self.Name, b, q.drawUp(self, &signed))
	})
	if err != nil {
		return err
	}
	if err := s.keepChain(self, signed); err != nil {
		return err
	}
	return os.Rename(filepath.Join(q.Dir, cluster.WayBackFile), filepath.Join(aside, cluster.WayBackFile))
}

// IsUpgraded tells whether a stopped server has begun its upgrade to this release.
func IsUpgraded(q Recovery) (bool, error) {
	if _, err := os.Stat(filepath.Join(q.Dir, cluster.WayBackFile)); err == nil {
		return true, nil
	}

	level, err := q.folder().Level()
	return level >= command.Level, err
}

func (q Recovery) withWayBack(use func(*cluster.Backup) error) error {
	f, err := os.Open(filepath.Join(q.Dir, cluster.WayBackFile))
	if errors.Is(err, fs.ErrNotExist) {
		return ErrNoWayBack
	}
	if err != nil {
		return err
	}
	defer f.Close()

	b, err := cluster.ReadBackup(f, q.Key)
	if err != nil {
		return err
	}
	return use(b)
}
