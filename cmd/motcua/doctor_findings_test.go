package main

import (
	"errors"
	"fmt"
	"io/fs"
	"math"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"motcua/cmd/internal/commands/nodecmd"
	"motcua/cmd/internal/doctor"
	"motcua/directory"
	"motcua/directory/health"
	directorysrv "motcua/directory/server"
	"motcua/node/backup"
	"motcua/node/server"
	"motcua/replication/job"
)

var checkedAt = time.Date(2026, 12, 18, 9, 0, 0, 0, directory.Zone)

func beforeCheck(d time.Duration) time.Time { return checkedAt.Add(-d) }

// healthyNode is a node with nothing wrong.
func healthyNode() server.Status {
	return server.Status{
		Version: "1", Started: beforeCheck(time.Hour).Unix(), Line: true, Connected: []string{"dir-1"}, Seen: 12,
		Directory: true, Edition: 7,
		Calendar: directory.CalendarReach{Version: 3}, Keys: server.KeyStatus{Key: "9f27"}, Backup: backup.Status{
			Guardian: "H32", Key: 1, Until: beforeCheck(time.Minute),
		},
	}
}

// TestWhatIsWrongWithANodeIsNamed, and nothing where all is well.
func TestWhatIsWrongWithANodeIsNamed(t *testing.T) {
	if got := doctor.Node(healthyNode(), checkedAt); doctor.Worst(got) != health.Fine {
		t.Errorf("all is well: %+v", got)
	}
	for name, c := range map[string]struct {
		harm  func(*server.Status)
		check string
		grade health.Grade
	}{
		"revoked":          {func(s *server.Status) { s.Keys.Revoked = true }, "keys", health.Wrong},
		"new keys refused": {func(s *server.Status) { s.Keys.Refusal = "too soon" }, "keys", health.Doubt},
		"alone": {
			func(s *server.Status) { s.Connected, s.Seen, s.Directory = nil, 0, false }, "line", health.Wrong,
		},
		"no directory":   {func(s *server.Status) { s.Directory = false }, "line", health.Doubt},
		"drill":          {func(s *server.Status) { s.Line = false }, "line", health.Doubt},
		"contradictions": {func(s *server.Status) { s.Forks = 1 }, "edition", health.Wrong},
		"no edition":     {func(s *server.Status) { s.Edition = 0 }, "edition", health.Wrong},
		"no calendar": {
			func(s *server.Status) { s.Calendar = directory.Calendar{}.Reach(directory.DateOf(checkedAt)) },
			"calendar", health.Wrong,
		},
		"the calendar ends": {func(s *server.Status) { s.Calendar.Warning = "it ends" }, "calendar", health.Doubt},
		"a late parcel": {
			func(s *server.Status) { s.Waiting, s.Unsent = 1, []server.Unsent{{Raised: true}} }, "parcels", health.Doubt,
		},
		"a parcel too old": {
			func(s *server.Status) { s.Waiting, s.Unsent = 1, []server.Unsent{{Raised: true, Overdue: true}} },
			"parcels", health.Wrong,
		},
		"a refused parcel": {
			func(s *server.Status) { s.Refused = []server.Refused{{To: "H32.1"}} }, "refused", health.Doubt,
		},
		"untold applicants": {func(s *server.Status) {
			since := beforeCheck(50 * time.Hour).Unix()
			s.Notices = []server.NoticeStatus{{Channel: "mail", On: true, Waiting: 3, Since: since}}
		}, "notices", health.Doubt},
		"no key for backups":     {func(s *server.Status) { s.Backup = backup.Status{} }, "backup", health.Doubt},
		"a backup that fills up": {func(s *server.Status) { s.Backup.FullIn = new(59) }, "backup room", health.Doubt},
		"a full backup":          {func(s *server.Status) { s.Backup.FullIn = new(0) }, "backup room", health.Wrong},
		"no other server":        {func(s *server.Status) { s.Backup.Alone = true }, "guardian", health.Doubt},
		"no backup yet":          {func(s *server.Status) { s.Backup.Until = time.Time{} }, "backup", health.Doubt},
		"a target that is down":  {func(s *server.Status) { s.Backup.Problem = "no answer" }, "backup", health.Doubt},
		"backup of yesterday": {func(s *server.Status) {
			s.Backup.Until, s.Backup.Problem = beforeCheck(30*time.Hour),
				"full"
		}, "backup", health.Doubt},
		"backup of last week": {func(s *server.Status) {
			s.Backup.Until, s.Backup.Problem = beforeCheck(200*time.Hour),
				"full"
		}, "backup", health.Wrong},
	} {
		s := healthyNode()
		c.harm(&s)
		findsOnly(t, name, doctor.Node(s, checkedAt), c.check, c.grade)
	}
	quiet := healthyNode()
	quiet.Backup.Until = beforeCheck(200 * time.Hour) // nothing was left to copy
	quiet.Waiting, quiet.Unsent = 1, []server.Unsent{{Since: beforeCheck(time.Minute).Unix()}}
	if got := doctor.Node(quiet, checkedAt); doctor.Worst(got) != health.Fine {
		t.Errorf("a quiet office: %+v", got)
	}
}

