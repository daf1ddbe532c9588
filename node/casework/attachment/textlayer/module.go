package textlayer

import (
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/replication/job"
)

// Module declares the text of scans. A node can read them again.
func (s *Service) Module() module.Module {
	jobs := func() []job.Job { return []job.Job{s.Job(), s.feedJob()} }
	return module.Module{Name: "textlayer", Jobs: jobs, Tables: []lifecycle.Table{
		lifecycle.DossierCache(lifecycle.Book(dossiers), lifecycle.Dossier(lifecycle.ByName)),
		lifecycle.DossierCache(lifecycle.Book(words), lifecycle.Dossier(lifecycle.BySegment(0))),
		lifecycle.DossierCache(lifecycle.Book(pieces), lifecycle.Dossier(lifecycle.BySegment(0))),
		lifecycle.DossierCache(lifecycle.Book(index), lifecycle.Dossier(lifecycle.BySegment(2))),
		lifecycle.Cache(lifecycle.Book(cursors)),
	}}
}
