package delivery

import (
	"errors"
	"slices"

	"motcua/node/dossier"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/internal/recovery/deposit"
	"motcua/node/ledger"
	"motcua/node/store"
)

// sentTo has the desks that were sent the result of an open dossier, by chain. They are deposited: after a loss of
// data the chain may lack the applicant's choice, and a desk's own word does not prove it.
const sentTo store.Book[[]string] = "delivery/desks"

// depositDesk adds a desk, "" for none. It forgets all once the dossier has ended or left.
func (rs *Returns) depositDesk(t *store.Tx, s dossier.State, desk string) error {
	name := s.Chain.String()
	if s.Ended() || !s.Holds(string(rs.Code)) {
		return errors.Join(sentTo.Delete(t, name), lifecycle.Book(sentTo).Withdraw(t, name))
	}

	desks, _, err := sentTo.Get(t, name)
	if ledger.UnlessDamaged(err) != nil || desk == "" || slices.Contains(desks, desk) {
		return ledger.UnlessDamaged(err)
	}
	desks = append(desks, desk)
	return errors.Join(sentTo.Put(t, name, desks), lifecycle.Book(sentTo).Deposit(t, name, rs.Now().UnixMilli(), desks))
}

// wasSentTo tells whether a desk was sent a dossier's result. It fails while the deposits are still to come back.
func (rs *Returns) wasSentTo(tree ledger.Tree, desk string) (sent bool, err error) {
	err = rs.Store.View(func(t *store.Tx) error {
		desks, _, err := sentTo.Get(t, tree.Root.Chain.String())
		if sent = slices.Contains(desks, desk); sent || err != nil {
			return err
		}

		status, err := deposit.StatusIn(t)
		if err == nil && status == deposit.Waiting {
			return errors.New("this office has lost data, and waits for the directory to tell which desk was chosen")
		}
		return err
	})
	return sent, err
}
