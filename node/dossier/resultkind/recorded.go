package resultkind

import (
	"motcua/directory"
	"motcua/node/dossier/action"
)

// IsRecorded tells by the role of its actor whether an event only records a decision of a ministry's register. No
// specialist makes any other decision.
func IsRecorded(k action.Kind, role string) bool {
	return k == action.Decided && role == string(directory.Specialist)
}
