package certify

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/internal/certification/certbook"
	"motcua/node/store"
	"motcua/node/text"
)

// ProgressOf sums up the entries of a dossier that has ended. It is zero where the books do not know who signs,
// and [certbook.Unknown] at a successor that has the dossier without its entries.
func (b *Books) ProgressOf(chain digest.Digest, procedure string) (out certbook.Progress) {
	if _, certifies := b.Wording(b.Today()).KindOf(procedure); !certifies {
		return out
	}

	var entries []certbook.Entry
	err := b.Store.View(func(t *store.Tx) (err error) {
		out.State, entries, err = StateOf(t, chain)
		return err
	})
	if err != nil {
		b.Log.Error("entries of a dossier not read", "chain", chain.Short(), "err", err)
		return out
	}

	for _, e := range entries {
		out.At = max(out.At, e.SignedAt)
		out.Lines = append(out.Lines, text.VI.T("certify.entry", b.cite(e).Number)+": "+e.Paper)
		if !slices.Contains(out.Signers, e.Signer.Name) {
			out.Signers = append(out.Signers, e.Signer.Name)
		}
	}
	return out
}

// StateOf returns the state of [Books.ProgressOf], and the valid entries on which it rests.
func StateOf(t *store.Tx, chain digest.Digest) (certbook.State, []certbook.Entry, error) {
	entries, err := EntriesOf(t, chain)
	if err != nil {
		return "", nil, err
	}
	if len(entries) == 0 {
		handed, _, err := handedCases.Get(t, chain.String())
		if err != nil || len(handed.Numbers) == 0 {
			return "", nil, err
		}
		return certbook.Unknown, nil, nil
	}

	valid := slices.DeleteFunc(entries, func(e certbook.Entry) bool { return e.Void() != nil })
	switch {
	case len(valid) == 0:
		return certbook.Void, nil, nil
	case slices.ContainsFunc(valid, func(e certbook.Entry) bool { return e.Typed }):
		return "", nil, nil
	case slices.ContainsFunc(valid, Waits):
		return certbook.Unsigned, valid, nil
	}
	return certbook.Certified, valid, nil
}
