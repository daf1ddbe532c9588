//go:build e2e

package cluster

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/state"
)

func withoutBulk(rows map[string]string) map[string]string {
	out := maps.Clone(rows)
	maps.DeleteFunc(out, func(k, _ string) bool { return strings.HasPrefix(k, state.BulkPrefix) })
	return out
}

// mixed is a log with all that the tables do: rows new, changed and deleted, requests repeated, editions cut.
func mixed(t *testing.T) (logs []*raft.Log) {
	add := func(c command.Command) { logs = append(logs, entry(t, uint64(len(logs)+1), c)) }
	add(&command.Found{Genesis: directorytest.Genesis(1)})
	for i := range 400 {
		switch i % 40 {
		case 7:
			add(&command.PutAccount{
				Account: directory.Account{
					ID: "a", Login: fmt.Sprint("login-", i/80), Kind: directory.Citizen, Name: fmt.Sprint("An ", i), Verifier: "v",
				},
			})
		case 19:
			add(&command.CutEdition{Number: uint64(1 + i/40)})
		case 30:
			again := *logs[len(logs)-3]
			again.Index = uint64(len(logs) + 1)
			logs = append(logs, &again)
		default:
			add(publish(i % 90))
		}
	}
	return logs
}

// TestACrashBehindAnyWriteOfTheTablesLosesNothing: what is left is the rows of some place in the log, and the rest of
// the log makes of it the same as if nothing had happened, byte for byte.
func TestACrashBehindAnyWriteOfTheTablesLosesNothing(t *testing.T) {
	logs, want, at := mixed(t), flat{}, []map[string]string{{}}
	for _, l := range logs {
		if _, err := state.Apply(want, l.Index, l.Data); err != nil {
			t.Fatal(err)
		}
		at = append(at, want.text(false))
	}
	dir, f := t.TempDir(), frozen{}
	m, shut := openMachine(t, openDB(t, dir))
	m.t.AfterWrite = f.after(t, dir)
	for some := range slices.Chunk(logs, 9) {
		m.ApplyBatch(some)
		if some[0].Index%7 == 0 {
			if err := m.t.Flush(some[0].Index); err != nil {
				t.Fatal(err)
			}
		}
	}
	shut()
	if n := len(f.dirs); n < 15 || !slices.Contains(f.step, "bulk") {
		t.Fatalf("%d crashes: %v", n, f.step)
	}
	for i, left := range f.dirs {
		db := openDB(t, left)
		m, shut := openMachine(t, db)
		if got := withoutBulk(rows(t, db)); !maps.Equal(got, at[m.applied]) {
			t.Errorf("crash %d, behind %s: the rows are not those of entry %d", i+1, f.step[i], m.applied)
		}
		m.ApplyBatch(logs)
		if got := seen(t, m); !maps.Equal(got, want.text(true)) {
			t.Errorf("crash %d, behind %s: with the rest of the log the rows are others", i+1, f.step[i])
		}
		shut()
		if err := db.Audit(nil); err != nil {
			t.Errorf("crash %d, behind %s: %v", i+1, f.step[i], err)
		}
		if got := rows(t, db); !maps.Equal(got, want.text(true)) {
			t.Errorf("crash %d, behind %s: closed, the rows on disk are others", i+1, f.step[i])
		}
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	}
}
