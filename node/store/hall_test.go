package store

import (
	"fmt"
	"testing"

	"motcua/crypto/golden"
	"motcua/node/hall"
)

// TestTicketsOfADay are those of that day alone, each as it was put last; their keys and values are held still.
func TestTicketsOfADay(t *testing.T) {
	s := open(t, t.TempDir())
	late := hall.Ticket{Line: 1, Number: 12, Priority: true, Taken: 1, Called: 2, Counter: 3, Over: 4, Missed: true}
	update(t, s, func(tx *Tx) error {
		for _, err := range []error{
			tx.PutTicket("2026-11-23", hall.Ticket{Number: 1}), tx.PutTicket("2026-11-24",
				hall.Ticket{Line: 1, Number: 12, Taken: 1}), tx.PutTicket("2026-11-24", late),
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
		if q, err := tx.Tickets("2026-11-24"); err != nil || len(q) != 1 || q[0] != late {
			t.Errorf("have %+v, %v", q, err)
		}
		return nil
	})
}
