package payment

import (
	"cmp"
	"context"
	"crypto/rsa"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/xades"
	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/contact"
	"motcua/node/document/layout"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/einvoice"
	"motcua/node/signing"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Receipts signs electronic receipts and gives them out.
type Receipts struct {
	*Service
	Looks *ledger.Looks
	Keys  interface {
		OfficeKey(context.Context, signing.Purpose) (signing.Key, error)
		SetUp() bool
	}
	Portal string // the address that payers open

	wrongKey atomic.Bool // the office's key was not RSA when it was last asked for
	provider atom.Pointer[einvoice.Client]
	trouble  atom.Pointer[einvoice.Refusal] // what has kept all orders waiting at the last attempt
	ordering sync.Mutex                     // held by Order
}

const (
	signTime  = 30 * time.Second // for one signature
	printWait = 2 * time.Second  // how long a person waits for it
)

// withKey calls use with the office's key, one caller at a time, so that nothing is signed twice.
func (rs *Receipts) withKey(ctx context.Context, subject string, use func(xades.Signer) error) error {
	select {
	case rs.signing <- struct{}{}:
		defer func() { <-rs.signing }()
	case <-ctx.Done():
		return ctx.Err()
	}
	ctx, cancel := context.WithTimeout(ctx, signTime)
	defer cancel()
	key, err := rs.Keys.OfficeKey(ctx, signing.Purpose{What: "receipt", Subject: subject})
	if err != nil {
		return err
	}
	_, isRSA := key.Public().(*rsa.PublicKey)
	if rs.wrongKey.Store(!isRSA); !isRSA {
		return label.Refusal(dossier.RuleReceipt, "bl.warn_key")
	}
	return use(xades.Signer{Key: key, Chain: key.Chain, At: rs.Now().In(directory.Zone)})
}

// sign signs a receipt unless it is signed. A crash before the commit leaves it unsigned, and it is signed again.
func (rs *Receipts) sign(ctx context.Context, ref receipt.Ref) error {
	name := ref.String()
	return rs.withKey(ctx, name, func(s xades.Signer) error {
		r, err := read(rs.Store, receipts, name)
		if err != nil || r.SignedAt > 0 {
			return err
		}
		file, err := r.XML(s.Sign)
		if err != nil {
			return err
		}
		return rs.Store.Update(ctx, func(t *store.Tx) error {
			r, _, err := receipts.Get(t, name) // it may have been cancelled meanwhile
			r.SignedAt, r.Signer = s.At.UnixMilli(), s.Chain[0].Subject.CommonName
			return errors.Join(err, receipts.Put(t, name, r), files.Put(t, name, file))
		})
	})
}

// signWaiting signs the receipts that have no signature, in their order. One that the disk has lost holds up no other.
func (rs *Receipts) signWaiting(ctx context.Context) error {
	refs, err := list(rs.Store, unsigned, "")
	for _, ref := range refs {
		if err := rs.sign(ctx, ref); err != nil && !isLost(err) {
			return err
		}
	}
	return err
}

// LookUp finds an electronic receipt for whoever knows its lookup code.
func (rs *Receipts) LookUp(code string) (receipt.Receipt, error) {
	if code = receipt.TypedCode(code); len(code) != receipt.LookupLength {
		return receipt.Receipt{}, errNotKept()
	}
	return findReceipt(rs, byLookup, code)
}

func findReceipt(rs *Receipts, index store.Book[receipt.Ref], name string) (r receipt.Receipt, err error) {
	err = rs.Store.View(func(t *store.Tx) error {
		found, in, err := locate(t, index, name)
		if in == nil {
			return cmp.Or(err, errNotKept())
		}
		r = withRefund(in, found)
		return nil
	})
	return r, err
}

// AtDesk finds the receipt of a payment, by the ID of its event, and records the look.
func (rs *Receipts) AtDesk(ctx context.Context, actor directory.Account, payment string) (receipt.Receipt, error) {
	if err := rs.RequireStaff("receipt", actor); err != nil {
		return receipt.Receipt{}, err
	}
	r, err := findReceipt(rs, byPayment, payment)
	if err != nil {
		return r, err
	}
	books, err := rs.BooksOf(r)
	if err == nil {
		err = books.View(func(t *store.Tx) error {
			row, err := rowOf(t, r.Chain)
			if err != nil {
				return err
			}
			return rs.Rights.RequireSight("receipt", actor, row.Procedure, row.ProcVersion)
		})
	}
	if err != nil {
		return receipt.Receipt{}, err
	}
	return r, rs.Looks.Record(ctx, r.Chain, actor, rs.Looks.AtDesk(ledger.LookFile))
}

// PaymentOf finds a payment by its ID and the number of its receipt, which may have been made elsewhere.
// It returns the dossier and which of its payments that is, from 1.
func (rs *Receipts) PaymentOf(id, number string) (chain digest.Digest, n int, err error) {
	err = rs.Store.View(func(t *store.Tx) error {
		chains, err := t.Rows().ByReceipt(number, "")
		for _, chain = range chains {
			_, s, errChain := ledger.ReadChain(t, chain)
			is := func(p dossier.Payment) bool { return p.ID.String() == id }
			if n = 1 + slices.IndexFunc(s.Bill.Payments, is); n > 0 {
				return nil
			}
			err = cmp.Or(err, errChain)
		}
		return cmp.Or(err, errNotKept())
	})
	return chain, n, err
}

// ofFile finds the receipt that a [FileID] names.
func ofFile(t *store.Tx, chain, id digest.Digest) (receipt.Receipt, error) {
	_, s, err := ledger.ReadChain(t, chain)
	for _, p := range s.Bill.Payments {
		if id == FileID(p.ID, "pdf") || id == FileID(p.ID, "xml") {
			r, in, err := locate(t, byPayment, p.ID.String())
			if in == nil {
				return r, cmp.Or(err, error(NoFile()))
			}
			return withRefund(in, r), nil
		}
	}
	return receipt.Receipt{}, cmp.Or(ledger.UnlessNotFound(err), errNotKept())
}

// OfDay lists the receipts that were made or cancelled on a day, as far as an officer may see their dossiers.
func (rs *Receipts) OfDay(actor directory.Account, day directory.Date) (out []receipt.Receipt, whole bool, _ error) {
	return rs.Books("").ReceiptsOf(actor, day)
}

// ReceiptsOf is [Receipts.OfDay] for these books.
func (b Books) ReceiptsOf(actor directory.Account, day directory.Date) (out []receipt.Receipt, whole bool, _ error) {
	if err := b.till.RequireStaff("receipts", actor); err != nil {
		return nil, false, err
	}
	err := b.View(func(t *store.Tx) error {
		refs, err := byDay.List(t, string(day)+"/", maxListed)
		if err == nil {
			out, err = b.till.visible(t, actor, refs)
		}
		whole = len(out) == len(refs)
		return err
	})
	if slices.ContainsFunc(out, receipt.Receipt.AtProvider) { // collection codes have no order
		sorting.SortStableFunc(out, func(a, b receipt.Receipt) int { return cmp.Compare(a.At, b.At) })
	}
	return out, whole, err
}

// visible reads the receipts whose dossiers an officer may see.
func (tl *Service) visible(t *store.Tx, actor directory.Account, refs []receipt.Ref) ([]receipt.Receipt, error) {
	var out []receipt.Receipt
	for _, ref := range refs {
		r, kept, errReceipt := receipts.Get(t, ref.String())
		row, errRow := rowOf(t, r.Chain)
		if err := cmp.Or(errReceipt, errRow); err == nil && kept && tl.Rights.SeesRow(actor, row) {
			out = append(out, withRefund(t, r))
		} else if err != nil && !isLost(err) {
			return nil, err
		}
	}
	return out, nil
}

// signedNow gives the token a moment to sign a receipt that somebody asks for.
func (rs *Receipts) signedNow(ctx context.Context, r receipt.Receipt) (receipt.Receipt, error) {
	if !awaitsSignature(r) {
		return r, nil
	}
	if books, err := rs.BooksOf(r); err != nil || !books.AreOwn() {
		return r, err
	}
	ctx, cancel := context.WithTimeout(ctx, printWait)
	defer cancel()
	if rs.sign(ctx, r.Ref) != nil {
		return r, nil // it says that it is not signed, and the desk is told: see Standing
	}
	return read(rs.Store, receipts, r.Ref.String())
}

// NoFile is the error for a receipt that is not signed yet, or was made elsewhere.
func NoFile() *dossier.Rule { return label.Refusal(dossier.RuleReceipt, "bl.no_file") }

// XML is the signed file of a receipt, always the same bytes, or the error [NoFile].
func (rs *Receipts) XML(ctx context.Context, r receipt.Receipt) ([]byte, error) {
	switch r, err := rs.signedNow(ctx, r); {
	case err != nil:
		return nil, err
	case r.SignedAt == 0:
		return nil, NoFile()
	}
	books, err := rs.BooksOf(r)
	if err != nil {
		return nil, err
	}
	return read(books, files, r.Ref.String())
}

// PDF shows a receipt as it stands: signed or not yet, cancelled, replaced. Each of these is kept as it was given.
func (rs *Receipts) PDF(ctx context.Context, r receipt.Receipt, paper layout.Paper) ([]byte, error) {
	r, err := rs.signedNow(ctx, r)
	if err != nil {
		return nil, err
	}
	name := fmt.Sprintf("%s/%s/%d/%d/%d", sheetKind, r.Payment, r.SignedAt, r.CancelledAt, r.ReplacedBy.Number)
	if r.AtProvider() {
		name += "/" + digest.Of(fmt.Append(nil, r.Sheet("").Blocks)).String()
	}
	return rs.Press.Keep(ctx, name, paper, func() (layout.Sheet, error) {
		sheet := r.SheetWith(rs.LookupPage())
		if r.CancelledAt > 0 {
			sheet.Title += " – " + strings.ToUpper(i18n.VI.T("bl.void")) // the QR says the title
		}
		return signedqr.Put(rs.Key(), sheet, signedqr.Claim{
			Kind: "money", Number: r.Name(), Code: r.Code, Name: r.Payer.Name, At: time.UnixMilli(r.At),
			Amount: r.Amount, Ref: stampRef(r),
		})
	})
}

// LookupPage is where payers type a lookup code, "" where they cannot do so from home.
func (rs *Receipts) LookupPage() string {
	return contact.PortalOf(rs.Env, rs.Portal).PageAt(rs.Code, "/vi/receipts")
}

// sheetKind begins the names of the sheets of receipts.
const sheetKind = "money"

// stampRef is the name under which a cancelled receipt is recalled, so that a check of its QR says so.
func stampRef(r receipt.Receipt) string { return dossier.RefAfter(FileID(r.Payment, "ref")) }

// FileID names the receipt of a payment among the files of its dossier. Format is "pdf" or "xml".
func FileID(payment digest.Digest, format string) digest.Digest {
	return digest.Of(append(payment[:], format...))
}

// File returns a receipt of a dossier by its [FileID]. The caller checks who may see the dossier.
func (rs *Receipts) File(ctx context.Context, chain, id digest.Digest) (name, mediaType string, b []byte, err error) {
	r, err := lifecycle.View(rs.Store, func(t *store.Tx) (receipt.Receipt, error) {
		return ofFile(t, chain, id)
	})
	if err != nil {
		return "", "", nil, err
	}
	if id == FileID(r.Payment, "xml") {
		b, err = rs.XML(ctx, r)
		return r.FileName() + ".xml", "application/xml", b, err
	}
	b, err = rs.PDF(ctx, r, layout.A4)
	return r.FileName() + ".pdf", "application/pdf", b, err
}
