package eventconsumer

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"motcua/node/integration/events/cloudevent"
	"motcua/replication/storage/disk"
)

// FileName is that of the register in its folder.
const FileName = "events.jsonl"

// ErrGap is returned when events before this one have not arrived.
var ErrGap = errors.New("events were left out on the way")

// errDisk ends the receiver: what the file holds is known only when it is opened again.
var errDisk = errors.New("the register cannot be written")

// Register is a file with each event once, a line of JSON each, as the office has signed it.
type Register struct {
	lock, file *os.File
	applied    map[string]bool
	last       cloudevent.Event
	failed     error
}

// OpenRegister reads what has been applied, and cuts off a line that a crash has left unfinished.
func OpenRegister(dir string) (_ *Register, err error) {
	r := &Register{applied: map[string]bool{}, last: cloudevent.Event{Cursor: "0", Sequence: cloudevent.Sequence(0)}}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	if r.lock, err = disk.Lock(dir); err != nil {
		return nil, err
	}
	if r.file, err = os.OpenFile(filepath.Join(dir, FileName), os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600); err == nil {
		err = errors.Join(r.load(), disk.SyncDir(dir))
	}
	if err != nil {
		r.Close()
		return nil, err
	}
	return r, nil
}

func (r *Register) load() error {
	for in, whole := bufio.NewReader(r.file), int64(0); ; {
		line, err := in.ReadBytes('\n')
		if err == io.EOF {
			// By its name: Windows does not shorten a file through a handle that appends.
			return errors.Join(os.Truncate(r.file.Name(), whole), r.file.Sync())
		}
		var e cloudevent.Event
		if err != nil || json.Unmarshal(line, &e) != nil || e.Cursor == "" {
			return errors.Join(err, fmt.Errorf("%s: line %d is no event; remove it and all behind it, "+
				"and they are fetched again", r.file.Name(), len(r.applied)+1))
		}
		r.applied[e.ID], r.last, whole = true, e, whole+int64(len(line))
	}
}

// Apply stores those of some verified events that it has not stored before. When it returns, they are on disk.
func (r *Register) Apply(events []cloudevent.Event) (fresh []cloudevent.Event, err error) {
	var lines bytes.Buffer
	for _, e := range events {
		if e.Previous > r.last.Sequence {
			err = fmt.Errorf("event %d does not follow %d: %w", e.Number(), r.last.Number(), ErrGap)
			break
		}
		if !r.applied[e.ID] {
			fmt.Fprintf(&lines, "%s\n", e.Body)
			r.applied[e.ID], r.last, fresh = true, e, append(fresh, e)
		} else if e.Sequence > r.last.Sequence { // a restored node has numbered it again
			r.last = e
		}
	}
	if r.failed == nil && fresh != nil {
		_, failed := lines.WriteTo(r.file)
		// A crash here leaves some of the lines. The node sends the others again.
		r.failed = errors.Join(failed, r.file.Sync())
	}
	if r.failed != nil {
		return nil, fmt.Errorf("%w: %w", errDisk, r.failed)
	}
	return fresh, err
}

// Close frees the folder. All that was applied is on disk already.
func (r *Register) Close() {
	r.file.Close()
	r.lock.Close()
}
