package countersign

import (
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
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
	At      int64               `cbor:"6,keyasint"` // Unix milliseconds
}

// AskedBy is the Reason of a confirmed [Step].
func AskedBy(officer string) string { return i18n.VI.T("money.step.asked", officer) }

// ReasonIn translates the Reason of a [Step]. One that was typed stays as it is.
func (c Countersignature) ReasonIn(l i18n.Lang) string {
	if officer, isStep := strings.CutPrefix(c.Reason, AskedBy("")); isStep {
		return l.T("money.step.asked", officer)
	}
	return c.Reason
}
