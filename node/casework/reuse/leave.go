package reuse

import (
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// leaving has the terms of the persons of destroyed dossiers, until the directory is told.
const leaving = store.Book[string]("reuse/leaving")

// maxOfPerson bounds the rows of one person among which a dossier of this office is looked for.
const maxOfPerson = 2000

// Leave notes that the dossier of a row is about to be destroyed. If it is its person's last here, their pointer goes
// too, unless it leads to a certified copy.
func (p *Pointers) Leave(t *store.Tx, r store.Row) error {
	if r.Code == "" {
		return nil
	}
	who, err := ledger.ApplicantOf(t, r.Chain)
	if kept, ok := p.Copies.(books); ok && err == nil {
		err = kept.Detach(t, r.Chain, who)
	}
	if err != nil || r.Copy {
		return ledger.UnlessDamaged(err)
	}
	return p.release(t, ledger.SubjectOf(r), who.Identity)
}

// Release notes that a person's certified copy is destroyed. Their pointer goes if nothing else of theirs is here.
func (p *Pointers) Release(t *store.Tx, identity string) error {
	return p.release(t, ledger.SubjectTerm(identity), identity)
}

func (p *Pointers) release(t *store.Tx, term, identity string) error {
	if term == "" || p.Removals == nil {
		return nil
	}
	if kept, ok := p.Copies.(books); ok {
		if left, err := kept.CopiesOf(t, identity); err != nil || len(left) > 0 {
			return ledger.UnlessDamaged(err)
		}
	}
	return leaving.Put(t, term, term)
}

// unpoint has the directory remove the pointers of some persons of whom no dossier is left.
func (p *Pointers) unpoint(ctx context.Context, secret Secret) error {
	var terms []string
	var tags []directory.Tag
	err := p.Store.View(func(t *store.Tx) (err error) {
		terms, err = leaving.List(t, "", directory.MaxPointerBatch)
		for _, term := range terms {
			rows, errRows := t.Rows().ByTerm(term, maxOfPerson)
			if !slices.ContainsFunc(rows, func(r store.Row) bool { return r.Code != "" && p.Ledger.AnswersFor(r) }) {
				tags = append(tags, secret.Tag(term))
			}
			err = errors.Join(err, errRows)
		}
		return err
	})
	if err != nil || len(terms) == 0 {
		return err
	}
	call, cancel := context.WithTimeout(ctx, env.CallTime)
	defer cancel()
	if err := p.Removals.Unpoint(call, tags); err != nil {
		return err
	}
	return p.Store.Update(ctx, func(t *store.Tx) (err error) {
		for _, term := range terms {
			err = errors.Join(err, leaving.Delete(t, term))
		}
		return errors.Join(err, t.WantRewrite())
	})
}
