package clock

import "time"

// reading is the time that another machine has told.
type reading struct {
	time   time.Time
	server bool // of the directory; else it is another office
}

// weight is how many votes a reading has. Three servers outvote all the neighbours that are asked and the office
// itself, while one server that is wrong is outvoted by three offices.
func (r reading) weight() int {
	if r.server {
		return 2
	}
	return 1
}

// vote returns the time on which more than half of the votes agree, the office's own among them: that of a server
// where one has it. It takes two votes at least, so one neighbour alone sets nobody's time.
func vote(own time.Time, others []reading) (winner reading, ok bool) {
	all := append(others[:len(others):len(others)], reading{time: own})
	total := 0
	for _, r := range all {
		total += r.weight()
	}
	for _, candidate := range all {
		votes := 0
		for _, r := range all {
			if r.time.Sub(candidate.time).Abs() <= Limit {
				votes += r.weight()
			}
		}
		if votes >= 2 && 2*votes > total && (!ok || candidate.server && !winner.server) {
			winner, ok = candidate, true
		}
	}
	return winner, ok
}

// agreeing counts the clocks that show a time.
func agreeing(t time.Time, all []reading) (n int) {
	for _, r := range all {
		if r.time.Sub(t).Abs() <= Limit {
			n++
		}
	}
	return n
}

// own is the office's vote: its time, or the machine's where it has none.
func (s Status) own() time.Time {
	if s.Source == None {
		return s.Machine
	}
	return s.Now
}

// hear takes in what others have told, and tells whether that has settled the time.
func (c *Clock) hear(others []reading) (settled bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.read()
	winner, ok := vote(Status{Source: c.source, Now: c.now, Machine: c.machine}.own(), others)
	if !ok {
		if len(others) > 0 && c.source == Machine && !c.proven {
			c.doubt(Differs)
		}
		return false
	}
	switch off := c.machine.Sub(winner.time).Abs(); {
	case c.source == Machine && off <= Limit:
	case c.source == None && off <= Limit, off <= Limit/2:
		c.use(Machine, c.machine, "")
	case c.source != Province || c.now.Sub(winner.time).Abs() > time.Minute:
		if c.cause == "" {
			c.cause = Differs
		}
		c.use(Province, winner.time, "")
	}
	c.proven = true
	if c.kept.SweepsWait > 0 && agreeing(winner.time, append(others, reading{time: c.machine})) >= 2 {
		c.kept.SweepsWait, c.dirty = 0, true
	}
	if winner.server {
		c.toldAt, c.ahead = new(c.steady), c.now.Sub(winner.time)
	}
	return true
}
