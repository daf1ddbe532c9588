package certification

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Mismatch is a way in which the records of a dossier's money differ.
type Mismatch string

// The mismatches.
const (
	Unsettled    Mismatch = "unsettled"  // [Books.Settle] ends it; without entries, a refund does
	WrongReceipt Mismatch = "receipts"   // the valid receipts are not the payments that stand
	FixedBook    Mismatch = "fixed_book" // the fee has changed, and the book could not follow
	Unreadable   Mismatch = "unreadable" // one of the records is damaged
)

// Account is what each record says of one dossier's money. It names nobody.
type Account struct {
	Balance
	Chain             digest.Digest
	Code              string // "" where no bill is here to compare with
	HasEntries        bool
	Booked, Receipted uint64   // đồng, of the entries that hold and of the valid receipts
	Mismatch          Mismatch // "" where all agree
}

// Words say what its mismatch is.
func (a Account) Words(l i18n.Lang) string {
	charged, paid := l.Money(a.Bill.Total()), l.Money(a.Bill.Received())
	switch {
	case a.Mismatch == Unreadable:
		return l.T("compare.damaged")
	case a.Mismatch == WrongReceipt:
		return l.T("compare.receipts", l.Money(a.Receipted), paid)
	case a.Mismatch == FixedBook:
		return l.T("compare.fixed", l.Money(a.Booked), paid)
	case a.HasEntries:
		return l.T("compare.unsettled", l.Money(a.Booked), charged, paid)
	}
	return l.T("fee.over", l.Money(uint64(-a.Difference())))
}

// Scope is what [Books.Compare] looks at.
type Scope struct {
	directory.Period                  // with both its days
	Books            []certentry.Book // whose entries of the period are compared
	// Takings adds all dossiers with a payment or refund in the period, and those of the last changes of the books.
	Takings bool
}

// Comparison is what does not agree. Each list has at most [MaxListed] lines, and More counts the rest.
type Comparison struct {
	Accounts []Account
	Unsigned []certentry.Ref
	More     int
}

// recentChanges are some days of a busy office. They have the strikes of earlier days' entries.
const recentChanges = 3000

// Compare compares books, bills, payments and receipts, and finds unsigned entries. It changes nothing. It names
// nobody, so it asks for no right.
func (b *Books) Compare(ctx context.Context, scope Scope) (out Comparison, err error) {
	err = b.read(func(t *store.Tx) error {
		chains, err := b.takingsOf(t, scope)
		if err != nil {
			return err
		}
		err = scope.each(t, func(e certentry.Entry) {
			chains = append(chains, e.Chain)
			if Waits(e) {
				out.Unsigned = listOrCount(out.Unsigned, e.Ref, &out.More)
			}
		})
		if err != nil {
			return err
		}
		seen := map[digest.Digest]bool{}
		for _, chain := range chains {
			if seen[chain] || ctx.Err() != nil {
				continue
			}
			seen[chain] = true
			a, err := b.accountOf(t.Inherited(""), chain)
			if err != nil {
				return err
			}
			if a.Mismatch != "" {
				out.Accounts = listOrCount(out.Accounts, a, &out.More)
			}
		}
		return ctx.Err()
	})
	return out, err
}

func listOrCount[T any](list []T, v T, more *int) []T {
	if len(list) < MaxListed {
		return append(list, v)
	}
	*more++
	return list
}

// each visits the entries of the scope, a month at a time.
func (s Scope) each(t *store.Tx, visit func(certentry.Entry)) error {
	for day := s.From; day <= s.To; {
		next := directory.DateOf(day.Time().AddDate(0, 1, 1-day.Time().Day()))
		for _, book := range s.Books {
			if err := eachOf(t, book, directory.Period{From: day, To: min(next.AddDays(-1), s.To)}, visit); err != nil {
				return err
			}
		}
		if next.AddDays(-1) >= s.To { // before the year 10000, which sorts first
			break
		}
		day = next
	}
	return nil
}

func (b *Books) takingsOf(t *store.Tx, s Scope) ([]digest.Digest, error) {
	if !s.Takings {
		return nil, nil
	}
	paid, err := t.Rows().MoneyOf(string(b.writer(t)), s.From.Time().UnixMilli(), s.To.AddDays(1).Time().UnixMilli())
	if err != nil {
		return nil, err
	}
	last, err := LastChange(t)
	if err != nil {
		return nil, err
	}
	changed, _, err := ChangedAfter(t, Position{Number: last.Number - min(last.Number, recentChanges)}, recentChanges)
	return slices.Concat(paid, changed), err
}

// AccountOf compares the records of one dossier.
func (b *Books) AccountOf(chain digest.Digest) (a Account, err error) {
	return lifecycle.View(b.Store, func(t *store.Tx) (Account, error) { return b.accountOf(t, chain) })
}

func (b *Books) accountOf(t *store.Tx, chain digest.Digest) (Account, error) {
	a := Account{Chain: chain}
	err := b.readAccount(t, &a)
	if err != nil {
		a.Mismatch = Unreadable
	}
	return a, ledger.UnlessDamaged(err)
}

func (b *Books) readAccount(t *store.Tx, a *Account) error {
	row, err := t.Rows().Get(a.Chain)
	if err != nil || row.Root != string(b.Code) {
		return ledger.UnlessNotFound(err)
	}
	bill, err := ledger.RowBill(row)
	if err != nil || bill == nil {
		return err
	}
	a.Code = row.Code
	entries, err := EntriesOf(t, a.Chain)
	if err != nil {
		return err
	}
	if a.Receipted, err = payment.Receipted(t, *bill); err != nil {
		return err
	}
	a.Balance = BalanceOf(*bill, entries)
	a.HasEntries = len(entries) > 0
	a.Booked = feesOf(entries)
	switch {
	case a.Receipted != bill.Received():
		a.Mismatch = WrongReceipt
	case a.Difference() < 0:
		a.Mismatch = Unsettled
	case !a.HasEntries:
	case a.Difference() > 0 || bill.Owed() > 0:
		a.Mismatch = Unsettled
	case a.Booked != a.Due:
		a.Mismatch = Unsettled
		if fixed, err := b.isFixed(t, entries[0]); fixed || err != nil {
			a.Mismatch = FixedBook
			return err
		}
	}
	return nil
}
