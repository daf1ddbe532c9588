package handover

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

// Module declares the hand-over of a closed office.
func (g *Giver) Module() module.Module {
	return module.Module{Name: "handover/giver", Jobs: g.Jobs, Tables: []lifecycle.Table{
		lifecycle.Cache(lifecycle.Book(shipments), lifecycle.Book(marks)).FromBackup(),
		{
			Place:   store.SettingPlace(orderName),
			Title:   directory.Text{VI: "Lệnh bàn giao", EN: "Hand-over order"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Lost(directory.Text{VI: "Ra lại lệnh bàn giao.", EN: "Order the hand-over again."}),
		},
	}}
}

// Module declares what a successor receives.
func (tk *Taker) Module() module.Module {
	return module.Module{
		Name: "handover/taker",
		Questions: peer.Topics{
			ReadyTopic:         peer.Serving(tk.Ready),
			progressTopic:      peer.Serving(tk.progress),
			custody.WholeTopic: peer.Serving(tk.isWhole),
		},
		Messages: map[string]ledger.Reader{
			BelongingsTopic: ledger.Reading(tk.TakeBelongings),
			pageTopic:       ledger.Reading(tk.takePage),
		},
		Tables: []lifecycle.Table{
			lifecycle.Cache(lifecycle.Book(custody.Copies), lifecycle.Book(store.Withdrawn)).FromBackup(),
			{
				Place: lifecycle.Book(early),
				Title: directory.Text{
					VI: "Dữ liệu bàn giao đang chờ hồ sơ",
					EN: "Inherited records that wait for their dossier",
				},
				Owner:   lifecycle.Dossier(lifecycle.ByName),
				Persons: lifecycle.OfDossier,
				Kept: lifecycle.Expiring(directory.Text{
					VI: "đến khi nhận được hồ sơ",
					EN: "until the dossier arrives",
				}),
				Merger: lifecycle.Stays(directory.Text{
					VI: "Chờ lần bàn giao trước hoàn tất.",
					EN: "Let the earlier hand-over finish first.",
				}),
				Loss: lifecycle.Regained,
			},
		},
	}
}
