package complaint

import (
	"slices"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/node/store/retention"
)

// Module declares the register of complaints.
func (r *Register) Module() module.Module {
	return module.Module{
		Name: "complaint",
		Jobs: r.Jobs,
		Questions: peer.Topics{
			DisputedTopic: peer.Serving(r.ServeDisputed),
			MineTopic:     peer.Serving(r.ServeMine),
			ShowTopic:     peer.Serving(r.Show),
		},
		Messages: map[string]ledger.Reader{
			CaseTopic: ledger.Reading(r.TakeCase),
			WordTopic: ledger.Reading(r.TakeWord),
		},
		Tables: r.tables(),
	}
}

func (r *Register) tables() []lifecycle.Table {
	title := directory.Text{VI: "Khiếu nại, phản ánh", EN: "Complaints and feedback"}
	lost := lifecycle.Lost(directory.Text{
		VI: "Tiếp nhận lại các vụ việc còn thiếu theo giấy tờ đã lưu.",
		EN: "Enter the missing cases again from their documents.",
	})
	return []lifecycle.Table{
		{
			Place: lifecycle.Book(cases),
			Indexes: []lifecycle.Index{
				lifecycle.IndexOf(cases, r.indexCase, lifecycle.Book(open), lifecycle.Book(byArrival), lifecycle.Book(byAccount)),
			},
			Title: title,
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Họ tên, thông tin liên hệ và nội dung của người gửi",
				EN: "The sender's name, contact details and text",
			}, r.caseSearch()),
			Kept:   lifecycle.Scheduled(retention.Complaints, r.Aged()),
			Merger: lifecycle.ReadOnly,
			Loss:   lifecycle.Deposited(lostForwards.Put).AndLost(lost.Advice),
			Rejoin: rejoinCase,
		},
		{
			Place:   lifecycle.Book(counted),
			Parts:   []store.Place{lifecycle.Book(lostForwards)},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.NotNeeded,
			Loss:    lost,
		},
	}
}

// rejoinCase is the [lifecycle.Rejoin] of cases. A case only grows, so one that continues the other is no conflict.
func rejoinCase(_ *store.Tx, v store.Versions) (settled bool, _ error) {
	ours, errOurs := store.DecodeBytes[Case](v.Ours)
	theirs, err := store.DecodeBytes[Case](v.Theirs)
	if errOurs != nil || err != nil { // one side lacks it
		return false, nil
	}

	common := min(len(ours.Entries), len(theirs.Entries))
	switch {
	case !slices.Equal(ours.Entries[:common], theirs.Entries[:common]):
		return false, nil
	case len(theirs.Entries) > common:
		return true, v.Take()
	}
	return true, nil
}
