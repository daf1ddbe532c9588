package stated

import (
	"context"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the cases.
func Module() module.Module {
	return module.Module{
		Name:     "stated",
		Messages: map[string]ledger.Reader{Topic: ledger.Reading(take)},
		Tables: []lifecycle.Table{{
			Place:   lifecycle.Book(cases),
			Title:   directory.Text{VI: "Trường hợp người nộp đã chọn", EN: "Cases that applicants chose"},
			Owner:   lifecycle.Dossier(lifecycle.ByName),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.Joined("stated", pack, Keep),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Hỏi lại người nộp nếu chưa rõ hồ sơ cần giấy tờ nào.",
				EN: "Ask the applicant if it is unclear which documents a dossier needs.",
			}),
		}},
	}
}

// take stores what a portal has sent. It may come before its submission.
func take(_ context.Context, from string, k Case) (ledger.Change, error) {
	k.Portal = from
	return ledger.Change{Extra: func(t *store.Tx) error { return Keep(t, k.Chain, k) }}, nil
}

func pack(t *store.Tx, row store.Row) ([]Case, []dossier.Attachment, error) {
	k, ok, err := cases.Get(t, row.Chain.String())
	if !ok {
		return nil, nil, err
	}
	return []Case{k}, nil, err
}
