package intake_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/casework/queue"
	"motcua/node/testkit/officetest"
)

// TestTheHallOfADay from the first number to an empty room: what is sent twice acts once, and tomorrow begins anew.
func TestTheHallOfADay(t *testing.T) {
	p := officetest.NewProvince(t)
	o, officer := p.Offices[xa], p.Officer(xa)
	take := func(token string, priority bool, want string) {
		t.Helper()
		if name, err := o.Lobby.TakeNumber(t.Context(), 0, priority, token); err != nil || name != want {
			t.Errorf("%s takes %q, %v; want %s", token, name, err, want)
		}
	}
	act := func(token string, a queue.HallAct, want error, at string) {
		t.Helper()
		p.Now = p.Now.Add(time.Minute)
		if err := o.Lobby.ActInHall(t.Context(), officer, a, token); !errors.Is(err, want) {
			t.Errorf("%s: %v, want %v", token, err, want)
		}
		h, err := o.Lobby.Hall()
		must(t, err)
		if n, there := h.Queue.At(a.Counter); there != (at != "") || there && n.Name() != at {
			t.Errorf("%s: %s at counter %d, want %q", token, n.Name(), a.Counter, at)
		}
	}
	one, two := queue.HallAct{Counter: 1, Lines: []uint8{0}}, queue.HallAct{Counter: 2, Lines: []uint8{0}}
	missed, end, again := one, two, one
	missed.Missed, end.End, again.Call = true, true, " a001 "
	take("k1", false, "A001")
	take("k1", false, "A001")
	take("k2", true, "A002")
	take("k3", false, "A003")
	act("c1", one, nil, "A002") // priority
	act("c1", one, nil, "A002")
	act("c2", two, nil, "A001")
	act("c3", end, nil, "")
	act("c4", missed, nil, "A003")
	act("c5", one, queue.ErrEmpty, "")
	act("c6", again, nil, "A001")
	h, err := o.Lobby.Hall()
	must(t, err)
	if m := h.Queue.Missed(); len(m) != 1 || m[0].Name() != "A002" {
		t.Errorf("missed are %v", m)
	}
	again.Call = "A1"
	act("c7", again, queue.ErrGone, "A001")
	p.Now = p.Now.Add(24 * time.Hour)
	take("k1", false, "A001") // from a page that was left open
}

// TestALineThatClosesMovesNoOther: its letter gives no more numbers, who waits in it is still called, and the others
// keep theirs.
func TestALineThatClosesMovesNoOther(t *testing.T) {
	p := officetest.NewProvince(t)
	o, officer, admin := p.Offices[xa], p.Officer(xa), p.Staff("qt", xa, directory.Admin)
	take := func(token string, line uint8, want string) {
		t.Helper()
		name, err := o.Lobby.TakeNumber(t.Context(), line, false, token)
		if name != want || (directory.CodeOf(err) == directory.Invalid) != (want == "") {
			t.Errorf("of line %d: %q, %v; want %q", line, name, err, want)
		}
	}
	must(t, o.Lobby.SetHallLines(t.Context(), admin, []string{" Hộ tịch ", "Đất đai", "Lao động", ""}))
	take("k1", 1, "B001")
	take("k2", 2, "C001")
	take("k3", 3, "")
	must(t, o.Lobby.SetHallLines(t.Context(), admin, []string{"Hộ tịch", "", "Lao động"}))
	take("k4", 1, "")
	take("k5", 2, "C002")
	h, err := o.Lobby.Hall()
	must(t, err)
	if got := h.Numbers(); !slices.Equal(got, []uint8{0, 1, 2}) {
		t.Errorf("called from are %v", got)
	}
	must(t, o.Lobby.ActInHall(t.Context(), officer, queue.HallAct{Counter: 1, Lines: []uint8{1}}, "c1"))
	if h, err = o.Lobby.Hall(); err != nil || !slices.Equal(h.Numbers(), []uint8{0, 2}) {
		t.Errorf("after the last of a closed line %v, %v", h.Numbers(), err)
	}
}

// TestWhoRunsTheHall: staff call, an admin names the lines, and nobody else does either.
func TestWhoRunsTheHall(t *testing.T) {
	p := officetest.NewProvince(t)
	o, officer, admin := p.Offices[xa], p.Officer(xa), p.Staff("qt", xa, directory.Admin)
	stranger := p.Staff("cb", huyen, directory.DeskOfficer)
	denied := func(what string, err error) {
		t.Helper()
		if directory.CodeOf(err) != directory.Denied {
			t.Errorf("%s: %v", what, err)
		}
	}
	denied("a stranger calls",
		o.Lobby.ActInHall(t.Context(), stranger, queue.HallAct{Counter: 1, Lines: []uint8{0}}, "t"))
	denied("an officer names lines", o.Lobby.SetHallLines(t.Context(), officer, []string{"Đất đai"}))
	_, err := o.Lobby.OpenKiosk(t.Context(), stranger)
	denied("a stranger opens a kiosk", err)
	if err := o.Lobby.SetHallLines(t.Context(), admin, make([]string, 20)); err != nil {
		t.Errorf("no lines: %v", err)
	}
	key, err := o.Lobby.OpenKiosk(t.Context(), officer)
	must(t, err)
	for k, want := range map[string]bool{key: true, "": false, key[1:]: false} {
		if ok, err := o.Lobby.Kiosk(k); ok != want || err != nil {
			t.Errorf("key %q: %v, %v", k, ok, err)
		}
	}
	denied("an officer closes kiosks", o.Lobby.CloseKiosks(t.Context(), officer))
	must(t, o.Lobby.CloseKiosks(t.Context(), admin))
	again, err := o.Lobby.OpenKiosk(t.Context(), officer)
	must(t, err)
	if ok, err := o.Lobby.Kiosk(key); ok || again == key || err != nil {
		t.Errorf("a kiosk that was closed gives numbers: %v, %v", ok, err)
	}
	if ok, err := p.Offices[huyen].Lobby.Kiosk(""); ok || err != nil {
		t.Errorf("where no kiosk is open: %v, %v", ok, err)
	}
}
