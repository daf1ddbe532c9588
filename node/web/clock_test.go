//go:build e2e

package web

import (
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	dirserver "motcua/directory/server"
	"motcua/node/base/i18n"
	"motcua/node/dossier/evidence"
)

const deadBattery = -16 * 365 * 24 * time.Hour

// clockWorld is a real directory and one real node whose machine's clock can be set.
type clockWorld struct{ entranceWorld }

func newClockWorld(t *testing.T) *clockWorld {
	w := &clockWorld{entranceWorld: entranceWorld{t: t}}
	w.found()
	p := dirserver.Publication{Fields: khanhhoa.Fields()}
	for _, one := range khanhhoa.Procedures() {
		if one.Code == "1.004873" {
			p.Procedures = append(p.Procedures, one)
		}
	}
	w.order(w.directory, "/publish", p)
	w.a = w.node(commune, 3)
	return w
}

// restart starts the node again with its machine's clock off.
func (w *clockWorld) restart(off time.Duration) *realNode {
	w.a.stop()
	conn, err := net.ListenPacket("udp", w.a.addr)
	must(w.t, err)
	pages, _ := w.tcp(3)
	w.a = w.serve(w.a.dir, conn, pages, func() time.Time { return time.Now().Add(off) })
	return w.a
}

// receivesToday takes a dossier in at the counter, and returns what its evidence says of its dates.
func (b *browser) receivesToday() evidence.Told {
	b.t.Helper()
	b.get("/en/desk/counter").enter("identity", haiCard).enter("q", "1.004873")
	b.says("Documents complete: receive").enter("confirm", "store")
	b.sees(string(commune) + "-" + time.Now().In(directory.Zone).Format("060102") + "-0001").link("/desk/dossiers/")
	e, err := evidence.Read([]byte(b.get(strings.Replace(b.path, "dossiers", "evidence", 1)).body))
	must(b.t, err)
	r, err := e.Check(evidence.Known{})
	if err != nil || !r.Good || len(r.Doubts) > 0 {
		b.t.Fatalf("%v: %+v", err, r)
	}
	return r.Tell(i18n.EN)
}

func TestTheCounterGoesByTheProvincesTime(t *testing.T) {
	for _, off := range []time.Duration{deadBattery, 240 * time.Hour} {
		w := newClockWorld(t)
		n := w.restart(off)
		b := n.desk(t, "desk").sees("The server's clock is wrong", "the province's time")
		if told := b.receivesToday(); len(told.Dates) != 1 || !strings.Contains(told.Dates[0], "province's time") {
			t.Errorf("the evidence says %q", told.Dates)
		}
		for _, path := range []string{"/en/desk/counter", "/en/desk/account", "/en/desk/outbox", "/en/desk/clock"} {
			b.get(path).sees("The server's clock is wrong")
		}
		s, err := n.Status()
		if err != nil || s.Clock == nil || s.Clock.Source != "province" || (*s.Ahead-off).Abs() > time.Minute {
			t.Errorf("status: %+v, %v", s.Clock, err)
		}
		n.browser(t).get("/en/").lacks("clock")
		w.restart(0).desk(t, "desk").lacks("clock")
	}
}

func typedTime(t time.Time) string { return t.In(directory.Zone).Format("2/1/2006 15:04") }

func TestAnOfficerConfirmsTheTimeWhileTheLineIsCut(t *testing.T) {
	w := newClockWorld(t)
	w.stopDirectory()
	n := w.restart(deadBattery)
	if b := n.browser(t).get("/en/desk/clock"); !strings.Contains(b.path, "/sign-in") {
		t.Fatalf("a stranger gets to %s", b.path)
	}
	b := n.desk(t, "desk").sees("The server's clock may be wrong")
	admin := n.desk(t, "admin")
	admin.get("/en/desk/office").submit("phone", "02583800000").isAt("/en/desk/clock").sees("it is kept")
	b.get("/en/desk/counter").isAt("/en/desk/clock").sees("before the office last worked").holds("time", "")
	b.enter("time", "26/12/2026").says("Enter both date and time")
	b.enter("time", typedTime(time.Now().AddDate(-1, 0, 0))).sees("confirm once more").enter().says("before this server")
	b.enter("time", typedTime(time.Now().AddDate(0, 1, 0))).sees("long after the office last worked")
	if n.Office().Clock.Ready() == nil {
		t.Fatal("a time a month ahead was taken unasked")
	}
	b.enter("time", typedTime(time.Now())).isAt("/en/desk/counter").sees("the time that Cán bộ desk has confirmed")
	if told := b.receivesToday(); len(told.Dates) != 1 || !strings.Contains(told.Dates[0], "Cán bộ desk") {
		t.Errorf("the evidence says %q", told.Dates)
	}
	admin.get(admin.path).isAt("/en/desk/clock").sees("Cán bộ desk").enter("time", typedTime(time.Now()))
	admin.isAt("/en/desk/office").holds("phone", "02583800000")
	n.browser(t).get("/en/desk/sign-in").sees("an officer has confirmed").lacks("Cán bộ")
}

// TestASecondFactorNeedsNoRightClock: the machine was off for a day, so neither its clock nor its last record tells
// which code the phone shows.
func TestASecondFactorNeedsNoRightClock(t *testing.T) {
	w := newClockWorld(t)
	b := w.a.desk(t, "desk").get("/en/desk/account/factors/totp")
	secret := strings.ReplaceAll(secretText.FindString(b.text()), " ", "")
	code := func(ahead time.Duration) string {
		code, err := totp.GenerateCode(secret, time.Now().Add(ahead))
		must(t, err)
		return code
	}
	b.fill("/factors/totp", "code", code(0), "label", "Phone").sees()
	w.stopDirectory()
	w.restart(0).desk(t, "desk").isAt("/en/desk/confirm").submit("code", code(6*time.Minute)).sees("Today")

	const day = 24 * time.Hour
	n := w.restart(deadBattery)
	b = n.desk(t, "desk").isAt("/en/desk/clock")
	b.enter("time", typedTime(time.Now().Add(day)), "code", "000000").says("The code is not right")
	if n.Office().Clock.Ready() == nil {
		t.Fatal("a password alone has set the time")
	}
	b.enter("code", code(day)).sees("Today", i18n.EN.Date(time.Now().Add(day)))
	if b.get("/en/desk/counter"); b.status != http.StatusOK || b.path != "/en/desk/counter" {
		t.Errorf("the officer is sent to %s", b.path)
	}
}
