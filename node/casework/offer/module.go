package offer

import (
	"motcua/directory"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

// Module declares the offers and the list of residents.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:      "outreach",
		Jobs:      s.Jobs,
		Questions: peer.Topics{TrialTopic: s.ServeTrial()},
		Tables:    s.tables(),
		Warnings:  []warning.Check{s.warnOfDeaths},
	}
}

func (s *Service) tables() []lifecycle.Table {
	title := directory.Text{VI: "Dịch vụ chủ động", EN: "Proactive services"}
	kept := lifecycle.Expiring(directory.Text{VI: "2 năm sau khi kết thúc", EN: "2 years after their end"})
	answers := lifecycle.Public(directory.Text{
		VI: "Mã băm của số định danh và câu trả lời",
		EN: "A hash of the identity number, and the answer",
	}, byHashOnly())
	return []lifecycle.Table{
		{
			Place:   lifecycle.Book(sinceMerger),
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: answers,
			Kept:    kept,
			Merger:  lifecycle.ReadOnly.OnArrival(s.receiveReturned),
			Loss:    lifecycle.Regained,
		},
		{
			Place:   lifecycle.Book(offers),
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: answers,
			Kept:    kept,
			Merger:  s.joined("offers", s.offerEntries),
			Loss: lifecycle.Deposited(s.receive).AndLost(directory.Text{
				VI: "Gửi lại các lời mời còn thiếu.",
				EN: "Send the missing offers again.",
			}),
		},
		{
			Place:   lifecycle.Book(progress),
			Parts:   []store.Place{lifecycle.Book(origins), lifecycle.Book(arrivals)},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    kept,
			Merger:  lifecycle.Follows,
			Loss:    lifecycle.Rebuilt,
		},
		{
			Place: lifecycle.Book(stops),
			Parts: []store.Place{lifecycle.Book(lifted), lifecycle.Book(versions)},
			Title: directory.Text{
				VI: "Người đã mất hoặc không muốn nhận lời mời",
				EN: "People who have died or want no offers",
			},
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Mã băm của số định danh, việc đã mất hoặc từ chối",
				EN: "A hash of the identity number, and the death or refusal",
			}, byHashOnly()),
			Kept:   lifecycle.Expiring(directory.Text{VI: "70 năm", EN: "70 years"}),
			Merger: s.joined("offer-stops", stopEntries),
			Loss:   lifecycle.Deposited(s.receive),
		},
		s.listTable(),
	}
}

func (s *Service) listTable() lifecycle.Table {
	return lifecycle.Table{
		Place: lifecycle.Book(lists),
		Parts: []store.Place{lifecycle.Book(skipped)},
		Title: directory.Text{VI: "Tệp danh sách dân cư", EN: "Files that list residents"},
		Owner: lifecycle.Office,
		Persons: lifecycle.Public(directory.Text{
			VI: "Họ tên, số định danh, ngày sinh, địa chỉ và các cột khác của danh sách",
			EN: "Name, identity number, date of birth, address and the other columns of the list",
		}, s.residentSearch()),
		Kept:   lifecycle.Expiring(directory.Text{VI: "1 năm", EN: "1 year"}),
		Merger: lifecycle.ReadOnly,
		Loss:   lifecycle.Lost(directory.Text{VI: "Tải lên lại.", EN: "Upload it again."}),
	}
}
