package handover

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/correction/replacement"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
)

// The other side of a hand-over: what arrives is taken at once, so that the chain has a writer again, and what goes to
// an office that has handed its chain over finds the way.

// Taker takes over the dossiers of an office that has closed.
type Taker struct {
	*env.Env
	Ledger   *ledger.Ledger
	Looks    *ledger.Looks
	Watches  *ledger.Watches
	Notifier interface {
		Notices(dossier.State, dossier.State, dossier.Plan, dossier.Event) []store.Notice
	}
	Post interface {
		StatusParcel(context.Context, dossier.State, dossier.Plan, []dossier.Signed) ([]ledger.Outgoing, error)
	}
	Belongings map[string]Belonging // beside those that the tables declare
	// AskDirectory fails unless a server of the directory answers.
	AskDirectory func(context.Context) error
}

// handedOver is a chain that came, verified, with the rest of its dossier.
type handedOver struct {
	chain  []dossier.Signed
	state  dossier.State
	root   dossier.State      // state, if it is a root chain
	asked  dossier.Child      // of a child: its request
	copies [][]dossier.Signed // of the other chains, the root's first
}

// Take takes a chain over. Whatever the directory does not say yet is no verdict: refused, the chain would have no
// writer.
func (tk *Taker) Take(ctx context.Context, from string, b message.HandOver) (ledger.Change, error) {
	in, err := tk.readHandOver(b)
	if err != nil {
		return ledger.Change{}, err
	}
	if in.state.Office != from || in.state.Successor != string(tk.Code) {
		return ledger.Change{}, message.Refuse("the chain is another office's, or handed over to another", nil)
	}
	if err := tk.takesOverFrom(from); err != nil {
		return ledger.Change{}, err
	}
	switch done, err := tk.hasTaken(in); {
	case err != nil:
		return ledger.Change{}, err
	case done: // after a loss of data the chain comes back before the rest of its dossier
		return withoutLost(b.Lost, ledger.Change{
			Chain: in.state.Chain, Files: ledger.Attachments(in.copies...), Outcome: replication.TakenOver,
			Extra: func(t *store.Tx) error { return tk.completeRegained(t, in) },
		}), nil
	}
	c, err := tk.takeOver(ctx, from, in, b.Looks)
	return withoutLost(b.Lost, c), err
}

// withoutLost has a change seek no lost file in its parcel. The chain holds it all the same, so that pages call it
// lost and the node looks for it.
func withoutLost(lost []digest.Digest, c ledger.Change) ledger.Change {
	owner := ledger.OwnerOf(c.Chain)
	var brought []dossier.Attachment
	for _, f := range c.Files {
		if slices.Contains(lost, f.Blob) {
			c.Also(func(t *store.Tx) error { return t.HoldBlob(f.Blob, owner) })
		} else {
			brought = append(brought, f)
		}
	}
	c.Files = brought
	return c
}

// takesOverFrom tells why nothing can be taken over from an office, nil if it can.
func (tk *Taker) takesOverFrom(from string) error {
	f, known := tk.Directory.Office(directory.OfficeCode(from))
	closed := f.Valid.To != "" && tk.Today() > f.Valid.To || slices.Contains(f.FormerSuccessors(""), tk.Code)
	if !known || !closed || !tk.Routes.TookOver(f, tk.Code) {
		return fmt.Errorf("edition %d does not say that office %s has closed and this one takes over from it",
			tk.Directory.Number(), from)
	}
	return nil
}

