package recovery

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// takeTables merges all that is not signed, as each table declares it: see [lifecycle.Rejoin].
func (tk *taking) takeTables(ctx context.Context) error {
	undeclared, err := tk.LifeCycles.Undeclared(tk.Later)
	if err != nil {
		return err
	}

	tables := slices.Clone(tk.LifeCycles.All())
	for _, place := range undeclared {
		tables = append(tables, lifecycle.Setting(directory.Text{VI: "Dữ liệu khác", EN: "Other data"}, place))
	}

	// What follows from an inherited row is worked out when it arrives, so its books must be readable by then.
	showsBooks := func(t lifecycle.Table) bool { return slices.Contains(t.Places(), lifecycle.Book(store.Withdrawn)) }
	if i := slices.IndexFunc(tables, showsBooks); i > 0 {
		first := tables[i]
		tables = slices.Insert(slices.Delete(tables, i, i+1), 0, first)
	}

	for _, table := range tables {
		if !table.Rejoins() {
			continue
		}

		join := func(t *store.Tx, v store.Versions) error { return tk.join(t, &table, v) }
		for _, place := range slices.DeleteFunc(table.Places(), table.IsIndex) {
			if err := tk.Merge(ctx, tk.Store, place, join); err != nil {
				return fmt.Errorf("%s: %w", place, err)
			}
		}
	}
	return nil
}

func (tk *taking) join(t *store.Tx, table *lifecycle.Table, v store.Versions) error {
	if tk.staysOut(table, v) {
		return nil
	}
	destructible := table.Kept.Kind == lifecycle.KeptScheduled && table.Owner.Kind == lifecycle.OwnerOffice
	if tk.mayResurrect && destructible && v.Ours == nil {
		return tk.noteConflict(t, table.Title, "", "")
	}

	if table.Rejoin != nil {
		settled, err := table.Rejoin(t, v)
		if name, named := errors.AsType[lifecycle.Conflict](err); named {
			return tk.noteConflict(t, table.Title, string(name), "")
		}
		if settled || err != nil {
			return err
		}
	}

	err := table.Merge(t, lifecycle.Meeting{
		Place: v.Place, Row: v.Row, Ours: v.Ours, Theirs: v.Theirs,
		TheirsWins: !v.Both, MayBeDestroyed: tk.laterHasDestroyed, IsDestroyed: tk.isLeftOut,
	})
	if err != nil || !v.Both {
		return err
	}
	if table.Loss.Kind == lifecycle.LossRebuilt || table.Loss.Kind == lifecycle.LossRegained {
		return nil // its source has the last word
	}
	return tk.noteConflict(t, table.Title, "", tk.codeOfOwner(table, v))
}

// staysOut tells whether a row is of a destroyed dossier, or follows from actions that a fork has left out.
func (tk *taking) staysOut(table *lifecycle.Table, v store.Versions) bool {
	if v.Place.IsCore() {
		return table.Owner.Kind == lifecycle.OwnerDossier && v.Mentions(&tk.destroyed)
	}
	return table.IsOwnedBy(v.Place, v.Later, tk.isLeftOut)
}

func (tk *taking) isLeftOut(owner string) bool {
	return tk.destroyed.In([]byte(owner)) || tk.forked.In([]byte(owner))
}

// codeOfOwner returns the code of the dossier that a row belongs to, "" for none.
func (tk *taking) codeOfOwner(table *lifecycle.Table, v store.Versions) string {
	if table.Owner.Kind != lifecycle.OwnerDossier || v.Place.IsCore() {
		return ""
	}

	for _, name := range table.Owner.Of(v.Later) {
		if id, err := digest.Parse(name); err == nil {
			return ledger.CodeOf(tk.Later, id)
		}
		if row, err := tk.Later.Rows().ByCode(name); err == nil {
			return ledger.LineCode(row)
		}
	}
	return ""
}

// noteConflict names a record by its kind, and by its number or its dossier's code where it has one.
func (tk *taking) noteConflict(t *store.Tx, kind directory.Text, number, code string) error {
	tk.conflicts++
	name := func(kind string) string { return strings.TrimSpace(kind + " " + number + code) }
	d := damage.Damage{Kind: damage.Conflict, Key: name(kind.EN), Detail: name(kind.VI), Code: code, Since: tk.Now()}

	// A note keeps an earlier settlement unless it is mended first.
	return errors.Join(t.MendDamage(d.Kind, d.Key, d.Since), t.NoteDamage(d))
}

// rows are the lines of one chain in the lists of the three stores, zero where there is none.
type rows struct{ base, ours, theirs store.Row }

func (tk *taking) rowsOf(t *store.Tx, id digest.Digest) (r rows) {
	r.ours, _ = t.Rows().Get(id)
	r.theirs, _ = tk.Later.Rows().Get(id)
	if tk.Base != nil {
		r.base, _ = tk.Base.Rows().Get(id)
	}
	return r
}

// isSettled tells that the backup's line has nothing to add.
func (r rows) isSettled() bool {
	none := r.theirs.Chain.IsZero() || r.theirs.Grave != nil
	return none || reflect.DeepEqual(r.theirs, r.ours) || reflect.DeepEqual(r.theirs, r.base)
}

// takeRow follows the taking of a chain. A line also has what no event says, such as who works on the dossier.
func (tk *taking) takeRow(t *store.Tx, id digest.Digest, grown bool) error {
	if !includes(t, tk.Later, id) {
		return tk.noteChain(t, id)
	}
	if submission, err := tk.Later.Submission(id); err == nil {
		if err := t.PutSubmission(submission); err != nil {
			return err
		}
	}

	r := tk.rowsOf(t, id)
	if r.isSettled() {
		return nil
	}
	outdated := grown || r.ours.Updated < r.theirs.Updated || reflect.DeepEqual(r.ours, r.base)
	if outdated && includes(tk.Later, t, id) {
		if err := tk.Ledger.Relist(t, id, func(noted *store.Row) { *noted = r.theirs }); err != nil {
			return err
		}
	}

	return ledger.UnlessNotFound(t.Rows().Handle(id, func(h *store.Handling) {
		if h.Officer == r.base.Handling.Officer {
			h.Officer = r.theirs.Handling.Officer
		}
		if h.Proposed == r.base.Handling.Proposed && h.Back == r.base.Handling.Back {
			h.Proposed = r.theirs.Handling.Proposed
			h.Back = r.theirs.Handling.Back
			h.Reviewed = r.theirs.Handling.Reviewed
		}
		if h.News == r.base.Handling.News {
			h.News = r.theirs.Handling.News
		}
		h.Notes = max(h.Notes, r.theirs.Handling.Notes)
	}))
}