// findsOnly asserts that one check has found something, and says what to do.
func findsOnly(t *testing.T, name string, found []doctor.Finding, check string, grade health.Grade) {
	t.Helper()
	for _, f := range found {
		want := health.Fine
		if f.Check == check {
			want = grade
		}
		if f.Grade != want || f.Words == "" || (f.Do == "") != (f.Grade == health.Fine) {
			t.Errorf("%s: %+v, want %s", name, f, want)
		}
	}
	if doctor.Worst(found) != grade {
		t.Errorf("%s: the worst is %s", name, doctor.Worst(found))
	}
}

// findingOf returns the first finding of a check.
func findingOf(t *testing.T, check string, found []doctor.Finding) doctor.Finding {
	t.Helper()
	i := slices.IndexFunc(found, func(f doctor.Finding) bool { return f.Check == check })
	if i < 0 {
		t.Fatalf("no finding of %q in %+v", check, found)
	}
	return found[i]
}

// directoryOf is a directory with servers that answer or do not; the first is asked.
func directoryOf(leader string, up ...bool) directorysrv.Status {
	s := directorysrv.Status{
		Version: "1", Started: beforeCheck(time.Hour), EditionMost: 8 << 20, Calendar: directory.CalendarReach{Version: 3},
	}
	s.Name, s.Leader, s.Addr = "dir-1", leader, "10.0.0.1:8600"
	s.Backup.Folder, s.Backup.Newest = "/srv/backup", beforeCheck(time.Hour)
	for i, alive := range up {
		s.Servers = append(s.Servers, directorysrv.ServerStatus{
			Name: "dir-" + string('1'+rune(i)), Role: "voter", Alive: alive, Version: "1",
		})
	}
	return s
}

