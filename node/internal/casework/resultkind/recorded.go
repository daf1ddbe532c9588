package resultkind

import (
	"motcua/directory"
	"motcua/node/act"
)

// IsRecorded tells by the role of its actor whether an event only records a decision of a ministry's register. No
// specialist makes any other decision.
func IsRecorded(k act.Kind, role string) bool {
	return k == act.Decided && role == string(directory.Specialist)
}
