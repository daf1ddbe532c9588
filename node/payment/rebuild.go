package payment

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Release 0.3 destroys dossiers without an [Extract]. This file rebuilds those from the records that name a payment.

// Source reads a batch of records from a name on. It returns the name of the next, "" at the end.
type Source func(t *store.Tx, from string) (next string, _ error)

const (
	rebuiltAtOnce = 100
	rebuiltName   = "rebuilt"
)

// SourceOf is the [Source] that calls read with each record of a book. It passes over damaged ones.
func SourceOf[T any](book store.Book[T], read func(*store.Tx, T) error) Source {
	return func(t *store.Tx, from string) (next string, err error) {
		n := 0
		err = store.BookPlace(string(book)).Each(t, from, func(row store.Stored) (bool, error) {
			if n == rebuiltAtOnce || n > 0 && t.HalfFull() {
				next = row.Name
				return false, nil
			}
			n++
			v, err := store.Decode[T](row)
			if err == nil {
				err = read(t, v)
			}
			return true, ledger.UnlessDamaged(err)
		})
		return next, err
	}
}

// RebuildTakings makes the missing extracts, once. The most exact source comes first. After a crash it begins again,
// and adds nothing twice.
func (tl *Service) RebuildTakings(ctx context.Context, transfers Source) error {
	if _, err := read(tl.Store, progress, rebuiltName); !isLost(err) {
		return err
	}
	sources := []Source{tl.fromGraves, SourceOf(receipts, tl.fromReceipt), SourceOf(closings, tl.fromClosing), transfers}
	for next := ""; len(sources) > 0; {
		from := next
		err := tl.Store.Update(ctx, func(t *store.Tx) error {
			deletions, err := t.Deletions()
			if deletions > 0 {
				next, err = sources[0](t, from)
			}
			return err
		})
		if err != nil {
			return err
		}
		if next == "" {
			sources = sources[1:]
		}
	}
	return lifecycle.Put(ctx, tl.Store, progress, rebuiltName, tl.Today())
}

// fromGraves marks the periods of the dossiers without an extract. No record proves that all their payments are found.
func (tl *Service) fromGraves(t *store.Tx, from string) (next string, _ error) {
	var chains []digest.Digest
	err := t.Rows().Figures(nil, []byte(from), func(figure []byte, chain digest.Digest) bool {
		if len(chains) == rebuiltAtOnce {
			next = string(figure) + string(chain[:])
			return false
		}
		chains = append(chains, chain)
		return true
	})
	for _, chain := range chains {
		row, _ := t.Rows().Get(chain)
		if row.Grave == nil {
			continue
		}
		if x, _, _ := extracts.Get(t, chain.String()); x.Length == 0 {
			err = errors.Join(err, tl.markIncomplete(t, row))
		}
	}
	return next, err
}

// markIncomplete notes the days on which money may have been taken for a dossier that cannot be read.
func (tl *Service) markIncomplete(t *store.Tx, r store.Row) error {
	p, known := tl.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	if r.Kind != store.RowRoot || r.Copy || r.Accepted == 0 || known && p.Free() {
		return nil
	}
	first := string(directory.DateOf(env.Millis(r.Accepted)))
	last, _, err := incomplete.Get(t, first)
	return errors.Join(err, incomplete.Put(t, first, max(last, directory.DateOf(env.Millis(r.Updated)))))
}

// MayLack tells whether the takings of a period may lack payments of destroyed dossiers.
func (b Books) MayLack(from, to directory.Date) (bool, error) {
	return lifecycle.View(b, func(t *store.Tx) (bool, error) { return mayLack(t, from, to) })
}

func mayLack(t *store.Tx, from, to directory.Date) (may bool, err error) {
	err = incomplete.Each(t, "", "", func(first string, last directory.Date) (bool, error) {
		may = first <= string(to) && from <= last
		return !may, nil
	})
	return may, err
}

// rebuild edits the extract of a destroyed dossier, unless it was made from the dossier itself.
func (tl *Service) rebuild(t *store.Tx, row store.Row, edit func(*Extract)) error {
	if row.Grave == nil {
		return nil
	}
	x, stored, err := extracts.Get(t, row.Chain.String())
	if err != nil || x.Length > 0 {
		return err
	}
	if !stored {
		x = emptyExtract(row)
	}
	edit(&x)
	x.Payments = paymentsIn(x.Bookings, string(tl.Code))
	return errors.Join(x.put(t), tl.markIncomplete(t, row), countExtractChange(t))
}

func paymentsIn(bookings []Booking, office string) (all []dossier.Payment) {
	for _, b := range bookings {
		if b.sum() > 0 {
			all = append(all, dossier.Payment{Paid: b.Paid, ID: b.Event, At: b.At, Office: office})
		} else if i := indexOfPayment(all, b.Payment); i >= 0 {
			all[i].Back = b.At
		}
	}
	return all
}

