package publish

import (
	"motcua/node/internal/base/bilingual"
	"motcua/node/internal/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/internal/records/reconcile"
	"motcua/node/peer"
)

// Module declares the published statistics. Every office has those of all.
func (s *Service) Module() module.Module {
	return module.Module{
		Name: "publish",
		Jobs: s.Jobs,
		Questions: peer.Topics{
			newsTopic:  peer.Serving(s.serveNews),
			monthTopic: peer.Serving(s.serveMonth),
			keyTopic:   peer.Serving(s.serveKey),
			partsTopic: peer.Serving(s.serveParts),
		},
		Tables: tables(),
		Audits: []reconcile.Check{{Name: "published", Title: bilingual.Text("differs.in.published"), Run: s.auditMonths}},
	}
}

func tables() []lifecycle.Table {
	return []lifecycle.Table{
		lifecycle.Cache(lifecycle.Book(files), lifecycle.Book(versions), lifecycle.Book(boards)),
		lifecycle.Cache(lifecycle.Book(signed)),
		lifecycle.Cache(lifecycle.Book(partRecords)),
	}
}