// TestWhatIsWrongWithTheDirectoryIsNamed, and nothing where all is well.
func TestWhatIsWrongWithTheDirectoryIsNamed(t *testing.T) {
	if got := doctor.Directory(directoryOf("dir-2", true, true, true), checkedAt); doctor.Worst(got) != health.Fine {
		t.Errorf("all is well: %+v", got)
	}
	since := beforeCheck(time.Hour)
	harmed := func(harm func(*directorysrv.Status)) directorysrv.Status {
		s := directoryOf("dir-1", true, true, true)
		harm(&s)
		return s
	}
	node := func(n directorysrv.NodeStatus) directorysrv.Status {
		return harmed(func(s *directorysrv.Status) { s.Nodes = []directorysrv.NodeStatus{{Connected: true}, n} })
	}
	for name, c := range map[string]struct {
		s     directorysrv.Status
		check string
		grade health.Grade
	}{
		"a majority is away": {directoryOf("", true, false, false), "servers", health.Wrong},
		"one is away":        {directoryOf("dir-1", true, true, false), "servers", health.Doubt},
		"an election":        {directoryOf("", true, true, true), "servers", health.Doubt},
		"one server":         {directoryOf("dir-1", true), "servers", health.Doubt},
		"two servers":        {directoryOf("dir-1", true, true), "servers", health.Doubt},
		"damaged tables":     {harmed(func(s *directorysrv.Status) { s.Failure = "damaged" }), "tables", health.Wrong},
		"half an upgrade":    {harmed(func(s *directorysrv.Status) { s.Servers[1].Version = "2" }), "program", health.Doubt},
		"a voter stays behind": {
			harmed(func(s *directorysrv.Status) { s.Servers[1].StaysBehind = true }), "servers", health.Doubt,
		},
		"a server is too old": {
			harmed(func(s *directorysrv.Status) { s.Servers[1].Version = "motcua v0.6.0" }), "program", health.Wrong,
		},
		"a full edition": {
			harmed(func(s *directorysrv.Status) { s.EditionSize = s.EditionMost - 1 }), "edition", health.Doubt,
		},
		"no backups": {harmed(func(s *directorysrv.Status) { s.Backup.Folder = "" }), "backup", health.Doubt},
		"a failed backup": {
			harmed(func(s *directorysrv.Status) { s.Backup.Problem = "no room" }), "backup", health.Doubt,
		},
		"a failing target": {harmed(func(s *directorysrv.Status) { s.FailingTargets = []string{"H32"} }),
			"guardian", health.Doubt},
		"an old backup": {harmed(func(s *directorysrv.Status) { s.Backup.Newest = beforeCheck(72 * time.Hour) }),
			"backup", health.Doubt},
		"too large for one": {
			harmed(func(s *directorysrv.Status) { s.EditionSize, s.Pending = s.EditionMost+1, true }), "edition", health.Wrong,
		},
		"a rewritten log": {node(directorysrv.NodeStatus{Connected: true, LogAnew: &since}), "offices' logs", health.Doubt},
		"it has moved":    {harmed(func(s *directorysrv.Status) { s.Astray = true }), "address", health.Doubt},
		"not entered yet": {
			harmed(func(s *directorysrv.Status) { s.Addr, s.Servers[0].Addr = "10.0.0.2:1", "10.0.0.1:1" }),
			"address", health.Doubt,
		},
		"an office is away": {node(directorysrv.NodeStatus{Office: "H32.1"}), "offices", health.Wrong},
		"an old parcel":     {node(directorysrv.NodeStatus{Connected: true, Oldest: 90_000}), "offices", health.Doubt},
	} {
		findsOnly(t, name, doctor.Directory(c.s, checkedAt), c.check, c.grade)
	}
	if do := doctor.Servers(directoryOf("dir-1", true, true)).Do; !strings.Contains(do, "three") {
		t.Errorf("two servers, and neither is dead: %s", do)
	}
	long := beforeCheck(40 * 24 * time.Hour)
	restored := node(directorysrv.NodeStatus{Connected: true, LogAnew: &long})
	if got := doctor.Directory(restored, checkedAt); doctor.Worst(got) != health.Fine {
		t.Errorf("an office that was restored long ago: %+v", got)
	}
	gone := node(directorysrv.NodeStatus{Connected: true, Oldest: 90_000, LogAnew: &since, Revoked: &since})
	if got := doctor.Directory(gone, checkedAt); doctor.Worst(got) != health.Fine {
		t.Errorf("of a node that is revoked: %+v", got)
	}
}

// TestASilentServer has ended, or does not speak to this user.
func TestASilentServer(t *testing.T) {
	for want, err := range map[string]error{"journalctl -u motcua-node ": errors.New("no server is running"),
		"sudo -u motcua motcua doctor ": fmt.Errorf("dial: %w", syscall.EACCES)} {
		if f := doctor.Silent("node", err); f.Grade != health.Wrong || !strings.Contains(f.Do, want) {
			t.Errorf("%v: %+v", err, f)
		}
	}
}

