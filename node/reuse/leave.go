package reuse

import (
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/ledger"
	"motcua/node/premises"
	"motcua/node/store"
)

// leaving has the terms of the persons of destroyed dossiers, until the directory is told.
const leaving = store.Book[string]("reuse/leaving")

// maxOfPerson bounds the rows of one person among which a dossier of this office is looked for.
const maxOfPerson = 2000

// Leave notes that the dossier of a row is destroyed. If it was its person's last here, their pointer goes too.
func (p *Pointers) Leave(t *store.Tx, r store.Row) error {
	if term := ledger.SubjectOf(r); term != "" && r.Code != "" && p.Removals != nil && !r.Copy {
		return leaving.Put(t, term, term)
	}
	return nil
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
	call, cancel := context.WithTimeout(ctx, premises.CallTime)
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
