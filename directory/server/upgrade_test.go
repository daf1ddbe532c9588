package server_test

import (
	"net/http"
	"reflect"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/server"
)

// foundAt founds a province whose servers pass for those of an earlier release, until they restart.
func foundAt(t *testing.T, servers int, level uint32) *world {
	w := unfounded(t, servers)
	w.genesis.Level, w.level = level, level
	w.startFounders()
	w.level = 0
	return w
}

// wantLevel waits a moment, and checks a server's level.
func (w *world) wantLevel(name string, want uint32) {
	w.t.Helper()
	time.Sleep(5 * time.Second)
	if got := must[server.Status](w, name, http.MethodGet, "/status", nil).Level; got != want {
		w.t.Fatalf("level of %s = %d, want %d", name, got, want)
	}
}

func TestTheLevelRisesWithTheLastServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := foundAt(t, 3, command.OldestLevel)
		w.restart("dir-1", "dir-2")
		w.wantLevel("dir-1", command.OldestLevel)

		_, status, said := askAdmin[uint32](w, "dir-1", http.MethodPost, "/upgrade/finish", nil)
		if status != http.StatusConflict || !strings.Contains(said, "dir-3") {
			t.Errorf("finishing beside an earlier release: %d %s", status, said)
		}

		w.restart("dir-3")
		w.wantLevel("dir-1", command.Level)
	})
}

func TestAProgramThatIsTooOldIsToldSo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := found(t, 1)
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())

		token, id := w.token(commune, 1), newIdentity(t)
		r := w.applyByHand("enrol/2", token, id, id.Public(), id, token.Secret)
		if r.Failure == nil || !strings.Contains(r.Failure.Error(), "too old") {
			t.Errorf("enrolment: %v, want a program that is too old", r.Failure)
		}

		const retiredSignIn = 12
		answer := w.joinWith(token, 1).askByHand(client.Request{Op: retiredSignIn})
		if answer.Failure == nil || !strings.Contains(answer.Failure.Error(), "too old") {
			t.Errorf("sign-in: %v, want a program that is too old", answer.Failure)
		}
	})
}

func TestALoneServerGoesBackToItsTablesFromBeforeTheUpgrade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := foundAt(t, 1, command.OldestLevel)
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
		w.staff("before", grantOf(commune, directory.DeskOfficer))
		w.restart("dir-1")
		w.wantLevel("dir-1", command.Level)
		w.staff("after", grantOf(commune, directory.DeskOfficer))
		w.staff("left", grantOf(commune, directory.DeskOfficer))
		must[any](w, "dir-1", http.MethodPost, "/account/close", server.CloseRequest{Who: "left", Reason: "nghỉ"})
		w.stop("dir-1")

		q := server.Recovery{Dir: w.dirs["dir-1"], Identity: w.ids["dir-1"], Key: recoveryKey, Now: w.now()}
		work := fine[server.LaterWork](t)(server.WorkSinceUpgrade(q))
		want := server.LaterWork{Since: work.Since, Accounts: 2, Disabled: []string{"left"}}
		if !reflect.DeepEqual(work, want) {
			t.Errorf("later work = %+v, want %+v", work, want)
		}
		if err := server.GoBack(q, t.TempDir()); err != nil {
			t.Fatal(err)
		}

		w.level = command.OldestLevel
		w.startFounders()
		w.wantLevel("dir-1", command.OldestLevel)
		all := must[server.AccountList](w, "dir-1", http.MethodGet, "/accounts?office="+string(commune), nil).Accounts
		if len(all) != 1 || all[0].Login != "before" {
			t.Errorf("accounts = %v, want the one from before the upgrade", all)
		}
	})
}