// TestWhatIsWrongWithTheMachineIsNamed, and nothing where all is well.
func TestWhatIsWrongWithTheMachineIsNamed(t *testing.T) {
	off := func(d time.Duration) *time.Duration { return &d }
	fine := doctor.Machine{Dir: "/data", Free: 50 << 30, Mode: fs.ModeDir | 0o700}
	for name, c := range map[string]struct {
		harm  func(*doctor.Machine)
		ahead *time.Duration
		check string
		grade health.Grade
	}{
		"all is well":          {func(*doctor.Machine) {}, nil, "", health.Fine},
		"room is not known":    {func(m *doctor.Machine) { m.Free = math.MaxUint64 }, off(-time.Second), "", health.Fine},
		"little room":          {func(m *doctor.Machine) { m.Free = 1 << 30 }, nil, "disk", health.Doubt},
		"just room for papers": {func(m *doctor.Machine) { m.Free = 512 << 20 }, nil, "disk", health.Doubt},
		"no room for papers":   {func(m *doctor.Machine) { m.Free = 512<<20 - 1 }, nil, "disk", health.Wrong},
		"no room":              {func(m *doctor.Machine) { m.Free = 100 << 20 }, nil, "disk", health.Wrong},
		"keys for all to read": {
			func(m *doctor.Machine) { m.Mode = fs.ModeDir | 0o755 }, nil, "data folder", health.Wrong,
		},
		"Linux as it comes":       {func(m *doctor.Machine) { m.Buffer = 2 * 212992 }, nil, "UDP buffers", health.Doubt},
		"large enough for bursts": {func(m *doctor.Machine) { m.Buffer = 7 << 20 }, nil, "", health.Fine},
		"no time service":         {func(m *doctor.Machine) { m.Adrift = true }, off(0), "clock", health.Doubt},
		"a clock behind":          {func(*doctor.Machine) {}, off(-5 * time.Minute), "clock", health.Doubt},
		"another day":             {func(*doctor.Machine) {}, off(25 * time.Hour), "clock", health.Wrong},
	} {
		m := fine
		c.harm(&m)
		findsOnly(t, name, m.Check(c.ahead), c.check, c.grade)
	}
	if w := findingOf(t, "clock", fine.Check(off(-5*time.Minute))).Words; !strings.Contains(w, "5 minutes behind") {
		t.Error(w)
	}
	if m, err := doctor.Examine(t.TempDir()); err != nil || m.Free == 0 || !m.Mode.IsDir() {
		t.Errorf("%+v, %v", m, err)
	}
}

func TestAServerBesideALaterDirectoryIsWrong(t *testing.T) {
	s := directoryOf("dir-2", true, true, true)
	s.Stores = []directorysrv.StoreStatus{{Name: "s3:main", Problem: "it fails"}}
	findsOnly(t, "down", doctor.Directory(s, checkedAt), "guardian", health.Doubt)
	s.Stores[0].Superseded = true
	findsOnly(t, "superseded", doctor.Directory(s, checkedAt), "guardian", health.Wrong)
}

func TestAnOfflineNodeSaysSoOnce(t *testing.T) {
	s := healthyNode()
	s.Connected, s.Directory = nil, false // gossip has not noticed yet
	s.Jobs = []job.Status{
		{Name: "accounts/staff", Failures: 2, Error: "no server can be reached", Offline: true},
		{Name: "store/tend", Failures: 1, Error: "the disk is full"},
	}
	var out strings.Builder
	nodecmd.PrintStatus(&out, s)

	got := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range []string{"ERROR: connection: offline", "connection offline", "job store/tend: FAILED"} {
		if !strings.Contains(got, want) {
			t.Errorf("the status lacks %q:\n%s", want, &out)
		}
	}
	if strings.Contains(got, "accounts/staff") {
		t.Errorf("the status names a job that only waits for the connection:\n%s", &out)
	}
}
