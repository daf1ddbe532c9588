package console

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the stewards' drafts.
func Module() module.Module {
	return module.Module{Name: "centre", Tables: []lifecycle.Table{
		{
			Place:   lifecycle.Book(heads),
			Parts:   []store.Place{lifecycle.Book(bodies), lifecycle.Book(uploads)},
			Title:   directory.Text{VI: "Bản nháp thay đổi danh mục", EN: "Drafts of catalogue changes"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept: lifecycle.Expiring(directory.Text{
				VI: "đến khi công bố hoặc xóa",
				EN: "until published or deleted",
			}),
			Merger: lifecycle.Stays(directory.Text{
				VI: "Trình duyệt trước khi bàn giao.",
				EN: "Propose them before the hand-over.",
			}),
			Loss: lifecycle.Lost(directory.Text{VI: "Soạn lại.", EN: "Write them again."}),
		},
	}}
}
