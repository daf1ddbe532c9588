package gossip

import (
	"flag"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/testenv"
	"motcua/replication/replicationtest"
)

// members is for TestProvince; a whole one takes minutes: go test -run TestProvince -v -members 170.
var members = flag.Int("members", 34, "how many members the province has; in earnest some 170")

// The promises to the province.
const (
	healed    = time.Minute      // after which all see all again, whatever was before
	news      = 20 * time.Second // after which all know that one has come or said goodbye
	idleBytes = 300              // a second, which a member sends at most when nothing happens, all headers included
)

func TestProvince(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newHamlet(t, *members)
		h.net.SetWeather(replicationtest.Weather{Loss: 0.02, Latency: 100 * time.Millisecond, Jitter: 50 * time.Millisecond})
		for i := range h.up {
			h.start(i, 1)
		}
		h.converge(healed)
		h.idle(4 * time.Minute)
		h.stop(0) // in good order
		h.converge(news)
		h.start(0, 1)
		h.converge(news)
		h.split()
		h.converge(healed)
		for i, s := range h.seeds { // the power goes: nobody says goodbye
			h.net.Cut(s.Addr)
			h.stop(i)
		}
		for i, s := range h.seeds {
			h.net.Heal(s.Addr)
			h.start(i, 1)
		}
		h.converge(healed)
	})
}

// Full exchanges grow with the members, and probes and exchanges become rarer. The two must cancel out.
func TestAnIdleMemberSendsNoMoreAmongMany(t *testing.T) {
	idleAmong := func(n int) (each float64) {
		synctest.Test(t, func(t *testing.T) {
			h := newHamlet(t, n)
			h.net.SetWeather(replicationtest.Weather{Latency: 20 * time.Millisecond})
			for i := range h.up {
				h.start(i, 1)
			}
			each = h.idle(4 * pushPull)
			h.converge(0)
		})
		return each
	}

	n := 51
	if testenv.Long() {
		n = 172
	}
	if few, many := idleAmong(17), idleAmong(n); many > 1.25*few {
		t.Errorf("%.0f bytes a second among %d members, and %.0f among 17", many, n, few)
	}
}

// idle returns the bytes a second that each member sends once all have settled.
func (h *hamlet) idle(long time.Duration) float64 {
	time.Sleep(2 * time.Minute)
	before := h.sent()
	time.Sleep(long)
	each := float64(h.sent()-before) / long.Seconds() / float64(len(h.up))
	h.t.Logf("%d members send %.0f bytes a second each when idle", len(h.up), each)
	if each > idleBytes {
		h.t.Errorf("more than %d", idleBytes)
	}
	return each
}

func (h *hamlet) sent() (sum int64) {
	for _, s := range h.seeds {
		sum += h.net.Sent(s.Addr)
	}
	return sum
}

// split parts one half from the other until each has forgotten the other: days change nothing any more.
func (h *hamlet) split() {
	half := len(h.seeds) / 2
	for _, a := range h.seeds[:half] {
		for _, b := range h.seeds[half:] {
			h.net.Part(a.Addr, b.Addr)
		}
	}
	time.Sleep(8 * time.Minute)
	for _, g := range h.up {
		if n := len(g.Members()); n > half {
			h.t.Errorf("%d members are seen of a half of %d", n, half)
		}
	}
	for _, a := range h.seeds[:half] {
		for _, b := range h.seeds[half:] {
			h.net.Meet(a.Addr, b.Addr)
		}
	}
}

func TestAStarvedMemberMakesOneRoundInFour(t *testing.T) {
	for late, want := range map[time.Duration]int{time.Millisecond: 12, time.Second: 3} {
		var load shedding
		rounds := 0
		for range 12 {
			if !load.skips(late) {
				rounds++
			}
		}
		if rounds != want {
			t.Errorf("timers are %v late: %d rounds of 12, want %d", late, rounds, want)
		}
	}
}
