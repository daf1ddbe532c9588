package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/system"
	"motcua/directory"
	"motcua/node/server"
	"motcua/replication/job"
	"motcua/replication/storage/disk"
)

// State is how an office stands on its server.
type State string

// The states.
const (
	Starting State = "starting"
	Running  State = "running"
	Failing  State = "failing" // it has ended, and is started again soon
	Stopped  State = "stopped" // by a person
	Moved    State = "moved"   // it works on another machine
	Halted   State = "halted"  // it has ended, and no restart can help
	Waiting  State = "waiting" // its folder is not whole yet, or another process has it
)

// steadyTime is for how long an office must have run for its earlier failures to be forgotten.
const steadyTime = 5 * time.Minute

var restartWait = job.Backoff{First: time.Second, Max: time.Minute}

// errOrdered ends a process because a person has asked for it.
var errOrdered = errors.New("stopped by an order")

// office is one folder of a host, and its process.
type office struct {
	host *Host
	code directory.OfficeCode
	dir  string
	wake job.Signal

	// The host's lock guards these.
	forget    func() // ends its job; nil before that has begun
	place     server.Place
	state     State
	since     time.Time
	problem   string // why it last ended or could not start
	failures  int    // in a row
	pid       int
	stamp     string      // of the folder, when it was last tried
	interrupt func(error) // nil while no start is under way and no process runs
}

// step runs the office until it ends. It returns when to start it again: 0 for when it is woken.
func (o *office) step(ctx context.Context) (time.Duration, error) {
	ctx, interrupt := context.WithCancelCause(ctx)
	defer interrupt(nil)
	args, again := o.prepare(interrupt)
	if args == nil {
		return again, nil
	}
	err := o.run(ctx, args)
	return o.ended(context.Cause(ctx), err), nil
}

// set notes a state. The caller holds the host's lock.
func (o *office) set(s State, problem string) {
	if o.state != s {
		o.state, o.since = s, time.Now()
	}
	o.problem = problem
}

// prepare returns the command line of the office, or nil and when to look again.
func (o *office) prepare(interrupt func(error)) (args []string, again time.Duration) {
	h := o.host
	stamp := stampOf(o.dir)
	place, err := server.PlaceOf(o.dir)
	restoring := server.Restoring(o.dir)
	h.mu.Lock()
	defer h.mu.Unlock()
	o.stamp = stamp
	switch {
	case slices.Contains(h.settings.Stopped, o.code):
		o.set(Stopped, "")
		return nil, 0
	case err != nil:
		o.set(Waiting, err.Error())
		return nil, time.Second // a command of root may have yet to give the folder to this user
	case restoring:
		o.set(Waiting, "it waits for its backup: see motcua restore")
		return nil, time.Second
	case place.Office != o.code:
		o.set(Halted, fmt.Sprintf("the folder holds office %s: give the folder that name", place.Office))
		return nil, 0
	}
	if place.Addr, err = h.addrFor(o.code, place.Addr); err != nil {
		o.set(Halted, err.Error())
		return nil, 0
	}
	place.Portal = cmp.Or(h.settings.Portals[o.code], place.Portal)
	o.place, o.interrupt = place, interrupt
	o.set(Starting, o.problem)
	_, port := splitAddr(place.Addr)
	return []string{
		"node", "serve", "--until-eof", "--data", o.dir, "--listen", joinAddr(h.ip, port), "--http", "127.0.0.1:0",
		"--addr", place.Addr, "--portal", place.Portal, "--hosted", h.socketsOf(o.code),
	}, 0
}

func (h *Host) socketsOf(code directory.OfficeCode) string {
	return filepath.Join(h.cfg.Dir, runFolder, string(code))
}

// AccountKey returns the file of the host's ACME account, given where an office takes its browsers over.
func AccountKey(sockets string) string { return filepath.Join(sockets, "..", "..", "acme.key") }

// answers notes that the process is ready. It has stored its portal by then.
func (o *office) answers(ctx context.Context) {
	o.host.mu.Lock()
	defer o.host.mu.Unlock()
	if ctx.Err() != nil { // it was told to end meanwhile
		return
	}

	o.set(Running, o.problem)
	if s := o.host.settings; s.Portals[o.code] != "" {
		delete(s.Portals, o.code)
		o.host.save(s) // if that fails, the office is given the same portal again
	}
}

// ended notes why the process has ended, and returns when to start it again. Cause is nil if it ended by itself.
func (o *office) ended(cause, err error) time.Duration {
	h := o.host
	h.mu.Lock()
	defer h.mu.Unlock()
	if o.state == Running {
		o.stamp = stampOf(o.dir) // what the office has written itself is no reason to start it
		if time.Since(o.since) > steadyTime {
			o.failures = 0
		}
	}
	o.interrupt, o.pid = nil, 0
	exit, exited := errors.AsType[*exec.ExitError](err)
	final := exited && exit.ExitCode() == system.ExitFinal
	switch {
	case errors.Is(cause, errOrdered), errors.Is(cause, context.Canceled):
		o.set(Starting, "") // the order has woken the job, whose next pass says how it goes on
		return 0
	case cause == nil && strings.Contains(err.Error(), disk.ErrInUse.Error()): // as by a move that fills it
		o.set(Waiting, err.Error())
		return 3 * time.Second
	case final && server.HasLeft(o.dir):
		o.set(Moved, err.Error())
		return 0
	case final:
		o.set(Halted, err.Error())
		h.cfg.Log.Warn("an office has ended, and is not started again", "office", o.code, "err", err)
		return 0
	}
	err = cmp.Or(cause, err)
	o.stamp = stampOf(o.dir) // what a failed start has written must not cut the wait short
	o.failures++
	o.set(Failing, err.Error())
	h.cfg.Log.Error("an office has ended, and is started again", "office", o.code, "err", err)
	return restartWait.After(o.failures)
}

// restart ends the process if one runs, and has the job look at the office anew. The caller holds the host's lock.
func (o *office) restart() {
	if o.failures = 0; o.interrupt != nil {
		o.interrupt(errOrdered)
	}
	o.set(Starting, "")
	o.wake.Send()
}
