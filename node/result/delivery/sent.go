package delivery

import (
	"context"
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/tombstone"
)

// sentTo has the desks that were sent the result of a dossier, by chain. They are deposited: after a loss of data the
// chain may lack the applicant's choice, and a desk's own word does not prove it.
const sentTo store.Book[[]string] = "delivery/desks"

// desksKept is for how long after a dossier has ended or left. The same loss may take its end too.
const desksKept = 30 * 24 * time.Hour

// depositDesk adds a desk, "" for none.
func (rs *Returns) depositDesk(t *store.Tx, name, desk string) error {
	desks, _, err := sentTo.Get(t, name)
	if ledger.UnlessDamaged(err) != nil || desk == "" || slices.Contains(desks, desk) {
		return ledger.UnlessDamaged(err)
	}
	desks = append(desks, desk)
	return errors.Join(sentTo.Put(t, name, desks), lifecycle.Book(sentTo).Deposit(t, name, rs.Now().UnixMilli(), desks))
}

// forgetDesks withdraws the desks of the dossiers that have been over here for [desksKept].
func (rs *Returns) forgetDesks(ctx context.Context) error {
	var over []string
	note := func(t *store.Tx, desks store.Stored) error {
		chain, _ := digest.Parse(desks.Name)
		row, err := t.Rows().Get(chain) // a lost dossier may still come back
		isOver := dossier.Status(row.Status).Ended() || !rs.Ledger.AnswersFor(row)
		if err == nil && isOver && rs.Now().Sub(time.UnixMilli(row.Updated)) > desksKept {
			over = append(over, desks.Name)
		}
		return nil
	}
	forget := func(t *store.Tx) (err error) {
		for _, name := range over {
			err = errors.Join(err, sentTo.Delete(t, name), lifecycle.Book(sentTo).Withdraw(t, name))
		}
		over = nil
		return err
	}

	return lifecycle.InBatches(ctx, rs.Store, lifecycle.Book(sentTo), note, func() error {
		if over == nil || !rs.Clock.MaySweep() {
			return nil
		}
		return rs.Store.Update(ctx, forget)
	})
}

// wasSentTo tells whether a desk was sent a dossier's result. It fails while the deposits are still to come back.
func (rs *Returns) wasSentTo(tree ledger.Tree, desk string) (sent bool, err error) {
	err = rs.Store.View(func(t *store.Tx) error {
		desks, _, err := sentTo.Get(t, tree.Root.Chain.String())
		if sent = slices.Contains(desks, desk); sent || err != nil {
			return err
		}

		status, err := tombstone.StatusIn(t)
		if err == nil && status == tombstone.Waiting {
			return errors.New("this office has lost data, and waits for the directory to tell which desk was chosen")
		}
		return err
	})
	return sent, err
}
