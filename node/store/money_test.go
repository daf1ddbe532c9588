package store

import (
	"bytes"
	"fmt"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/golden"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// TestMoneyIsFoundByDayAndReceipt, and both indexes hold still.
func TestMoneyIsFoundByDayAndReceipt(t *testing.T) {
	s := open(t, t.TempDir())
	one, other := name("one"), name("other")
	took := func(chain digest.Digest, office string, at int64, k action.Kind, body any) dossier.Event {
		b, err := cbor.Marshal(body)
		if err != nil {
			t.Fatal(err)
		}
		return dossier.Event{Chain: chain, Office: office, At: at, Kind: k, Body: b}
	}
	paid := dossier.Paid{Amount: 8000, Means: dossier.Cash, Series: "AA/26P", Number: "0000007"}
	update(t, s, func(tx *Tx) error {
		for _, e := range []dossier.Event{
			took(one, "H32.1", 10, action.Paid, paid),
			took(one, "H32.1", 11, action.Refunded, dossier.Refunded{Payment: one, Reason: "x"}),
			took(other, "H32.1", 20, action.Paid, paid), took(other, "H32.10", 12, action.Paid, paid),
		} {
			if err := tx.Rows().indexMoney(e); err != nil {
				return err
			}
		}
		var dump bytes.Buffer
		for _, k := range tx.pending(nil, nil) {
			fmt.Fprintf(&dump, "%x = %x\n", k, tx.own.writes[k])
		}
		golden.Check(t, "money", dump.Bytes())
		return nil
	})
	view := func(what string, want int, find func(*Tx) ([]digest.Digest, error)) {
		t.Helper()
		var got []digest.Digest
		if err := s.View(func(tx *Tx) (err error) { got, err = find(tx); return err }); err != nil || len(got) != want {
			t.Errorf("%s: %d chains, want %d: %v", what, len(got), want, err)
		}
	}
	view("until the other", 1, func(tx *Tx) ([]digest.Digest, error) { return tx.Rows().MoneyOf("H32.1", 10, 20) })
	view("all", 2, func(tx *Tx) ([]digest.Digest, error) { return tx.Rows().MoneyOf("H32.1", 11, 21) })
	view("by receipt", 2, func(tx *Tx) ([]digest.Digest, error) { return tx.Rows().ByReceipt("7", "H32.1") })
	view("of the other office", 1, func(tx *Tx) ([]digest.Digest, error) { return tx.Rows().ByReceipt("07", "H32.10") })
	view("of all", 2, func(tx *Tx) ([]digest.Digest, error) { return tx.Rows().ByReceipt("7", "") })
	view("another number", 0, func(tx *Tx) ([]digest.Digest, error) { return tx.Rows().ByReceipt("70", "") })
}
