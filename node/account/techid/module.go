package techid

import (
	"motcua/directory"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

// Module declares the national account ids.
func (r *Register) Module() module.Module {
	return module.Module{
		Name: "techid",
		Questions: peer.Topics{
			AskTopic: peer.Serving(r.Serve),
		},
		Messages: map[string]ledger.Reader{
			DossierTopic: ledger.Reading(take),
		},
		Tables: tables(),
	}
}

func tables() []lifecycle.Table {
	title := directory.Text{VI: "Mã tài khoản quốc gia", EN: "National account ids"}
	return []lifecycle.Table{
		{
			Place: lifecycle.Book(accounts),
			Title: title,
			Owner: lifecycle.Account(lifecycle.ByName),
			Persons: lifecycle.Public(directory.Text{
				VI: "Số định danh và mã tài khoản quốc gia",
				EN: "Identity number and national account id",
			}, accountSearch()),
			Kept:   lifecycle.WithOwner,
			Merger: lifecycle.NotNeeded,
			Loss: lifecycle.Lost(directory.Text{
				VI: "Mã được ghi lại khi người dân đăng nhập bằng VNeID lần sau.",
				EN: "An id is stored again when its owner next signs in with VNeID.",
			}),
		},
		{
			Place:   lifecycle.Book(dossiers),
			Title:   title,
			Owner:   lifecycle.Dossier(lifecycle.ByName),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.Joined("techid", pack, Inherit),
			Loss:    lifecycle.Regained,
		},
	}
}
