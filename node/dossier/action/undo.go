package action

// Needs of taking back.
const (
	CheckedLast Need = "its last step is a check that no other office has built on"
	DecidedLast Need = "its last step is a decision that no other office has built on"
)

// LastStep is the step that is taken back.
const LastStep Field = "last step"

// Undoes tells whether an event takes back a step or a decision.
func (k Kind) Undoes() bool { return k == StepUndone || k == DecisionUndone }
