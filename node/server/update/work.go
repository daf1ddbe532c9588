package update

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"motcua/node/base/sorting"
)

// snapshotName begins the name of a snapshot, with its time in Unix seconds.
const snapshotName = "snapshot-%d-"

// Work is what an office has acknowledged since a snapshot.
type Work struct {
	Dossiers []string // the codes of at most MaxLatest, the latest first
	Tables   []string // all that have changed
	Unknown  error    // why the present data do not tell
}

// IsEmpty tells whether the snapshot is known to lack nothing.
func (w Work) IsEmpty() bool { return len(w.Tables) == 0 && w.Unknown == nil }

func (w Work) String() string {
	switch {
	case w.Unknown != nil:
		return "unknown: " + w.Unknown.Error()
	case w.IsEmpty():
		return "none"
	}

	tables := "changes in " + strings.Join(w.Tables, ", ")
	switch len(w.Dossiers) {
	case 0:
		return tables
	case MaxLatest:
		return "the dossiers " + strings.Join(w.Dossiers, ", ") + " and perhaps earlier ones; " + tables
	}
	return "the dossiers " + strings.Join(w.Dossiers, ", ") + "; " + tables
}

// workIn compares the present data with a snapshot.
func (s Snapshot) workIn(present Report) (w Work) {
	for _, name := range slices.AppendSeq(slices.Collect(maps.Keys(present.Census)), maps.Keys(s.Report.Census)) {
		if present.Census[name] != s.Report.Census[name] {
			w.Tables = append(w.Tables, name)
		}
	}
	sorting.Sort(w.Tables)
	w.Tables = slices.Compact(w.Tables)

	var taken int64
	fmt.Sscanf(s.Name, snapshotName, &taken) // without a time, all the latest are named
	for _, change := range present.Latest {
		if change.At.Unix() >= taken {
			w.Dossiers = append(w.Dossiers, change.Code)
		}
	}
	return w
}
