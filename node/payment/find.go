package payment

import (
	"errors"
	"slices"
	"strconv"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// BySeriesAndNumber returns the chains with a receipt, whoever has numbered it.
func BySeriesAndNumber(t *store.Tx, series, number string) ([]digest.Digest, error) {
	numbered, err := t.Rows().ByReceipt(number, "")
	if err != nil {
		return nil, err
	}
	sought := dossier.Paid{Series: series, Number: number}
	chains, err := byProviderReceipt(t, sought)
	for _, chain := range numbered {
		_, s, errChain := ledger.ReadChain(t, chain)
		if slices.ContainsFunc(s.Bill.Payments, func(p dossier.Payment) bool { return p.SameReceipt(sought) }) {
			chains = append(chains, chain)
		}
		err = errors.Join(err, ledger.UnlessDamaged(ledger.UnlessGone(errChain)))
	}
	return chains, err
}

func byProviderReceipt(t *store.Tx, sought dossier.Paid) (chains []digest.Digest, _ error) {
	n, err := strconv.ParseUint(sought.Number, 10, 32)
	if err != nil {
		return nil, nil
	}
	name := providerNumberName(receipt.Ref{Series: sought.Series, Number: uint32(n)})
	books, err := t.WithInherited()
	for _, t := range books {
		ref, _, errRef := byNumber.Get(t, name)
		if r, ok, _ := receipts.Get(t, ref.String()); ok {
			chains = append(chains, chainsOn(t, r, uint32(n))...)
		}
		err = errors.Join(err, errRef)
	}
	return chains, err
}
