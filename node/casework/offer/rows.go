package offer

import (
	"errors"

	"motcua/directory"
	"motcua/node/store"
)

// version has the fields of an offer or a stop that release 0.3 cannot decode. They are stored apart, so that a node
// can go back to that release. Keys are append only.
type version struct {
	At   int64                `cbor:"1,keyasint,omitempty"`
	By   string               `cbor:"2,keyasint,omitempty"`
	From directory.OfficeCode `cbor:"3,keyasint,omitempty"`
}

const versions = store.Book[version]("offers/versions") // by the name of the offer or stop

func (o Offer) put(t *store.Tx) error {
	v := version{At: o.At, From: o.From}
	o.At = 0
	o.From = ""
	return errors.Join(offers.Put(t, o.Code, o), versions.Put(t, o.Code, v))
}

func (x stop) put(t *store.Tx, name string) error {
	err := versions.Put(t, name, version{At: x.At, By: x.By})
	if x.Lifted {
		return errors.Join(err, lifted.Put(t, name, x), stops.Delete(t, name))
	}
	return errors.Join(err, stops.Put(t, name, stop{Day: x.Day, Dead: x.Dead}), lifted.Delete(t, name))
}

func readOffers(t *store.Tx) (map[string]Offer, error) {
	all, err := readAll(t, offers)
	for code, o := range all {
		v, _, err := versions.Get(t, code)
		if err != nil {
			return nil, err
		}
		o.At = v.At
		o.From = v.From
		all[code] = o
	}
	return all, err
}

// readStops includes those that are lifted.
func readStops(t *store.Tx) (map[string]stop, error) {
	all, errLifted := readAll(t, lifted)
	inForce, err := readAll(t, stops)
	for name, x := range inForce {
		v, _, err := versions.Get(t, name)
		if err != nil {
			return nil, err
		}
		x.At = v.At
		x.By = v.By
		all[name] = x
	}
	return all, errors.Join(errLifted, err)
}
