// Package clock provides trusted time: it tells an office what time it is, and detects when the machine's clock is
// wrong.
//
// The machine's clock is in doubt when it
//
//   - starts before the node's last record, or more than [LongestStop] after it,
//   - jumps against the monotonic clock, or
//   - is more than [Limit] from the time that most of the directory's servers and neighbouring offices tell.
//
// The office then counts on from the province's time with the monotonic clock. If it cannot get the province's time,
// [Clock.Ready] refuses every dated act until an officer confirms the time. The doubt ends when the machine's clock
// agrees again.
//
// A clock that starts some days ahead looks like a holiday with the machine off, and is believed until somebody
// contradicts it. Nothing is deleted on that clock's time alone: see [Clock.MaySweep].
//
// What the clock remembers is in clock.json in the data folder, which is not in the backup. Without that file the node
// compares its clock with the newest dossier at the start, and evidence does not say who entered a time.
//
// A nil *Clock has no doubts. It serves simulations, which set the time themselves.
package clock

import (
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"motcua/directory"
)

// The bounds of belief.
const (
	// Limit is how far two clocks that agree may be apart.
	Limit = 5 * time.Minute
	// LongestStop is the longest time for which a node is believed to have been off.
	LongestStop = 180 * 24 * time.Hour
	// usualStop is a weekend. After a longer stop that the province has not confirmed, sweeps wait for sweepsWait.
	usualStop  = 72 * time.Hour
	sweepsWait = 14 * 24 * time.Hour
)

// Source is where the office's time comes from. It is stored and shown in JSON. Append only.
type Source string

// The sources.
const (
	None     Source = "none" // nothing may be dated
	Machine  Source = "machine"
	Province Source = "province"
	Officer  Source = "officer"
)

// Cause is why the machine's clock is in doubt. It is shown in JSON. Append only.
type Cause string

// The causes.
const (
	BeforeRecord Cause = "before_last_record"
	FarAhead     Cause = "far_ahead"
	Jumped       Cause = "jumped"
	Differs      Cause = "differs" // from the clocks of others
)

// ErrInDoubt refuses what would be dated while the office has no time. The same request succeeds later.
var ErrInDoubt error = &directory.Error{
	Op: "tell the time", Code: directory.NoLeader,
	Message: "this office's clock may be wrong; an officer must confirm the time at the desk, then try again",
}

// Config is what a Clock works with.
type Config struct {
	// Path is the file that the clock keeps between two runs.
	Path string
	// Machine is the machine's clock.
	Machine func() time.Time
	// Steady tells how long the node has run by a clock that nobody can set. It defaults to the monotonic reading of
	// Machine's times.
	Steady func() time.Duration
	// Enrolled is when the directory took this node in: see isTooEarly. LastRecord is the date of the node's newest
	// record, which counts where there is no file yet. Both may be zero.
	Enrolled, LastRecord time.Time
	Log                  *slog.Logger
}

// Clock is the time of one office. It is safe for concurrent use.
type Clock struct {
	cfg Config
	// compared is closed once the others have had their chance to contradict the time at the start.
	compared   chan struct{}
	endWaiting func()
	saving     sync.Mutex

	mu      sync.Mutex
	now     time.Time // the office's time at the last reading; without a source, the least that it can be
	machine time.Time // the machine's time then, and its steady and slept times
	steady  time.Duration
	slept   time.Duration
	source  Source
	cause   Cause
	// proven is set once the province or an officer has told the time in this run.
	proven bool
	// correctedAt is when the office's time last took a step, by the steady clock; nil before.
	correctedAt *time.Duration
	// toldAt is when the directory's servers last told the time, by the steady clock, and ahead how far the office's
	// time has been ahead of theirs since. toldAt is nil before.
	toldAt *time.Duration
	ahead  time.Duration
	kept   kept
	dirty  bool // kept has changed in more than its times
	onTold func()
	// telling counts the calls that may give the office its time, and have not run onTold yet.
	telling atomic.Int32
}

