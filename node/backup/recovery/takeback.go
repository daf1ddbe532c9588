package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/replication"
)

// How a chain, a submission, a parcel or a file that was lost comes back from an office that keeps it: see regain.go.

// inquire asks one question, for longer than a person would wait.
func (rg *Recoverer) inquire(ctx context.Context, from replication.Name, q peer.Question) (peer.Answer, error) {
	ctx, cancel := context.WithTimeout(ctx, regainAskTime)
	defer cancel()
	q.Version = 1
	a, r, err := rg.Peers.Ask(ctx, from, q)
	if r != nil {
		r.Close()
	}
	if err == nil {
		rg.Reach.HeardOffice()
	}
	return a, cmp.Or(err, a.Fault())
}

// regainParcels has sent anew what this office had taken and has lost.
func (rg *Recoverer) regainParcels(ctx context.Context, from replication.Name, lost []digest.Digest) error {
	if len(lost) == 0 {
		return nil
	}
	rg.Log.Warn("parcels were lost that this office had taken; they are sent anew", "peer", from, "count", len(lost))
	since := rg.round.remaining()[from]
	if err := rg.Store.Update(ctx, func(t *store.Tx) error { return rg.noteLoss(t, since) }); err != nil {
		return err
	}
	rg.round.askAll()
	for part := range slices.Chunk(lost, heldRows) { // as many as fit a question
		if _, err := rg.inquire(ctx, from, peer.Question{Kind: peer.AskAnew, Parcels: part}); err != nil {
			return err
		}
	}
	return nil
}

// regainOne takes back a chain or a submission, if this office has lost it or a part of it.
func (rg *Recoverer) regainOne(ctx context.Context, from replication.Name, k peer.Kept) error {
	known, have := false, store.Head{}
	err := rg.Store.View(func(t *store.Tx) (err error) {
		if known, err = knownHere(t, k); err == nil {
			have, err = t.Head(k.Chain)
		}
		return err
	})
	if err == nil && !known {
		err = rg.fetchOne(ctx, from, k, have)
	}
	if u, ok := errors.AsType[*message.Unwelcome](err); ok {
		rg.Log.Error("what another office keeps as this one's is not", "peer", from, "chain", k.Chain.Short(), "err", u)
		err = nil
	}
	if err == nil {
		rg.round.isBack(from, k.Chain)
	}
	return err
}

func (rg *Recoverer) fetchOne(ctx context.Context, from replication.Name, k peer.Kept, have store.Head) error {
	a, err := rg.inquireChain(ctx, from, k)
	if err != nil {
		return err
	}
	var c ledger.Change
	if k.Length == 0 {
		c, err = rg.regainSubmission(a)
	} else {
		c, err = rg.regainChain(a.Chain, false)
	}
	if err != nil {
		return err
	}
	if k.Length > 0 && !rg.wroteAfter(a.Chain, have.Length) {
		_, err = rg.Post.CommitNow(ctx, c) // another went on with it: nothing was lost
		return err
	}
	put, since := c.Extra, rg.round.remaining()[from]
	c.Extra = func(t *store.Tx) error { return errors.Join(put(t), rg.noteLoss(t, since)) }
	if _, err = rg.Post.CommitNow(ctx, c); err != nil {
		return err
	}
	// A crash here leaves the chain without its files, which are missed when the office is asked again.
	rg.Log.Warn("taken back what this office had lost", "peer", from, "chain", k.Chain.Short(), "events", k.Length)
	rg.round.askAll()
	return nil
}

// wroteAfter tells whether this office wrote in a chain from a place on, or another chain up to there.
func (rg *Recoverer) wroteAfter(rs []signed.Record, place uint64) bool {
	if place >= uint64(len(rs)) {
		return true
	}
	chain, err := dossier.ReadChain(rs[place:])
	return err == nil && ledger.Wrote(chain, string(rg.Code))
}

// knownHere tells whether all that another office keeps of a chain is here too, or was destroyed.
func knownHere(t *store.Tx, k peer.Kept) (bool, error) {
	if _, destroyed, _ := t.Grave(k.Chain); destroyed {
		return true, nil
	}
	if k.Length == 0 {
		_, err := t.Rows().Get(k.Chain)
		if errors.Is(err, store.ErrNotFound) {
			return false, nil
		}
		return err == nil, err
	}
	h, err := t.Head(k.Chain)
	if err != nil || h.Length < k.Length {
		return false, err
	}
	forks, err := t.Forks(k.Chain, ledger.MaxLooks)
	if err != nil {
		return false, err
	}
	rs, err := t.ChainFrom(k.Chain, k.Length-1)
	same := func(r signed.Record) bool { return r.ID() == k.Head }
	return err == nil && (same(rs[0]) || len(forks) > 0), err // a fork that is known is not fetched again
}

// inquireChain asks for a chain from its first event on.
func (rg *Recoverer) inquireChain(ctx context.Context, from replication.Name, k peer.Kept) (peer.Answer, error) {
	var whole peer.Answer
	for {
		a, err := rg.inquire(ctx, from, peer.Question{
			Kind: peer.AskChain, Chain: k.Chain, Seq: uint64(len(whole.Chain)),
		})
		if err != nil {
			return whole, err
		}
		whole.Chain, whole.Submission = append(whole.Chain, a.Chain...), a.Submission
		if n := uint64(len(whole.Chain)); n >= k.Length || len(a.Chain) == 0 || n > message.MaxEvents {
			return whole, nil
		}
	}
}

