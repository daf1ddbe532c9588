//go:build e2e

package migration_test

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/badger/v4"

	"motcua/crypto/testenv"
	"motcua/node/server"
	"motcua/node/server/handler"
	"motcua/node/store"
)

// order is the environment of a process that migrates: its folder, a step, and the commit before which it dies.
const order = "MOTCUA_TEST_MIGRATION"

const steps = 7

// Each process gets one commit further than the one before, so the migration is killed before each of its commits.
func TestTheDataOfEveryReleaseOpenAfterAKillInEachStep(t *testing.T) {
	if line := os.Getenv(order); line != "" {
		migrateAndDie(t, line)
		return
	}

	for archive, folder := range map[string]string{
		"f54de65-demo":      "data/H32.22693",
		"c30a3fc5-office":   "data/H32.22651",
		"3e76347d-province": "data/H32.10",
		"b49c3aa2-pilot":    "data/host/H32.22366",
		"c76ddf16-pilot":    "data/host/H32.212",
		"4044b924-pilot":    "data/host/H32.212",
		"5bcd7534-pilot":    "data/host/H32.212",
	} {
		t.Run(archive, func(t *testing.T) {
			t.Parallel()
			unpack := func() string {
				dir := t.TempDir()
				testenv.Unpack(t, archive+".tar.zst", dir, folder)
				return filepath.Join(dir, folder)
			}

			whole, killed := unpack(), unpack()
			if step := diesIn(t, whole, steps+1, 0); step != 0 {
				t.Fatalf("it has died in step %d", step)
			}
			killBeforeEachCommit(t, killed)
			compare(t, rowsOf(t, killed), rowsOf(t, whole))
		})
	}
}

func killBeforeEachCommit(t *testing.T, dir string) {
	kills := map[int]int{}
	for step := 1; step != 0; {
		step = diesIn(t, dir, step, kills[step]+1)
		kills[step]++
	}

	for step := 1; step <= steps; step++ {
		if kills[step] == 0 {
			t.Errorf("no kill in step %d: %v", step, kills)
		}
	}
	t.Logf("kills by step: %v", kills)
}

// diesIn returns the step in which a process was killed, or 0 if it has opened the data.
func diesIn(t *testing.T, dir string, step, commit int) (died int) {
	cmd := exec.Command(os.Args[0], "-test.run=^TestTheDataOfEveryRelease")
	cmd.Env = append(os.Environ(), fmt.Sprintf("%s=%q %d %d", order, dir, step, commit))
	out, err := cmd.CombinedOutput()
	if _, errScan := fmt.Sscanf(string(out), "dies in %d", &died); err != nil && errScan != nil {
		t.Fatalf("step %d, commit %d: %v\n%s", step, commit, err, out)
	}
	return died
}

// A killer ends its process before a commit of a step, or else before the first commit of a later one.
type killer struct {
	slog.Handler
	step, commit int

	mu           sync.Mutex
	now, commits int
}

func (k *killer) Enabled(context.Context, slog.Level) bool { return true }

// WithAttrs learns from the log that a step begins.
func (k *killer) WithAttrs(attrs []slog.Attr) slog.Handler {
	k.mu.Lock()
	defer k.mu.Unlock()
	if i := slices.IndexFunc(attrs, func(a slog.Attr) bool { return a.Key == "step" }); i >= 0 {
		fmt.Sscanf(attrs[i].Value.String(), "%d/", &k.now)
		k.commits = 0
	}
	return k
}

// free is asked before each commit.
func (k *killer) free(string) (uint64, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.commits++
	if k.now > k.step || k.now == k.step && k.commits == k.commit {
		fmt.Println("dies in", k.now)
		self, _ := os.FindProcess(os.Getpid())
		self.Kill()
		select {}
	}
	return 1 << 40, nil
}

func migrateAndDie(t *testing.T, line string) {
	var dir string
	k := &killer{Handler: slog.DiscardHandler}
	if _, err := fmt.Sscanf(line, "%q %d %d", &dir, &k.step, &k.commit); err != nil {
		t.Fatal(err)
	}

	report, err := server.Trial(t.Context(), server.Config{
		Dir: dir, Pages: handler.Of(nil), Log: slog.New(k), Store: store.Options{Free: k.free},
		Now: func() time.Time { return time.Date(2027, 2, 1, 0, 0, 0, 0, time.UTC) },
	})
	if err != nil || report.Signed == 0 || len(report.Latest) == 0 {
		t.Fatalf("%d signed records, %d dossiers: %v", report.Signed, len(report.Latest), err)
	}
}

// rowsOf reads every key and value of an office's store.
func rowsOf(t *testing.T, dir string) map[string]string {
	key, err := os.ReadFile(filepath.Join(dir, "store", "store.key"))
	if err != nil {
		t.Fatal(err)
	}
	db, err := badger.Open(badger.DefaultOptions(filepath.Join(dir, "store", "db")).
		WithEncryptionKey(key).WithIndexCacheSize(1 << 20).WithLogger(nil))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()

	txn := db.NewTransaction(false)
	defer txn.Discard()
	it := txn.NewIterator(badger.IteratorOptions{})
	defer it.Close()

	rows := map[string]string{}
	for it.Rewind(); it.Valid(); it.Next() {
		value, err := it.Item().ValueCopy(nil)
		if err != nil {
			t.Fatal(err)
		}
		rows[string(it.Item().Key())] = string(value)
	}
	return rows
}

// ofOneCopy matches the keys that tell copies of a store apart: its place, and the random marks of its starts.
var ofOneCopy = regexp.MustCompile(`^([pqr]|\(place)`)

func compare(t *testing.T, got, want map[string]string) {
	either := maps.Clone(got)
	maps.Copy(either, want)
	for key := range either {
		if got[key] != want[key] && !ofOneCopy.MatchString(key) {
			t.Errorf("%q = %.80q, want %.80q as without a kill", key, got[key], want[key])
		}
	}
}
