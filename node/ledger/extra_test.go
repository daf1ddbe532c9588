package ledger

import (
	"bytes"
	"errors"
	"testing"

	"motcua/crypto/golden"
	"motcua/crypto/wire"
	"motcua/node/dossier"
	"motcua/node/store"
)

// TestExtrasSayWhatTheyAre, and those of release 0.1 are read as they lie there.
func TestExtrasSayWhatTheyAre(t *testing.T) {
	bill := &dossier.Bill{Said: true}
	first, err := wire.Marshal(bill)
	if err != nil {
		t.Fatal(err)
	}
	var all []byte
	for _, c := range []struct {
		kind  store.RowKind
		first string
		want  Extra
	}{
		{store.RowRoot, string(first), Extra{Bill: bill}},
		{store.RowChild, "H32.22327-261124-0001", Extra{Asked: "H32.22327-261124-0001"}},
		{store.RowSubmission, "twin", Extra{SharesCode: true}}, {store.RowSubmission, "", Extra{}},
	} {
		for _, b := range [][]byte{[]byte(c.first), c.want.Pack()} {
			if x, err := extraOf(store.Row{Kind: c.kind, Extra: b}); err != nil ||
				!bytes.Equal(x.Pack(), c.want.Pack()) {
				t.Errorf("%x of kind %d: %+v, want %+v: %v", b, c.kind, x, c.want, err)
			}
		}
		all = append(all, c.want.Pack()...)
	}
	golden.Check(t, "extra", all)
	if _, err := extraOf(store.Row{Kind: store.RowRoot, Extra: []byte{2, 0xa0}}); !errors.Is(err, store.ErrNewer) {
		t.Errorf("a later format: %v", err)
	}
}
