package findings

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/cmd/internal/doctor/approval"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/mail"
	"motcua/node/testkit/mock/mailbox"
	"motcua/replication/testrun"
)

// story is a host whose mail goes to a folder. Neither an office nor a directory answers.
type story struct {
	*Watcher
	t     *testing.T
	inbox string
	now   time.Time
}

func newStory(t *testing.T) *story {
	s := &story{t: t, inbox: t.TempDir(), now: time.Unix(1_800_000_000, 0)}
	s.Watcher = NewWatcher(Server{Host, t.TempDir()}, slog.New(slog.DiscardHandler))
	s.record.MailTo = []string{"it@example.vn"}
	s.record.MailServer = &mail.MailServer{Server: mail.InFolder + s.inbox}
	return s
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// lasts looks at the same findings once a minute, and returns the last review.
func (s *story) lasts(minutes int, items ...Item) (reviewed []Item) {
	for range minutes {
		s.now = s.now.Add(time.Minute)
		var err error
		reviewed, err = s.take(s.t.Context(), items, s.now)
		must(s.t, err)
	}
	return reviewed
}

// mailed empties the inbox, which must hold one mail for each phrase.
func (s *story) mailed(phrases ...string) {
	s.t.Helper()
	files, _ := filepath.Glob(filepath.Join(s.inbox, "*"))
	var all string
	for _, file := range files {
		b, err := os.ReadFile(file)
		must(s.t, errors.Join(err, os.Remove(file)))
		all += string(b)
	}
	lacks := func(phrase string) bool { return !strings.Contains(all, phrase) }
	if len(files) != len(phrases) || slices.ContainsFunc(phrases, lacks) {
		s.t.Fatalf("want mails with %q, got %d:\n%s", phrases, len(files), all)
	}
}

func found(check string, g health.Grade, words string) Item {
	return itemsOf("", "H32.1", doctor.Found(check, g, directory.Text{EN: words, VI: words}))[0]
}

func TestEachChangeIsMailedOnce(t *testing.T) {
	s := newStory(t)
	warning := found("backup", health.Doubt, "fails")
	flap := func() {
		for range 20 {
			s.lasts(2, warning)
			s.lasts(2)
		}
	}
	flap()
	s.mailed()

	s.lasts(3, warning)
	s.mailed("[lưu ý] sao lưu\nH32.1: fails")
	flap()
	s.Watcher = NewWatcher(s.server, s.log)
	s.lasts(90, warning)
	s.mailed()

	s.lasts(30, found("backup", health.Wrong, "lost"))
	s.mailed("[wrong] backup")
	s.lasts(30, found("running", health.Wrong, "ended")) // that does not repair its backup
	s.mailed("[wrong] running")
	s.lasts(30)
	s.mailed("[ok] backup\nH32.1: the trouble is gone")
}

func TestOneCauseAtManyOfficesIsNoFlood(t *testing.T) {
	s := newStory(t)
	var items []Item
	for i := range 80 {
		it := found("backup", health.Doubt, "fails")
		it.Office = directory.OfficeCode(fmt.Sprint("H32.", i))
		items = append(items, it)
		s.lasts(i%2, items...)
	}
	s.mailed("and 1 more")
	s.lasts(90, items...)
	s.mailed("and 69 more")
	s.lasts(90)
	s.mailed("80 offices")
}

func TestAMailThatFailsIsAFindingAndIsSentLater(t *testing.T) {
	s := newStory(t)
	full := found("disk", health.Wrong, "full")
	must(t, os.Remove(s.inbox))
	if alerts := s.lasts(5, full)[1]; alerts.Grade != health.Doubt {
		t.Errorf("alerts = %v, want a warning", alerts)
	}

	must(t, os.Mkdir(s.inbox, 0o700))
	s.lasts(30, full)
	s.mailed("[wrong] disk")
}

func TestTheRecordGrowsWithoutFreeSpace(t *testing.T) {
	s := newStory(t)
	s.lasts(1)
	s.record.Told = troublesOf([]Item{found("disk", health.Wrong, "full")})
	must(t, s.server.overwrite(s.record))
	if got := s.server.load(); !slices.Equal(got.Told, s.record.Told) {
		t.Errorf("stored %+v, want %+v", got, s.record)
	}
}

func TestAnAcceptedRiskReturnsIfItWorsens(t *testing.T) {
	s := newStory(t)
	risk := found("parcels", health.Doubt, "2 wait, for 5 hours")
	must(t, s.accept(t.Context(), []Acceptance{{Key: risk.Key, Words: risk.Words, By: "Hoa", At: s.now}}))
	s.lasts(30, risk)
	s.mailed()

	elsewhere := risk
	elsewhere.Office = "H32.2"
	for it, want := range map[Item]health.Grade{
		found("parcels", health.Doubt, "2 wait, for 3 days"):  health.Fine,
		found("parcels", health.Doubt, "9 wait, for 5 hours"): health.Doubt,
		found("parcels", health.Wrong, risk.Words):            health.Wrong,
		elsewhere: health.Doubt,
	} {
		if got := s.server.Review([]Item{it})[0].Grade; got != want {
			t.Errorf("%v is %s, want %s", it, got, want)
		}
	}

	s.lasts(30)
	s.lasts(3, risk)
	s.mailed("[doubt] transfers")
}

func TestTheDoctorSaysASharedFindingOnce(t *testing.T) {
	var s host.Status
	for _, code := range []directory.OfficeCode{"H32.02", "H32.04"} {
		o := host.Office{State: host.Stopped,
			Office: code}
		s.Offices = append(s.Offices, o)
	}
	got := Server{Host, t.TempDir()}.Report(judgeHost(s))
	if len(got) != 2 || !strings.HasPrefix(got[1].Words, "H32.02, H32.04;") {
		t.Errorf("%v", got)
	}
}

func TestRemediesFitAPilotWithoutSystemd(t *testing.T) {
	root := t.TempDir()
	for _, name := range []string{"setup", Host, Directory} {
		must(t, os.Mkdir(filepath.Join(root, name), 0o700))
	}
	s := Server{Host, filepath.Join(root, Host)}

	for remedy, want := range map[string]string{
		"journalctl -u motcua-node -n 50": "tail -n 50 " + filepath.Join(root, "host.log"),
		"motcua node audit":               "--data " + filepath.Join(root, Host, "H32.1"),
		"motcua guardian show":            "--data " + filepath.Join(root, Directory),
	} {
		it := found("audit", health.Doubt, "")
		it.Do = remedy
		if got := s.fitRemedy(it).EN; !strings.Contains(got, want) {
			t.Errorf("remedy = %q, want %q in it", got, want)
		}
	}
}

func TestJSONKeepsTheReleasedNameOfACheck(t *testing.T) {
	got, err := json.Marshal(itemsOf("", "", doctor.Finding{Check: "off-site copy", Grade: health.Doubt}))
	must(t, err)

	for _, want := range []string{`"check":"one machine"`, `"id":"off-site-copy"`} {
		if !strings.Contains(string(got), want) {
			t.Errorf("JSON = %s, want %s in it", got, want)
		}
	}
}

func TestAServiceLearnsOfItsClockFromTheDoctor(t *testing.T) {
	t.Setenv("INVOCATION_ID", "1")
	s := newStory(t)
	s.server.Dir = testrun.SocketDir(t)
	must(t, s.setAdrift(t.Context(), true))
	must(t, s.save())

	restarted := NewWatcher(s.server, s.log)
	items, err := restarted.judge(t.Context())
	must(t, err)
	warns := func(it Item) bool { return it.ID == "clock" && !it.isFine() }
	if !restarted.record.Adrift || !slices.ContainsFunc(items, warns) {
		t.Errorf("kept = %v, findings = %v, want a warning of the clock", restarted.record.Adrift, items)
	}
}

func TestAWarningsMailNamesTheErrorBehindIt(t *testing.T) {
	s := newStory(t)
	effect := found("backup", health.Doubt, "fails")
	cause := found("guardian", health.Wrong, "the disk is missing")
	s.lasts(2, effect)
	s.lasts(1, effect, cause)
	s.mailed("the disk is missing")
	s.lasts(30, effect, cause)
	s.mailed()
}

func TestTheFirstErrorDoesNotWaitForThePause(t *testing.T) {
	s := newStory(t)
	s.lasts(3, found("backup", health.Doubt, "fails"))
	s.mailed("[doubt] backup")
	s.lasts(3, found("backup", health.Wrong, "lost"))
	s.mailed("[wrong] backup")
}

func TestASlowRecipientHoldsUpNoOther(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer l.Close()

	var both sync.WaitGroup
	both.Add(2)
	box := &mailbox.Box{Refuse: func(string) error {
		both.Done()
		both.Wait()
		return nil
	}}
	go box.Serve(l)

	s := newStory(t)
	s.record.MailServer = &mail.MailServer{Server: "smtp://" + l.Addr().String(), From: "motcua@example.vn"}
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	must(t, s.setRecipients(ctx, []string{"it@example.vn", "hoa@example.vn"}))
}

func TestAPlainDiskIsARiskToAccept(t *testing.T) {
	s := newStory(t)
	risk := itemsOf("", "", judgeEncryption(approval.Plain))[0]
	s.lasts(3, risk)
	s.mailed("[doubt] encryption")

	must(t, s.accept(t.Context(), []Acceptance{{ID: Encryption, Words: risk.Words}}))
	if got := s.lasts(1, risk)[0].Grade; got != health.Fine {
		t.Errorf("the accepted risk is %s, want ok", got)
	}
}
