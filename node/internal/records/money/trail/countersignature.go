package trail

import (
	"motcua/directory"
	"motcua/node/store"
)

// Countersignatures are named by day, event and kind of their matter. They are kept with the cash closings.
const Countersignatures store.Book[Countersignature] = "till/countersigned"

// Countersignature is a second officer's word that a matter of money is in order. Keys are append only.
type Countersignature struct {
	Code    string              `cbor:"1,keyasint"` // of the dossier
	What    directory.Text      `cbor:"2,keyasint"`
	Reason  string              `cbor:"3,keyasint"`
	Account directory.AccountID `cbor:"4,keyasint"`
	By      string              `cbor:"5,keyasint"`
	At      int64               `cbor:"6,keyasint"`           // Unix milliseconds
	AskedBy string              `cbor:"7,keyasint,omitempty"` // the officer of a [Step], which has no Reason
}
