package query

import "time"

// Source says where an answer came from.
type Source string

// The sources, the surest first.
const (
	FromHolder    Source = "holder"    // this node writes the chain, or its writer answered just now
	FromDirectory Source = "directory" // the directory, as the root office last reported
	FromCentre    Source = "centre"    // the copy that this node keeps as the provincial centre
	FromCopy      Source = "copy"      // this node's own copy
)

// Freshness says how much an answer can be relied on. Fresh is false where a newer state may exist.
type Freshness struct {
	AsOf   time.Time
	Fresh  bool
	Source Source
}
