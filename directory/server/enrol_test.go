package server_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/replica"
	"motcua/directory/server"
)

// restoreAs begins the directory anew on one server, from a backup.
func (w *world) restoreAs(name string, backup []byte) {
	w.t.Helper()
	b, err := checked(backup)
	if err == nil {
		m := w.card(name)
		err = server.Restore(w.recovery(name, recoveryKey), m, b)
	}
	if err != nil {
		w.t.Fatal(err)
	}
	w.startWith(name, nil)
	w.ready(name)
}

// TestAMachineThatRunsIsReplacedOnPurpose: a token that would end it has to be asked for, and it goes on until another
// machine has kept all that it needs.
func TestAMachineThatRunsIsReplacedOnPurpose(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := found(t, 3)
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
		early := w.token(commune, 24) // issued before there was a machine
		n := w.join(commune, 1)
		goesOn := func(after string) {
			t.Helper()
			if _, err := n.Lookup(t.Context(), "nothing"); directory.CodeOf(err) != directory.NotFound {
				t.Errorf("the machine that runs, after %s: %v", after, err)
			}
		}
		goesOn("joining")
		_, status, said := askAdmin[server.TokenAnswer](w, "dir-1", http.MethodPost, "/token",
			server.TokenRequest{Office: commune})
		if status != http.StatusConflict || !strings.Contains(said, n.id.Public().ID().Short()) ||
			!strings.Contains(said, "--replace") {
			t.Errorf("a token for an office whose machine runs: %d %s", status, said)
		}
		if _, err := w.apply(early, newIdentity(t), "10.0.1.8:7400"); directory.CodeOf(err) != directory.Conflict {
			t.Errorf("with a token of before the machine: %v", err)
		}
		meant := w.tokenAt("dir-1", server.TokenRequest{Office: commune, Replace: true})
		goesOn("a token was issued to replace it")
		next := client.Applicant{Identity: newIdentity(t), Addr: "10.0.1.9:7400"}
		for what, fails := range map[string]error{"a full disk": errEnd} {
			next.Keep = func(client.Welcome) error { return fails }
			if _, err := w.applyAs(meant, next); !errors.Is(err, fails) {
				t.Errorf("%s: %v", what, err)
			}
			goesOn("another enrolled with " + what)
		}
		next.Keep = func(g client.Welcome) error {
			goesOn("another was given what it needs")
			r, err := replica.Open(t.TempDir(), g.Genesis)
			if err == nil {
				err = r.Install(g.Edition)
			}
			return err
		}
		if _, err := w.applyAs(meant, next); err != nil {
			t.Fatal(err)
		}
		if _, err := n.Lookup(t.Context(), "nothing"); err == nil || directory.CodeOf(err) == directory.NotFound {
			t.Errorf("the machine that was replaced is still trusted: %v", err)
		}
		n.link.Close()
		time.Sleep(time.Minute)
		if a := must[server.TokenAnswer](w, "dir-1", http.MethodPost, "/token",
			server.TokenRequest{Office: commune}); a.Replaces == nil || a.Replaces.Connected {
			t.Errorf("a token for an office whose machine is dead says that it replaces %+v", a.Replaces)
		}
	})
}
