package tombstone

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the deposits. Each is a copy from another table, which answers for the persons in it, and withdraws
// it with its record.
func (k *Keeper) Module() module.Module {
	all, index, queue := store.DepositPlaces()
	return module.Module{Name: "deposit", Jobs: k.jobs, Tables: []lifecycle.Table{
		lifecycle.Cache(queue, lifecycle.Book(progresses), store.SettingPlace(keyName)),
		{
			Place: all,
			Parts: []store.Place{index},
			Title: directory.Text{VI: "Bản lưu các lệnh ngăn chặn", EN: "Copies of prohibitions"},
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "mã băm của số định danh, việc đã mất hoặc từ chối, lý do ngăn chặn",
				EN: "hashes of identity numbers, deaths and refusals, reasons for prohibitions",
			}, lifecycle.Unsearchable(directory.Text{
				VI: "Chúng lặp lại bản ghi của các bảng khác.",
				EN: "They repeat records of other tables.",
			})),
			Kept:   lifecycle.UntilReplaced,
			Merger: lifecycle.NotNeeded,
			Loss:   lifecycle.Regained,
			Rejoin: lifecycle.KeepOurs, // so the directory brings a prohibition whose row is in conflict
		},
	}}
}
