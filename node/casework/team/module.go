package team

import (
	"motcua/directory"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/retention"
)

// Module declares the journals of dossiers, the heads of division and the absences of officers.
func Module() module.Module {
	return module.Module{Name: "team", Tables: []lifecycle.Table{
		{
			Place:   lifecycle.Book(journal),
			Title:   directory.Text{VI: "Ghi chú nội bộ và phân công", EN: "Internal notes and assignments"},
			Owner:   lifecycle.Dossier(lifecycle.BySegment(0)),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.Scheduled(retention.Journals, Aged()),
			Merger:  lifecycle.Joined("journal", PackJournal, Write),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Phân công và ghi chú lại.",
				EN: "Assign the dossiers and enter the notes again.",
			}),
		},
		lifecycle.Setting(directory.Text{VI: "Trưởng phòng", EN: "Heads of division"}, lifecycle.Book(heads)),
		{
			Place:   lifecycle.Book(absences),
			Title:   directory.Text{VI: "Cán bộ vắng mặt", EN: "Absences"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Lost(directory.Text{VI: "Nhập lại.", EN: "Enter them again."}),
		},
	}}
}
