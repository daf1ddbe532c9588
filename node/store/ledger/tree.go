package ledger

import (
	"cmp"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// Tree is a dossier as far as this node holds it: the root chain, and chains of its children.
type Tree struct {
	Root  dossier.State
	Chain []dossier.Signed
	Kids  map[digest.Digest][]dossier.Signed
	Plan  dossier.Plan
	Looks []overview.Look

	Recalled Recalled

	// These are zero in a tree that no ledger has read.
	blobs *blob.Store
	books certentry.Progress
	here  string // the office that has read it
}

// Results are those of the root chain, of the children that were taken note of, and the partial results of others.
func (d Tree) Results() (out []dossier.Attachment) {
	for _, is := range d.Issues() {
		out = append(out, is.Files...)
	}
	return out
}

// Entries are those in ministries' registers that hold, in all chains of the dossier.
func (d Tree) Entries() (out []dossier.Registered) {
	states := []dossier.State{d.Root}
	for _, kid := range d.Kids {
		if slices.ContainsFunc(kid, func(e dossier.Signed) bool { return e.Event.Kind == action.Registered }) {
			s, _ := dossier.Replay(kid) // it was verified when it was stored
			states = append(states, s)
		}
	}
	for _, s := range states {
		for _, e := range s.Entries {
			if _, holds := dossier.EntryOf(s, e.Step); holds {
				out = append(out, e)
			}
		}
	}
	sorting.SortFunc(out, func(a, b dossier.Registered) int { return cmp.Compare(a.Reference(), b.Reference()) })
	return out
}

// all are the papers, the results, the files that registers have issued, and those of messages.
func (d Tree) all() []dossier.Attachment {
	files := slices.Concat(d.Root.Papers(), d.Enclosures(), d.MemoFiles(), d.Results())
	for _, m := range d.Root.Messages {
		files = append(files, m.Files...)
	}
	for _, e := range d.Entries() {
		if !slices.ContainsFunc(files, func(a dossier.Attachment) bool { return a.Blob == e.File.Blob }) {
			files = append(files, e.File)
		}
	}
	return files
}

// ReadTree reads a dossier by its root chain, as far as this node holds it.
func (l *Ledger) ReadTree(op string, root digest.Digest) (d Tree, err error) {
	d, err = lifecycle.View(l.Store, func(t *store.Tx) (Tree, error) { return l.tree(t, root) })
	return d, env.AsNotFound(op, err)
}

// tree reads a dossier by its root chain as far as this node holds it.
func (l *Ledger) tree(t *store.Tx, root digest.Digest) (d Tree, err error) {
	if d.Chain, d.Root, err = ReadChain(t, root); err != nil {
		return d, err
	}
	if err = l.readBelowRoot(t, &d); err != nil {
		return d, err
	}
	if d.Looks, err = LooksAt(t, root); err != nil {
		return d, err
	}
	d.Plan, err = l.Routes.PlanOf(d.Root)
	if status.Ending(&d.Root) == status.Refused {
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
		s, err := SubmissionOf(t, root)
		files = append(files, s.Attachments...)
		return err
	})
	return files, root, err
}
