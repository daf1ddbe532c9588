package payment

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/terms"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Extract is what one office's accounts need of a dossier. It is stored before the dossier is destroyed, and kept as
// long as receipts are. Of the applicant it has only the name. Keys are append only.
type Extract struct {
	Chain     digest.Digest     `cbor:"1,keyasint"`
	Code      string            `cbor:"2,keyasint"`
	Procedure string            `cbor:"3,keyasint"`
	Version   uint32            `cbor:"4,keyasint"`
	Applicant string            `cbor:"5,keyasint,omitempty"`
	Root      string            `cbor:"6,keyasint"`           // the office that answered for the dossier
	Length    uint64            `cbor:"7,keyasint,omitempty"` // of its chain; 0 if the extract was rebuilt without it
	Payments  []dossier.Payment `cbor:"8,keyasint,omitempty"` // that the office took
	Bookings  []Booking         `cbor:"9,keyasint,omitempty"`
	Forked    []Booking         `cbor:"10,keyasint,omitempty"` // that only a late backup had: see [Service.KeepForked]
}

// Booking is a payment or a refund in an [Extract].
type Booking struct {
	Event   digest.Digest       `cbor:"1,keyasint"`
	At      int64               `cbor:"2,keyasint"` // Unix milliseconds
	Payment digest.Digest       `cbor:"3,keyasint"` // differs from Event for a refund
	Paid    dossier.Paid        `cbor:"4,keyasint"`
	By      string              `cbor:"5,keyasint,omitempty"`
	Cashier directory.AccountID `cbor:"6,keyasint,omitempty"`
	Reason  string              `cbor:"7,keyasint,omitempty"` // for a refund
	Fees    FeeSplit            `cbor:"8,keyasint,omitempty"`
}

func (b Booking) day() directory.Date { return directory.DateOf(env.Millis(b.At)) }

func (b Booking) sum() int64 {
	if b.Event != b.Payment {
		return -int64(b.Paid.Amount)
	}
	return int64(b.Paid.Amount)
}

func emptyExtract(r store.Row) Extract {
	return Extract{
		Chain: r.Chain, Code: r.Code, Procedure: r.Procedure, Version: r.ProcVersion, Applicant: r.Applicant,
		Root: r.Root,
	}
}

// row is enough to tell who may see the extract.
func (x Extract) row() store.Row { return store.Row{Procedure: x.Procedure, ProcVersion: x.Version} }

func (x Extract) put(t *store.Tx) error {
	err := extracts.Put(t, x.Chain.String(), x)
	for _, b := range slices.Concat(x.Bookings, x.Forked) {
		err = errors.Join(err, indexPayer(t, b.Payment))
	}
	return err
}

// extractsFrom reads a dossier, and returns an extract for each office that has taken or refunded money for it.
func (tl *Service) extractsFrom(t *store.Tx, r store.Row) (map[string]Extract, error) {
	chain, s, err := ledger.ReadChain(t, r.Chain)
	if err != nil {
		return nil, err
	}
	fees, err := tl.feesPaid(chain, s)
	if err != nil {
		return nil, err
	}

	all := map[string]Extract{}
	for _, e := range chain {
		v := e.Event
		if v.Kind != action.Paid && v.Kind != action.Refunded {
			continue
		}
		x, begun := all[v.Office]
		if !begun {
			x = emptyExtract(r)
			x.Root = s.Office
			x.Length = s.Length
		}
		b := Booking{Event: e.ID(), At: v.At, Payment: e.ID(), By: cashierName(v.Actor), Cashier: v.Actor.Account}
		if v.Kind == action.Refunded {
			refund, err := dossier.BodyOf[dossier.Refunded](v)
			if err != nil {
				return nil, err
			}
			b.Payment = refund.Payment
			b.Reason = refund.Reason
		}
		i := indexOfPayment(s.Bill.Payments, b.Payment)
		b.Paid = s.Bill.Payments[i].Paid // of a chain that was folded
		b.Fees = fees[b.Payment]
		x.Bookings = append(x.Bookings, b)
		if v.Kind == action.Paid {
			x.Payments = append(x.Payments, s.Bill.Payments[i])
		}
		all[v.Office] = x
	}
	return all, nil
}

// feesPaid splits each payment of a chain over the bill of its moment, as its receipt does.
func (tl *Service) feesPaid(chain []dossier.Signed, s dossier.State) (map[digest.Digest]FeeSplit, error) {
	all := map[digest.Digest]FeeSplit{}
	if len(s.Bill.Payments) == 0 {
		return all, nil
	}

	p, _ := tl.Catalogue.Procedure(s.Procedure, s.ProcVersion)
	plan := dossier.Plan{Procedure: terms.Adjust(p, s.Submission.Filer, s.Case)}
	s.Bill = dossier.Bill{}
	bill := plan.Bill(s) // until a charge is recorded
	amounts, received := map[digest.Digest]uint64{}, uint64(0)
	for _, e := range chain {
		var err error
		switch e.Event.Kind {
		case action.Charged:
			bill.Charged, err = dossier.BodyOf[dossier.Charged](e.Event)
		case action.Paid:
			var paid dossier.Paid
			paid, err = dossier.BodyOf[dossier.Paid](e.Event)
			all[e.ID()] = SplitOf(receipt.ItemsOf(bill.Items, received, paid.Amount))
			amounts[e.ID()] = paid.Amount
			received += paid.Amount
		case action.Refunded:
			var refund dossier.Refunded
			refund, err = dossier.BodyOf[dossier.Refunded](e.Event)
			received -= amounts[refund.Payment]
		}
		if err != nil {
			return nil, fmt.Errorf("split the payments of %s: %w", s.Code, err)
		}
	}
	return all, nil
}

