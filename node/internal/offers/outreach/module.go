package outreach

import (
	"motcua/directory"
	"motcua/node/internal/base/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/peer"
	"motcua/node/store"
)

// Module declares the offers and the list of residents.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:      "outreach",
		Jobs:      s.Jobs,
		Questions: peer.Topics{TrialTopic: s.ServeTrial()},
		Tables:    s.tables(),
	}
}

func (s *Service) tables() []lifecycle.Table {
	title := directory.Text{VI: "Dịch vụ chủ động", EN: "Proactive services"}
	kept := lifecycle.Expiring(directory.Text{VI: "2 năm sau khi kết thúc", EN: "2 years after their end"})
	return []lifecycle.Table{
		{
			Place: lifecycle.Book(offers),
			Title: title,
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Mã băm của số định danh và câu trả lời",
				EN: "A hash of the identity number, and the answer",
			}, byHashOnly()),
			Kept: kept,
			Merger: lifecycle.Stays(directory.Text{
				VI: "Báo cho cơ quan tiếp quản những ai đã được mời và đã trả lời.",
				EN: "Tell the successor who was asked and who has answered.",
			}),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Ghi lại các câu trả lời và gửi lại các lời mời còn thiếu.",
				EN: "Enter the answers again, and send the missing offers again.",
			}),
		},
		{
			Place:   lifecycle.Book(progress),
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    kept,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Rebuilt,
		},
		{
			Place: lifecycle.Book(stops),
			Title: directory.Text{
				VI: "Người đã mất hoặc không muốn nhận lời mời",
				EN: "People who have died or want no offers",
			},
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Mã băm của số định danh, việc đã mất hoặc từ chối",
				EN: "A hash of the identity number, and the death or refusal",
			}, byHashOnly()),
			Kept: lifecycle.Expiring(directory.Text{VI: "70 năm", EN: "70 years"}),
			Merger: lifecycle.Stays(directory.Text{
				VI: "Báo cho cơ quan tiếp quản trước khi họ gửi lời mời.",
				EN: "Tell the successor before it sends offers.",
			}),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Nhập lại trước khi gửi lời mời.",
				EN: "Enter them again before offers are sent.",
			}),
		},
		{
			Place: lifecycle.Book(lists),
			Parts: []store.Place{lifecycle.Book(skipped)},
			Title: directory.Text{VI: "Danh sách dân cư", EN: "List of residents"},
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Họ tên, số định danh, ngày sinh, địa chỉ và các cột khác của danh sách",
				EN: "Name, identity number, date of birth, address and the other columns of the list",
			}, s.residentSearch()),
			Kept: lifecycle.Expiring(directory.Text{VI: "1 năm", EN: "1 year"}),
			Merger: lifecycle.Stays(directory.Text{
				VI: "Cơ quan kế nhiệm cần tải lên danh sách của mình.",
				EN: "The successor must upload its own list.",
			}),
			Loss: lifecycle.Lost(directory.Text{VI: "Tải lên lại.", EN: "Upload it again."}),
		},
	}
}
