package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/storage/disk"
)

// Kept is one backup of an office: a stream at a guardian.
type Kept struct {
	Guardian replication.Name `json:"guardian"`
	Until    time.Time        `json:"until"`
	Segments uint64           `json:"segments"`
	// BeganEmpty tells that its machine took the place of another without a restore.
	BeganEmpty bool `json:"began_empty,omitempty"`
	// Point is the stream and its last segment, as ID:NUMBER.
	Point string `json:"backup"`
}

func pointOf(h backupserver.Head) string { return fmt.Sprintf("%x:%d", h.Stream, h.Number) }

// numberIn returns the segment that a point names, or 0 if it is not of a head's stream.
func numberIn(point string, h backupserver.Head) (number uint64) {
	_, _ = fmt.Sscanf(point, fmt.Sprintf("%x:%%d", h.Stream), &number) // a failure leaves 0
	return number
}

// String gives the time to the second, so that a restore to that time finds this backup.
func (k Kept) String() string {
	words := fmt.Sprintf("at %s up to %s, %d segments", k.Guardian,
		k.Until.In(directory.Zone).Format("02/01/2006 15:04:05"), k.Segments)
	if k.BeganEmpty {
		words += ", of a machine that began empty"
	}
	return words
}

// ErrBeganEmpty is returned where a person must choose: each of two backups has work that the other lacks.
var ErrBeganEmpty = errors.New("the newest backup lacks the office's earlier work; choose with --at TIME, or --newest")

// emptyMark begins the ID of each stream of a machine that began empty. It is in the ID because that is signed, can be
// read without the officials, and passes guardians that refuse a record with another key.
const emptyMark = "empty"

const emptyFile = "began-empty"

// BeginEmpty notes in a [Config.Dir] that its machine takes the place of another without a restore.
func BeginEmpty(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(dir, emptyFile), nil)
}

func (s *Streamer) beganEmpty() bool {
	dir := s.cfg.Dir
	if s.next == nil { // it fills another guardian, from a folder below
		dir = filepath.Dir(dir)
	}
	_, err := os.Stat(filepath.Join(dir, emptyFile))
	return err == nil
}

func marked(id backupserver.StreamID) bool { return bytes.HasPrefix(id[:], []byte(emptyMark)) }

// List returns the office's backups, newest first, and the guardians that could not be asked.
func (s Source) List(ctx context.Context) (all []Kept, silent []replication.Name) {
	answers := s.askAll(ctx)
	for _, a := range answers[:len(s.Guardians)] {
		if a.err != nil {
			silent = append(silent, a.guardian)
		}
	}
	return keptIn(answers), silent
}

func keptIn(answers []answer) (all []Kept) {
	for _, a := range answers {
		for _, h := range a.heads {
			if h.Number > 0 {
				all = append(all, Kept{a.guardian, time.Unix(h.Made, 0), h.Number, marked(h.Stream), pointOf(h)})
			}
		}
	}
	sorting.SortStableFunc(all, func(a, b Kept) int { return b.Until.Compare(a.Until) })
	return all
}

// passOver returns the backups besides the chosen one. It refuses to leave the office's past behind unasked.
func (s Source) passOver(all []Kept, chosen backupserver.Head) ([]Kept, error) {
	asked := s.Newest || s.chosen()
	if !asked && marked(chosen.Stream) && slices.ContainsFunc(all, func(k Kept) bool { return !k.BeganEmpty }) {
		var list strings.Builder
		for _, k := range all {
			fmt.Fprintf(&list, "\n  %s", k)
		}
		return nil, fmt.Errorf("%w:%s", ErrBeganEmpty, &list)
	}
	taken := func(k Kept) bool { return k.Point == pointOf(chosen) }
	return slices.DeleteFunc(all, taken), nil
}
