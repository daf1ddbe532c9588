package urge

import (
	"errors"
	"math"

	"motcua/directory"
	"motcua/node/internal/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/ledger"
	"motcua/node/peer"
	"motcua/node/store"
)

const (
	topic         = "urge/urge"
	officersTopic = "urge/officers"

	records store.Book[Record] = "urge/urges" // by code, time and content
)

// Module declares the urges.
func (s Service) Module() module.Module {
	again := directory.Text{VI: "Đôn đốc lại nếu cần.", EN: "Urge again where needed."}
	return module.Module{
		Name:      "urge",
		Messages:  map[string]ledger.Reader{topic: ledger.Reading(s.take)},
		Questions: peer.Topics{officersTopic: peer.Serving(s.serveOfficers)},
		Tables: []lifecycle.Table{{
			Place:   lifecycle.Book(records),
			Title:   directory.Text{VI: "Ý kiến đôn đốc", EN: "Leaders' urges"},
			Owner:   lifecycle.AnyDossier(lifecycle.BySegment(0)),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.Stays(again),
			Loss:    lifecycle.Lost(again),
		}},
	}
}

// forgetOld keeps the table small: every first page reads it.
func (s Service) forgetOld(t *store.Tx) error {
	all, err := records.List(t, "", math.MaxInt)
	for _, r := range all {
		if r.Until < s.Today().AddDays(-keptDays) {
			err = errors.Join(err, records.Delete(t, r.name()))
		}
	}
	return err
}