// Open judges the machine's clock by what the node remembers. A file that cannot be read counts as none.
func Open(cfg Config) *Clock {
	start := cfg.Machine()
	c := &Clock{cfg: cfg, compared: make(chan struct{}), machine: start, slept: slept(), dirty: true}
	c.endWaiting = sync.OnceFunc(func() { close(c.compared) })
	c.steady = c.steadyAt(start)
	remembers := c.load()
	stop := start.Sub(c.kept.Last)
	c.now, c.source = c.kept.Last, None
	if cause := implausible(stop, remembers); cause != "" {
		c.doubt(cause)
	} else {
		c.use(Machine, start, "")
	}
	if c.source == Machine && stop < saveEvery+Limit {
		c.endWaiting() // it ran a moment ago, so it cannot be far off
	}
	return c
}

// implausible judges the time between the last record and a start. A node without its file may have idled for long.
func implausible(stop time.Duration, remembers bool) Cause {
	switch {
	case stop < -Limit:
		return BeforeRecord
	case stop > LongestStop && remembers:
		return FarAhead
	}
	return ""
}

// enrolledAhead is how far ahead the directory's clock may have been at the enrolment: a slip of the year.
const enrolledAhead = 400 * 24 * time.Hour

// isTooEarly tells a time that is believed of nobody, because it lies before the enrolment. Where the machine's clock
// agrees with it, the enrolment may have the wrong date instead.
func (c *Clock) isTooEarly(told, machine time.Time) bool {
	least := c.cfg.Enrolled.Add(-Limit)
	if machine.Sub(told).Abs() <= Limit {
		least = least.Add(-enrolledAhead)
	}
	return told.Before(least)
}

func (c *Clock) steadyAt(machine time.Time) time.Duration {
	if c.cfg.Steady != nil {
		return c.cfg.Steady()
	}
	return c.steady + machine.Sub(c.machine)
}

// Now is the office's time. Without a source it is the least that the time can be, which serves for showing pages.
func (c *Clock) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.read()
	return c.now
}

// read brings the times up to date, and notices a jump of the machine's clock.
func (c *Clock) read() {
	machine := c.cfg.Machine()
	steady := c.steadyAt(machine)
	ran, moved := steady-c.steady, machine.Round(0).Sub(c.machine.Round(0))
	passed := ran
	if moved > ran+time.Second { // the monotonic clock stands while the machine sleeps
		was := c.slept
		c.slept = slept()
		passed += c.slept - was
	}
	c.machine, c.steady, c.now = machine, steady, c.now.Round(0).Add(passed)
	c.kept.SweepsWait = max(0, c.kept.SweepsWait-max(0, ran))
	jumped, off := moved > passed+Limit || moved < passed-Limit, machine.Sub(c.now)
	switch {
	case c.source == Machine && jumped:
		c.doubt(Jumped)
	case c.source == Machine:
		c.ahead += moved - passed
		c.now = machine
	case c.source != None && off.Abs() <= Limit/2, c.source == None && jumped && c.isMended(off):
		c.use(Machine, machine, "")
	}
	if c.source != None {
		c.kept.Last = c.now
	}
}

// isMended tells whether a clock that somebody has set is believed again. Off is how far it is from the least time.
func (c *Clock) isMended(off time.Duration) bool {
	if c.cause == Jumped {
		return off.Abs() <= Limit
	}
	return implausible(off, true) == ""
}

// doubt leaves the office without a time.
func (c *Clock) doubt(cause Cause) {
	c.endSpan()
	c.source, c.cause, c.proven, c.toldAt = None, cause, false, nil
	c.cfg.Log.Error("this machine's clock is in doubt: nothing is dated until the province or an officer tells the time",
		"cause", cause, "machine", c.machine.Round(0), "least", c.now)
}

// use makes a time the office's. By is the officer who confirmed it.
func (c *Clock) use(source Source, now time.Time, by string) {
	c.endSpan()
	step := now.Sub(c.now)
	if c.cause != "" {
		c.correctedAt = new(c.steady)
	}
	if step > usualStop {
		c.kept.SweepsWait = sweepsWait
	}
	switch {
	case source != Machine:
		c.cfg.Log.Warn("the office does not go by this machine's clock: set it right",
			"source", source, "time", now, "machine", c.machine.Round(0))
	case c.cause != "":
		c.cause = ""
		c.cfg.Log.Info("this machine's clock is believed again", "time", now.Round(0))
	}
	c.source, c.now, c.kept.Last, c.ahead, c.dirty = source, now, now, c.ahead+step, true
	if source == Officer || source == Province && c.machine.Sub(now).Abs() >= 24*time.Hour {
		c.beginSpan(by)
	}
}

