package ledger

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/record"
	"motcua/node/dossier"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/store"
)

// Tree is a dossier as far as this node holds it: the root chain, and chains of its children.
type Tree struct {
	Root  dossier.State
	Chain []dossier.Signed
	Kids  map[digest.Digest][]dossier.Signed
	Plan  dossier.Plan
	Looks []sheet.Look
}

// Results are those of the root chain, of the children that were taken note of, and the partial results of others.
func (d Tree) Results() (out []dossier.Attachment) {
	for _, is := range d.Issues() {
		out = append(out, is.Files...)
	}
	return out
}

// all are the papers and results.
func (d Tree) all() []dossier.Attachment {
	return slices.Concat(d.Root.Papers(), d.Enclosures(), d.Results())
}

// ReadTree reads a dossier by its root chain, as far as this node holds it.
func (l *Ledger) ReadTree(op string, root digest.Digest) (d Tree, err error) {
	err = l.Store.View(func(t *store.Tx) error { d, err = l.tree(t, root); return err })
	return d, premises.AsNotFound(op, err)
}

// tree reads a dossier by its root chain as far as this node holds it.
func (l *Ledger) tree(t *store.Tx, root digest.Digest) (d Tree, err error) {
	if d.Chain, d.Root, err = ReadChain(t, root); err != nil {
		return d, err
	}
	if d.Kids, err = Children(t, d.Root); err != nil {
		return d, err
	}
	if d.Looks, err = LooksAt(t, root); err != nil {
		return d, err
	}
	d.Plan, err = l.Routes.PlanOf(d.Root)
	if d.Root.Status == dossier.StatusRefused {
		err = nil // there is nothing to plan, perhaps for want of a plan
	}
	return d, err
}

// FilesOf are the files of a row's chain, and the dossier it belongs to.
func (l *Ledger) FilesOf(chain digest.Digest) (files []dossier.Attachment, root digest.Digest, err error) {
	root = chain
	err = l.Store.View(func(t *store.Tx) error {
		row, err := t.Rows().Get(chain)
		if err != nil {
			return err
		}
		if row.Kind == store.RowChild {
			root = row.Parent
			if kid, _, err := ReadChain(t, chain); err == nil {
				files = Attachments(kid)
			}
		}
		d, err := l.tree(t, root)
		if err == nil {
			files = append(files, d.all()...)
			return nil
		}
		var sub record.Record
		if sub, err = t.Submission(root); err != nil {
			return err
		}
		s, err := dossier.ReadSubmission(sub)
		files = append(files, s.Attachments...)
		return err
	})
	return files, root, err
}
