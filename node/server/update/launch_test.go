package update

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/replication/storage/disk"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// machine has programs that are texts: a version, the newest format that it reads, and perhaps a fault.
// Its data are two files with a format, and one with a letter for each act.
type machine struct {
	*testing.T
	Launcher
}

func newMachine(t *testing.T) *machine {
	m := &machine{t, Launcher{
		Folder: Folder(t.TempDir()), Installed: filepath.Join(t.TempDir(), "motcua"), Version: "v1", Trial: open,
		Now: time.Now, Log: slog.New(slog.DiscardHandler), CarryNumbers: func(string) error { return nil },
	}}
	put(m.Installed, "v1 1")
	for name, body := range map[string]string{"store/format": "1", "spool/format": "1", "store/acts": "a"} {
		put(m.file(name), body)
	}
	return m
}

func put(path, body string) {
	must(0, errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(body), 0o600)))
}

func get(path string) string { return string(must(os.ReadFile(path))) }

func open(_ context.Context, program, dir string) (Report, error) {
	words := strings.Fields(get(program) + " sound")
	for _, name := range []string{"/store/format", "/spool/format"} {
		if get(dir+name) > words[1] {
			return Report{}, errors.New("written by a newer version")
		}
		put(dir+name, words[1])
	}
	if words[2] != "sound" {
		put(dir+"/store/acts", "")
	}
	if words[2] == "fails" {
		return Report{}, errors.New("migration failed")
	}
	acts := get(dir + "/store/acts")
	census := map[string]digest.Digest{"acts": digest.Of([]byte(acts))}
	return Report{Signed: uint64(len(acts)), Census: census}, nil
}

func (m *machine) file(name string) string { return filepath.Join(string(m.Folder), name) }

func (m *machine) install(program string) {
	must(0, m.Folder.Replaced(m.Installed, m.Version))
	put(m.Installed, program)
	m.Version = strings.Fields(program)[0]
}

func (m *machine) orderBack(setAside bool) {
	must(0, m.Folder.Edit(func(s *State) error { return s.OrderBack(Back{SetAside: setAside}) }))
}

// start starts the node, and returns the version that serves and the acts that it has.
func (m *machine) start() string {
	program := must(m.Launch(m.Context()))
	must(open(m.Context(), program, string(m.Folder)))
	return strings.Fields(get(program))[0] + " " + get(m.file("store/acts"))
}

func (m *machine) starts(want string) {
	m.Helper()
	if got := m.start(); got != want {
		m.Fatalf("got %q, want %q; %+v", got, want, must(m.Folder.State()))
	}
}

func TestTheWayBackLosesNothing(t *testing.T) {
	for name, c := range map[string]struct {
		program, acts string
		setAside      bool
		want, aside   string
	}{
		"the same format":            {"v2 1", "ab", false, "v1 ab", ""},
		"a build without a version":  {"(devel) 1", "ab", false, "v1 ab", ""},
		"no need to set work aside":  {"v2 1", "ab", true, "v1 ab", ""},
		"another format and no work": {"v2 2", "a", false, "v1 a", "a"},
		"another format and work":    {"v2 2", "ab", false, "v2 ab", ""},
		"overruled by a person":      {"v2 2", "ab", true, "v1 a", "ab"},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMachine(t)
			put(m.file("blobs/ab/cd/paper"), "scan")
			put(m.file("identity.pem"), "old keys")
			m.install(c.program)
			m.starts(m.Version + " a")
			put(m.file("store/acts"), c.acts)
			put(m.file("identity.pem"), "new keys")
			m.orderBack(c.setAside)
			m.starts(c.want)
			m.starts(c.want)
			aside := ""
			for _, path := range must(filepath.Glob(m.file("update/aside-*/store/acts"))) {
				aside += get(path)
			}
			if aside != c.aside || get(m.file("identity.pem")) != "new keys" ||
				get(m.file("blobs/ab/cd/paper")) != "scan" {
				t.Errorf("set aside %q, keys %q", aside, get(m.file("identity.pem")))
			}
		})
	}
}

func TestABadOrOlderProgramNeverGetsTheData(t *testing.T) {
	for _, program := range []string{"v2 2 fails", "v2 2 forgets", "v0 1"} {
		m := newMachine(t)
		m.install(program)
		m.starts("v1 a")
	}
}

func TestAProgramThatKeepsEndingIsTakenBack(t *testing.T) {
	m := newMachine(t)
	m.install("v2 2")
	for range 5 {
		m.starts("v2 a")
		must(0, New(Config{Folder: m.Folder}).Stopped())
	}
	for range maxStarts {
		m.starts("v2 a")
	}
	m.starts("v1 a")
}

func TestACrashAtAnySyncIsFinishedByTheNextStart(t *testing.T) {
	for at, crashed := 1, true; crashed; at++ {
		crashed = false
		m := newMachine(t)
		crash := func() {
			syncs := 0
			defer disk.Watch(string(m.Folder), func(_ string, err error) error {
				if syncs++; syncs == at {
					crashed = true
					panic("crash")
				}
				return err
			})()
			defer func() { _ = recover() }()
			m.Launch(t.Context())
		}
		m.install("v2 2")
		crash()
		m.starts("v2 a")
		m.orderBack(false)
		crash()
		m.starts("v1 a")
		if !crashed && at < 10 {
			t.Fatalf("only %d syncs were seen", at)
		}
	}
}

func TestAProgramThatWasReplacedByHandGetsATrialAndASnapshot(t *testing.T) {
	m := newMachine(t)
	m.Migrates = true
	put(m.Installed, "v2 2 fails")
	if _, err := m.Launch(m.Context()); err == nil || get(m.file("store/format")) != "1" {
		t.Fatalf("after a failed trial: %v, format %s", err, get(m.file("store/format")))
	}

	put(m.Installed, "v2 2")
	m.starts("v2 a")
	put(m.file("store/acts"), "ab")
	work := must(m.LaterWork(m.Context()))
	if work.IsEmpty() {
		t.Error("no later work is named")
	}

	aside := must(m.GoBack(work))
	if got := get(filepath.Join(aside, "store/acts")); got != "ab" {
		t.Errorf("set aside = %q, want ab", got)
	}
	m.Migrates = false
	put(m.Installed, "v1 1")
	m.starts("v1 a")
}
