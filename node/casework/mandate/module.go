package mandate

import (
	"motcua/directory"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/replication/job"
)

// Module declares the copies of the directory's mandates.
func (r *Register) Module() module.Module {
	jobs := func() []job.Job { return []job.Job{r.expireJob(), r.endAgainJob()} }
	return module.Module{Name: "mandate", Jobs: jobs, Tables: []lifecycle.Table{
		lifecycle.Cache(lifecycle.Book(ends)),
		{
			Place: lifecycle.Book(copies),
			Title: directory.Text{VI: "Bản sao ủy quyền", EN: "Copies of mandates"},
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "họ tên, số định danh của hai bên, phạm vi ủy quyền",
				EN: "names and identity numbers of both parties, scope",
			}, copySearch()),
			Kept:   lifecycle.Expiring(directory.Text{VI: "3 ngày", EN: "3 days"}),
			Merger: lifecycle.NotNeeded,
			Loss:   lifecycle.Rebuilt,
		},
	}}
}
