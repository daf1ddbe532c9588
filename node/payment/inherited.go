package payment

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Books reads the takings, receipts and closings of one office: this one, or a closed one that it has taken over.
type Books struct {
	till   *Service
	former string // "" for this office
}

// Books returns those of an office, the own for "".
func (tl *Service) Books(office directory.OfficeCode) Books {
	if office == tl.Code {
		office = ""
	}
	return Books{tl, string(office)}
}

// Office has written the books.
func (b Books) Office() directory.OfficeCode {
	return cmp.Or(directory.OfficeCode(b.former), b.till.Code)
}

// AreOwn tells whether that is this office.
func (b Books) AreOwn() bool { return b.former == "" }

// Keeper keeps them today.
func (b Books) Keeper() directory.OfficeCode { return custody.Of(b.till.Env, b.Office()).Keeper() }

// AreHere tells whether this office has written or inherited them.
func (b Books) AreHere() bool {
	return b.AreOwn() || custody.Of(b.till.Env, b.Office()).Has(b.till.Code)
}

// AreWritable tells whether this office settles what is open in them: they are its own, or it keeps them and no
// earlier keeper has a node.
func (b Books) AreWritable() bool {
	if b.AreOwn() {
		return true
	}
	runs := func(office directory.OfficeCode) bool {
		return office != b.till.Code && !b.till.Routes.IsGone(string(office))
	}
	return b.Keeper() == b.till.Code && !slices.ContainsFunc(custody.Of(b.till.Env, b.Office()).Offices, runs)
}

// update changes them. The error is directory.NotFound unless they are writable.
func (b Books) update(ctx context.Context, fn func(*store.Tx) error) error {
	if !b.AreWritable() {
		return errNotKept()
	}
	return b.till.Store.Update(ctx, func(t *store.Tx) error { return fn(t.Inherited(b.former)) })
}

// AreWhole tells whether all of them have arrived.
func (b Books) AreWhole() (bool, error) {
	return lifecycle.View(b, func(t *store.Tx) (bool, error) {
		return custody.IsWhole(b.till.Env, t, b.Office())
	})
}

// View reads them. The error is directory.NotFound unless they are here.
func (b Books) View(fn func(*store.Tx) error) error {
	if !b.AreHere() {
		return errNotKept()
	}
	return b.till.Store.View(func(t *store.Tx) error { return fn(t.Inherited(b.former)) })
}

// Former lists the books of the closed offices that this one has taken over. Another successor may keep them.
func (tl *Service) Former() (all []Books, err error) {
	var offices []directory.OfficeCode
	here, _ := tl.Directory.Office(tl.Code)
	for _, a := range here.Acts {
		if a.Kind == directory.ActAbsorb {
			offices = append(offices, a.Others...)
		}
	}
	err = tl.Store.View(func(t *store.Tx) error {
		books, err := t.WithInherited()
		for _, t := range books {
			offices = append(offices, directory.OfficeCode(t.InheritedFrom()))
		}
		return err
	})
	sorting.Sort(offices)
	for _, office := range slices.Compact(offices) {
		if office != "" && tl.IsClosed(office) {
			all = append(all, tl.Books(office))
		}
	}
	return all, err
}

// locate finds a receipt by an index in the own or inherited books. The transaction is nil if none has it.
func locate(t *store.Tx, index store.Book[receipt.Ref], name string) (r receipt.Receipt, in *store.Tx, _ error) {
	books, err := t.WithInherited()
	for _, t := range books {
		ref, found, err := index.Get(t, name)
		if found {
			r, found, err = receipts.Get(t, ref.String())
		}
		if err != nil {
			return r, nil, err
		}
		if found {
			return r, t, nil
		}
	}
	return r, nil, err
}

// withRefund shows an inherited receipt as cancelled if its payment was refunded before the books arrived.
func withRefund(t *store.Tx, r receipt.Receipt) receipt.Receipt {
	if t.InheritedFrom() == "" || r.CancelledAt > 0 {
		return r
	}
	x, _, _ := extracts.Get(t, r.Chain.String())
	_, s, _ := ledger.ReadChain(t, r.Chain)
	for _, p := range append(x.Payments, s.Bill.Payments...) {
		if p.ID == r.Payment && p.Back > 0 {
			r.CancelledAt = p.Back
			r.Reason = p.Reason
		}
	}
	return r
}

// BooksOf returns the books that have a receipt.
func (tl *Service) BooksOf(r receipt.Receipt) (Books, error) {
	b := tl.Books("")
	err := tl.Store.View(func(t *store.Tx) error {
		_, in, err := locate(t, byPayment, r.Payment.String())
		if in != nil {
			b.former = in.InheritedFrom()
		}
		return err
	})
	return b, err
}

// BooksOfPayment returns the books of the office that took a payment: see [Receipts.PaymentOf].
func (tl *Service) BooksOfPayment(chain digest.Digest, n int) (Books, error) {
	var s dossier.State
	err := tl.Store.View(func(t *store.Tx) (err error) {
		_, s, err = ledger.ReadChain(t, chain)
		return err
	})
	if err != nil || n < 1 || n > len(s.Bill.Payments) {
		return Books{}, cmp.Or(err, errNotKept())
	}
	return tl.Books(directory.OfficeCode(s.Bill.Payments[n-1].Office)), nil
}

// Gaps lists the numbers that were left out or given twice.
func (b Books) Gaps() ([]Gap, error) { return list(b, gaps, "") }

// isScattered tells whether the office has closed, and the keeper of its books gets only some of its dossiers. The
// others go to a further successor, or have stayed with one whose merger was undone.
func (tl *Service) isScattered() bool {
	here, _ := tl.Directory.Office(tl.Code)
	return tl.HasClosed() && (len(here.Successors) > 1 || len(here.FormerSuccessors("")) > 0)
}

// unextracted lists the dossiers whose extracts must still be stored for that keeper.
func (tl *Service) unextracted(t *store.Tx) (all []digest.Digest, _ error) {
	if !tl.isScattered() {
		return nil, nil
	}
	books, err := t.WithInherited()
	for _, t := range books {
		office := cmp.Or(t.InheritedFrom(), string(tl.Code))
		chains, errIndex := t.Rows().MoneyOf(office, 0, math.MaxInt64)
		err = errors.Join(err, errIndex)
		for _, chain := range chains {
			x, _, _ := extracts.Get(t, chain.String())
			if head, _ := t.Head(chain); x.Length < head.Length {
				all = append(all, chain)
			}
		}
	}
	return all, err
}

// ExtractForSplit stores the extracts of all dossiers, if the office has closed and has or had several successors.
func (tl *Service) ExtractForSplit(ctx context.Context) error {
	chains, err := lifecycle.View(tl.Store, tl.unextracted)
	if err != nil {
		return err
	}
	for batch := range slices.Chunk(chains, 20) {
		err := tl.Store.Update(ctx, func(t *store.Tx) error {
			for _, chain := range batch {
				row, err := t.Rows().Get(chain)
				if err == nil {
					err = tl.KeepExtracts(t, row)
				}
				if ledger.UnlessGone(err) != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
