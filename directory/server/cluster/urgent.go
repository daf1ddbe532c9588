package cluster

import (
	"slices"
	"strings"
)

// routineKeys begin the rows that dossiers cause, and those that every entry writes. Offices report most of them again
// to a directory that was restored. A table that is not named here is urgent.
var routineKeys = []string{
	"track/", "alias/", "mine/", "places/", "open/", "sought/", "figures/", "deposited/", "depositor/", "pointer/",
	"quota/", "declared/", "notice/", "request/", "recent/", "answer/", "meta/answers", "meta/time",
}

func (m *machine) noteWrite(key string, index uint64) {
	if !slices.ContainsFunc(routineKeys, func(prefix string) bool { return strings.HasPrefix(key, prefix) }) {
		m.urgent.Store(index)
	}
}

// LastUrgent is the place in the log that a backup must reach at once: that of the last change to anything but what
// offices report of dossiers. All that came before the server's start, or with a snapshot, counts as such.
func (c *Cluster) LastUrgent() uint64 {
	applied, _ := c.Applied()
	return min(applied, c.m.urgent.Load())
}
