package queue

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/tombstone/revocation"
)

// The waiting hall. Its numbers say nothing of who has them, and none leaves this machine but with its backup.

// Service keeps the waiting hall of an office.
type Service struct {
	*env.Env
	Rights interface {
		RequireAdmin(op string, a directory.Account) error
	}
	Revocations *revocation.Register // may be nil
}

// Names in the settings: what the lines of the hall are called, and what a device shows that gives numbers.
const (
	hallLinesName = "hall-lines"
	hallKeyName   = "hall-key"
)

// Hall is the waiting hall today.
type Hall struct {
	Lines []string // their names by letter, "" for a letter without a line; none where there is one line for everything
	Queue Queue
}

// Open are the lines that give numbers, as a queue knows them.
func (h Hall) Open() (out []uint8) {
	for i, name := range h.Lines {
		if name != "" {
			out = append(out, uint8(i))
		}
	}
	if out == nil {
		out = []uint8{0}
	}
	return out
}

// Numbers are the lines to call from: those that are open, and those that are no more and in which somebody waits
// still.
func (h Hall) Numbers() (out []uint8) {
	open := h.Open()
	for i := range uint8(MaxLines) {
		if slices.Contains(open, i) || len(h.Queue.Waiting(i)) > 0 {
			out = append(out, i)
		}
	}
	return out
}

// Hall tells how the waiting hall is.
func (l *Service) Hall() (h Hall, err error) {
	err = l.Store.View(func(t *store.Tx) (err error) { h, err = l.hall(t); return err })
	return h, err
}

// InUse tells whether the office has named its lines, set up a kiosk, or given a number today. It is true if that
// cannot be read.
func (l *Service) InUse() (used bool) {
	err := l.Store.View(func(t *store.Tx) (err error) {
		for _, name := range []string{hallLinesName, hallKeyName} {
			if _, used, err = t.Get(name); used || err != nil {
				return err
			}
		}

		today, err := Tickets(t, string(l.Today()))
		used = len(today) > 0
		return err
	})
	return used || err != nil
}

func (l *Service) hall(t *store.Tx) (h Hall, err error) {
	b, known, err := t.Get(hallLinesName)
	if err == nil && known {
		err = cbor.Unmarshal(b, &h.Lines)
	}
	if err == nil {
		h.Queue, err = Tickets(t, string(l.Today()))
	}
	return h, err
}

// SetHallLines names the lines of the hall by letter, none for one line for everything, as an admin. A name left out
// closes that line and moves no other: a number on paper stays with what its holder came for.
func (l *Service) SetHallLines(ctx context.Context, actor directory.Account, names []string) error {
	if err := l.Rights.RequireAdmin("set lines of the hall", actor); err != nil {
		return err
	}
	var lines []string
	for _, n := range names {
		lines = append(lines, strings.TrimSpace(env.Visible(n)))
	}
	for len(lines) > 0 && lines[len(lines)-1] == "" {
		lines = lines[:len(lines)-1]
	}
	if len(lines) > MaxLines {
		return directory.Errorf("set lines of the hall", directory.Invalid, "%d lines, at most %d",
			len(lines), MaxLines)
	}
	b, err := cbor.Marshal(lines)
	if err != nil {
		return err
	}
	return l.Store.Update(ctx, func(t *store.Tx) error { return t.Set(hallLinesName, b) })
}

// OpenKiosk returns the key that a device shows to give numbers, as somebody of the desk.
func (l *Service) OpenKiosk(ctx context.Context, actor directory.Account) (key string, err error) {
	if err := l.RequireStaff("open kiosk", actor); err != nil {
		return "", err
	}
	err = l.Store.Update(ctx, func(t *store.Tx) error {
		b, known, err := t.Get(hallKeyName)
		if err != nil || known {
			key = string(b)
			return err
		}
		key = newKioskKey()
		return t.Set(hallKeyName, []byte(key))
	})
	return key, err
}

// CloseKiosks has no device give numbers until one is opened again, as an admin: one may have been carried out of the
// house.
func (l *Service) CloseKiosks(ctx context.Context, actor directory.Account) error {
	if err := l.Rights.RequireAdmin("close kiosks", actor); err != nil {
		return err
	}
	defer l.Revocations.Tell(ctx, hallKeyName)
	return l.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		return errors.Join(renewKioskKey(t), l.Revocations.Revoke(t, hallKeyName))
	})
}

