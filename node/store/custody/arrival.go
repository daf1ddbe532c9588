package custody

import (
	"slices"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
)

// Copies has what has arrived of each office's records, by its code. Only package handover writes it.
const Copies store.Book[Copy] = "handover/copies"

// Copy is what has arrived of one office's records.
type Copy struct {
	Term    Term                             `cbor:"1,keyasint,omitempty"` // the last in which books were sent here
	Changes uint64                           `cbor:"2,keyasint,omitempty"` // grows with each page of rows
	Books   map[directory.OfficeCode]Arrival `cbor:"3,keyasint,omitempty"` // by sender
	Joined  Arrival                          `cbor:"4,keyasint"`
}

// Arrival is how much of a sender's latest shipment is here.
type Arrival struct {
	Shipment int64 `cbor:"1,keyasint,omitempty"`
	Term     Term  `cbor:"2,keyasint,omitempty"`
	Pages    int   `cbor:"3,keyasint,omitempty"` // that are here without a gap
	Ahead    []int `cbor:"4,keyasint,omitempty"` // the numbers of those behind a gap
	Ended    bool  `cbor:"5,keyasint,omitempty"` // the sender has said that Total pages have all its rows
	Total    int   `cbor:"6,keyasint,omitempty"`
	Whole    bool  `cbor:"7,keyasint,omitempty"` // the sender had the whole books
}

// IsComplete tells whether every page of the shipment is here.
func (a Arrival) IsComplete() bool { return a.Ended && a.Pages >= a.Total }

// WholeTopic asks a keeper for [IsWhole]. The question is a [directory.OfficeCode], the answer a bool.
const WholeTopic = "handover/whole"

// IsWhole tells whether all the books of an office are here. Until then a missing row proves nothing.
func IsWhole(here *env.Env, t *store.Tx, office directory.OfficeCode) (bool, error) {
	s := Of(here, office)
	place := slices.Index(s.Offices, here.Code)
	if place <= 0 {
		return place == 0, nil
	}
	c, _, err := Copies.Get(t.Inherited(""), string(office))
	if err != nil {
		return false, err
	}
	whole := false
	for i, sender := range s.Offices[:place] {
		a := c.Books[sender]
		sinceClosing := slices.Compare(a.Term, s.Term[:i+1]) > 0
		switch {
		case sinceClosing && a.IsComplete():
			whole = whole || a.Whole
		case !here.Routes.IsGone(string(sender)):
			return false, nil
		}
	}
	return whole, nil
}
