package escalation

import (
	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

// Module declares the watch on dossiers that stand still.
func (w *Service) Module() module.Module {
	return module.Module{
		Name:      "watch",
		Jobs:      w.Jobs,
		Questions: peer.Topics{Topic: peer.Serving(w.Serve)},
		Messages:  map[string]ledger.Reader{Topic: ledger.Reading(w.Take)},
		Tables: []lifecycle.Table{
			lifecycle.DossierCache(lifecycle.Book(cases), lifecycle.AnyDossier(chainInName)),
			lifecycle.Cache(lifecycle.Book(listsSent), lifecycle.Book(listsHeard)),
		},
	}
}

// chainInName reads the id with which the name of a case begins.
func chainInName(row store.Stored) []string {
	return []string{row.Name[:min(len(row.Name), 2*digest.Size)]}
}
