package system

import (
	"context"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

// This file releases idle memory: it gives memory back to the system when a server has no work.
//
// Go keeps twice the live heap, and returns the rest over many minutes; one password check alone takes 19 MiB.
// [ReleaseIdleMemory] releases that memory once work has ended. [Doze] also makes idle time cheap, until work has
// allocated some megabytes. Neither does anything while the server is busy.

const (
	// A process is idle when it allocates less than quietRate, in bytes a second, for quietTime; after its start, for
	// firstQuiet. Raft's heartbeats stay below that rate.
	quietRate  = 512 << 10
	quietTime  = 30 * time.Second
	firstQuiet = 5 * time.Second
	// idleCycle is the least time between two collections of a process that stays idle.
	idleCycle = time.Minute
	// worthBytes must have been allocated since the last release: a release costs two collections.
	worthBytes = 4 << 20
)

// process is what [ReleaseIdleMemory] needs of the runtime.
type process struct {
	allocated func() uint64          // bytes since the start
	collected func() <-chan struct{} // closed after the next garbage collection
	release   func()
	doze      func() (wake func())
}

// ReleaseIdleMemory releases memory each time the process has become idle, until ctx ends.
func ReleaseIdleMemory(ctx context.Context) {
	process{allocated, nextCollection, release, stayAwake}.run(ctx)
}

// Doze is Run, and also dozes on one processor then. A slow read of a mapped file may hold up all timers meanwhile, so
// it is not for a server of Raft.
func Doze(ctx context.Context) {
	switch os.Getenv(DozeSetting) {
	case "off":
	case "memory":
		ReleaseIdleMemory(ctx)
	default:
		process{allocated, nextCollection, release, doze}.run(ctx)
	}
}

// DozeSetting names the variable of the environment with which [Doze] is measured: "off" does nothing, and "memory"
// only what [ReleaseIdleMemory] does.
const DozeSetting = "MOTCUA_REST"

func stayAwake() (wake func()) { return func() {} }

func (p process) run(ctx context.Context) {
	for released, quiet := uint64(0), firstQuiet; p.awaitIdle(ctx, quiet); quiet = quietTime {
		if p.allocated()-released >= worthBytes {
			p.release()
			released = p.allocated()
		}
		collected, wake := p.collected(), p.doze()
		p.awaitWork(ctx, collected)
		wake()
	}
}

// awaitWork returns at a collection that comes soon after the last, or when ctx ends. The others only clear the
// garbage of idle minutes, whose room is used again.
func (p process) awaitWork(ctx context.Context, collected <-chan struct{}) {
	for ; ; collected = p.collected() {
		began := time.Now()
		select {
		case <-collected:
		case <-ctx.Done():
			return
		}
		if time.Since(began) < idleCycle {
			return
		}
	}
}

// awaitIdle returns false when ctx ends.
func (p process) awaitIdle(ctx context.Context, quiet time.Duration) bool {
	for {
		before := p.allocated()
		select {
		case <-ctx.Done():
			return false
		case <-time.After(quiet):
		}
		if p.allocated()-before < quietRate*uint64(quiet/time.Second) {
			return true
		}
	}
}

func allocated() uint64 {
	s := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(s)
	return s[0].Value.Uint64()
}

func nextCollection() <-chan struct{} {
	done := make(chan struct{})
	runtime.AddCleanup(new(*int), func(done chan struct{}) { close(done) }, done)
	return done
}

func release() {
	runtime.GC() // a sync.Pool keeps its buffers through one collection
	debug.FreeOSMemory()
}
