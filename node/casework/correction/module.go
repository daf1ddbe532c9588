package correction

import (
	"motcua/directory"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the corrections that an asked office sends to the office in charge.
func (cs *Corrections) Module() module.Module {
	readers := map[string]ledger.Reader{
		DeclinedTopic: ledger.Reading(cs.TakeDeclined),
		RequestTopic:  ledger.Reading(cs.Take),
	}
	return module.Module{Name: "rectify", Messages: readers, Tables: []lifecycle.Table{{
		Place:   lifecycle.Book(requests),
		Title:   directory.Text{VI: "Đề nghị đính chính", EN: "Requests for corrections"},
		Owner:   lifecycle.Dossier(lifecycle.ByName),
		Persons: lifecycle.OfDossier,
		Kept:    lifecycle.WithOwner,
		Merger: lifecycle.Stays(directory.Text{
			VI: "Báo cho cơ quan tiếp quản các đề nghị chưa được trả lời.",
			EN: "Tell the successor which requests have no answer yet.",
		}),
		Loss: lifecycle.Lost(directory.Text{
			VI: "Gửi lại đề nghị nếu hồ sơ chưa được đính chính.",
			EN: "Ask again where the dossier is not corrected.",
		}),
	}}}
}
