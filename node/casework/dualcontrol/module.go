package dualcontrol

import (
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/retention"
	"motcua/replication/job"
)

// Module declares the records of actions in a person's name, and their notices.
func (s *Service) Module() module.Module {
	checks := []warning.Check{s.checkOffer, s.checkCorrections}
	return module.Module{Name: "behalf", Jobs: s.jobs, Tables: tables(), Warnings: checks}
}

func (s *Service) jobs() []job.Job {
	return []job.Job{
		{Name: "behalf/staff", Do: s.watchStaff, Delay: 10 * time.Second, Every: time.Minute, Quiet: true},
		{Name: "behalf/reviews", Do: s.openReviews, Delay: 10 * time.Second, Every: 30 * time.Second},
		{Name: "behalf/relay", Do: s.relay, Delay: time.Minute, Every: time.Minute, Quiet: true},
		{Name: "behalf/tell", Do: s.tell, Every: time.Minute, Wake: s.queued.Sent, Quiet: true},
	}
}

func tables() []lifecycle.Table {
	staff := lifecycle.Cache(lifecycle.Book(watchedStaff))
	staff.Persons = lifecycle.Staff
	toReview := lifecycle.Cache(lifecycle.Book(reviews), lifecycle.Book(confirmations))
	toReview.Persons = lifecycle.Staff
	return []lifecycle.Table{
		staff,
		toReview,
		{
			Place: lifecycle.Book(records),
			Title: directory.Text{VI: "Việc cán bộ làm thay", EN: "Actions in a person’s name"},
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Họ tên và số định danh",
				EN: "Name and identity number",
			}, search()),
			Kept:   lifecycle.Scheduled(retention.Looks, records.Walk(aged)),
			Merger: lifecycle.ReadOnly,
			Loss:   lifecycle.LostLog,
		},
		{
			Place: lifecycle.Book(unsent),
			Title: directory.Text{VI: "Thông báo về việc làm thay", EN: "Notices of actions in a person’s name"},
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Số định danh, thông tin liên hệ",
				EN: "Identity number, contacts",
			}, lifecycle.Unsearchable(directory.Text{
				VI: "Người nhận đã có trong danh sách việc cán bộ làm thay.",
				EN: "Their persons are listed with the actions.",
			})),
			Kept: lifecycle.Expiring(directory.Text{VI: "đến khi gửi, tối đa 30 ngày", EN: "until sent, at most 30 days"}),
			Merger: lifecycle.Stays(directory.Text{
				VI: "Chờ gửi hết thông báo rồi mới tắt máy.",
				EN: "Keep the node running until all are sent.",
			}),
			Loss: lifecycle.Rebuilt,
		},
	}
}

func aged(t *store.Tx, name string, r Record) (store.Aged, error) {
	return store.Aged{At: r.At, Delete: func() error { return records.Delete(t, name) }}, nil
}

func search() lifecycle.Search {
	read := func(_ *store.Tx, r Record) ([]lifecycle.Record, error) { return r.listed(), nil }
	find := func(t *store.Tx, who lifecycle.Subject) (found []lifecycle.Record, _ error) {
		all, err := recordsOf(t, who.Identity, who.Accounts)
		for _, r := range all {
			r.Name = who.Name // a person learns who has entered their number, under whichever name
			found = append(found, r.listed()...)
		}
		return found, err
	}
	s := lifecycle.Rows("on_behalf", lifecycle.Book(records), read).Indexed(find)
	s.Sight = lifecycle.NoStaff
	return s
}

// listed is empty for a record about staff.
func (r Record) listed() []lifecycle.Record {
	if r.Name == "" && r.Identity == "" {
		return nil
	}
	what := func(l i18n.Lang) string { return r.Kind.In(l) + ": " + r.By(l) }
	return []lifecycle.Record{{
		At: r.At, What: i18n.BothFrom(what),
		Persons: []dossier.Applicant{{Name: r.Name, Identity: r.Identity, Account: r.Account}},
	}}
}
