package delivery

import (
	"motcua/directory"
	"motcua/node/internal/base/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/ledger"
	"motcua/node/peer"
	"motcua/node/store"
)

// These names are stored, so they never change.
const (
	placeMarks = "delivery/elsewhere"
	tellMarks  = "delivery/telling"
)

// Module declares the return of results.
func (rs *Returns) Module() module.Module {
	return module.Module{
		Name: "delivery/returns",
		Questions: peer.Topics{
			ReturnedTopic: peer.Serving(rs.Hear),
			WishTopic:     peer.Serving(rs.Grant),
		},
		Messages: map[string]ledger.Reader{HandedTopic: ledger.Reading(rs.TakeHanded)},
		Tables: []lifecycle.Table{
			{
				Place:   lifecycle.Book(placements),
				Parts:   []store.Place{lifecycle.Book(placeMarks), lifecycle.Book(tellMarks)},
				Title:   directory.Text{VI: "Nơi trả kết quả", EN: "Where results are collected"},
				Owner:   lifecycle.AnyDossier(lifecycle.ByName),
				Persons: lifecycle.OfDossier,
				Kept:    lifecycle.WithOwner,
				Merger:  lifecycle.NotNeeded,
				Loss:    lifecycle.Regained,
			},
			{
				Place:   lifecycle.Book(returned),
				Title:   directory.Text{VI: "Tin báo đã trả kết quả", EN: "Reports of collected results"},
				Owner:   lifecycle.AnyDossier(lifecycle.ByName),
				Persons: lifecycle.OfDossier,
				Kept:    lifecycle.WithOwner,
				Merger:  lifecycle.NotNeeded,
				Loss: lifecycle.Lost(directory.Text{
					VI: "Hỏi cơ quan tiếp nhận xem kết quả đã trả chưa.",
					EN: "Ask the receiving office whether the result was collected.",
				}),
			},
		},
	}
}

// Module declares the results that this desk hands out for other offices.
func (sh *Shelf) Module() module.Module {
	return module.Module{
		Name:     "delivery/shelf",
		Messages: map[string]ledger.Reader{PacketTopic: ledger.Reading(sh.Take)},
		Tables: []lifecycle.Table{
			{ // The results are sent again, but not what the desk has done.
				Place:   lifecycle.Book(items),
				Parts:   []store.Place{lifecycle.Book(waiting)},
				Title:   directory.Text{VI: "Kết quả trả thay cơ quan khác", EN: "Results held for other offices"},
				Owner:   lifecycle.AnyDossier(lifecycle.ByName),
				Persons: lifecycle.OfDossier,
				Kept:    lifecycle.WithOwner,
				Merger: lifecycle.Stays(directory.Text{
					VI: "Đề nghị cơ quan gửi chọn nơi trả khác cho kết quả chưa trả.",
					EN: "Ask the sending offices to choose another desk for results that wait.",
				}),
				Loss: lifecycle.Lost(directory.Text{
					VI: "Ghi nhận lại các kết quả đã trả.",
					EN: "Record again which results were handed out.",
				}),
			},
		},
	}
}
