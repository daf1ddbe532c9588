package dossier

import (
	"motcua/crypto/digest"
	"motcua/node/act"
)

func init() {
	event := digest.Of([]byte("event"))
	sampleBodies[act.StepUndone] = Undone{Event: event, Reason: "Nhầm hồ sơ"}
	sampleBodies[act.DecisionUndone] = Undone{Event: event, Reason: "Nhầm hồ sơ", Ref: RefAfter(event)}
}