// extractOf reads the dossier if it is here and up to date, and else what is stored.
func (b Books) extractOf(t *store.Tx, chain digest.Digest) (Extract, error) {
	stored, _, errStored := extracts.Get(t, chain.String())
	row, err := t.Rows().Get(chain)
	if err != nil {
		return b.withForked(t, stored), cmp.Or(errStored, ledger.UnlessNotFound(err))
	}

	all, err := b.till.extractsFrom(t, row)
	x, hasMoney := all[string(b.Office())]
	if x.Length < stored.Length || !hasMoney && len(stored.Forked) > 0 {
		return b.withForked(t, stored), nil
	}
	x.Forked = stored.Forked
	return b.withForked(t, x), err
}

// KeepExtracts stores the extracts of a dossier in the books that are here. Call it in the update that destroys the
// dossier, while that can still be read. A damaged dossier marks its period as incomplete.
func (tl *Service) KeepExtracts(t *store.Tx, r store.Row) error {
	all, err := tl.extractsFrom(t, r)
	if errors.Is(err, store.ErrDamaged) {
		return tl.markIncomplete(t, r)
	}
	if err != nil {
		return ledger.UnlessNotFound(err)
	}
	for office, x := range all {
		b := tl.Books(directory.OfficeCode(office))
		if !b.AreHere() {
			continue
		}
		in := t.Inherited(b.former)
		if stored, _, _ := extracts.Get(in, x.Chain.String()); stored.Length < x.Length {
			x.Forked = stored.Forked
			err = errors.Join(err, x.put(in))
		}
	}
	return err
}

// ExtractsOf returns the stored extracts of a dossier, own and inherited. If any has Forked bookings, it returns one
// for all offices. Its Payments are all that count, with those bookings; their Office may be "" for this one.
func ExtractsOf(t *store.Tx, chain digest.Digest) (all []Extract, _ error) {
	var offices []string
	books, err := t.WithInherited()
	for _, t := range books {
		x, stored, err := extracts.Get(t, chain.String())
		if err != nil {
			return nil, err
		}
		if stored {
			all = append(all, x)
			offices = append(offices, t.InheritedFrom())
		}
	}

	if slices.ContainsFunc(all, func(x Extract) bool { return len(x.Forked) > 0 }) {
		return []Extract{joinForked(t, all, offices)}, err
	}
	return all, err
}

// ExtractedAfter returns, of each office's books, the first n dossiers above an id that have an extract.
func ExtractedAfter(t *store.Tx, after digest.Digest, n int) (all []digest.Digest, _ error) {
	books, err := t.WithInherited()
	for _, t := range books {
		end := len(all) + n
		err = errors.Join(err, extracts.Each(t, "", after.String()+"\x00", func(_ string, x Extract) (bool, error) {
			all = append(all, x.Chain)
			return len(all) < end, nil
		}))
	}
	return all, err
}

// ExtractsVersion changes when extracts are rebuilt, inherited or given back, and with their forked payments.
func ExtractsVersion(t *store.Tx) ([2]int, error) {
	n, _, errCount := extractChanges.Get(t, "")
	books, err := t.WithInherited()
	return [2]int{n, len(books)}, errors.Join(errCount, err)
}

func countExtractChange(t *store.Tx) error {
	t = t.Inherited("")
	n, _, err := extractChanges.Get(t, "")
	return errors.Join(err, extractChanges.Put(t, "", n+1))
}

// rowOf tells who may see the receipts of a dossier, which may be destroyed or at another successor.
func rowOf(t *store.Tx, chain digest.Digest) (store.Row, error) {
	row, err := t.Rows().Get(chain)
	if row.Procedure != "" || !errors.Is(err, store.ErrNotFound) {
		return row, ledger.UnlessNotFound(err)
	}
	x, _, err := extracts.Get(t, chain.String())
	return x.row(), err
}

// KeptPayments returns the payments of a dossier as its extracts have them, in own and inherited books.
func (tl *Service) KeptPayments(chain digest.Digest) (all []dossier.Payment, err error) {
	err = tl.Store.View(func(t *store.Tx) error {
		stored, err := ExtractsOf(t, chain)
		for _, x := range stored {
			all = append(all, x.Payments...)
		}
		return err
	})
	return all, err
}

// HasDossier tells whether a link to a dossier leads somewhere.
func (tl *Service) HasDossier(chain digest.Digest) bool {
	err := tl.Store.View(func(t *store.Tx) error {
		_, err := t.Rows().Get(chain)
		return err
	})
	return !errors.Is(err, store.ErrNotFound)
}

// indexOfPayment returns the place of the payment with that ID, or -1.
func indexOfPayment(all []dossier.Payment, id digest.Digest) int {
	return slices.IndexFunc(all, func(p dossier.Payment) bool { return p.ID == id })
}
