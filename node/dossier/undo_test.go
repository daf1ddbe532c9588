package dossier

import (
	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

func init() {
	event := digest.Of([]byte("event"))
	sampleBodies[action.StepUndone] = Undone{Event: event, Reason: "Nhầm hồ sơ"}
	sampleBodies[action.DecisionUndone] = Undone{Event: event, Reason: "Nhầm hồ sơ", Ref: RefAfter(event)}
}
