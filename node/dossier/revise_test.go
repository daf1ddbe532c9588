package dossier

import (
	"motcua/crypto/record"
	"motcua/node/act"
)

func init() { sampleBodies[act.Revised] = Revised{Reply: record.Record{Body: []byte("correction")}} }
