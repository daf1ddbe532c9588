package signinlog

import (
	"cmp"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/replication/job"
)

// Module declares the sign-in log.
func (l Log) Module() module.Module {
	return module.Module{Name: "signinlog", Jobs: l.jobs, Tables: []lifecycle.Table{{
		Place: lifecycle.Book(entries),
		Title: directory.Text{VI: "Nhật ký đăng nhập", EN: "Sign-in log"},
		Owner: lifecycle.Account(lifecycle.ByName),
		Persons: lifecycle.Public(directory.Text{
			VI: "thời điểm, trình duyệt, địa chỉ mạng",
			EN: "time, browser, network address",
		}, lifecycle.WithAccount),
		Kept:   lifecycle.Expiring(directory.Text{VI: "90 ngày", EN: "90 days"}),
		Merger: lifecycle.NotNeeded,
		Rejoin: rejoin,
		Loss:   lifecycle.LostLog,
	}}}
}

func (l Log) jobs() []job.Job {
	return []job.Job{{Name: "signinlog/sweep", Do: l.sweep, Delay: time.Hour, Every: 24 * time.Hour}}
}

// rejoin lists the attempts that a later backup has among those here.
func rejoin(t *store.Tx, v store.Versions) (bool, error) {
	return lifecycle.Combine(v, func(ours, theirs []Entry) error {
		all := slices.Concat(ours, slices.DeleteFunc(theirs, func(e Entry) bool { return slices.Contains(ours, e) }))
		sorting.SortStableFunc(all, func(a, b Entry) int { return cmp.Compare(b.At, a.At) })
		return entries.Put(t, v.Row.Name, all)
	})
}