// CheckKiosks closes the devices again if a restore has undone CloseKiosks.
func (l *Service) CheckKiosks(ctx context.Context) error {
	return l.Revocations.Check(ctx, hallKeyName, func(t *store.Tx, _ time.Time) error { return renewKioskKey(t) })
}

func renewKioskKey(t *store.Tx) error { return t.Set(hallKeyName, []byte(newKioskKey())) }

func newKioskKey() string {
	var random [16]byte
	rand.Read(random[:])
	return hex.EncodeToString(random[:])
}

// Kiosk tells whether a key is that of the devices that give numbers.
func (l *Service) Kiosk(key string) (ok bool, err error) {
	err = l.Store.View(func(t *store.Tx) error {
		b, known, err := t.Get(hallKeyName)
		ok = known && subtle.ConstantTimeCompare(b, []byte(key)) == 1
		return err
	})
	return ok, err
}

// TakeNumber gives the next number of a line; the same again for a token that had one. Its error wraps ErrFull
// once there are none left.
func (l *Service) TakeNumber(ctx context.Context, line uint8, priority bool, token string) (name string, err error) {
	err = l.Store.Update(ctx, func(t *store.Tx) error {
		day := string(l.Today())
		once := "hall/" + day + "/" + token // yesterday's number is somebody else's today
		old, given, err := t.Once(once)
		if err != nil || given {
			name = old
			return err
		}
		h, err := l.hall(t)
		if err != nil {
			return err
		}
		if !slices.Contains(h.Open(), line) {
			return directory.Errorf("take number", directory.Invalid, "there is no line %d", line)
		}
		n, err := h.Queue.Take(line, priority, l.Now().UnixMilli())
		if err != nil {
			return err
		}
		name = n.Name()
		return errors.Join(PutTicket(t, day, n), t.SetOnce(once, name))
	})
	return name, err
}

// HallAct is what a counter does.
type HallAct struct {
	Counter uint8
	// Lines are those that the counter serves; Call names one number to be called, "" for whoever is next.
	Lines []uint8
	Call  string
	// End ends the turn of who is at the counter and calls nobody; Missed says that he did not come, and then the next
	// is called.
	End, Missed bool
}

// ActInHall is an act of a counter. A token that has acted before does nothing. Its error wraps one of package queue
// where there is nobody to call.
func (l *Service) ActInHall(ctx context.Context, actor directory.Account, act HallAct, token string) error {
	if err := l.RequireStaff("call", actor); err != nil {
		return err
	}
	if act.Counter == 0 || act.Counter > MaxCounters {
		return directory.Errorf("call", directory.Invalid, "counters are numbered from 1 to %d", MaxCounters)
	}
	var empty error // it has ended somebody's turn, too
	err := l.Store.Update(ctx, func(t *store.Tx) error {
		if _, acted, err := t.Once("hall/" + token); err != nil || acted {
			return err
		}
		q, err := Tickets(t, string(l.Today()))
		if err != nil {
			return err
		}
		changed, err := act.on(q, l.Now().UnixMilli())
		if empty = err; err != nil && changed == nil {
			return nil
		}
		for _, n := range changed {
			if err := PutTicket(t, string(l.Today()), n); err != nil {
				return err
			}
		}
		return t.SetOnce("hall/"+token, "")
	})
	return errors.Join(err, empty)
}

// on returns the tickets that an act changes.
func (a HallAct) on(q Queue, at int64) (Queue, error) {
	if a.Call != "" {
		line, number, ok := ParseName(strings.ToUpper(strings.TrimSpace(a.Call)))
		if !ok {
			return nil, ErrGone
		}
		return q.Call(a.Counter, line, number, at)
	}
	if a.End {
		return q.End(a.Counter, false, at), nil
	}
	changed, err := q.Next(a.Counter, a.Lines, at)
	if a.Missed && len(changed) > 0 && changed[0].Over == at {
		changed[0].Missed = true
	}
	return changed, err
}
