package ledger_test

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/golden"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// readExtra puts together what the ledger reads from a row's extra.
func readExtra(r store.Row) (x ledger.Extra, err error) {
	x.Bill, err = ledger.RowBill(r)
	if code := ledger.LineCode(r); strings.Contains(code, "~") {
		x.SharesCode = true
	} else {
		x.Asked = code
	}
	return x, err
}

// TestExtrasSayWhatTheyAre, and those of release 0.1 are read as they lie there.
func TestExtrasSayWhatTheyAre(t *testing.T) {
	bill := &dossier.Bill{Said: true}
	first, err := cbor.Marshal(bill)
	if err != nil {
		t.Fatal(err)
	}
	var all []byte
	for _, c := range []struct {
		kind  store.RowKind
		first string
		want  ledger.Extra
	}{
		{store.RowRoot, string(first), ledger.Extra{Bill: bill}},
		{store.RowChild, "H32.22327-261124-0001", ledger.Extra{Asked: "H32.22327-261124-0001"}},
		{store.RowSubmission, "twin", ledger.Extra{SharesCode: true}}, {store.RowSubmission, "", ledger.Extra{}},
	} {
		for _, b := range [][]byte{[]byte(c.first), c.want.Pack()} {
			if x, err := readExtra(store.Row{Kind: c.kind, Extra: b}); err != nil ||
				!bytes.Equal(x.Pack(), c.want.Pack()) {
				t.Errorf("%x of kind %d: %+v, want %+v: %v", b, c.kind, x, c.want, err)
			}
		}
		all = append(all, c.want.Pack()...)
	}
	golden.Check(t, "extra", all)
	if _, err := readExtra(store.Row{Kind: store.RowRoot, Extra: []byte{2, 0xa0}}); !errors.Is(err, store.ErrNewer) {
		t.Errorf("a later format: %v", err)
	}
}
