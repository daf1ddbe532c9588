package dossier

import (
	"motcua/crypto/signed"
	"motcua/node/dossier/action"
)

func init() { sampleBodies[action.Revised] = Revised{Reply: signed.Record{Body: []byte("correction")}} }
