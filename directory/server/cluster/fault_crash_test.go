package cluster

import (
	"bytes"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/hashicorp/raft"

	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/server/tables"
	"motcua/directory/state"
)

// flat is the simplest store: what the tables ought to hold.
type flat map[string][]byte

func (f flat) Get(key string) ([]byte, error) { return f[key], nil }
func (f flat) Set(key string, value []byte)   { f[key] = value }
func (f flat) Delete(key string)              { delete(f, key) }

func (f flat) Scan(prefix string, g func(string, []byte) error) error {
	for _, k := range slices.Sorted(maps.Keys(f)) {
		if strings.HasPrefix(k, prefix) {
			if err := g(k, f[k]); err != nil {
				return err
			}
		}
	}
	return nil
}

// text is the rows in a form that can be compared; those that mean nothing by themselves are left out if so wished.
func (f flat) text(bulk bool) map[string]string {
	out := map[string]string{}
	for k, v := range f {
		if bulk || !strings.HasPrefix(k, state.BulkPrefix) {
			out[k] = string(v)
		}
	}
	return out
}

// frozen are the folders that crashes leave, each behind one durable write.
type frozen struct {
	mu   sync.Mutex
	dirs []string
	step []string
}

func (f *frozen) after(t *testing.T, dir string) tables.Steps {
	return func(step string) {
		f.mu.Lock()
		defer f.mu.Unlock()
		left := t.TempDir()
		directorytest.CopyFolder(t, left, dir)
		f.dirs, f.step = append(f.dirs, left), append(f.step, step)
	}
}

// TestACrashWhileTablesAreTakenOverLosesNothing: behind every write of what Raft sends as a snapshot there are either
// tables that stand at its place or a file to make them from.
func TestACrashWhileTablesAreTakenOverLosesNothing(t *testing.T) {
	sent, want := writtenOut(t)
	dir, f := t.TempDir(), frozen{}
	s, m, shut := openBoth(t, filepath.Join(dir, "raft"), openDB(t, filepath.Join(dir, "tables")))
	m.ApplyBatch([]*raft.Log{entry(t, 1, &command.Found{Genesis: directorytest.Genesis(1)}), entry(t, 2, publish(77))})
	s.after, m.t.AfterWrite = f.after(t, dir), f.after(t, dir)
	take(t, s, 2, func(k *sink) error { return (&snapshot{m.t, m.applied}).Persist(k) })
	take(t, s, 3, func(k *sink) error {
		_, err := io.Copy(k, bytes.NewReader(sent))
		return err
	})
	_, file, err := s.Open("1-3")
	if err != nil {
		t.Fatal(err)
	}
	if err := m.Restore(file); err != nil {
		t.Fatal(err)
	}
	shut()
	if _, kept := f.step, len(f.dirs); kept < 6 {
		t.Fatalf("%d crashes: %v", kept, f.step)
	}
	for i, left := range f.dirs {
		s, m, shut := openBoth(t, filepath.Join(left, "raft"), openDB(t, filepath.Join(left, "tables")))
		place, filed := s.stands()
		if m.applied < place {
			if !filed {
				t.Errorf("crash %d, behind %s: the tables stand at %d, the log begins behind %d", i+1, f.step[i], m.applied, place)
			}
			_, file, err := s.Open(must(s.List())[0].ID)
			if err == nil {
				err = m.Restore(file)
			}
			if err != nil {
				t.Errorf("crash %d, behind %s: %v", i+1, f.step[i], err)
			}
		}
		if place == 3 && !maps.Equal(seen(t, m), want) {
			t.Errorf("crash %d, behind %s: the rows are others than were sent", i+1, f.step[i])
		}
		shut()
	}
}

// openBoth opens tables and the place that the log begins behind.
func openBoth(t *testing.T, logs string, db *tables.DB) (*places, *machine, func()) {
	t.Helper()
	s, err := openPlaces(logs, testKey)
	if err != nil {
		t.Fatal(err)
	}
	m, shut := openMachine(t, db)
	s.tables, m.restored = m.t, s.inUse
	return s, m, func() { shut(); db.Close() }
}

func take(t *testing.T, s *places, index uint64, f func(k *sink) error) {
	t.Helper()
	k, err := s.Create(raft.SnapshotVersionMax, index, 1, raft.Configuration{}, 1, nil)
	if err == nil {
		if err = f(k.(*sink)); err == nil {
			err = k.Close()
		}
	}
	if err != nil {
		t.Fatal(err)
	}
}
