package erasure

import (
	"errors"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/custody"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

// Module declares the eraser. The directory keeps the certificates of all offices.
func (e *Eraser) Module() module.Module {
	tables := []lifecycle.Table{
		{
			Place:   lifecycle.Book(own),
			Parts:   []store.Place{lifecycle.Book(unfiled), lifecycle.Book(waiting)},
			Title:   directory.Text{VI: "Chứng nhận tiêu hủy hồ sơ", EN: "Certificates of destroyed dossiers"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.Follows,
			Loss:    lifecycle.Regained,
			Rejoin:  rejoin,
		},
		lifecycle.Cache(lifecycle.Book(heard), lifecycle.Book(rewrites), lifecycle.Book(deferred)),
		lifecycle.Cache(lifecycle.Book(announced)),
	}
	return module.Module{
		Name: "erasure",
		Jobs: e.Jobs,
		Questions: peer.Topics{
			custody.ClaimsTopic:    peer.Serving(e.serveClaims),
			custody.CodeClaimTopic: peer.Serving(e.serveCodeClaim),
		},
		Tables: tables,
		Audits: []consistency.Check{{Name: "destroyed", Title: i18n.Both("differs.in.destroyed"), Run: e.audit}},
	}
}

// rejoin has the certificates of a later backup carried out here, and filed again: the directory may be old too.
func rejoin(t *store.Tx, v store.Versions) (bool, error) {
	if v.Place != lifecycle.Book(own) || v.Theirs == nil {
		return v.Theirs == nil, nil
	}

	r, err := store.DecodeBytes[signed.Record](v.Theirs)
	return false, errors.Join(err, waiting.Put(t, r.ID().String(), r), unfiled.Put(t, v.Row.Name, v.Row.Name))
}
