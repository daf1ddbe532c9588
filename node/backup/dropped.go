package backup

import (
	"errors"
	"slices"

	"motcua/replication/backupserver"
)

// ErrNoPoint is returned for a [Source.Point] that no backup has.
var ErrNoPoint = errors.New("no backup target in reach has that backup and segment; --at lists those that there are")

// chosen tells whether a person has said what to restore.
func (s Source) chosen() bool { return !s.At.IsZero() || s.Point != "" }

// withDropped chooses again, also among the streams that the office has dropped.
func (s Source) withDropped(c *backupserver.Session, a answer) answer {
	wanted := s.Dropped && (s.chosen() || a.head.Number == 0)
	if !wanted || a.err != nil {
		return a
	}
	heads, err := c.WithDropped()
	if err != nil { // an older guardian keeps nothing that was dropped
		return a
	}

	a.heads = heads
	a.dropped = true
	a.head, a.err = s.chooseAmong(c, heads)
	return a
}

// preferLive takes a dropped backup unasked only where there can be no other. A former guardian has one that is old.
func (s Source) preferLive(answers []answer) []answer {
	silent := slices.ContainsFunc(answers[:len(s.Guardians)], func(a answer) bool { return a.err != nil })
	live := slices.ContainsFunc(answers, func(a answer) bool { return !a.dropped && a.head.Number > 0 })
	if s.chosen() || !silent && !live {
		return answers
	}

	for i, a := range answers {
		if a.dropped {
			answers[i] = answer{guardian: a.guardian}
		}
	}
	return answers
}

// headOfPoint finds [Source.Point] among a guardian's streams. Its number is 0 if it is not there.
func (s Source) headOfPoint(c *backupserver.Session, heads []backupserver.Head) (backupserver.Head, error) {
	for _, h := range heads {
		number := numberIn(s.Point, h)
		if number == 0 || number > h.Number {
			continue
		}

		return headOf(c, h.Stream, number)
	}
	return backupserver.Head{}, nil
}
