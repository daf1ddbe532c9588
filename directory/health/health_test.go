package health

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"slices"
	"testing"
	"time"

	"motcua/directory"
)

var now = time.Date(2026, 11, 24, 8, 0, 0, 0, directory.Zone)

func sound() Province {
	room := new(uint64(50 << 30))
	return Province{
		At: now,
		Directory: Directory{
			Version: "2", Leader: "dir-1", Voters: 3, VotersUp: 3, Edition: 9, EditionCut: now.Add(-2 * time.Hour),
			DiskFree: room, CalendarUntil: "2027-12-31", Backup: Backup{Folder: "/srv/backup", Newest: now},
		},
		Offices: []Office{{Code: "H32.1", Name: both("xã \"Vĩnh\\\nLương\"", ""), KeySince: now,
			Up: true, Seen: now, Told: now, Version: "2", Edition: 9,
			Pulse: &Pulse{DiskFree: room, BackupAge: new(int64(60)), CertificateEnds: now.AddDate(1, 0, 0).Unix()}}},
	}
}

// broken is a sound province with one trouble.
func broken(trouble string) Province {
	p := sound()
	d, o, x := &p.Directory, &p.Offices[0], p.Offices[0].Pulse
	map[string]func(){
		"NoMajority":         func() { d.VotersUp = 1 },
		"NoLeader":           func() { d.Leader = "" },
		"ServerAway":         func() { d.VotersUp = 2 },
		"ServerBackupLost":   func() { d.Backup.Newest = now.AddDate(0, 0, -8) },
		"ServerBackupOld":    func() { d.Backup.Newest = now.AddDate(0, 0, -3) },
		"ServerBackupFailed": func() { d.Backup.Problem = "no room" },
		"NoServerBackup":     func() { d.Backup = Backup{} },
		"ServerDiskLow":      func() { d.DiskFree = new(uint64(1 << 30)) },
		"EditionFull":        func() { d.EditionFull = 0.9 },
		"CalendarEnds":       func() { d.CalendarUntil = "2026-12-31" },
		"OfficeRevoked":      func() { o.Revoked = true },
		"OfficeAway":         func() { o.Sighting = Sighting{} },
		"HostDown":           func() { d.HostsDown = []string{"host-1"} },
		"StoreDown":          func() { d.StoresDown = []string{"s3:main"} },
		"UnusualRequests":    func() { o.Unusual = []string{"recovery"} },
		"BackupFails":        func() { o.Backup, o.BackupFails = &Guarded{Guardian: "dir-2"}, true },
		"OfficeMute":         func() { o.Told = now.Add(-30 * time.Second) },
		"ClockWrong":         func() { o.Ahead = -700 },
		"ClockOff":           func() { o.Ahead = 70 },
		"EditionBehind":      func() { o.Edition = 8 },
		"UpdateFailed":       func() { x.UpdateFails = true },
		"KeyOld":             func() { o.KeySince = now.AddDate(-4, 0, 0) },
		"OtherVersion":       func() { o.Version, o.Pulse, o.Told = "1", nil, time.Time{} },
		"TooOld":             func() { o.Version = "motcua v0.6.0" },
		"DataDamaged":        func() { x.Damaged = 1 },
		"DiskFull":           func() { x.DiskFree = new(uint64) },
		"DiskLow":            func() { x.DiskFree = new(uint64(1 << 30)) },
		"CertificateEnded":   func() { x.CertificateEnds = now.Unix() - 1 },
		"CertificateEnds":    func() { x.CertificateEnds = now.AddDate(0, 1, 0).Unix() },
		"CannotSign":         func() { x.CannotSign = true },
		"BackupLost":         func() { *x.BackupAge = 8 * day },
		"BackupOld":          func() { *x.BackupAge = 2 * day },
		"BackupFull":         func() { o.Backup = &Guarded{FullIn: new(6)} },
		"BackupFills":        func() { o.Backup = &Guarded{FullIn: new(59)} },
		"NoBackup":           func() { x.BackupAge = nil },
		"ParcelWaits":        func() { x.OldestUnsent = 2 * day },
		"DrillFailed":        func() { x.DrillFailed = true },
		"StandbyBehind":      func() { x.Standby = &Standby{Lag: 70} },
		"DrillOverdue":       func() { x.DrillAge = new(int64(41 * day)) },
		"NoHTTPS":            func() { x.HTTPS = &HTTPS{Ends: now.Unix() - 1} },
		"HTTPSLate":          func() { x.HTTPS = &HTTPS{Ends: now.Unix() + day, Late: true} },
		"HandOverWaits":      func() { x.Unhanded = new(1) },
		"ActedAlone":         func() { x.Alone = 1 },
		"WorkOverdue":        func() { x.Overdue = 1 },
	}[trouble]()
	return p
}

