package server_test

import (
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/server"
)

const (
	week       = 7 * 24 * time.Hour
	sixthLevel = 10
)

// foundAt founds a province whose servers pass for those of an earlier release, until they restart.
func foundAt(t *testing.T, servers int, level uint32) *world {
	w := unfounded(t, servers)
	w.genesis.Level, w.level = level, level
	w.startFounders()
	w.level = 0
	return w
}

// wantWayBack waits a moment, and checks a server's level and what is left of its week, to a minute.
func (w *world) wantWayBack(name string, level uint32, left time.Duration) {
	w.t.Helper()
	time.Sleep(5 * time.Second)
	s := must[server.Status](w, name, http.MethodGet, "/status", nil)
	if s.Level != level {
		w.t.Fatalf("level of %s = %d, want %d", name, s.Level, level)
	}

	got := max(0, s.WayBackUntil.Sub(w.now()))
	if (got-left).Abs() > time.Minute || s.WayBackUntil.IsZero() != (left == 0) {
		w.t.Fatalf("%s can go back for %v, want %v", name, got, left)
	}
}

// haveRun restarts the servers as if they had run for some time since their upgrade.
func (w *world) haveRun(d time.Duration) {
	for _, name := range names {
		w.stop(name)
		file := filepath.Join(w.dirs[name], "raft", "snapshots", "way-back.part")
		if err := os.WriteFile(file, []byte(strconv.FormatInt(int64(d), 10)), 0o600); err != nil {
			w.t.Fatal(err)
		}
	}
	w.startFounders()
}

func TestTheLevelRisesAWeekAfterTheLastUpgrade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := foundAt(t, 3, sixthLevel)
		w.restart("dir-1")
		w.restart("dir-2")
		time.Sleep(2 * time.Minute)
		w.wantWayBack("dir-1", sixthLevel, week)

		w.restart("dir-3")
		time.Sleep(2 * time.Minute)
		w.restart(names...)
		w.wantWayBack("dir-1", sixthLevel, week-2*time.Minute)

		w.haveRun(week - 2*time.Minute)
		must[struct{}](w, "dir-1", http.MethodPost, "/transfer", server.TransferRequest{})
		w.wantWayBack("dir-2", sixthLevel, 2*time.Minute)

		time.Sleep(2 * time.Minute)
		w.wantWayBack("dir-2", command.Level, 0)
	})
}

func TestGoingBackBeginsTheWeekAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := foundAt(t, 3, sixthLevel)
		w.haveRun(week - time.Hour)
		w.wantWayBack("dir-1", sixthLevel, time.Hour)

		w.level = sixthLevel
		w.restart("dir-3")
		time.Sleep(5 * time.Second)
		_, status, said := askAdmin[uint32](w, "dir-1", http.MethodPost, "/upgrade/finish", nil)
		if status != http.StatusConflict || !strings.Contains(said, "dir-3") {
			t.Errorf("finishing beside an earlier release: %d %s", status, said)
		}

		w.level = 0
		w.restart(names...)
		for _, name := range names {
			w.wantWayBack(name, sixthLevel, week)
		}

		must[uint32](w, "dir-3", http.MethodPost, "/upgrade/finish", nil)
		w.wantWayBack("dir-1", command.Level, 0)
	})
}

func TestAClockThatJumpsDoesNotShortenTheWeek(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := foundAt(t, 1, sixthLevel-1)
		w.restart("dir-1")
		w.wantWayBack("dir-1", sixthLevel, week) // the levels of earlier releases come at once

		w.ahead.Store(int64(50 * week))
		w.wantWayBack("dir-1", sixthLevel, week)
	})
}

func TestAProgramThatIsTooOldIsNotEnrolled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := foundAt(t, 1, sixthLevel)
		w.restart("dir-1")
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
		for _, from := range []directory.Date{"", directory.DateOf(time.Now())} {
			tables := []directory.Annex{{Name: "notes", From: from, Body: []byte("{}")}}
			must[server.Published](w, "dir-1", http.MethodPost, "/publish", server.Publication{Annexes: tables})
		}
		time.Sleep(2 * time.Minute) // the first version retires

		token, id := w.token(other, 1), newIdentity(t)
		if r := w.applyByHand(token, id, id.Public(), id, token.Secret); r.Failure != nil {
			t.Fatalf("while the upgrade can be taken back: %v", r.Failure)
		}

		must[uint32](w, "dir-1", http.MethodPost, "/upgrade/finish", nil)
		token, id = w.token(commune, 1), newIdentity(t)
		r := w.applyByHand(token, id, id.Public(), id, token.Secret)
		if r.Failure == nil || !strings.Contains(r.Failure.Error(), "too old") {
			t.Fatalf("failure = %v, want a program that is too old", r.Failure)
		}
		w.joinWith(token, 1)
	})
}