// readHandOver verifies what came and that it is of one dossier.
func (tk *Taker) readHandOver(b message.HandOver) (in handedOver, err error) {
	if in.chain, in.state, err = tk.Ledger.VerifyChain(b.Chain); err != nil {
		return in, err
	}
	in.root = in.state
	if len(b.Chains) > message.MaxChains || in.state.IsChild == (len(b.Root) == 0) {
		return in, message.Refuse("the chain does not come with its dossier", nil)
	}
	chains := b.Chains
	if in.state.IsChild {
		var root []dossier.Signed
		if root, in.root, err = tk.Ledger.VerifyChain(b.Root); err != nil {
			return in, err
		}
		in.copies, chains = append(in.copies, root), append(slices.Clip(chains), b.Chain)
	}
	if in.root.IsChild {
		return in, message.Refuse("the chain belongs to another dossier", nil)
	}
	kids, tree, err := tk.Ledger.VerifyBelow(in.root, chains)
	if err != nil {
		return in, err
	}
	in.copies = append(in.copies, kids[:len(b.Chains)]...)
	in.asked, _ = tree.Request(in.state.Chain)
	return in, nil
}

// hasTaken tells whether this office has taken the chain already. What contradicts the copy here is evidence.
func (tk *Taker) hasTaken(in handedOver) (done bool, err error) {
	have, _, err := tk.Ledger.ChainHere(in.state.Chain)
	if errors.Is(err, store.ErrNotFound) {
		return false, nil
	}
	for i := range min(len(have), len(in.chain)) {
		if err == nil && have[i].ID() != in.chain[i].ID() {
			return false, &message.Unwelcome{
				Why: replication.Unwelcome, Note: "the chain contradicts the copy of it here",
				Evidence: func(t *store.Tx) error { return tk.Ledger.PutCopy(t, in.chain) },
			}
		}
	}
	return len(have) > len(in.chain), err
}

// takeOver goes on with a chain: the copies, the event that takes it, and what follows are one commit.
func (tk *Taker) takeOver(
	ctx context.Context, from string, in handedOver, looks []overview.Look,
) (ledger.Change, error) {
	e, err := dossier.Take(in.state, tk.System())
	if err != nil {
		return ledger.Change{}, message.Refuse("the chain is not for this office", err)
	}
	signed, next, err := tk.Ledger.Sign(in.state, e)
	if err != nil {
		return ledger.Change{}, err
	}
	if !next.IsChild {
		in.root = next
	}
	pl, err := tk.Routes.PlanOf(in.root)
	if err != nil {
		return ledger.Change{}, err // not in our edition yet
	}
	c := ledger.Change{
		Chain: next.Chain, Files: ledger.Attachments(append(in.copies, in.chain)...), Outcome: replication.TakenOver,
	}
	if !next.IsChild {
		c.Reports = true
		c.Notices = tk.Notifier.Notices(in.state, next, pl, e)
		if c.Sends, err = tk.Post.StatusParcel(ctx, next, pl,
			append(in.chain[:len(in.chain):len(in.chain)], signed)); err != nil {
			return ledger.Change{}, err
		}
	}
	c.Extra = func(t *store.Tx) error { return tk.storeTaken(t, in, signed, next, from, looks) }
	c.Also(func(t *store.Tx) error { return tk.Watches.Mark(t, next) })
	c.Also(func(t *store.Tx) error { return replacement.Mark(t, next, in.root) })
	c.Also(func(t *store.Tx) error { return tk.unpackEarly(t, next.Chain) })
	return c, nil
}

func (tk *Taker) storeTaken(
	t *store.Tx, in handedOver, taken dossier.Signed, next dossier.State, from string, looks []overview.Look,
) error {
	done, err := t.PutCopy(next.Chain, in.chain)
	if err == nil && done.Forked {
		err = store.ErrHeadMoved // since it was judged: it is judged again
	}
	if err == nil {
		err = t.Append(next.Chain, in.state.Head, []dossier.Signed{taken})
	}
	if err == nil {
		err = tk.Ledger.PutCopies(t, append(in.copies, in.chain))
	}
	if err == nil {
		err = tk.Ledger.Relist(t, next.Chain)
	}
	if err != nil {
		return err
	}

	if !next.IsChild {
		return tk.Looks.Put(t, next.Chain, looks)
	}
	return tk.Looks.Put(t, next.Root, looks, append(slices.Clip(next.Former), from)...)
}