func TestEachTroubleIsNamedAndTheWorstIsOnTop(t *testing.T) {
	all := sound()
	if got := all.Judged(); got.Grade != Fine {
		t.Fatalf("%+v", got)
	}
	for _, r := range slices.Backward(Rules) {
		p := broken(r.Name).Judged()
		if got := slices.Concat(p.Directory.Troubles, p.Offices[0].Troubles); p.Grade != r.Grade || got[0] != r {
			t.Errorf("%s: %s, %v", r.Name, p.Grade, got)
		}
		all.Offices = append(all.Offices, p.Offices...)
	}
	var grades []Grade
	for _, o := range all.Judged().Offices {
		grades = append(grades, o.Grade)
	}
	if got := slices.Compact(grades); !slices.Equal(got, []Grade{Wrong, Doubt, Fine}) {
		t.Errorf("%v", got)
	}
}

func deployed(t *testing.T, name string) []byte {
	t.Helper()
	b, err := os.ReadFile("../../deploy/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestWhatIsDeployedIsWhatThisVersionHas(t *testing.T) {
	if !bytes.Equal(deployed(t, "prometheus/alerts.yml"), Alerts()) {
		t.Error("run: go run ./cmd/motcua province alerts > deploy/prometheus/alerts.yml")
	}
}

// The manual sends its reader to these lines.
func TestEveryMetricIsExplainedEvenWithoutAValue(t *testing.T) {
	served := Province{}.Metrics()
	for _, m := range Measures {
		line := fmt.Sprintf("# HELP motcua_%s %s\n", m.Name, m.Help)
		if m.Help == "" || !bytes.Contains(served, []byte(line)) {
			t.Errorf("motcua_%s is not explained", m.Name)
		}
	}
}

func TestEachAlertHasItsRemedy(t *testing.T) {
	alerts := bytes.Split(Alerts(), []byte("- alert: "))[1:]
	for _, alert := range alerts {
		name, _, _ := bytes.Cut(alert, []byte("\n"))
		if !regexp.MustCompile(`description: "[^"]{10,}"`).Match(alert) {
			t.Errorf("%s does not say what to do", name)
		}
	}
	if len(alerts) < len(Rules) {
		t.Errorf("found only %d alerts: this test does not read them", len(alerts))
	}
}

func TestAHostAndABackupTargetStandForTheirOffices(t *testing.T) {
	p := broken("BackupFails")
	p.Offices = append(p.Offices, p.Offices[0],
		Office{Code: "H32.2", Host: "host-1"}, Office{Code: "H32.3", Host: "host-1"}, Office{Code: "H32.4", Host: "own"})
	p.Directory.HostsDown = []string{"host-1"}
	want := map[string][]string{"HostDown": {"host-1"}, "OfficeAway": {"H32.4"}, "BackupFails": {"dir-2"}}
	for _, r := range Rules {
		got := p.Judged().Where(r, "dir-1", func(o Office) string { return string(o.Code) })
		if !slices.Equal(got, want[r.Name]) {
			t.Errorf("%s at %q, want %q", r.Name, got, want[r.Name])
		}
	}
}

func TestTheServerThatIsAwayIsNamed(t *testing.T) {
	p := broken("ServerAway")
	p.Directory.ServersAway = []string{"dir-1"}
	if got := p.Judged().Where(Rule{Name: "ServerAway"}, "dir-2", nil); !slices.Equal(got, []string{"dir-1"}) {
		t.Errorf("dir-2 names %q, want dir-1", got)
	}
}
