package publish

import (
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the published statistics. Every office has those of all.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:      "publish",
		Jobs:      s.Jobs,
		Questions: s.Topics(),
		Tables:    tables(),
		Audits:    s.audits(),
	}
}

func tables() []lifecycle.Table {
	return []lifecycle.Table{
		lifecycle.Cache(lifecycle.Book(files), lifecycle.Book(versions), lifecycle.Book(boards)),
		lifecycle.Cache(lifecycle.Book(signedMonths)),
		lifecycle.Cache(lifecycle.Book(partRecords)),
	}
}
