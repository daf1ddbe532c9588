package ledger

import (
	"errors"
	"strconv"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/node/store"
)

// Trouble is a refused parcel as it is kept.
type Trouble struct {
	Parcel  digest.Digest `cbor:"1,keyasint"`
	To      string        `cbor:"2,keyasint"`
	Kind    string        `cbor:"3,keyasint"`
	About   digest.Digest `cbor:"4,keyasint"`
	Refusal string        `cbor:"5,keyasint"`
	Note    string        `cbor:"6,keyasint,omitempty"`
	At      int64         `cbor:"7,keyasint"` // Unix seconds
}

// The newest refused parcels are kept under troublesName. Each troublesPart of them moves to a numbered name.
const (
	troublesName = "troubles"
	troublesPart = 100
)

func olderTroubles(part int) string { return troublesName + "/" + strconv.Itoa(part) }

// PutTrouble keeps a refused parcel for the desk to see.
func PutTrouble(t *store.Tx, n Trouble) error {
	list, err := troublesAt(t, troublesName)
	if err != nil {
		return err
	}
	if len(list) >= troublesPart {
		all, err := Troubles(t)
		if err == nil {
			err = setTroubles(t, olderTroubles(len(all)/troublesPart), list)
		}
		if list = nil; err != nil {
			return err
		}
	}
	return setTroubles(t, troublesName, append([]Trouble{n}, list...))
}

func setTroubles(t *store.Tx, name string, list []Trouble) error {
	b, err := cbor.Marshal(list)
	if err != nil {
		return err
	}
	return t.Set(name, b)
}

func troublesAt(t *store.Tx, name string) (list []Trouble, err error) {
	b, ok, err := t.Get(name)
	if err == nil && ok {
		err = cbor.Unmarshal(b, &list)
	}
	return list, err
}

// Troubles are all refused parcels, newest first.
func Troubles(t *store.Tx) ([]Trouble, error) {
	var older []Trouble
	for part := 1; ; part++ {
		list, err := troublesAt(t, olderTroubles(part))
		if err != nil || len(list) == 0 {
			newest, errNewest := troublesAt(t, troublesName)
			return append(newest, older...), errors.Join(err, errNewest)
		}
		older = append(list, older...)
	}
}
