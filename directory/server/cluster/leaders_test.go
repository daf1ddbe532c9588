package cluster

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/hashicorp/raft"

	"motcua/crypto/testenv"
)

// leaders is what one follower hears of the leaders of a directory. Their logs begin right behind their places.
type leaders struct {
	*follower
	dir    string
	chance *rand.Rand
	away   bool     // the follower
	terms  []uint64 // of the entries of the leader's log, from the first
	term   uint64
	place  uint64
	commit uint64
	next   uint64 // what the leader believes that the follower lacks
	acked  uint64
}

// upTo is a number up to another.
func (l *leaders) upTo(n uint64) uint64 { return l.chance.Uint64N(n + 1) }

func (l *leaders) last() uint64 { return uint64(len(l.terms)) }

func (l *leaders) grow() {
	for range 1 + l.upTo(5) {
		l.terms = append(l.terms, l.term)
	}
}

// decide commits entries of the leader's own term, and with them all before.
func (l *leaders) decide() {
	if n := l.commit + l.upTo(l.last()-l.commit); l.terms[n-1] == l.term {
		l.commit = n
	}
}

// elect makes another server the leader, which may lack all that is not committed.
func (l *leaders) elect() {
	keep := l.commit
	if l.upTo(1) == 0 {
		keep = l.last()
	}
	l.term++
	l.terms = append(l.terms[:keep:keep], l.term)
	l.next, l.acked = keep+1, min(l.acked, keep)
	l.place = l.commit - l.upTo(min(2, l.commit-3))
}

// replicate sends what the follower lacks, as Raft does. The answer may be lost.
func (l *leaders) replicate() {
	if l.next <= l.place {
		err := l.trySendTables(l.term, l.place, l.terms[l.place-1])
		if isOutdated(err) {
			l.place = l.commit
			return
		}
		if err != nil {
			l.t.Fatalf("tables at %d: %v", l.place, err)
		}
		l.acked = max(l.acked, l.place)
		if l.upTo(4) > 0 {
			l.next = l.place + 1
		}
		return
	}
	req := &raft.AppendEntriesRequest{
		Term: l.term, PrevLogEntry: l.next - 1, PrevLogTerm: l.terms[l.next-2], LeaderCommitIndex: l.commit,
	}
	to := min(l.next+l.upTo(5), l.last())
	for i := l.next; i <= to; i++ {
		e := entry(l.t, i, publish(int(i)))
		e.Term = l.terms[i-1]
		req.Entries = append(req.Entries, e)
	}
	resp := l.sendEntries(req)
	if resp.Success {
		l.acked = max(l.acked, to)
	}
	switch {
	case l.upTo(4) == 0:
	case resp.Success:
		l.next = to + 1
	default:
		l.next = max(min(l.next-1, resp.LastLog+1), 1)
	}
}

func (l *leaders) restart() {
	l.close()
	l.follower = openFollower(l.t, l.dir)
}

func (l *leaders) step() {
	switch l.upTo(14) {
	case 0, 1:
		l.grow()
	case 2:
		l.decide()
	case 3:
		l.place += l.upTo(l.commit - l.place)
	case 4:
		l.elect()
	case 5:
		l.raft.Snapshot().Error() // there may be nothing new
	case 6:
		l.away = !l.away
	case 7:
		if l.upTo(3) == 0 {
			l.restart()
		}
	default:
		if !l.away {
			l.replicate()
		}
	}
}

// check looks for all that the follower has acknowledged and the leaders have committed.
func (l *leaders) check() error {
	if _, _, err := l.m.state(); errors.Is(err, errBegun) {
		l.restart()
	} else if err != nil {
		return err
	}
	for i := l.places.last().Index + 1; i <= min(l.acked, l.commit); i++ {
		var e raft.Log
		if err := l.log.GetLog(i, &e); err != nil || e.Term != l.terms[i-1] {
			return fmt.Errorf("entry %d has term %d, want %d: %w", i, e.Term, l.terms[i-1], err)
		}
	}
	return nil
}

// TestAFollowerHoldsWhatItAcknowledged whoever leads, whatever is sent again, and wherever the logs begin; and it
// catches up.
func TestAFollowerHoldsWhatItAcknowledged(t *testing.T) {
	for seed := range testenv.Seeds(5) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			l := &leaders{
				follower: openFollower(t, dir), dir: dir, chance: rand.New(rand.NewPCG(seed, 0)),
				terms: []uint64{1, 1, 1}, term: 2, place: 3, commit: 3, next: 4,
			}
			defer func() { l.close() }()
			for i := range 300 {
				l.step()
				if err := l.check(); err != nil {
					t.Fatalf("step %d: %v", i, err)
				}
			}
			l.elect()
			for i := 0; l.next <= l.last(); i++ {
				l.replicate()
				if err := l.check(); err != nil || i > 1000 {
					t.Fatalf("it does not catch up: %v", err)
				}
			}
		})
	}
}
