package dossier

import (
	"motcua/crypto/digest"
	"motcua/node/act"
)

// The stories of these acts are in packages ending and delivery.
func init() {
	sampleBodies[act.StopAsked] = Stopped{Cause: Withdrawn, Reason: "a", By: "b"}
	sampleBodies[act.CalledOff] = Stopped{Cause: Moot, Reason: "a"}
	sampleBodies[act.Discontinued] = Stopped{Cause: Unpaid, Reason: "a", AskedAt: 1}
	sampleBodies[act.StopDeclined] = StopDeclined{digest.Of(nil)}
	sampleBodies[act.Reopened] = Reopened{Reason: "a", Due: 1, From: "b", Done: "c"}
	sampleBodies[act.DeliveryChosen] = DeliveryChosen{Delivery{Method: AtDesk, Desk: "H32.568"}, "H32.22327", "a"}
	sampleBodies[act.Collected] = Collected{
		"H32.568", "a", 1, Collector{"b", "c", Authority{Kind: Authorised, Relation: "d", Number: "e"}}, "f",
	}
}
