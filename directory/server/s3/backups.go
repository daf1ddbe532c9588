package s3

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/replication/backupserver"
)

// Backups are those of a province's directory in a store. Several servers may write them at once.
//
//	directory/GENESIS/EPOCH-INDEX-DAY.backup    as "motcua directory backup" writes it; the last name is the newest
//	directory/GENESIS/origin.json
type Backups struct {
	Store   backupserver.Bucket
	Genesis digest.Digest
}

// Backup names one of them by where the directory stood. A recovery raises the epoch, so no clock orders them.
type Backup struct {
	Epoch, Index uint64
	Day          directory.Date
}

// Origin is what a restore must know before it opens a backup. All of it is public in the province.
type Origin struct {
	Store   string    `json:"store"`   // its address, as the directory has it
	Servers []string  `json:"servers"` // the host:port of each
	Made    time.Time `json:"made"`    // of the newest backup
}

const (
	originKey = "origin.json"
	maxOrigin = 16 << 10 // bytes
	daysKept  = 14
	// originAttempts is enough for five servers that replace the origin one after the other.
	originAttempts = 10
)

func (b Backups) prefix() string { return "directory/" + b.Genesis.Short() + "/" }

// Key is the name of a backup in the store.
func (b Backups) Key(v Backup) string {
	return fmt.Sprintf("%s%012d-%012d-%s.backup", b.prefix(), v.Epoch, v.Index, v.Day)
}

// List returns the backups, newest first.
func (b Backups) List(ctx context.Context) (all []Backup, _ error) {
	err := b.Store.List(ctx, b.prefix(), "", func(key string, _ int64) bool {
		var v Backup
		if _, err := fmt.Sscanf(path.Base(key), "%d-%d-%10s", &v.Epoch, &v.Index, &v.Day); err == nil && b.Key(v) == key {
			all = append(all, v)
		}
		return true
	})
	slices.Reverse(all)
	return all, err
}

// Add stores a backup, unless one of that name is there. It stores the origin, unless there is a newer backup.
// Then it deletes all but the newest two, and the last one of each of 14 days.
func (b Backups) Add(ctx context.Context, v Backup, from Origin, r io.Reader, size int64) error {
	err := writeOnce(ctx, b.Store, b.Key(v), func() error { return b.Store.Put(ctx, b.Key(v), r, size) })
	if err != nil {
		return err
	}

	// A crash here leaves the origin of the backup before, until the next one is added.
	for range originAttempts {
		if err = b.replaceOrigin(ctx, v, from); !errors.Is(err, errOvertaken) {
			break
		}
	}
	if err != nil {
		return fmt.Errorf("write %s: %w", originKey, err)
	}
	return b.prune(ctx)
}

// replaceOrigin does nothing if a backup is newer than v. It returns errOvertaken if another server writes meanwhile.
func (b Backups) replaceOrigin(ctx context.Context, v Backup, from Origin) error {
	if err := b.awaitOriginAtRest(ctx); err != nil {
		return err
	}

	all, err := b.List(ctx)
	if err != nil || len(all) > 0 && all[0].follows(v) {
		return err
	}

	text, err := json.Marshal(from)
	if err != nil {
		return err
	}
	return b.Store.Put(ctx, b.prefix()+originKey, bytes.NewReader(text), int64(len(text)))
}

func (v Backup) follows(other Backup) bool {
	return v.Epoch > other.Epoch || v.Epoch == other.Epoch && v.Index > other.Index
}

// awaitOriginAtRest returns nil once the store may take a write of the origin, and errOvertaken if that changes first.
func (b Backups) awaitOriginAtRest(ctx context.Context) error {
	if _, isFolder := b.Store.(Folder); isFolder { // a disk takes writes at any rate
		return nil
	}

	before, err := b.readOrigin(ctx)
	if err != nil {
		return unlessMissing(err)
	}
	pause(ctx)

	after, err := b.readOrigin(ctx)
	if err == nil && !bytes.Equal(before, after) {
		return errOvertaken
	}
	return err
}

func (b Backups) prune(ctx context.Context) error {
	all, err := b.List(ctx)
	if err != nil {
		return err
	}
	days := map[directory.Date]bool{}
	for i, old := range all {
		if i < 2 || !days[old.Day] && len(days) < daysKept {
			days[old.Day] = true
		} else if err := b.Store.Delete(ctx, b.Key(old)); err != nil {
			return err
		}
	}
	return nil
}

// Origin reads where the newest backup comes from.
func (b Backups) Origin(ctx context.Context) (o Origin, _ error) {
	text, err := b.readOrigin(ctx)
	if err != nil {
		return o, err
	}
	err = json.Unmarshal(text, &o)
	return o, err
}

func (b Backups) readOrigin(ctx context.Context) ([]byte, error) {
	r, err := b.Store.Get(ctx, b.prefix()+originKey, 0)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return io.ReadAll(io.LimitReader(r, maxOrigin))
}
