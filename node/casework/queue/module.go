package queue

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the waiting hall.
func Module() module.Module {
	settings := directory.Text{
		VI: "Thiết lập sảnh chờ, phiếu in, Cổng quốc gia",
		EN: "Settings of hall, sheets and National Portal",
	}
	return module.Module{Name: "lobby", Tables: []lifecycle.Table{
		lifecycle.Setting(settings, store.SettingPlace(hallLinesName), store.SettingPlace(hallKeyName)),
		{
			Place:   store.CorePlace("tickets"),
			Title:   directory.Text{VI: "Số thứ tự", EN: "Queue tickets"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.NotNeeded,
			Loss: lifecycle.Lost(directory.Text{
				VI: "Mời người đang chờ lấy lại số.",
				EN: "Ask those who wait to take another ticket.",
			}),
		},
	}}
}
