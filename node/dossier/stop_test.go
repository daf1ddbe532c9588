package dossier

import (
	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

// The stories of these acts are in packages termination and delivery.
func init() {
	sampleBodies[action.StopAsked] = Stopped{Cause: Withdrawn, Reason: "a", By: "b"}
	sampleBodies[action.CalledOff] = Stopped{Cause: Moot, Reason: "a"}
	sampleBodies[action.Discontinued] = Stopped{Cause: Unpaid, Reason: "a", AskedAt: 1}
	sampleBodies[action.StopDeclined] = StopDeclined{digest.Of(nil)}
	sampleBodies[action.Reopened] = Reopened{Reason: "a", Due: 1, From: "b", Done: "c"}
	sampleBodies[action.DeliveryChosen] = DeliveryChosen{Delivery{Method: AtDesk, Desk: "H32.568"}, "H32.22327", "a"}
	sampleBodies[action.Collected] = Collected{
		"H32.568", "a", 1, Collector{"b", "c", Authority{Kind: Authorised, Relation: "d", Number: "e"}}, "f",
	}
}