// completeRegained stores the rest of a dossier whose chain has come back. A child had no row without its root.
func (tk *Taker) completeRegained(t *store.Tx, in handedOver) error {
	if err := tk.Ledger.PutCopies(t, in.copies); err != nil {
		return err
	}
	return ledger.UnlessGone(tk.Ledger.Relist(t, in.state.Chain))
}

// TookOver tells whether this office has taken over from another, or is to.
func (tk *Taker) TookOver() bool {
	f, _ := tk.Directory.Office(tk.Code)
	return slices.ContainsFunc(f.Acts, func(a directory.OfficeAct) bool { return a.Kind == directory.ActAbsorb })
}

// TakeEnded keeps a chain that has ended at an office which this one takes over, or at one which that had taken over.
func (tk *Taker) TakeEnded(from string, b message.HandOver, files []replication.File) (ledger.Change, error) {
	in, err := tk.readHandOver(b)
	if err != nil {
		return ledger.Change{}, err
	}
	if !in.state.Ended() {
		return ledger.Change{}, message.Refuse("the chain has not ended", nil)
	}
	if err := tk.takesOverFrom(from); err != nil {
		return ledger.Change{}, err
	}
	if f, _ := tk.Directory.Office(directory.OfficeCode(in.state.Office)); in.state.Office != from &&
		!tk.Routes.TookOver(f, directory.OfficeCode(from)) {
		return ledger.Change{}, fmt.Errorf("edition %d does not say that office %s took over from %s",
			tk.Directory.Number(), from, in.state.Office)
	}
	if _, err := tk.hasTaken(in); err != nil {
		return ledger.Change{}, err
	}
	c := ledger.Change{Chain: in.state.Chain, Outcome: replication.TakenOver, Reports: true}
	for _, a := range ledger.Attachments(append(in.copies, in.chain)...) {
		if slices.ContainsFunc(files, func(f replication.File) bool { return f.Digest == a.Blob }) {
			c.Files = append(c.Files, a)
		}
	}
	c.Extra = func(t *store.Tx) error { return tk.storeEnded(t, in, b.Looks) }
	c.Also(func(t *store.Tx) error { return tk.unpackEarly(t, in.state.Chain) })
	c.Also(func(t *store.Tx) error { return replacement.Mark(t, in.state, in.root) })
	return c, nil
}

// isOutdated tells whether this office has written in an ended chain since, or has handed it on. A sender that has
// lost data hands such a chain over again.
func (tk *Taker) isOutdated(t *store.Tx, s dossier.State) (bool, error) {
	if _, err := t.Rows().Get(s.Chain); err != nil {
		return false, ledger.UnlessGone(err)
	}
	_, sent, errSent := t.Once(endedToken(tk.Env, s.Chain))
	_, here, errHere := ledger.ReadChain(t, s.Chain)
	written := here.Answers() == string(tk.Code) && here.Length > s.Length
	return written || sent && tk.HasClosed(), errors.Join(ledger.UnlessDamaged(errSent), ledger.UnlessGone(errHere))
}

func (tk *Taker) storeEnded(t *store.Tx, in handedOver, looks []overview.Look) error {
	if err := tk.Ledger.PutCopies(t, append(in.copies, in.chain)); err != nil {
		return err
	}
	outdated, err := tk.isOutdated(t, in.state)
	if err == nil && !outdated {
		err = tk.Ledger.Relist(t, in.state.Chain, func(r *store.Row) { tk.noteKept(r, &in.state) })
	}
	if err != nil {
		return err
	}
	return tk.Looks.Put(t, in.root.Chain, looks)
}

// noteKept notes in the row of an ended chain that this office keeps it.
func (tk *Taker) noteKept(r *store.Row, s *dossier.State) {
	r.Kind = store.RowRoot
	if s.IsChild {
		r.Kind = store.RowChild
		r.Parent = s.Root
	}
	r.Root = string(tk.Code)
	r.Holder = string(tk.Code)
	r.Status = string(s.Status)
	r.Updated = max(r.Updated, s.At)
	r.Terms = []string{ledger.TakenTerm}

	if tk.HasClosed() { // it is handed on
		r.Bucket = string(ledger.BucketEnded)
	}
}
