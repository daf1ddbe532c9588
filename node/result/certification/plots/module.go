package plots

import (
	"motcua/directory"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/retention"
)

// Module declares the index of plots, its stop notices and its access log.
func (r *Register) Module() module.Module {
	return module.Module{
		Name:      "plots",
		Jobs:      r.Jobs,
		Questions: r.Questions(),
		Tables:    tables(),
	}
}

func tables() []lifecycle.Table {
	title := directory.Text{VI: "Chỉ mục thửa đất", EN: "Index of plots"}
	return []lifecycle.Table{
		{ // Every office has the whole index.
			Place:   lifecycle.Book(index.Pointers()),
			Indexes: index.Indexes(indexPointer, lifecycle.Book(keys), lifecycle.Book(tagged), lifecycle.Book(stopped)),
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Deposited(restorePointer), // the rest comes from other offices
		},
		{
			Place:   lifecycle.Book(mentioned),
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.ReadOnly,
			Loss: lifecycle.Lost(directory.Text{
				VI: "Đối chiếu với sổ chứng thực.",
				EN: "Compare it with the certification books.",
			}),
		},
		{
			Place: lifecycle.Book(details),
			Title: directory.Text{VI: "Chi tiết văn bản ngăn chặn", EN: "Details of stop notices"},
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Thửa đất và lý do ngăn chặn",
				EN: "The plots and the reason for the notice",
			}, lifecycle.Unsearchable(directory.Text{
				VI: "Lý do là văn bản tự do; người được nhắc đến trong đó không được liệt kê.",
				EN: "The reason is free text. Persons whom it names are not listed.",
			})),
			Kept:   lifecycle.Permanent,
			Merger: lifecycle.Joined("stops", packStops, takeStop),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Đối chiếu danh sách ngăn chặn với văn bản gốc.",
				EN: "Compare the list of stop notices with their originals.",
			}),
		},
		{
			Place:   lifecycle.Book(looks),
			Title:   directory.Text{VI: "Nhật ký của cơ quan", EN: "The office's logs"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Scheduled(retention.Looks, agedLooks()),
			Merger:  lifecycle.ReadOnly,
			Loss:    lifecycle.LostLog,
		},
		index.Hearings(),
	}
}
