package server

import (
	"context"

	"motcua/node/store"
	"motcua/node/store/ledger"
)

// guardNumbers tells the series which lost machines may have given their numbers. It runs before the office opens.
func (n *folder) guardNumbers() {
	err := n.store.UpdateEvenIfFull(context.Background(), func(t *store.Tx) error {
		return ledger.SetLostMachines(t, n.replica.Replacements(n.enrolment.Office))
	})
	if err != nil {
		n.log.Error("it is not known whether numbers were given elsewhere: check the last ones", "err", err)
	}
}
