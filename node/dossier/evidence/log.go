package evidence

import (
	"cmp"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/sorting"
)

// log checks the places of events in their node's log, and finds out since when each was there for others to see.
func (c *checker) log() {
	if c.said != nil {
		for _, e := range c.e.Entries {
			if err := e.Place.Check(c.said.Log, e.Event); err != nil {
				c.fault(BadLog, c.place(e.Event), err)
			}
		}
	}
	type seen struct {
		directory.Seen
		entries []Entry
	}
	var all []seen
	for _, s := range c.e.Seen {
		v, err := c.seen(s.Head)
		if err != nil {
			c.fault(BadLog, -1, err)
			continue
		}
		if v.At > 0 {
			all = append(all, seen{v, s.Entries})
		}
	}
	sorting.SortFunc(all, func(a, b seen) int { return cmp.Compare(a.At, b.At) })
	for _, s := range all {
		for _, e := range s.entries {
			if err := e.Place.Check(s.Log, e.Event); err != nil {
				c.fault(BadLog, c.place(e.Event), err)
				continue
			}
			c.logged[e.Event] = true
			c.wasThere(e.Event, moment(s.At))
		}
	}
}

// seen reads the word of a server of the directory. That of one which is no longer known, as after a recovery, says
// nothing.
func (c *checker) seen(r signed.Record) (s directory.Seen, err error) {
	key, ok := c.keys.server(r.Signer)
	if !ok {
		return s, nil
	}
	if err := r.Verify(key, directory.SeenLabel); err != nil {
		return s, err
	}
	if s, err = directory.ReadSeen(r); err == nil && s.Genesis != c.e.Charter.Genesis {
		return directory.Seen{}, nil
	}
	return s, err
}

// wasThere notes that an event was there at a time, and with it all that it refers to. Times come in their order.
func (c *checker) wasThere(event digest.Digest, at time.Time) {
	for todo := []digest.Digest{event}; len(todo) > 0; {
		id := todo[len(todo)-1]
		todo = todo[:len(todo)-1]
		if i, ok := c.events[id]; ok && c.r.Events[i].Seen.IsZero() {
			c.r.Events[i].Seen = at
			todo = append(todo, c.refers[id]...)
		}
	}
}

func (c *checker) place(event digest.Digest) int {
	if i, ok := c.events[event]; ok {
		return i
	}
	return -1
}

// notes says what cannot be known.
func (c *checker) notes() {
	c.note(Finding{Code: NoteLater, Event: whole, At: c.r.Made})
	c.note(Finding{Code: NoteKeys, Event: whole, At: c.r.EditionAt})
	unseen := uint64(0)
	for _, e := range c.r.Events {
		if e.Seen.IsZero() {
			unseen++
		}
	}
	if c.e.Submission != nil { // alone, it is in no log
		unseen++
	}
	if unseen > 0 {
		c.note(Finding{Code: NoteUnseen, Event: whole, Count: unseen})
	}
}
