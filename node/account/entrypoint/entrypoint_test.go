package entrypoint

import (
	"cmp"
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"motcua/directory"
)

// province is a door and some offices, each of which is its own Node.
type province struct {
	door    *Door
	url     string
	portals []Portal
}

type office struct {
	*Office
	p     *province
	code  directory.OfficeCode
	url   string
	cut   atomic.Bool
	ended sync.Map
}

func (o *office) Health() Health          { return Health{o.code, true, !o.cut.Load()} }
func (o *office) Portals() []Portal       { return o.p.portals }
func (o *office) Ended(token string) bool { _, ok := o.ended.Load(token); return ok }

func (o *office) End(_ context.Context, token string) error { o.ended.Store(token, true); return nil }

func twoOffices(t *testing.T) (a, b *office) {
	serve := func(h http.Handler) string { s := httptest.NewServer(h); t.Cleanup(s.Close); return s.URL }
	p := new(province)
	a, b = &office{p: p, code: "A"}, &office{p: p, code: "B"}
	for _, o := range []*office{a, b} {
		mux := http.NewServeMux()
		o.Office, o.url = NewOffice(o, time.Now), serve(mux)
		o.Mount(mux)
		p.portals = append(p.portals, Portal{Office: o.code, Address: o.url})
	}
	p.door, _ = NewDoor([]string{a.url}, time.Now, slog.New(slog.DiscardHandler))
	p.url = serve(p.door)
	return a, b
}

// browser is the cookie that it has of the door.
type browser struct{ cookie string }

func (br *browser) follow(p *province, address string) *url.URL {
	r, w := httptest.NewRequest("GET", address, nil), httptest.NewRecorder()
	r.Header.Set("Cookie", br.cookie)
	p.door.ServeHTTP(w, r)
	br.cookie = cmp.Or(strings.Split(w.Header().Get("Set-Cookie"), ";")[0], br.cookie)
	to, _ := url.Parse(w.Header().Get("Location"))
	return to
}

func (br *browser) ask(o *office) (trip string, back url.Values) {
	trip, to, _ := o.Begin(context.Background(), o.p.url, Trip{})
	return trip, br.follow(o.p, to).Query()
}

func (br *browser) sessionAt(o *office) string { _, token, _ := o.Back(br.ask(o)); return token }

func (br *browser) offer(o *office, token string) string {
	_, back := br.ask(o)
	return o.Offer(o.p.url, back, token, "/")
}

func TestADossierLeadsToItsOfficeOrElseToTheCentre(t *testing.T) {
	a, centre := twoOffices(t)
	off := httptest.NewServer(nil)
	off.Close()
	a.p.portals[1].Centre = true
	a.p.portals = append(a.p.portals, Portal{Office: "C", Address: off.URL})

	var signedIn browser
	signedIn.follow(a.p, signedIn.offer(a, "owner"))
	for path, want := range map[string]*office{
		"/vi/dossiers/A-261125-0001":   a,
		"/vi/dossiers/C-261125-0001":   centre,
		"/vi/track?code=C-261125-0001": centre,
		"/vi/search":                   a,
	} {
		if to := signedIn.follow(a.p, path); "http://"+to.Host != want.url {
			t.Errorf("%s leads to %s, want office %s", path, to, want.code)
		}
	}
}

func TestALinkThatNamesAnOfficeLeadsNowhereElse(t *testing.T) {
	a, b := twoOffices(t)
	a.p.portals[1].Keeps = "X Y"
	for _, office := range []string{"B", "Y"} {
		if to := new(browser).follow(a.p, "/vi/receipts?at="+office); "http://"+to.Host != b.url {
			t.Errorf("the link of %s leads to %s, want office B", office, to)
		}
	}

	answer := httptest.NewRecorder()
	a.p.door.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/vi/receipts?at=C", nil))
	if answer.Code != http.StatusServiceUnavailable {
		t.Errorf("status for an absent office = %d, want 503", answer.Code)
	}
}

func TestACopiedLinkMovesNoSession(t *testing.T) {
	a, b := twoOffices(t)
	var owner, other browser
	if other.follow(a.p, owner.offer(a, "owner")); other.sessionAt(b) != "" {
		t.Error("the door has kept a session for another browser")
	}
	if owner.follow(a.p, owner.offer(a, "owner")); owner.sessionAt(b) != "owner" {
		t.Fatal("the session does not reach the other office")
	}
	_, copied := owner.ask(b)
	trip, _ := other.ask(b)
	copied.Set("trip", trip)
	if _, token, _ := b.Back(trip, copied); token != "" {
		t.Error("a code works in another trip")
	}
	if to := owner.follow(a.p, "/front/ask?office=C"); to.Host != "" {
		t.Errorf("an unknown office leads to %s", to)
	}
}

func TestTheNextPersonAtAComputerGetsNoEarlierSession(t *testing.T) {
	a, b := twoOffices(t)
	var br browser
	br.follow(a.p, br.offer(a, "first"))
	if br.follow(a.p, br.offer(b, "second")); !a.Ended("first") {
		t.Error("the first session goes on")
	}
	if b.ended.Store("second", true); br.sessionAt(a) != "" {
		t.Error("a sign-out that the door has missed is undone")
	}
}

func TestAnOfficeThatIsCutOffIsTheLastChoice(t *testing.T) {
	a, b := twoOffices(t)
	for _, want := range []*office{a, b, a} {
		if to := new(browser).follow(a.p, "/en/track?code=1"); to.String() != want.url+"/en/track?code=1" {
			t.Errorf("led to %s, want office %s", to, want.code)
		}
		want.cut.Store(true)
	}
}

func FuzzOrigin(f *testing.F) {
	for _, s := range []string{"https://Motcua.example.vn/", "https://a;b.vn", "https://a@b.vn", "https://a.vn/x"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, address string) {
		origin, _ := Origin(address) // it stands in a header
		if again, _ := Origin(origin); again != origin || strings.ContainsAny(origin, " ;,@*'\r\n") {
			t.Errorf("%q gives %q", address, origin)
		}
	})
}
