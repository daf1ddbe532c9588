package delivery

import (
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// These names are stored, so they never change.
const (
	placeMarks = "delivery/elsewhere"
	tellMarks  = "delivery/telling"
)

// Module declares the return of results.
func (rs *Returns) Module() module.Module {
	title := directory.Text{VI: "Trả kết quả", EN: "Collection of results"}
	return module.Module{
		Name: "delivery/returns",
		Jobs: func() []job.Job {
			return []job.Job{{Name: "delivery/desks", Do: rs.forgetDesks, Delay: time.Hour, Every: 24 * time.Hour}}
		},
		Questions: peer.Topics{
			ReturnedTopic: peer.Serving(rs.Hear),
			WishTopic:     peer.Serving(rs.Grant),
			warningsTopic: peer.Serving(rs.tellWarnings),
		},
		Messages: map[string]ledger.Reader{
			HandedTopic:     ledger.Reading(rs.TakeHanded),
			arrivedTopic:    ledger.Reading(rs.takeArrived),
			downloadedTopic: ledger.Reading(rs.takeDownloaded),
		},
		Tables: []lifecycle.Table{
			{
				Place:   lifecycle.Book(placements),
				Parts:   []store.Place{lifecycle.Book(placeMarks), lifecycle.Book(tellMarks)},
				Title:   title,
				Owner:   lifecycle.AnyDossier(lifecycle.ByName),
				Persons: lifecycle.OfDossier,
				Kept:    lifecycle.WithOwner,
				Merger:  lifecycle.NotNeeded,
				Loss:    lifecycle.Regained,
			},
			{
				Place:   lifecycle.Book(sentTo),
				Title:   title,
				Owner:   lifecycle.AnyDossier(lifecycle.ByName),
				Persons: lifecycle.Nobody,
				Kept:    lifecycle.WithOwner,
				Merger:  lifecycle.NotNeeded,
				Loss:    lifecycle.Deposited(sentTo.Put),
			},
			{
				Place:   lifecycle.Book(returned),
				Title:   title,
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
				Indexes: []lifecycle.Index{lifecycle.IndexOf(items, indexItem, lifecycle.Book(waiting))},
				Title:   directory.Text{VI: "Kết quả trả thay cơ quan khác", EN: "Results held for other offices"},
				Owner:   lifecycle.AnyDossier(lifecycle.ByName),
				Persons: lifecycle.OfDossier,
				Kept:    lifecycle.WithOwner,
				Merger:  lifecycle.NotNeeded.WithUnsettled(resultsWaiting),
				Loss: lifecycle.Lost(directory.Text{
					VI: "Ghi nhận lại các kết quả đã trả.",
					EN: "Record again which results were handed out.",
				}),
			},
		},
	}
}

func resultsWaiting(t *store.Tx) ([]directory.Text, error) {
	if some, err := waiting.List(t, "", 1); len(some) == 0 {
		return nil, err
	}
	return []directory.Text{{
		VI: "Còn kết quả trả thay cơ quan khác: hãy trả, hoặc đề nghị cơ quan gửi chọn nơi trả khác.",
		EN: "Results of other offices wait here: hand them out, or ask those offices to choose another desk.",
	}}, nil
}
