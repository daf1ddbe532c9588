package certification

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
)

// ProgressOf sums up the entries of a dossier that has ended. It is zero where the books do not know who signs,
// and [certentry.Unknown] at a successor that has the dossier without its entries.
func (b *Books) ProgressOf(chain digest.Digest, procedure string) (out certentry.Progress) {
	if _, certifies := b.kindOf(procedure); !certifies {
		return out
	}

	err := b.Store.View(func(t *store.Tx) (err error) {
		out, err = b.ProgressIn(t, chain)
		return err
	})
	if err != nil {
		b.Log.Error("entries of a dossier not read", "chain", chain.Short(), "err", err)
	}
	return out
}

// ProgressIn is [Books.ProgressOf] in a transaction.
func (b *Books) ProgressIn(t *store.Tx, chain digest.Digest) (out certentry.Progress, err error) {
	var entries []certentry.Entry
	out.State, entries, err = StateOf(t, chain)
	for _, e := range entries {
		if void := e.Void(); void != nil { // one that was signed before kept nobody waiting
			out.At = max(out.At, cmp.Or(e.SignedAt, void.At))
			continue
		}

		out.At = max(out.At, e.SignedAt)
		out.Lines = append(out.Lines, i18n.VI.T("certify.entry", b.NumberOf(e))+": "+e.Paper)
		if !slices.Contains(out.Signers, e.Signer.Name) {
			out.Signers = append(out.Signers, e.Signer.Name)
		}
	}
	return out, err
}

// StateOf returns the state of [Books.ProgressOf], and the entries on which it rests: the valid ones, or else all.
func StateOf(t *store.Tx, chain digest.Digest) (certentry.State, []certentry.Entry, error) {
	entries, err := EntriesOf(t, chain)
	if err != nil {
		return "", nil, err
	}
	if len(entries) == 0 {
		handed, _, err := handedCases.Get(t, chain.String())
		if err != nil || len(handed.Numbers) == 0 {
			return "", nil, err
		}
		return certentry.Unknown, nil, nil
	}

	valid := certentry.Holding(entries)
	switch {
	case len(valid) == 0:
		return certentry.Void, entries, nil
	case slices.ContainsFunc(valid, func(e certentry.Entry) bool { return e.Typed }):
		return "", nil, nil
	case slices.ContainsFunc(valid, Waits):
		return certentry.Unsigned, valid, nil
	}
	return certentry.Certified, valid, nil
}

// Unsigned lists the dossier of each entry that waits for a signer of this office.
func (b *Books) Unsigned(t *store.Tx) (chains []digest.Digest, err error) {
	waiting, err := listed(t, piles, "", math.MaxInt)
	for _, e := range waiting {
		chains = append(chains, e.Chain)
	}
	return chains, err
}

// replaceAndCount stores an entry that may have been signed or made void. Its dossier's statistics follow.
func (b *Books) replaceAndCount(t *store.Tx, e certentry.Entry) error {
	return errors.Join(replace(t, e), b.Ledger.Recount(t, e.Chain))
}
