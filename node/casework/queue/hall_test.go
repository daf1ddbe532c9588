package queue

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"motcua/crypto/cbor"
	"motcua/crypto/testenv"
)

// put keeps tickets as they are now.
func (q *Queue) put(ts ...Ticket) {
	for _, t := range ts {
		i := slices.IndexFunc(*q, func(o Ticket) bool { return o.Name() == t.Name() })
		if i < 0 {
			*q = append(*q, t)
		} else {
			(*q)[i] = t
		}
	}
}

// TestEverybodyIsCalledOnceAndInOrder, however many counters call from whatever lines: nobody is passed over by one
// who came later and has no priority, and no two counters call the same.
func TestEverybodyIsCalledOnceAndInOrder(t *testing.T) {
	testenv.Property(t, func(t *rapid.T) {
		var q Queue
		var now int64
		called := map[string]bool{}
		t.Repeat(map[string]func(*rapid.T){
			"": func(t *rapid.T) {
				now++
				for i, x := range q.Shown() {
					if slices.ContainsFunc(q.Shown()[:i], func(o Ticket) bool { return o.Counter == x.Counter }) {
						t.Fatalf("two are at counter %d: %v", x.Counter, q.Shown())
					}
				}
			},
			"take": func(t *rapid.T) {
				n, err := q.Take(uint8(rapid.IntRange(0, 2).Draw(t, "line")), rapid.Bool().Draw(t, "priority"), now)
				if err != nil || slices.ContainsFunc(q, func(o Ticket) bool { return o.Name() == n.Name() }) {
					t.Fatalf("%s is given twice, or %v", n.Name(), err)
				}
				q.put(n)
			},
			"next": func(t *rapid.T) {
				counter := uint8(rapid.IntRange(1, 3).Draw(t, "counter"))
				lines := rapid.SliceOfNDistinct(rapid.Uint8Range(0, 2), 1, 3, rapid.ID[uint8]).Draw(t, "lines")
				before := slices.Clone(q)
				changed, err := q.Next(counter, lines, now)
				q.put(changed...)
				if errors.Is(err, ErrEmpty) {
					if slices.ContainsFunc(q, func(o Ticket) bool { return o.Called == 0 && slices.Contains(lines, o.Line) }) {
						t.Fatal("somebody waits and is not called")
					}
					return
				}
				who, there := q.At(counter)
				if !there || called[who.Name()] || !slices.Contains(lines, who.Line) {
					t.Fatalf("%v, %v", who, there)
				}
				called[who.Name()] = true
				for _, o := range before {
					if o.Called == 0 && slices.Contains(lines, o.Line) && o.Taken < who.Taken && (o.Priority || !who.Priority) {
						t.Fatalf("%+v is passed over by %+v", o, who)
					}
				}
			},
			"end": func(t *rapid.T) {
				q.put(q.End(uint8(rapid.IntRange(1, 3).Draw(t, "counter")), rapid.Bool().Draw(t, "missed"), now)...)
			},
		})
	})
}

// TestAClockPutBackLetsNobodyPass who came later.
func TestAClockPutBackLetsNobodyPass(t *testing.T) {
	var q Queue
	for _, at := range []int64{100, 200, 50} {
		n, err := q.Take(0, false, at)
		if err != nil {
			t.Fatal(err)
		}
		q.put(n)
	}
	for i, n := range q.Waiting(0) {
		if int(n.Number) != i+1 {
			t.Errorf("%s is called at place %d", n.Name(), i+1)
		}
	}
}

