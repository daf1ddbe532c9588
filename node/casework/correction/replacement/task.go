package replacement

import (
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// task is the part of a [Status] that lists need, so that they load no chain. Keys are append only.
type task struct {
	Chain    digest.Digest `cbor:"1,keyasint"`
	Outdated bool          `cbor:"2,keyasint,omitempty"`
	Waits    int64         `cbor:"3,keyasint,omitempty"`
}

// Watch keeps the tasks up to date. A chain stays marked as long as it has one.
func (sv Service) Watch() ledger.Watch {
	return ledger.Watch{
		Marks: marks, After: []action.Kind{action.Rectified, action.Corrected, action.AmendmentNoted}, Needs: isChanged,
		Step: sv.updateTask,
	}
}

// Mark puts a chain under the watch without an event of this office, if it may have a task.
func Mark(t *store.Tx, s, root dossier.State) error {
	if !isChanged(root) || s.IsChild && len(s.Issues) == 0 {
		return nil
	}
	return marks.Put(t, s.Chain.String(), ledger.Mark{Chain: s.Chain, Event: root.Head})
}

// MarkParts marks this office's child chains of a dossier that another chain has corrected. Those in work get news.
func MarkParts(t *store.Tx, root dossier.State) error {
	row, err := t.Rows().Get(root.Chain)
	if err != nil || row.Code == "" {
		return ledger.UnlessNotFound(err)
	}
	parts, err := ledger.RequestsUnder(t, row)
	if err != nil {
		return err
	}
	for _, part := range parts {
		_, s, err := ledger.ReadChain(t, part.Chain)
		if err == nil {
			err = Mark(t, s, root)
		}
		if ledger.UnlessNotFound(err) != nil { // a request that is not received yet has no chain
			return err
		}
		if part.Bucket == "" {
			continue
		}
		if err := ledger.Announce(t, part.Chain, ledger.NewsRectified); err != nil {
			return err
		}
	}
	return nil
}

func (sv Service) updateTask(ctx context.Context, chain digest.Digest) (done bool, _ error) {
	s, err := sv.Status(chain)
	if err != nil && directory.CodeOf(err) != directory.NotFound {
		return false, err
	}
	var stored, next task
	outdated := slices.ContainsFunc(s.Outdated, func(o Outdated) bool { return o.Own || o.Kind == KindOutdated })
	if sv.keeps(s.State) && (outdated || s.Waits > 0) {
		next = task{chain, outdated, s.Waits}
	}
	mayGetResult := !s.State.Ended() && len(dossier.Pending(s.State)) > 0
	done = next == task{} && !(mayGetResult && sv.keeps(s.State))
	stored, err = lifecycle.Get(sv.Store, tasks, chain.String())
	if err != nil || stored == next {
		return done, err
	}
	return done, sv.Store.Update(ctx, func(t *store.Tx) error {
		if next == (task{}) {
			return tasks.Delete(t, chain.String())
		}
		// With the mark, the next sweep repairs a task that two steps have written at once.
		return errors.Join(tasks.Put(t, chain.String(), next), Mark(t, s.State, s.Root))
	})
}

// Line is a dossier with a task.
type Line struct {
	Row   store.Row
	Waits int64 // as in [Status]
}

// ToCompare lists the dossiers with an outdated result, for a signatory.
func (sv Service) ToCompare(actor directory.Account) ([]Line, error) {
	return sv.list(actor, directory.Signatory, func(k task) bool { return k.Outdated })
}

// ToHandOver lists the dossiers whose replacement waits, for a desk officer.
func (sv Service) ToHandOver(actor directory.Account) ([]Line, error) {
	return sv.list(actor, directory.DeskOfficer, func(k task) bool { return k.Waits > 0 })
}

func (sv Service) list(actor directory.Account, role directory.Role, wanted func(task) bool) (out []Line, _ error) {
	err := sv.Store.View(func(t *store.Tx) error {
		return tasks.Each(t, "", "", func(_ string, k task) (bool, error) {
			if !wanted(k) {
				return true, nil
			}
			row, err := t.Rows().Get(k.Chain)
			if err == nil {
				out = append(out, Line{row, k.Waits})
			}
			return true, ledger.UnlessGone(err)
		})
	})
	return slices.DeleteFunc(out, func(l Line) bool {
		p, _ := sv.Catalogue.Procedure(l.Row.Procedure, l.Row.ProcVersion)
		return !sv.Has(actor, role, p)
	}), err
}
