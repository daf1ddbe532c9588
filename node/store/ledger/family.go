package ledger

import (
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/message"
)

// Children reads the chains below a chain that this node holds, at any depth. Brought are chains that are about to be
// stored: each counts unless the stored one is longer.
func Children(t *store.Tx, s dossier.State, brought ...[]dossier.Signed) (map[digest.Digest][]dossier.Signed, error) {
	out := map[digest.Digest][]dossier.Signed{}
	for todo := slices.Clone(s.Children); len(todo) > 0; todo = todo[1:] {
		chain, kid, err := ReadChain(t, todo[0].ID)
		for _, b := range brought {
			if b[0].Event.Chain == todo[0].ID && len(b) > len(chain) {
				chain = b
				kid, err = dossier.Replay(b)
			}
		}
		if errors.Is(err, store.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		out[kid.Chain], todo = chain, append(todo, kid.Children...)
	}
	return out, nil
}

// Below is [Children] as a list in which each chain stands behind its asker.
func Below(t *store.Tx, s dossier.State, brought ...[]dossier.Signed) (out [][]dossier.Signed, err error) {
	kids, err := Children(t, s, brought...)
	for _, c := range dossier.Requests(s, kids) {
		if kid, ok := kids[c.ID]; ok {
			out = append(out, kid)
		}
	}
	return out, err
}

// Requests are all requests of the dossier that this node knows, each behind its asker.
func (d Tree) Requests() []dossier.Child { return dossier.Requests(d.Root, d.Kids) }

// Request finds a request at any depth, and the chain that has made it. Both are zero where there is none.
func (d Tree) Request(id digest.Digest) (asked dossier.Child, asker dossier.State) {
	if c, ok := ChildOf(d.Root, id); ok {
		return c, d.Root
	}
	for _, c := range d.Requests() {
		if c.ID == id {
			asker, _ = dossier.Replay(d.Kids[c.Asker]) // Requests has replayed it
			return c, asker
		}
	}
	return asked, asker
}

// Branch is the child of the root that a chain is, or lies below.
func (d Tree) Branch(id digest.Digest) digest.Digest {
	if _, asker := d.Request(id); asker.IsChild {
		return d.Branch(asker.Chain)
	}
	return id
}

// RequestOf is [Tree.Request] for a dossier in the store. The error is store.ErrNotFound where there is none.
func RequestOf(t *store.Tx, root dossier.State, id digest.Digest) (c dossier.Child, asker dossier.State, err error) {
	d := Tree{Root: root}
	if _, direct := ChildOf(root, id); !direct {
		d.Kids, err = Children(t, root)
	}
	if c, asker = d.Request(id); err == nil && c.ID != id {
		err = store.ErrNotFound
	}
	return c, asker, err
}

// RequestHere is RequestOf outside a transaction.
func (l *Ledger) RequestHere(root dossier.State, id digest.Digest) (c dossier.Child, asker dossier.State, err error) {
	err = l.Store.View(func(t *store.Tx) error { c, asker, err = RequestOf(t, root, id); return err })
	return c, asker, err
}

// VerifyBelow verifies chains that came from another office, and that each was asked for by top or by another of them.
// It returns them in their order, and as a tree under top.
func (l *Ledger) VerifyBelow(top dossier.State, chains [][]signed.Record) ([][]dossier.Signed, Tree, error) {
	d, states := Tree{Root: top, Kids: map[digest.Digest][]dossier.Signed{}}, map[digest.Digest]dossier.State{}
	if len(chains) > message.MaxChains {
		return nil, d, message.Refuse("the parcel has too many chains", nil)
	}
	var out [][]dossier.Signed
	for _, rs := range chains {
		kid, s, err := l.VerifyChain(rs)
		if err != nil {
			return nil, d, err
		}
		out, d.Kids[s.Chain], states[s.Chain] = append(out, kid), kid, s
	}
	belong := 0
	for _, c := range d.Requests() {
		if s := states[c.ID]; s.Origin == c.To && s.Asker == c.Asker && s.Root == dossier.RootOf(top) {
			belong++
		}
	}
	if belong != len(out) {
		return nil, d, message.Refuse("a chain in the parcel belongs to another dossier", nil)
	}
	return out, d, nil
}

// PutCopies is PutCopy for several chains.
func (l *Ledger) PutCopies(t *store.Tx, chains [][]dossier.Signed) error {
	for _, c := range chains {
		if err := l.PutCopy(t, c); err != nil {
			return err
		}
	}
	return nil
}

// Enclosures are the answers and proofs in all chains of the dossier, and the scans that the root has yet to record.
func (d Tree) Enclosures() []dossier.Attachment {
	out := d.filesBy(dossier.Enclosures)
	for _, c := range d.Root.Children {
		if slices.ContainsFunc(d.Kids[c.ID], func(e dossier.Signed) bool { return e.Event.Kind == action.ScanAdded }) {
			kid, _ := dossier.Replay(d.Kids[c.ID]) // it was verified when it was stored
			out = append(out, dossier.UnrecordedScans(d.Root, kid)...)
		}
	}
	return out
}

// MemoFiles are the memos in all chains of the dossier, with what has gone with them. No applicant gets them.
// A print is left out if its copy, or another memo, has taken its place before it was sent.
func (d Tree) MemoFiles() []dossier.Attachment {
	return d.filesBy(func(e dossier.Signed) []dossier.Attachment {
		if e.Event.Kind != action.MemoIssued {
			return nil
		}

		chain := d.Chain
		if e.Event.Chain != d.Root.Chain {
			chain = d.Kids[e.Event.Chain]
		}
		for _, later := range chain[e.Event.Seq+1:] {
			if k := later.Event.Kind; k == action.MemoIssued {
				return nil
			} else if SendsMemo(k) || k == action.Referred {
				break
			}
		}
		return dossier.AttachmentsOf(e)
	})
}

// SendsMemo tells whether an event takes the last memo of its chain to another node.
func SendsMemo(k action.Kind) bool {
	return k == action.Requested || k == action.Opined || k == action.Reported
}

func (d Tree) filesBy(of func(dossier.Signed) []dossier.Attachment) (out []dossier.Attachment) {
	events := slices.Clone(d.Chain)
	for _, c := range d.Requests() {
		events = append(events, d.Kids[c.ID]...)
	}
	for _, e := range events {
		out = append(out, of(e)...)
	}
	return out
}

// Resume moves the due dates of a procedure's dossiers by the published calendar, to the minute.
func (l *Ledger) Resume(p directory.Procedure) (dossier.Resume, error) {
	days, err := l.Days()
	return status.Deadline{Days: days, Limit: p.Limit}.After, err
}
