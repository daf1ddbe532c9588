package ledger

import (
	"fmt"

	"motcua/crypto/cbor"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/store"
)

// Extra is what the office keeps in a row besides what all rows have.
type Extra struct {
	// Bill is the fee of a root chain as it was last written here, or told by the office that answers for it; nil for
	// none.
	Bill *dossier.Bill `cbor:"1,keyasint,omitempty"`
	// Asked is the code of the dossier that a child chain belongs to.
	Asked string `cbor:"2,keyasint,omitempty"`
	// SharesCode marks a submission whose code another had used before. Its code at the desk is followed by the
	// beginning of its chain's id, so that nobody acts on the one when looking at the other.
	SharesCode bool `cbor:"3,keyasint,omitempty"`
	// Changed and ChangedTo are as in the submission and the state of a root chain.
	Changed   *dossier.Changed `cbor:"360,keyasint,omitempty"`
	ChangedTo string           `cbor:"361,keyasint,omitempty"`
	// GoesOn is [dossier.State.GoesOn] of a root chain.
	GoesOn string `cbor:"605,keyasint,omitempty"`
	// Summary is as the Exact of a [status.Record]. Ask [RowSummary].
	Summary *status.Summary `cbor:"610,keyasint,omitempty"`
}

// extraFormat is the first byte of an extra. Append only; below a space, where nothing of release 0.1 begins.
const extraFormat = 1

// Pack is the stored form; nothing where there is nothing to keep.
func (x Extra) Pack() []byte {
	if x == (Extra{}) {
		return nil
	}
	b, _ := cbor.Append([]byte{extraFormat}, x) // plain values, which fail never
	return b
}

// RowChange tells what a row has replaced by a change of procedure, and the code of what has replaced it.
func RowChange(r store.Row) (from *dossier.Changed, to string) {
	x, _ := extraOf(r) // [RowBill] reports what cannot be read
	return x.Changed, x.ChangedTo
}

// firstTwin is what release 0.1 kept in the row of a submission that shares its code.
const firstTwin = "twin"

// extraOf reads what is kept in a row. Release 0.1 kept one of the three without saying which: the kind of the
// row says it.
func extraOf(r store.Row) (x Extra, err error) {
	b := r.Extra
	switch {
	case len(b) == 0:
	case b[0] == extraFormat:
		err = cbor.UnmarshalKept(b[1:], &x)
	case b[0] < ' ':
		err = fmt.Errorf("extra of a row, format %d: %w: install the version that wrote it or a later one",
			b[0], store.ErrNewer)
	case r.Kind == store.RowRoot:
		x.Bill = new(dossier.Bill)
		err = cbor.Unmarshal(b, x.Bill)
	case r.Kind == store.RowChild:
		x.Asked = string(b)
	default:
		x.SharesCode = string(b) == firstTwin
	}
	return x, err
}
