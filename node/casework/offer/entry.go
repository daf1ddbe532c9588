package offer

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/lifecycle"
)

// entry is an offer or a stop on its way to another office or to the directory. Keys are append only.
type entry struct {
	Name string `cbor:"1,keyasint"` // of its row
	// Offices are those whose fingerprints it may have. One fingerprint cannot be turned into another.
	Offices  []directory.OfficeCode `cbor:"2,keyasint"`
	Stop     *stop                  `cbor:"3,keyasint,omitempty"`
	Offer    *Offer                 `cbor:"4,keyasint,omitempty"`
	Progress Progress               `cbor:"5,keyasint,omitzero"`
}

const (
	// origins are the other offices whose fingerprints are here, by code.
	origins = store.Book[directory.OfficeCode]("offers/origins")
	// arrivals counts the entries that have come, so that the next survey reads them. It has one row.
	arrivals = store.Book[uint64]("offers/arrivals")
	// sinceMerger is written only among a closed office's books. After an undo it returns with them.
	sinceMerger = store.Book[entry]("offers/since-merger")
)

func (e entry) changedAt() int64 {
	switch {
	case e.Stop != nil:
		return e.Stop.At
	case e.Offer != nil:
		return e.Offer.At
	}
	return 0
}

// knownOffices returns this office, and then the origins.
func (s *Service) knownOffices(t *store.Tx) ([]directory.OfficeCode, error) {
	others, err := origins.List(t, "", math.MaxInt)
	return slices.Insert(others, 0, s.Code), err
}

// record stores what somebody has said here, so that it survives a loss of data and the undo of a merger.
func (s *Service) record(t *store.Tx, e entry) (err error) {
	if e.Offices, err = s.knownOffices(t); err != nil {
		return err
	}
	place := lifecycle.Book(stops)
	if e.Offer != nil {
		place = lifecycle.Book(offers)
		e.Offer.From = cmp.Or(e.Offer.From, s.Code)
	}
	if err := errors.Join(e.putIfLater(t), place.Deposit(t, e.Name, e.changedAt(), e)); err != nil {
		return err
	}
	return custody.Copies.Each(t, "", "", func(office string, _ custody.Copy) (bool, error) {
		withdrawn, _, err := store.Withdrawn.Get(t, office)
		keeper := custody.Of(s.Env, directory.OfficeCode(office)).Keeper()
		if err != nil || withdrawn || keeper != s.Code || office == string(s.Code) {
			return true, err
		}
		return true, sinceMerger.Put(t.Inherited(office), e.Name, e)
	})
}

func (e entry) putIfLater(t *store.Tx) error {
	old, known, err := versions.Get(t, e.Name)
	switch {
	case err != nil || known && old.At >= e.changedAt():
		return err
	case e.Stop != nil:
		return e.Stop.put(t, e.Name)
	case e.Offer == nil:
		return nil
	case !known && e.Progress != (Progress{}):
		err = progress.Put(t, e.Name, e.Progress)
	}
	return errors.Join(err, e.Offer.put(t))
}

// receive stores an entry that has come from elsewhere, unless a later one is here.
func (s *Service) receive(t *store.Tx, _ string, e entry) error {
	known, err := s.knownOffices(t)
	for _, office := range e.Offices {
		if !slices.Contains(known, office) {
			err = errors.Join(err, origins.Put(t, string(office), office))
		}
	}
	n, _, errCount := arrivals.Get(t, "")
	return errors.Join(err, errCount, e.putIfLater(t), arrivals.Put(t, "", n+1))
}

// receiveReturned reads a row of sinceMerger that has arrived.
func (s *Service) receiveReturned(t *store.Tx, _ store.Place, name string) error {
	e, known, err := sinceMerger.Get(t, name)
	if !known || t.InheritedFrom() != "" {
		return err
	}
	return s.receive(t, name, e)
}

// joined sends the entries of a table to every successor.
func (s *Service) joined(name string, list func(*store.Tx) ([]entry, error)) lifecycle.Merger {
	pack := func(t *store.Tx, row store.Row) ([]entry, []dossier.Attachment, error) {
		if !row.Chain.IsZero() {
			return nil, nil, nil
		}
		offices, err := s.knownOffices(t)
		if err != nil {
			return nil, nil, err
		}
		all, err := list(t)
		for i := range all {
			all[i].Offices = offices
		}
		return all, nil, err
	}
	take := func(t *store.Tx, _ digest.Digest, e entry) error { return s.receive(t, e.Name, e) }
	return lifecycle.Joined(name, pack, take)
}

func stopEntries(t *store.Tx) (all []entry, err error) {
	byName, err := readStops(t)
	for name, x := range byName {
		all = append(all, entry{Name: name, Stop: &x})
	}
	return all, err
}

func (s *Service) offerEntries(t *store.Tx) (all []entry, err error) {
	byCode, err := readOffers(t)
	for code, o := range byCode {
		p, _, err := progress.Get(t, code)
		if err != nil {
			return nil, err
		}
		o.From = cmp.Or(o.From, s.Code)
		all = append(all, entry{Name: code, Offer: &o, Progress: p})
	}
	return all, err
}