// TestWhoMissedItsTurnIsCalledAgain by name, and who is at the counter may be called again.
func TestWhoMissedItsTurnIsCalledAgain(t *testing.T) {
	var q Queue
	for range 2 {
		n, err := q.Take(1, false, 1)
		if err != nil {
			t.Fatal(err)
		}
		q.put(n)
	}
	call := func(counter uint8, number uint16, at int64) {
		t.Helper()
		changed, err := q.Call(counter, 1, number, at)
		if err != nil {
			t.Fatal(err)
		}
		q.put(changed...)
	}
	call(1, 1, 2)
	call(1, 1, 3)
	if now, _ := q.At(1); now.Name() != "B001" || now.Called != 3 {
		t.Errorf("at counter 1 is %+v", now)
	}
	q.put(q.End(1, true, 4)...)
	call(2, 2, 5)
	if m := q.Missed(); len(m) != 1 || m[0].Name() != "B001" {
		t.Fatalf("missed are %v", m)
	}
	call(2, 1, 6)
	if now, _ := q.At(2); now.Name() != "B001" || len(q.Missed()) != 0 || len(q.Shown()) != 1 {
		t.Errorf("at counter 2 is %+v; missed %v, shown %v", now, q.Missed(), q.Shown())
	}
	if _, err := q.Call(1, 1, 7, 8); !errors.Is(err, ErrGone) {
		t.Errorf("a number that nobody took: %v", err)
	}
}

// TestAWaitIsJudgedByTheLastCalls and not by too few of them.
func TestAWaitIsJudgedByTheLastCalls(t *testing.T) {
	minute := time.Minute.Milliseconds()
	q := Queue{{Number: 1, Called: 60 * minute}, {Number: 2, Called: 70 * minute}}
	if w := q.Wait(0, 4, 90*minute); w != 0 {
		t.Errorf("after two calls: %v", w)
	}
	q = append(q, Ticket{Number: 3, Called: 80 * minute}, Ticket{Line: 1, Number: 1, Called: 81 * minute})
	if w := q.Wait(0, 4, 90*minute); w != 40*time.Minute {
		t.Errorf("one is called every ten minutes, and four take %v", w)
	}
	if w := q.Wait(0, 4, 300*minute); w != 0 {
		t.Errorf("hours later: %v", w)
	}
}

// TestNumbersEnd where three digits do, and names are read back.
func TestNumbersEnd(t *testing.T) {
	q := Queue{{Line: 2, Number: MaxNumber}}
	if _, err := q.Take(2, false, 1); !errors.Is(err, ErrFull) {
		t.Error(err)
	}
	if line, number, ok := ParseName(q[0].Name()); !ok || line != 2 || number != MaxNumber {
		t.Errorf("%s is read as %d %d %v", q[0].Name(), line, number, ok)
	}
	for _, bad := range []string{"", "A", "A000", "a001", "I001", "A1", "A+01", "A0011", "Ă01"} {
		if _, _, ok := ParseName(bad); ok {
			t.Errorf("%q is a name", bad)
		}
	}
}

func TestAnAppointmentIsCalledAheadOfTheLineFromItsTime(t *testing.T) {
	walkIn := Ticket{Number: 1, Taken: 10}
	booked := Ticket{Number: 2, Taken: 20, Booked: 100}
	elder := Ticket{Number: 3, Taken: 30, Priority: true}
	for _, c := range []struct {
		name  string
		queue Queue
		at    int64
		want  uint16
	}{
		{"before its time", Queue{booked, {Number: 4, Taken: 40}}, 99, 4},
		{"early, in an empty hall", Queue{booked}, 99, 2},
		{"at its time", Queue{walkIn, booked}, 100, 2},
		{"after priority", Queue{walkIn, booked, elder}, 100, 3},
		{"the earlier time first", Queue{booked, {Number: 4, Taken: 40, Booked: 90}}, 100, 4},
	} {
		called, err := c.queue.Next(1, []uint8{0}, c.at)
		if err != nil || called[0].Number != c.want {
			t.Errorf("%s: called %v, %v; want number %d", c.name, called, err, c.want)
		}
	}
}

func TestATicketKeepsItsNameAndBytes(t *testing.T) {
	late := Ticket{Line: 1, Number: 12, Priority: true, Taken: 1, Called: 2, Counter: 3, Over: 4, Missed: true}
	stored, err := cbor.Marshal(late)
	if err != nil {
		t.Fatal(err)
	}

	const want = "B012 a80101020c03f5040105020603070408f5"
	if got := fmt.Sprintf("%s %x", late.Name(), stored); got != want {
		t.Errorf("ticket = %s, want %s", got, want)
	}
}
