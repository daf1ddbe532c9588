package certify

import (
	"cmp"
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
	var handed handedCase
	err := b.Store.View(func(t *store.Tx) (err error) {
		entries, err = EntriesOf(t, chain)
		if err == nil && len(entries) == 0 {
			handed, _, err = handedCases.Get(t, chain.String())
		}
		return err
	})
	if err != nil {
		b.Log.Error("entries of a dossier not read", "chain", chain.Short(), "err", err)
		return out
	}
	if len(handed.Numbers) > 0 {
		return certbook.Progress{State: certbook.Unknown}
	}

	for _, e := range entries {
		if e.Void() != nil {
			out.State = cmp.Or(out.State, certbook.Void)
			continue
		}
		if e.Typed {
			return certbook.Progress{}
		}
		out.State = certbook.Certified
		out.At = max(out.At, e.SignedAt)
		out.Lines = append(out.Lines, text.VI.T("certify.entry", b.cite(e).Number)+": "+e.Paper)
		if !slices.Contains(out.Signers, e.Signer.Name) {
			out.Signers = append(out.Signers, e.Signer.Name)
		}
	}
	if slices.ContainsFunc(entries, Waits) {
		out.State = certbook.Unsigned
	}
	return out
}
