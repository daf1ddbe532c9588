package server

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/escrow"
	"motcua/directory"
	dirserver "motcua/directory/server"
	"motcua/node/server/standby"
)

// stores waits until any lease has ended, and checks whether the node stores an action.
func (m *machine) stores(when string, want bool) {
	m.w.t.Helper()
	time.Sleep(20 * time.Second)
	if _, err := act(m.node, when); (err == nil) != want {
		m.w.t.Fatalf("%s: error %v, want stored = %v", when, err, want)
	}
	if m.node.Paused() == want {
		m.w.t.Fatalf("%s: paused = %v", when, want)
	}
}

func (m *machine) hasBarred() bool { return m.node.primary.Status().Barred }

func (m *machine) awaitBar() {
	m.w.t.Helper()
	time.Sleep(30 * time.Second)
	m.w.until("the standby is barred", m.hasBarred)
}

func (m *machine) awaitRefusal(words string) {
	m.w.t.Helper()
	m.w.until("the takeover is refused", func() bool { return m.standby.Status().Standby.Refusal != "" })
	if got := m.standby.Status().Standby.Refusal; !strings.Contains(got, words) {
		m.w.t.Fatalf("refusal = %q, want %q", got, words)
	}
}

func (m *machine) overrule() {
	m.w.must(m.w.order(m.standby.Admin(), "/take-over", standby.Order{Force: true, RiskTwoWriters: true}, nil))
}

// restartWith kills the node, changes what it keeps about its standby, and starts it.
func (m *machine) restartWith(changes map[string]any) {
	m.kill()
	path := filepath.Join(m.dir, "standby.json")
	state := map[string]any{}
	b, err := os.ReadFile(path)
	m.w.must(err, json.Unmarshal(b, &state))
	maps.Copy(state, changes)
	b, err = json.Marshal(state)
	m.w.must(err, os.WriteFile(path, b, 0o600), m.serve())
}

func TestADeadStandbyIsBarredUntilItHasCaughtUp(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		second := w.standbyOf(office)
		if office.node.StandbyDown() || office.hasBarred() {
			t.Fatal("a standby that answers is down or barred")
		}
		second.kill()
		office.awaitBar()
		if !office.node.StandbyDown() {
			t.Error("the desk is not told")
		}
		w.network.Part(office.addr(), twoDirectory)
		office.stores("offline", true)
		office.restartWith(nil)
		office.cut(true)
		office.stores("offline, after a restart", true)
		second.follow(nil)
		w.must(second.takeOver(true))
		second.awaitRefusal("--risk-two-writers")

		office.cut(false)
		w.network.Meet(office.addr(), twoDirectory)
		w.until("the bar is lifted", func() bool { return !office.hasBarred() })
		second.catchUp()
		office.cut(true)
		office.stores("alone", false)
		w.must(second.takeOver(true))
		second.arrive()
		second.mustHave("offline", "offline, after a restart")
	})
}

func TestABarSurvivesAKillAfterEveryWrite(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		w.standbyOf(office).kill()
		for _, crash := range []struct {
			after string
			bar   int
		}{{"the bar is stored", 1}, {"the bar is reported", 1}, {"the lifting is stored", 2}} {
			w.network.Part(office.addr(), twoDirectory)
			office.restartWith(map[string]any{"bar": crash.bar, "barred": false})
			office.stores(crash.after, false)
			w.network.Meet(office.addr(), twoDirectory)
			office.awaitBar()
		}
	})
}

// The standby stands still at a step, while the office tries to bar it and then goes offline.
func TestATakeoverThatRacesWithABarLeavesOneWriter(t *testing.T) {
	for step, officeWins := range map[string]bool{"fencing": true, "before claimed": true, "claimed": false} {
		withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
			second := w.standbyOf(office)
			second.kill()
			office.cut(true)
			raced := make(chan struct{})
			race := sync.OnceFunc(func() {
				office.cut(false)
				time.Sleep(80 * time.Second)
				office.cut(true)
				close(raced)
			})
			second.follow(func(at string) error {
				if at == step {
					race()
				}
				return nil
			})
			w.must(second.takeOver(true))
			<-raced
			if officeWins {
				second.awaitRefusal("--risk-two-writers")
				office.stores(step, true)
				office.kill()
				second.overrule()
			} else if !office.hasEnded() {
				t.Fatal("the office goes on after the term was raised")
			}
			second.arrive()
			second.stores(step, true)
			if officeWins {
				second.kill()
				w.must(office.serve())
				if _, err := act(office.node, "too late"); err == nil {
					t.Error("the old machine stores an action before it asks the directory")
				}
			}
		})
	}
}

func TestAStandbyDistrustsADirectoryThatMayHaveForgottenItsBar(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		second := w.standbyOf(office)
		second.kill()
		office.cut(true)
		w.server.stop()
		genesis, err := cbor.Marshal(w.config.Genesis)
		w.must(err, os.WriteFile(filepath.Join(w.config.Dir, dirserver.GenesisFile), genesis, 0o600))
		w.must(dirserver.Recover(dirserver.Recovery{
			Dir: w.config.Dir, Identity: w.config.Identity, Key: w.recovery, Now: time.Now(), Log: office.node.log,
		}))
		w.startDirectory()
		second.follow(nil)
		w.must(second.takeOver(true))
		second.awaitRefusal("--risk-two-writers")

		office.cut(false)
		w.until("the office knows of the recovery", func() bool { return office.node.replica.Recovered() > 0 })
		second.catchUp()
		time.Sleep(10 * time.Second)
		office.kill()
		w.must(second.takeOver(true))
		second.arrive()
	})
}

func TestATakeoverFetchesTheBackupAndNamesWhatIsLost(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		key, _, errKey := escrow.NewKey(1, 3, 2, time.Now(), w.recovery)
		b, err := cbor.Marshal(key)
		q := dirserver.BackupKeyRequest{Record: b}
		w.must(errKey, err, w.order(w.directory, "/backup-key", q, nil), w.order(office.node.Admin(), "/backup-key", q, nil))
		second := w.standbyOf(office)
		second.kill()
		_, err = act(office.node, "only in the backup")
		w.must(err)
		time.Sleep(3 * time.Minute)
		const lost = string(twoOffice) + "-261124-0007"
		w.must(office.node.calls.Report(t.Context(), []directory.Track{directory.Reservation(twoOffice, lost, "AAAA-0001")}))
		office.kill()

		k := &killer{}
		k.run(second, second.overrule, func() {
			if k.steps[len(k.steps)-1] != "fencing" {
				return
			}
			loss := second.standby.Status().Standby.Loss
			if want := (standby.Loss{Barred: true, Dossiers: 1, Codes: []string{lost}}); !reflect.DeepEqual(*loss, want) {
				t.Errorf("loss = %+v, want %+v", *loss, want)
			}
		})
		k.mustHaveMet(t, "before backup staged", "backup staged", "old rows removed", "fencing")
		w.must(second.serve())
		second.mustHave("only in the backup")
	})
}