// unknownRefund stands for the event of a refund until a closing names it.
func unknownRefund(payment digest.Digest) digest.Digest { return FileID(payment, "refund") }

func (tl *Service) fromReceipt(t *store.Tx, r receipt.Receipt) error {
	row, _ := t.Rows().Get(r.Chain)
	return tl.rebuild(t, row, func(x *Extract) {
		if slices.ContainsFunc(x.Bookings, func(b Booking) bool { return b.Event == r.Payment }) {
			return
		}
		paid := dossier.Paid{Amount: r.Amount, Means: r.Means, Series: r.Ref.Series, Number: r.Ref.Digits()}
		x.Applicant = cmp.Or(x.Applicant, r.Payer.Name)
		fees := SplitOf(r.Items)
		x.Bookings = append(x.Bookings, Booking{
			Event: r.Payment, At: r.At, Payment: r.Payment, Paid: paid, By: r.Cashier, Fees: fees,
		})
		if r.CancelledAt > 0 {
			x.Bookings = append(x.Bookings, Booking{
				Event: unknownRefund(r.Payment), At: r.CancelledAt, Payment: r.Payment, Paid: paid, Reason: r.Reason,
				Fees: fees,
			})
		}
	})
}

func (tl *Service) fromClosing(t *store.Tx, signed signed.Record) error {
	var c Closing
	if err := cbor.Unmarshal(signed.Body, &c); err != nil {
		return err
	}
	for _, e := range c.Entries {
		row, _ := t.Rows().ByCode(e.Code)
		if err := tl.rebuild(t, row, func(x *Extract) { x.addEntry(c, e) }); err != nil {
			return err
		}
	}
	return nil
}

// addEntry names the cashier of a booking. If no receipt has told of it, it is added at the start of its day.
func (x *Extract) addEntry(c Closing, e Entry) {
	i := slices.IndexFunc(x.Bookings, func(b Booking) bool { return b.Event == e.Event })
	if i < 0 {
		i = slices.IndexFunc(x.Bookings, func(b Booking) bool {
			return b.Event == unknownRefund(b.Payment) && b.sum() == e.Sum && b.Paid.Means == e.Means && b.day() == c.Day
		})
	}
	if i < 0 {
		b := Booking{At: c.Day.Time().UnixMilli(), Payment: e.Event}
		b.Paid = paidWith(e.Receipt, uint64(max(e.Sum, -e.Sum)), e.Means)
		if e.Sum < 0 {
			b.Payment = x.lastPayment(b.Paid)
		}
		i = len(x.Bookings)
		x.Bookings = append(x.Bookings, b)
	}
	x.Bookings[i].Event = e.Event
	x.Bookings[i].By = c.By
	x.Bookings[i].Cashier = c.Cashier
}

// lastPayment finds a payment by its receipt. It is zero if there is none.
func (x *Extract) lastPayment(p dossier.Paid) digest.Digest {
	for _, b := range slices.Backward(x.Bookings) {
		if b.sum() > 0 && b.Paid.SameReceipt(p) {
			return b.Event
		}
	}
	return digest.Digest{}
}

func paidWith(receipt string, amount uint64, means dossier.Means) dossier.Paid {
	series, number, _ := strings.Cut(receipt, " ")
	return dossier.Paid{Amount: amount, Means: means, Series: series, Number: number}
}

// RebuildTransfer is for a [Source] that knows of a bank transfer. At is when the money came, in Unix milliseconds.
func (tl *Service) RebuildTransfer(t *store.Tx, chain digest.Digest, receipt string, amount uint64, at int64) error {
	row, _ := t.Rows().Get(chain)
	return tl.rebuild(t, row, func(x *Extract) {
		paid := paidWith(receipt, amount, dossier.Transfer)
		if x.lastPayment(paid).IsZero() {
			id := FileID(chain, receipt)
			x.Bookings = append(x.Bookings, Booking{Event: id, At: at, Payment: id, Paid: paid})
		}
	})
}

// identifyCashiers gives rebuilt takings the account that bears their cashier's name, or else that name as an id.
func identifyCashiers(all []Taking, actor directory.Account) {
	known := map[string]directory.AccountID{actor.Name: actor.ID}
	for _, t := range all {
		known[t.By] = cmp.Or(known[t.By], t.Cashier)
	}
	for i, t := range all {
		if t.Cashier == "" && t.By != cashierName(dossier.Actor{}) {
			all[i].Cashier = cmp.Or(known[t.By], directory.AccountID(t.By))
		}
	}
}
