package deadline

import (
	"time"

	"motcua/directory"
)

// Explain says how a due date came about that was given earlier. A date that release 0.1 gave is explained by
// its rules. The explanation is zero where the calendar has changed since: the date stands all the same.
func (c *Calendar) Explain(received time.Time, limit directory.Limit, given time.Time) Explanation {
	first := *c
	first.firstRules = true
	for _, by := range []*Calendar{c, &first} {
		if due, x, err := by.Due(received, limit); err == nil && due.Unix() == given.Unix() {
			return x
		}
	}
	return Explanation{}
}
