package casework_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/counter"
	"motcua/node/casework/outage"
	"motcua/node/dossier"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
	"motcua/node/testkit/mock/nationmock"
	ot "motcua/node/testkit/officetest"
	"motcua/replication"
)

const procedure = "1.001776"

// world is the test province, with the district as its bridge to a mock.
type world struct {
	*ot.Province
	nation          *nationmock.Nation
	secret          string // its file
	settings        national.Settings
	bridge          *bridge.Bridge
	commune         *ot.Node
	officer, leader directory.Account // of the commune, of the district
}

// newWorld has the settings of release 0.2, and so a mailbox.
func newWorld(t *testing.T) *world { return worldWith(t, func(*national.Settings) {}) }

const secret = "s3cret-of-the-mock"

func worldWith(t *testing.T, change func(*national.Settings)) *world {
	return worldOf(ot.NewProvince(t), change)
}

func worldOf(p *ot.Province, change func(*national.Settings)) *world {
	t := p.T
	w := &world{Province: p, secret: filepath.Join(t.TempDir(), "secret")}
	w.settings = national.Settings{URL: "http://127.0.0.1", Secret: w.secret, Unit: "H32"}
	before := w.settings
	if change(&w.settings); w.settings == before {
		w.settings.Mailbox = "on"
	}
	w.commune, w.officer, w.leader = w.Offices[ot.Commune], w.Officer(ot.Commune), w.Officer(ot.District)
	w.nation = nationmock.New(nationmock.Config{
		Secret: secret, Procedures: w.procedures(""), Now: func() time.Time { return w.Now },
		Fields: []directory.Field{{ID: "social", Name: directory.Text{VI: "Bảo trợ"}}},
	})
	ot.Must(t, os.WriteFile(w.secret, []byte(secret+"\n"), 0o600), w.settings.Validate())
	w.nation.PushTo("http://127.0.0.1", w)
	w.giveRole(ot.District)
	w.agree()
	return w
}

func (w *world) procedures(on directory.Date) []directory.Procedure {
	p, _ := w.Tables().Current(procedure, on)
	return append([]directory.Procedure{p}, w.Procedures...)
}

func (w *world) RoundTrip(r *http.Request) (*http.Response, error) {
	answer := httptest.NewRecorder()
	if strings.HasPrefix(r.URL.Path, "/national/") {
		w.bridge.ServePush(answer, r)
	} else {
		w.nation.ServeHTTP(answer, r)
	}
	return answer.Result(), nil
}

func (w *world) giveRole(to directory.OfficeCode) {
	w.Annexes = []directory.Annex{{Name: bridge.Annex, Body: fmt.Appendf(nil, `{"bridge":%q}`, to)}}
	w.bridge = &w.Offices[to].Bridge
	w.bridge.Procedures = w.procedures
	w.bridge.Offices = func() (all []replication.Name) {
		for code := range w.Offices {
			all = append(all, replication.Name(code))
		}
		return all
	}
	c := national.NewClient(w.settings)
	c.HTTP.Transport = w
	w.bridge.Connect(c, 2*time.Minute)
}

// pass lets some minutes go by, and returns the differences after them.
func (w *world) pass(minutes int) bridge.Differences {
	w.T.Helper()
	for range minutes {
		w.Now = w.Now.Add(time.Minute)
		ot.Must(w.T, w.bridge.Turn(w.T.Context()))
		w.Carry()
	}
	d, err := w.bridge.Differences("", 0)
	ot.Must(w.T, err)
	return d
}

// agree fails unless no difference is left within ten minutes.
func (w *world) agree() bridge.Differences {
	w.T.Helper()
	d, want := w.pass(3), i18n.EN.T("national.agree")
	if w.settings.ByFront() {
		want = i18n.EN.T("national.acknowledged")
	}
	for left := 7; d.Words(i18n.EN) != want; left-- {
		if d = w.pass(1); left == 0 {
			w.T.Fatalf("after ten minutes: %+v", d)
		}
	}
	return d
}

// shows waits for agreement, and checks the state at the nation.
func (w *world) shows(code string, want national.State) national.Held {
	w.T.Helper()
	w.agree()
	h := w.nation.Dossiers()[code]
	if h.State != want {
		w.T.Fatalf("the nation has %s as %+v, want state %s", code, h, want)
	}
	return h
}

// receive takes in a dossier for the commune at any counter.
func (w *world) receive(at directory.OfficeCode) dossier.State {
	w.T.Helper()
	s, err := w.Offices[at].Reception.Receive(w.T.Context(), w.Officer(at), counter.Visit{
		Procedure: procedure, InCharge: ot.Commune, Intake: dossier.Intake{Channel: dossier.InPerson},
		Applicant: dossier.Applicant{Name: "Người nộp thử", Identity: "056190000001"},
	}, "")
	ot.Must(w.T, err)
	return s
}

func (w *world) filing() national.Filing {
	return national.Filing{Answers: map[string]string{"reason": "Người cao tuổi"},
		Procedure: procedure, Applicant: "Người nộp thử", Identity: "056190000002",
		Papers: []national.Paper{w.nation.Paper("tờ khai.pdf", "form", ot.PDF)}}
}

func (w *world) outages(at directory.OfficeCode) []outage.Outage {
	all, err := w.Offices[at].Outages.Latest()
	ot.Must(w.T, err)
	return all
}

func equal[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Fatalf("%s: got %v, want %v", what, got, want)
	}
}

func says(t *testing.T, got any, part string) {
	t.Helper()
	if !strings.Contains(fmt.Sprint(got), part) {
		t.Fatalf("%v does not say %q", got, part)
	}
}