// regainSubmission is what was handed in here, for this office or another.
func (rg *Recoverer) regainSubmission(a peer.Answer) (ledger.Change, error) {
	if a.Submission == nil {
		return ledger.Change{}, message.Refuse("the submission is not there", nil)
	}
	s, err := dossier.VerifySubmission(*a.Submission, rg.KeyOf)
	if err != nil {
		return ledger.Change{}, message.UnlessLater("the submission does not verify", err)
	}
	if s.Portal != string(rg.Code) {
		return ledger.Change{}, message.Refuse("the submission is of another portal", nil)
	}
	c, id := rg.Arrivals.Arrive(*a.Submission, s), a.Submission.ID()
	c.Also(func(t *store.Tx) error { return regained.Put(t, id.String(), id) })
	return c, nil
}

// regainChain is a chain that this office wrote, as far as another keeps it. Only the office's own backup may bring
// copies of other chains.
func (rg *Recoverer) regainChain(rs []signed.Record, fromBackup bool) (ledger.Change, error) {
	chain, s, err := rg.Ledger.VerifyChain(rs)
	if err != nil {
		return ledger.Change{}, err
	}
	wrote := ledger.Wrote(chain, string(rg.Code))
	if !wrote && !fromBackup {
		return ledger.Change{}, message.Refuse("the chain is another office's", nil)
	}
	c := ledger.Change{Chain: s.Chain, Files: ledger.Attachments(chain), Reports: true}
	if fromBackup {
		c.Files = nil // its rows say which the office holds
	}
	c.Extra = func(t *store.Tx) error {
		if err := rg.Ledger.PutCopy(t, chain); err != nil || !wrote && !s.IsChild {
			return err
		}
		if !wrote { // its results count for the root
			return rg.Ledger.Relist(t, s.Chain)
		}
		if h, err := t.Head(s.Chain); err != nil || h.ID != s.Head {
			return err // it goes on here, or is forked
		}
		err := rg.Ledger.Relist(t, s.Chain)
		return errors.Join(err, rg.Watches.Mark(t, s), regained.Put(t, s.Chain.String(), s.Chain))
	}
	return c, nil
}

// lacking are the papers and results of a chain or a submission that are not here.
func (rg *Recoverer) lacking(
	ctx context.Context, t *store.Tx, chain digest.Digest,
) (out []dossier.Attachment, err error) {
	rs, err := t.Chain(chain)
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return nil, err
	}
	events, err := dossier.ReadChain(rs)
	if err != nil {
		return nil, err
	}
	all := ledger.Attachments(events)
	if len(events) == 0 {
		s, err := ledger.SubmissionOf(t, chain)
		if ledger.UnlessGone(err) != nil {
			return nil, err
		}
		all = s.Attachments
	}
	for _, f := range all {
		held, err := rg.Blobs.Has(ctx, f.Blob)
		if err != nil {
			return nil, err
		}
		if !held {
			out = append(out, f)
		}
	}
	return out, nil
}

// regainFiles fetches the files of a chain that are not here. One that the other office has not either may come from
// another.
func (rg *Recoverer) regainFiles(ctx context.Context, from replication.Name, chain digest.Digest) error {
	files, err := lifecycle.View(rg.Store, func(t *store.Tx) ([]dossier.Attachment, error) {
		return rg.lacking(ctx, t, chain)
	})
	for _, f := range files {
		err = rg.regainFile(ctx, from, chain, f)
		if directory.CodeOf(err) == directory.NotFound {
			rg.Log.Warn("a file is missing, and the office asked has it not either", "peer", from, "chain",
				chain.Short(), "file", f.Blob.Short())
			err = nil
		}
		if err != nil {
			return err
		}
	}
	return err
}

func (rg *Recoverer) regainFile(
	ctx context.Context, from replication.Name, chain digest.Digest, f dossier.Attachment,
) error {
	if err := rg.fetchSealed(ctx, from, chain, f.Blob, f.Sealed); err != nil {
		return err
	}
	return rg.Store.Update(ctx, func(t *store.Tx) error { return t.HoldBlob(f.Blob, ledger.OwnerOf(chain)) })
}

// fetchSealed fetches a file from another office that keeps the chain.
func (rg *Recoverer) fetchSealed(
	ctx context.Context, from replication.Name, chain, name digest.Digest, size int64,
) error {
	ctx, cancel := context.WithTimeout(ctx, regainFileTime)
	defer cancel()
	a, r, err := rg.Peers.Ask(ctx, from, peer.Question{Version: 1, Kind: peer.AskSealed, Chain: chain, Blob: name})
	if err != nil {
		return err
	}
	if r == nil {
		return fmt.Errorf("fetch file %s: %s has not sent it: %w", name.Short(), from, cmp.Or(a.Fault(), errNoFile))
	}
	defer r.Close()
	return rg.Blobs.PutSealed(ctx, r, name, size)
}

var errNoFile = errors.New("no file came with the answer")
