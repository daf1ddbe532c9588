package system

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

// dozeBytes may be allocated between two collections of a doze. An idle node's memory grows by about so much.
const dozeBytes = 3 << 20

// dozing guards the runtime's settings, where one process has several servers.
var dozing sync.Mutex

// doze makes the timers and packets of an idle process cheap, until wake is called. With one processor the runtime
// wakes no second thread to look for work. With a memory limit in place of GOGC it does not collect every two minutes.
func doze() (wake func()) {
	if !dozing.TryLock() {
		return func() {}
	}
	s := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(s)
	used := int64(s[0].Value.Uint64() - s[1].Value.Uint64())
	limit := debug.SetMemoryLimit(-1)
	debug.SetMemoryLimit(min(limit, used+used/16+dozeBytes)) // the collector keeps 3 % away from a limit
	percent, processors := debug.SetGCPercent(-1), runtime.GOMAXPROCS(1)
	return func() {
		defer dozing.Unlock()
		if os.Getenv("GOMAXPROCS") == "" {
			runtime.SetDefaultGOMAXPROCS() // it follows the limit of a container again
		} else {
			runtime.GOMAXPROCS(processors)
		}
		debug.SetGCPercent(percent)
		debug.SetMemoryLimit(limit)
	}
}
