package server

import (
	"log/slog"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/node/mail"
	"motcua/node/office"
	"motcua/replication"
	"motcua/replication/replicationtest"
	"motcua/replication/transfer"
)

// TestLimitsOutliveARestart, and what is no limit is neither put in force nor kept.
func TestLimitsOutliveARestart(t *testing.T) {
	dir := t.TempDir()
	start := func() *Server { return setUp(t, dir) }
	n := start()
	if !reflect.DeepEqual(n.courier.Limits(), transfer.Limits{Zone: directory.Zone}) {
		t.Errorf("limits of a new node: %+v", n.courier.Limits())
	}
	set := func(body string) int {
		w := httptest.NewRecorder()
		n.settings.adminLimits(w, httptest.NewRequest("POST", "/limits", strings.NewReader(body)))
		return w.Code
	}
	if code := set(`{"rate":250000,"to":{"` + string(other) + `":32000},"from":1200,"until":360}`); code != 200 {
		t.Fatalf("answer %d", code)
	}
	if code := set(`{"rate":1}`); code == 200 {
		t.Error("a rate at which nothing moves is taken")
	}
	if code := set(`{"rate":250000,"to":{"H32.9":32000}}`); code == 200 {
		t.Error("a limit to an office that does not exist is taken")
	}
	want := transfer.Limits{
		Rate: 250000, To: map[replication.Name]int64{replication.Name(other): 32000}, From: 1200, Until: 360,
		Zone: directory.Zone,
	}
	for _, n := range []*Server{n, start()} {
		if got := n.courier.Limits(); !reflect.DeepEqual(got, want) {
			t.Errorf("%+v, want %+v", got, want)
		}
	}
}

// setUp opens no more of a node than its settings.
func setUp(t *testing.T, dir string) *Server {
	id, err := machinekey.Generate()
	if err != nil {
		t.Fatal(err)
	}
	l, _ := pair(t)
	f := &folder{
		cfg: Config{Dir: dir, Now: time.Now}, log: slog.New(slog.DiscardHandler), replica: offline(t, time.Now()).replica,
	}
	c := transfer.New(transfer.Config{Self: "H32.1", Identity: id, Link: l, Outbox: replicationtest.NewOutbox()})
	o, post := &office.Office{}, &mail.Post{Up: l.Line}
	s, err := f.openSetup(l, o, c, post)
	if err != nil {
		t.Fatal(err)
	}
	return newServer(&parts{folder: f, link: l, office: o, courier: c, setup: s, post: post}, nil, nil, nil)
}
