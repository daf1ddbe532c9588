package simulator_test

import (
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"time"

	"motcua/directory"
	node "motcua/node/server"
)

// The times that the manual gives, with some seconds to spare.
const (
	standbyBarredAfter = 66 * time.Second
	leaseEndsAfter     = 17 * time.Second
)

// secondMachine is an office's standby, or the machine to which it moves. It has no folder while there is neither.
func (s *simulation) secondMachine(code directory.OfficeCode) *machine {
	name := "second of " + string(code)
	if s.machines[name] == nil {
		s.machines[name] = &machine{name: name, addr: "10.0.2.0:7400"}
	}
	return s.machines[name]
}

func (s *simulation) hasStandby(code directory.OfficeCode) bool {
	return s.secondMachine(code).dir != ""
}

// joinOffice gives an office a second machine, which is off.
func (t *turn) joinOffice(code directory.OfficeCode, toMove bool) {
	t.discardImages(code, time.Time{})
	made := askAdmin[map[string]string](t.world, string(code), "/standby/invite", map[string]bool{"move": toMove})
	invitation, err := node.ParseInvitation(made["invitation"])
	t.fatal(err)
	t.hardware.bought++
	m := t.secondMachine(code)
	m.addr = fmt.Sprintf("10.0.2.%d:7400", t.hardware.bought)
	m.dir = filepath.Join(t.t.TempDir(), "node")
	t.fatal(t.standbyConfig(m).Join(t.t.Context(), invitation, m.addr, "http://"+m.addr))
}

// runStandby gives an office a standby, or starts its dead one, and waits until that has caught up.
func (t *turn) runStandby(code directory.OfficeCode) {
	t.repairAll()
	if !t.hasStandby(code) {
		t.joinOffice(code, false)
	}
	if m := t.secondMachine(code); !m.on() {
		t.start(m)
	}
	since := time.Now()
	t.awaitMachines("the standby has caught up", func() error {
		if s := t.nodeStatus(code).Standby; s.Until.Before(since) || s.Barred {
			return fmt.Errorf("%+v", s)
		}
		return nil
	})
}

// killStandby leaves an office with a standby that nobody repairs.
func (t *turn) killStandby() {
	code := t.someMachine()
	t.runStandby(code)
	t.off(t.secondMachine(code))
	time.Sleep(standbyBarredAfter)
	t.checkCounter(code)
}

func (t *turn) wipeStandby(code directory.OfficeCode) {
	if m := t.secondMachine(code); t.hasStandby(code) {
		t.off(m)
		t.fatal(node.Wipe(m.dir, true))
		m.dir = ""
	}
}

// moveOffice hands an office over to its standby, or to another machine. That loses nothing.
func (t *turn) moveOffice() {
	code := t.someMachine()
	old, next := t.machines[string(code)], t.secondMachine(code)
	t.repairAll()
	if t.hasStandby(code) && !next.on() {
		askAdmin[any](t.world, old.name, "/standby/drop", struct{}{})
		t.wipeStandby(code)
	}
	if t.hasStandby(code) {
		askAdmin[any](t.world, next.name, "/take-over", struct{}{})
	} else {
		t.joinOffice(code, true)
		t.start(next)
	}
	t.fatal(t.awaitEnd(next))
	t.retire(old, next)
	t.bootNode(code)
	t.checkCounter(code)
}

// forceTakeover has the standby replace a machine that does not answer. That comes back afterwards, and must stop.
func (t *turn) forceTakeover() {
	code := t.someMachine()
	old, next := t.machines[string(code)], t.secondMachine(code)
	dead := t.hasStandby(code) && !next.on()
	if dead {
		t.bringOnline(code)
	} else {
		t.runStandby(code)
	}

	died := time.Now()
	backedUp := t.nodeStatus(code).Backup.Until
	t.cut(old.name)
	t.off(old)
	if dead {
		t.start(next)
	}
	askAdmin[any](t.world, next.name, "/take-over", map[string]bool{"force": true, "riskTwoWriters": dead})
	t.fatal(t.awaitEnd(next))
	until := next.standby.Status().Standby.Until
	if until.Before(backedUp) {
		t.fail("taken over as of %v, but the backup reaches %v", until, backedUp)
	}
	t.heal(old.name)
	t.start(old)
	t.retire(old, next)
	t.startAfterLoss(code, died.Add(-backupLag), died)
}

// retire wipes the machine that an office has left, and makes the second machine the office's.
func (t *turn) retire(old, next *machine) {
	if err := t.awaitEnd(old); !errors.Is(err, directory.ErrFinal) {
		t.fail("the old machine ends with %v, want it to stop for good", err)
	}
	t.fatal(node.Wipe(old.dir, false))
	old.addr = next.addr
	old.dir = next.dir
	next.dir = ""
}

// awaitEnd returns the error with which a machine's program ends by itself.
func (t *turn) awaitEnd(m *machine) (err error) {
	select {
	case err = <-m.done:
		m.stop()
		m.stop = nil
	case <-time.After(endsWithin):
		status, _ := t.ask(m.name, http.MethodGet, "/status", nil)
		t.fail("%s still runs after %v: %.1000s", m.name, endsWithin, status)
	}
	return err
}
