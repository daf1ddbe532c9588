package recovery

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/backup"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/node/store/mention"
	"motcua/node/store/message"
)

// taking is one pass over a later backup. Documents come first, then the tables, then the chains. So a dossier is
// whole when it shows. Each step can be repeated.
type taking struct {
	*Recoverer
	store.Branch

	roots, children []digest.Digest
	destroyed       mention.Set // names of what is buried here
	forked          mention.Set // names of the chains that went on differently
	// mayResurrect tells that a row which only the backup has may be one that was destroyed here.
	mayResurrect bool
	// laterHasDestroyed tells that a row which only this node has may be one that was destroyed on the lost disk.
	laterHasDestroyed bool
	conflicts         int
}

// TakeBackup brings in what a later backup has, beside the work that this node has done meanwhile. Where both have
// changed one record, this node's stays, and a [damage.Conflict] names it. Whole tells that there was none.
func (rg *Recoverer) TakeBackup(ctx context.Context, from backup.Later) (whole bool, err error) {
	defer rg.round.endBackup()
	tk := &taking{Recoverer: rg, Until: from.Until}
	run := func(base *store.Tx) error {
		tk.Base = base
		return tk.run(ctx, from)
	}

	err = from.Store.View(func(later *store.Tx) error {
		tk.Later = later
		if from.Base == nil {
			return run(nil)
		}
		return from.Base.View(run)
	})
	if err != nil {
		return false, fmt.Errorf("take the later work: %w", err)
	}

	rg.Log.Warn("the later work of the backup is back", "conflicts", tk.conflicts)
	return tk.conflicts == 0, nil
}

// BackupWaits tells doctor and status why the later work of the backup is not back.
func (rg *Recoverer) BackupWaits(ctx context.Context, until time.Time, why error) error {
	detail := fmt.Sprintf("the backup's work up to %s is not back: %v",
		until.In(directory.Zone).Format("02/01/2006 15:04"), why)
	return rg.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return explainOldCopy(t, rg.Now(), detail) })
}