// startWait bounds how long after the start an act waits for the first comparison.
const startWait = 3 * time.Second

// Ready returns ErrInDoubt while the office has no time. Just after a start it waits for the first comparison.
func (c *Clock) Ready() error {
	if c == nil {
		return nil
	}
	select {
	case <-c.compared:
	default:
		select {
		case <-c.compared:
		case <-time.After(startWait):
			c.endWaiting()
		}
	}
	if c.Status().Source == None || c.telling.Load() > 0 {
		return ErrInDoubt
	}
	return nil
}

// longestAct is how long ago the time of an act may have been read: its papers take a while to arrive.
const longestAct = time.Hour

// Vouch is Ready for something that is dated already. It also refuses a time that was read before a correction.
func (c *Clock) Vouch(at time.Time) error {
	if err := c.Ready(); err != nil || c == nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.correctedAt != nil && c.steady-*c.correctedAt < longestAct && c.now.Sub(at).Abs() > longestAct {
		return ErrInDoubt
	}
	return nil
}

// MaySweep tells whether the time is sure enough to delete what it calls old. After a long stop it is so once two
// clocks agree on it, or the node has run for two weeks.
func (c *Clock) MaySweep() bool { return c.Status().Sweeps }

// toldLife is for how long the province's word makes the time exact: a clock drifts by some seconds a day.
const toldLife = 24 * time.Hour

// Exact returns the province's time to some seconds, false where that is not known.
func (c *Clock) Exact() (time.Time, bool) {
	if c == nil {
		return time.Time{}, false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.read()
	return c.now.Add(-c.ahead), c.toldAt != nil && c.steady-*c.toldAt < toldLife
}

// Status is how the office's time stands.
type Status struct {
	Source Source
	Cause  Cause  // "" where the source is the machine
	By     string // the officer who confirmed the time
	// Now is the office's time, Machine the machine's, and Last the last time that the office went by.
	Now, Machine, Last time.Time
	// Ahead is how far the machine's clock is ahead of the directory's; nil where they were not compared.
	Ahead *time.Duration
	// Sweeps is what MaySweep tells.
	Sweeps bool
}

// Status tells how the office's time stands.
func (c *Clock) Status() Status {
	if c == nil {
		return Status{Source: Machine, Sweeps: true}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.read()
	s := Status{
		Source: c.source, Cause: c.cause, Now: c.now, Machine: c.machine, Last: c.kept.Last,
		Sweeps: c.source != None && c.kept.SweepsWait == 0,
	}
	if c.source == Officer {
		s.By = c.kept.Spans[len(c.kept.Spans)-1].By
	}
	if c.toldAt != nil {
		s.Ahead = new(c.machine.Sub(c.now) + c.ahead)
	}
	return s
}

// Confirmable tells whether an officer may tell the time: nobody else has.
func (s Status) Confirmable() bool { return s.Source == None || s.Source == Officer }

// The refusals of Confirm.
var (
	ErrNotNeeded = errors.New("the time is known without an officer")
	ErrTooEarly  = errors.New("that is before this node was enrolled")
)

// Confirm takes an officer's word for the time, and stores who gave it. It holds until the node stops, the machine's
// clock agrees, or the province contradicts it.
func (c *Clock) Confirm(now time.Time, by string) error {
	if c.Status().Source == None {
		c.telling.Add(1)
		defer c.telling.Add(-1)
	}

	if err := c.confirm(now, by); err != nil {
		return err
	}
	c.cfg.Log.Warn("an officer has confirmed the time", "time", now)
	c.save()
	c.told()
	return nil
}

// OnTold names what to do when an officer confirms the time, or the province tells it to an office that had none.
// Nothing is dated until that is done.
func (c *Clock) OnTold(do func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.onTold = do
}

func (c *Clock) told() {
	c.mu.Lock()
	do := c.onTold
	c.mu.Unlock()

	if do != nil {
		do()
	}
}

func (c *Clock) confirm(now time.Time, by string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.read()
	switch {
	case !(Status{Source: c.source}).Confirmable():
		return ErrNotNeeded
	case c.isTooEarly(now, c.machine):
		return ErrTooEarly
	case c.machine.Sub(now).Abs() <= Limit:
		c.use(Machine, c.machine, "")
	default:
		c.use(Officer, now, by)
	}
	c.proven = true
	return nil
}
