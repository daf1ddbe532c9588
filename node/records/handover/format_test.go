package handover

import (
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/golden"
	"motcua/node/store/custody"
)

func TestOrderFormat(t *testing.T) {
	for name, v := range map[string]order{
		"order":       {To: "H32.22333", Account: "a1", Name: "Trần Văn Bình", Sent: 3, Taken: 2},
		"order-ended": {To: "H32.22333", Ended: 5, EndedTaken: 4, After: "c", Listed: true},
	} {
		b, err := cbor.Marshal(v)
		if err != nil {
			t.Fatal(err)
		}
		golden.Check(t, name, b)
	}
}

func TestPageFormat(t *testing.T) {
	at := version{custody.Term{0}, 5}
	files := []fileHold{{rowID("file"), "room/9/trial", true}}
	for name, v := range map[string]any{
		"mark": mark{rowID("value"), at, files, 7},
		"page": page{
			Header: header{"H32.22327", true, custody.Term{0, 1}, 7, 2, true, true},
			Rows:   []row{{"trial/entries", rowID("a"), []byte("a"), []byte{1, 2}, at, files}},
			Kind:   "trial",
			Items:  []cbor.Raw{{3}},
		},
	} {
		b, err := cbor.Marshal(v)
		if err != nil {
			t.Fatal(err)
		}
		golden.Check(t, name, b)
	}
}
