package store

import (
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/node/dossier"
)

// A dossier is destroyed in three steps. [Tx.Bury] makes it unreadable at once, [Store.Erase] deletes its rows, and
// [Store.Rewrite] leaves no file with their bytes.

// ErrDestroyed is returned for a chain that was destroyed. To readers it comes together with ErrNotFound.
var ErrDestroyed = errors.New("destroyed by a recorded decision")

// Grave is the tombstone of a chain. It stands in a row that has kept its codes, its dates and its figure, and that no
// list or search shows.
type Grave struct {
	Code   string `cbor:"1,keyasint,omitempty"` // of the dossier, or of a submission that never became one
	At     int64  `cbor:"2,keyasint"`           // Unix milliseconds
	Number string `cbor:"3,keyasint"`           // of the decision
	Office string `cbor:"4,keyasint"`           // that has decided
	// Below are the chains of a root's children.
	Below []digest.Digest `cbor:"5,keyasint,omitempty"`
}

// Grave returns the grave of a chain, false if it was not destroyed.
func (t *Tx) Grave(chain digest.Digest) (Grave, bool, error) { return graveIn(t.Rows().Get(chain)) }

// GraveOfCode is Grave by a dossier code or a submission code.
func (t *Tx) GraveOfCode(code string) (Grave, bool, error) { return graveIn(t.Rows().ByCode(code)) }

func graveIn(r Row, err error) (Grave, bool, error) {
	switch {
	case errors.Is(err, ErrDestroyed):
		return *r.Grave, true, nil
	case errors.Is(err, ErrNotFound):
		return Grave{}, false, nil
	}
	return Grave{}, false, err
}

// unburied fails the update if a chain was destroyed: nothing brings that back.
func (t *Tx) unburied(chain digest.Digest) error {
	if _, buried, _ := t.Grave(chain); buried { // a damaged row does not bar the repair of its chain
		return t.fail(fmt.Errorf("chain %s: %w", chain.Short(), ErrDestroyed))
	}
	return nil
}

// Bury destroys a dossier by the row of its root chain, with the chains of its children. The row need not be stored.
// A second time it keeps the first grave.
func (t *Tx) Bury(root Row, g Grave) (err error) {
	if root.Grave != nil {
		g = *root.Grave
	} else if root.Status != "" { // it is stored
		_ = t.WantRewrite()
	}
	known := map[digest.Digest]bool{root.Chain: true}
	for _, chain := range g.Below {
		known[chain] = true
	}
	if err := t.children(root.Chain, root.Chain, known, &g.Below); err != nil {
		return t.fail(err)
	}
	for _, chain := range g.Below {
		switch child, err := t.Rows().Get(chain); {
		case err == nil:
			_ = t.buryRow(child, Grave{Code: g.Code, At: g.At, Number: g.Number, Office: g.Office})
		case !errors.Is(err, ErrNotFound):
			return t.fail(err)
		}
		_ = t.set(tHead.of(chain), nil)
	}
	return errors.Join(t.failed, t.Rows().claimFree(root), t.buryRow(root, g),
		t.set(tHead.of(root.Chain), nil), t.set(tSubmission.of(root.Chain), nil))
}

// children adds the chains that a chain has asked for, and theirs. A chain of another dossier is none of them.
func (t *Tx) children(root, chain digest.Digest, known map[digest.Digest]bool, to *[]digest.Digest) error {
	return t.scan(tEvent.of(chain), nil, func(k key) (bool, error) {
		child := dossier.ChildNamed(t.Feed().event(chain, seqOf(k)))
		if child.IsZero() || known[child] || !t.belongsTo(root, child) {
			return true, nil
		}
		known[child], *to = true, append(*to, child)
		return true, t.children(root, child, known, to)
	})
}

// belongsTo tells whether nothing here says that a chain is of another dossier.
func (t *Tx) belongsTo(root, child digest.Digest) bool {
	if r, err := t.Rows().Get(child); err == nil || r.Grave != nil {
		return r.Parent == root
	}
	first := t.Feed().event(child, 0)
	return first.Kind == 0 || t.Feed().RootOf(child) == root
}

func (t *Tx) buryRow(r Row, g Grave) error {
	return t.Rows().enter(Row{
		Chain: r.Chain, Kind: r.Kind, Code: r.Code, Alias: r.Alias, Parent: r.Parent, Root: r.Root, Holder: r.Holder,
		Procedure: r.Procedure, ProcVersion: r.ProcVersion, Status: r.Status, Due: r.Due, Accepted: r.Accepted,
		Updated: r.Updated, Decided: r.Decided, Returned: r.Returned, Figure: r.Figure, Copy: r.Copy, Grave: &g,
	})
}

// claimFree binds those codes of a row to its chain that no chain has.
func (rs Rows) claimFree(r Row) (err error) {
	for _, code := range []string{r.Code, r.Alias} {
		if _, taken, _ := rs.lookup(tRowCode.named(code)); code != "" && !taken {
			err = errors.Join(err, rs.tx.put(tRowCode.named(code), r.Chain))
		}
	}
	return err
}

// HalfFull tells that an update has written half of what one may. Work in many updates begins the next then.
func (t *Tx) HalfFull() bool { return t.own.halfFull() }

// erasures is how far deleted data have left the files.
type erasures struct {
	Wanted   uint64 `cbor:"1,keyasint,omitempty"` // how often a rewrite was asked for
	Covered  uint64 `cbor:"2,keyasint,omitempty"` // how many of those came before the last rewrite
	Rewrites uint64 `cbor:"3,keyasint,omitempty"`
	Repairs  uint64 `cbor:"4,keyasint,omitempty"` // how often rows were lost, or put back from the backup
	Version  uint64 `cbor:"5,keyasint,omitempty"` // of the database at the last rewrite
}

func (t *Tx) erasures() (erasures, error) {
	e, _, err := load[erasures](t, tErasures.key())
	return e, err
}

func (t *Tx) changeErasures(change func(*erasures)) error {
	e, err := t.erasures()
	if err != nil {
		return t.fail(err)
	}
	change(&e)
	return t.put(tErasures.key(), e)
}

// WantRewrite notes that the update deletes personal data, whose bytes stay in the files until [Store.Rewrite]. An
// office then rewrites and backs up its whole database within a day, so this is not for data that expire routinely.
func (t *Tx) WantRewrite() error { return t.changeErasures(func(e *erasures) { e.Wanted++ }) }

// Rewrites tells whether a rewrite is wanted, and how many were done. A dump since a version from before a rewrite
// may lack deletions: see [HasDeletions].
func (t *Tx) Rewrites() (wanted bool, done uint64, err error) {
	e, err := t.erasures()
	return e.Wanted > e.Covered, e.Rewrites, err
}

// Deletions is a number that grows with each [Tx.WantRewrite].
func (t *Tx) Deletions() (uint64, error) {
	e, err := t.erasures()
	return e.Wanted, err
}

// Repairs is a number that grows whenever rows were lost or put back. Rows that were deleted may be among them.
func (t *Tx) Repairs() (uint64, error) {
	e, err := t.erasures()
	return e.Repairs, err
}

func (t *Tx) noteRepair() error { return t.changeErasures(func(e *erasures) { e.Repairs++ }) }
