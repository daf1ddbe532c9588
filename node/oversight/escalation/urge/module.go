package urge

import (
	"errors"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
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
			Merger:  lifecycle.Joined("urges", pack, join),
			Loss:    lifecycle.Lost(again),
		}},
	}
}

// pack reads the urges of a chain that is handed over.
func pack(t *store.Tx, row store.Row) (out []Record, _ []dossier.Attachment, _ error) {
	all, err := records.List(t, ledger.LineCode(row), math.MaxInt)
	for _, r := range all {
		if i := slices.IndexFunc(r.Places, func(p place) bool { return p.Chain == row.Chain }); i >= 0 {
			out = append(out, Record{Urge: r.Urge, Places: r.Places[i : i+1]})
		}
	}
	return out, nil, err
}

// join stores an urge at the successor, which may have it for another chain.
func join(t *store.Tx, _ digest.Digest, r Record) error {
	known, _, err := records.Get(t, r.name())
	if err != nil || !r.valid() {
		return err
	}

	r.Places = append(known.Places, r.Places...)
	r.Messages = known.Messages
	return records.Put(t, r.name(), r)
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