func (tk *taking) run(ctx context.Context, from backup.Later) error {
	if err := tk.Store.View(func(t *store.Tx) error { return tk.survey(t, from.Rewritten) }); err != nil {
		return err
	}
	if err := from.Fetch(tk.needs); err != nil {
		return err
	}
	if err := tk.takeTables(ctx); err != nil {
		return err
	}

	// One chain that has to wait, as for an edition, holds up no other.
	var waits error
	for _, id := range append(tk.roots, tk.children...) {
		if err := tk.takeChain(ctx, id); err != nil {
			waits = fmt.Errorf("chain %s: %w", id.Short(), err)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}

	// After a slow download, the first documents may have been swept away before their rows came.
	if err := errors.Join(waits, from.Fetch(tk.needs), tk.Store.Update(ctx, store.NoteMerged)); err != nil {
		return err
	}
	if err := tk.Auditor.strikeOffRegained(ctx); err != nil {
		return err
	}
	return tk.Store.Update(ctx, func(t *store.Tx) error { return explainOldCopy(t, tk.Now(), damage.Replayed) })
}

// survey sorts the backup's chains, and finds how far its rows can be trusted.
func (tk *taking) survey(t *store.Tx, rewritten bool) error {
	descends, errDescends := tk.Descends(t)
	deletions, errDeletions := t.Deletions()
	laterDeletions, errLater := tk.Later.Deletions()
	chains, err := tk.Chains()
	if err = errors.Join(errDescends, errDeletions, errLater, err); err != nil {
		return err
	}
	if !descends {
		tk.Branch = store.Branch{Later: tk.Later}
	}
	tk.mayResurrect = tk.Base == nil && rewritten || !descends && deletions > 0
	tk.laterHasDestroyed = laterDeletions > 0

	for _, id := range chains {
		root := tk.rootOf(id)
		if _, buried, _ := t.Grave(root); buried {
			err = errors.Join(err, tk.addNames(&tk.destroyed, id))
			continue
		}

		if root == id {
			tk.roots = append(tk.roots, id)
		} else {
			tk.children = append(tk.children, id)
		}
		if !includes(t, tk.Later, id) && !includes(tk.Later, t, id) {
			err = errors.Join(err, tk.addNames(&tk.forked, id))
		}
	}
	return err
}

func (tk *taking) rootOf(id digest.Digest) digest.Digest {
	row, _ := tk.Later.Rows().Get(id) // the copy of a child has none
	switch {
	case row.Chain.IsZero():
		return tk.Later.Feed().RootOf(id)
	case row.Kind == store.RowChild:
		return row.Parent
	}
	return id
}

func (tk *taking) addNames(to *mention.Set, id digest.Digest) error {
	row, _ := tk.Later.Rows().Get(id)
	to.AddCode(row.Code)
	to.AddCode(row.Alias)

	events, err := tk.Later.EventIDs(id)
	for _, name := range append(events, id) {
		to.AddID(name)
	}
	return err
}

// includes tells whether a store has all that another has of a chain. What cannot be read counts as missing.
func includes(t, other *store.Tx, id digest.Digest) bool {
	ours, _ := t.Head(id)
	theirs, _ := other.Head(id)
	if ours == theirs || theirs.Length == 0 {
		return true
	}

	rest, _ := t.ChainFrom(id, theirs.Length-1)
	return len(rest) > 0 && rest[0].ID() == theirs.ID
}

// needs tells whether anything in the backup holds a document, other than what was destroyed here.
func (tk *taking) needs(blob digest.Digest) bool {
	owners, err := tk.Later.BlobOwners(blob)
	for _, owner := range owners {
		if !tk.destroyed.In([]byte(owner)) {
			return true
		}
	}
	return err != nil
}

// takeChain brings in a chain or a submission, as one from another office, and then its line in the lists.
func (tk *taking) takeChain(ctx context.Context, id digest.Digest) error {
	var known, listed, buried bool
	err := tk.Store.View(func(t *store.Tx) (err error) {
		known = includes(t, tk.Later, id)
		_, buried, _ = t.Grave(tk.rootOf(id))
		listed = tk.rowsOf(t, id).isSettled()
		return nil
	})
	if err != nil || buried || known && listed {
		return err
	}

	c := ledger.Change{Chain: id}
	if !known {
		c, err = tk.chainChange(id)
	}
	_, refused := errors.AsType[*message.Unwelcome](err)
	if refused || errors.Is(err, store.ErrDamaged) {
		return tk.Store.Update(ctx, func(t *store.Tx) error { return tk.noteChain(t, id) })
	}
	if err != nil {
		return err
	}

	c.Also(func(t *store.Tx) error { return tk.takeRow(t, id, !known) })
	_, err = tk.Post.CommitNow(ctx, c)
	return err
}

func (tk *taking) chainChange(id digest.Digest) (ledger.Change, error) {
	records, err := tk.Later.Chain(id)
	if err != nil {
		return ledger.Change{}, err
	}
	return tk.regainChain(records, true)
}

// noteChain reports a chain whose version in the backup was not taken, and each payment that only that version has.
func (tk *taking) noteChain(t *store.Tx, id digest.Digest) error {
	dossiers, _ := tk.LifeCycles.Find(store.CorePlace("dossiers"))
	code := ledger.CodeOf(tk.Later, tk.rootOf(id))
	err := tk.noteConflict(t, dossiers.Title, "", code)
	if keep := tk.Auditor.KeepMoney; keep != nil {
		err = errors.Join(err, keep(t, tk.Later, id))
	}

	// A version that cannot be read has no payments. The dossier is reported all the same.
	_, ours, _ := ledger.ReadChain(t, id)
	_, theirs, _ := ledger.ReadChain(tk.Later, id)
	for _, p := range theirs.Bill.Payments {
		isOurs := func(own dossier.Payment) bool { return own.SameReceipt(p.Paid) }
		if p.Back == 0 && !slices.ContainsFunc(ours.Bill.Payments, isOurs) {
			err = errors.Join(err, tk.noteConflict(t, leftOutPayment(p), "", code))
		}
	}
	return err
}

func leftOutPayment(p dossier.Payment) directory.Text {
	return directory.Text{
		VI: fmt.Sprintf("Khoản thu %s chỉ có trong bản sao lưu. Không thu lại: nhập số biên lai %s vào hồ sơ",
			i18n.VI.Money(p.Amount), p.Receipt()),
		EN: fmt.Sprintf("Only the backup had a payment of %s. Do not collect it again: enter receipt %s on",
			i18n.EN.Money(p.Amount), p.Receipt()),
	}
}
