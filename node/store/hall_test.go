package store

import (
	"fmt"
	"testing"

	"motcua/crypto/golden"
)

// ticket is stored as the queue's is. The queue's own test holds its type to the same bytes.
type ticket struct {
	Line     uint8  `cbor:"1,keyasint"`
	Number   uint16 `cbor:"2,keyasint"`
	Priority bool   `cbor:"3,keyasint,omitempty"`
	Taken    int64  `cbor:"4,keyasint"`
	Called   int64  `cbor:"5,keyasint,omitempty"`
	Counter  uint8  `cbor:"6,keyasint,omitempty"`
	Over     int64  `cbor:"7,keyasint,omitempty"`
	Missed   bool   `cbor:"8,keyasint,omitempty"`
}

// TestTicketsOfADay are those of that day alone, each as it was put last; their keys and values are held still.
func TestTicketsOfADay(t *testing.T) {
	s := open(t, t.TempDir())
	late := ticket{Line: 1, Number: 12, Priority: true, Taken: 1, Called: 2, Counter: 3, Over: 4, Missed: true}
	update(t, s, func(tx *Tx) error {
		for _, err := range []error{
			tx.PutTicket("2026-11-23", "A001", ticket{Number: 1}),
			tx.PutTicket("2026-11-24", "B012", ticket{Line: 1, Number: 12, Taken: 1}),
			tx.PutTicket("2026-11-24", "B012", late),
		} {
			if err != nil {
				return err
			}
		}
		k := tTicket.named("2026-11-24").text("B012")
		golden.Check(t, "ticket", fmt.Appendf(nil, "%x = %x\n", k, tx.own.writes[string(k)]))
		return nil
	})
	view(t, s, func(tx *Tx) error {
		if q, err := Tickets[ticket](tx, "2026-11-24", 10); err != nil || len(q) != 1 || q[0] != late {
			t.Errorf("have %+v, %v", q, err)
		}
		return nil
	})
}
