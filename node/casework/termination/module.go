package termination

import (
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

const stopMarks = "ending/stopping"

// Module declares the calling off of work at other offices.
func (en *Service) Module() module.Module {
	return module.Module{
		Name:     "ending",
		Messages: map[string]ledger.Reader{Topic: ledger.Reading(en.Take)},
		Tables: []lifecycle.Table{
			lifecycle.DossierCache(lifecycle.Book(stopMarks), lifecycle.Dossier(lifecycle.ByName)),
		},
	}
}
