package ledger

import (
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/message"
	"motcua/node/store/procedures"
)

// ReadChain reads and folds a chain of the store. It was verified before it was stored.
func ReadChain(t *store.Tx, id digest.Digest) ([]dossier.Signed, dossier.State, error) {
	return store.Replay(t, id)
}

// ChainHere is ReadChain outside a transaction.
func (l *Ledger) ChainHere(id digest.Digest) (chain []dossier.Signed, s dossier.State, err error) {
	err = l.Store.View(func(t *store.Tx) (err error) { chain, s, err = ReadChain(t, id); return err })
	return chain, s, err
}

// HasChain tells whether the store has an event of a chain.
func (l *Ledger) HasChain(id digest.Digest) (has bool, err error) {
	err = l.Store.View(func(t *store.Tx) error { h, err := t.Head(id); has = h.Length > 0; return err })
	return has, err
}

// VerifyChain reads, verifies and folds a chain that came from another office. A signer not known yet means "not now":
// a newer edition may know it. So does a retired version of its procedure that is not here yet.
func (l *Ledger) VerifyChain(rs []signed.Record) ([]dossier.Signed, dossier.State, error) {
	if len(rs) > message.MaxEvents {
		return nil, dossier.State{},
			message.Refuse(fmt.Sprintf("a chain of %d events, at most %d", len(rs), message.MaxEvents), nil)
	}
	chain, err := dossier.ReadChain(rs)
	if err != nil {
		return nil, dossier.State{}, message.UnlessLater("a chain cannot be read", err)
	}
	_, err = dossier.VerifiedAmong(chain, l.KeyOf, l.Directory.Office)
	if errors.Is(err, dossier.ErrKeeper) { // a later edition may know it
		return nil, dossier.State{}, fmt.Errorf("edition %d: %w", l.Directory.Number(), err)
	}
	if err != nil {
		return nil, dossier.State{}, message.UnlessLater("a chain does not verify", err)
	}
	s, err := dossier.Replay(chain)
	if err != nil {
		return nil, dossier.State{}, message.UnlessLater("a chain breaks a rule", err)
	}

	// Also a dossier that has ended is counted by its version.
	if err := l.Routes.AwaitRetired(s.Procedure, s.ProcVersion); err != nil {
		return nil, dossier.State{}, err
	}
	return chain, s, nil
}

// PutCopy brings the copy of another office's chain up to date, or one of this office's own that it has lost a part
// of. A fork is kept as evidence and logged; it is not repaired.
func (l *Ledger) PutCopy(t *store.Tx, chain []dossier.Signed) error {
	if err := shareCode(t, chain, l.Now()); err != nil {
		return err
	}
	put := t.PutCopy
	if chain[len(chain)-1].Event.Office == string(l.Code) {
		put = t.Regain
	}
	done, err := put(chain[0].Event.Chain, chain)
	if done.Forked {
		l.Log.Error("fork: two versions of one chain", "chain", chain[0].Event.Chain.Short(), "office",
			chain[0].Event.Office)
	}
	if err != nil {
		return err
	}
	if err := procedures.KeepOf(t, chain); err != nil {
		return err
	}
	return followMessages(t, chain)
}

// ChildOf finds a request that a chain itself has made, by the id of its child chain.
func ChildOf(root dossier.State, id digest.Digest) (dossier.Child, bool) {
	for _, c := range root.Children {
		if c.ID == id {
			return c, true
		}
	}
	return dossier.Child{}, false
}

// Records are the events of a chain as they were signed.
func Records(chain []dossier.Signed) []signed.Record {
	out := make([]signed.Record, len(chain))
	for i, e := range chain {
		out[i] = e.Record
	}
	return out
}

// PartOf is a chain up to the last event of an office, and the taking that ended its part: what others did with it
// then is theirs.
func PartOf(chain []dossier.Signed, office string) []dossier.Signed {
	for i, e := range slices.Backward(chain) {
		switch {
		case e.Event.Office != office:
		case i+1 < len(chain) && chain[i+1].Event.Kind == action.Taken:
			return chain[:i+2]
		default:
			return chain[:i+1]
		}
	}
	return nil
}

// Wrote tells whether an office has written in a chain.
func Wrote(chain []dossier.Signed, office string) bool {
	return slices.ContainsFunc(chain, func(e dossier.Signed) bool { return e.Event.Office == office })
}

// Attachments are the papers and results in chains, each once.
func Attachments(chains ...[]dossier.Signed) (out []dossier.Attachment) {
	seen := map[digest.Digest]bool{}
	for _, chain := range chains {
		for _, e := range chain {
			for _, a := range dossier.AttachmentsOf(e) {
				if !seen[a.Blob] {
					seen[a.Blob] = true
					out = append(out, a)
				}
			}
		}
	}
	return out
}

// OwnerOf names a chain as the holder of sealed files.
func OwnerOf(chain digest.Digest) string {
	return "chain/" + base64.RawURLEncoding.EncodeToString(chain[:])
}

// ChainOfOwner is the chain in an [OwnerOf], false for another owner.
func ChainOfOwner(owner string) (chain digest.Digest, ok bool) {
	name, ok := strings.CutPrefix(owner, "chain/")
	b, err := base64.RawURLEncoding.DecodeString(name)
	if !ok || err != nil || len(b) != digest.Size {
		return chain, false
	}
	return digest.Digest(b), true
}
