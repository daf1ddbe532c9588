package results_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/office"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
)

func (w ward) account(chain digest.Digest) certification.Account {
	return officetest.MustOf(w.books().AccountOf(chain))
}

func (w ward) holding(chain digest.Digest) []certentry.Entry {
	all := officetest.MustOf(w.books().CaseOf(chain)).Entries
	return slices.DeleteFunc(all, func(e certentry.Entry) bool { return e.Struck != nil })
}

func (w ward) mismatchesToday() int {
	today := directory.Period{From: w.Today(), To: w.Today()}
	scope := certification.Scope{Period: today, Books: certentry.Books(), Takings: true}
	return len(officetest.MustOf(w.books().Compare(w.t.Context(), scope)).Accounts)
}

func (w ward) refundPart(chain digest.Digest, amount uint64) error {
	all := w.account(chain).Bill.Payments
	first := all[slices.IndexFunc(all, func(p dossier.Payment) bool { return p.Back == 0 })]
	return office.Batches{Acts: &w.Acts}.RefundPart(w.t.Context(), w.clerk, chain,
		dossier.Refunded{Payment: first.ID, Reason: "thu thừa"}, dossier.Paid{Amount: amount}, "")
}

func equal[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Fatalf("%s = %v, want %v", what, got, want)
	}
}

// slips are some days of mistakes, with the money counted as it changes hands.
type slips struct {
	ward
	*rand.Rand
	clerks  []directory.Account
	first   directory.Date
	chains  []digest.Digest
	papers  int
	money   int64
	drawers map[directory.AccountID]int64 // cash since the last closing
}

func (s *slips) paper() certentry.Entry {
	s.papers++
	e := s.copyOf(fmt.Sprint("Giấy ", s.papers))
	e.Pages = 1 + s.Uint32N(4)
	e.Copies = 1 + s.Uint32N(20)
	e.Fee = priceOf(e)
	return e
}

func priceOf(e certentry.Entry) uint64 { return uint64(1000 * (e.Pages + min(e.Pages, 2)) * e.Copies) }

func (s *slips) means() dossier.Means { return dossier.Means(1 + s.IntN(2)) }

func (s *slips) takes(amount int64, by dossier.Means) {
	s.money += amount
	if by == dossier.Cash {
		s.drawers[s.clerk.ID] += amount
	}
}

func (s *slips) serve() {
	papers := []certentry.Entry{s.paper(), s.paper(), s.paper()}[s.IntN(3):]
	v := s.visit(papers...)
	v.Fee = payment.Choice{Amounts: map[int]uint64{}, Reason: "theo từng giấy", Means: s.means()}
	for _, e := range papers {
		v.Fee.Amounts[0] += e.Fee
	}
	s.chains = append(s.chains, officetest.MustOf(s.try(v)).Chain)
	s.takes(int64(v.Fee.Amounts[0]), v.Fee.Means)
}

// handsOver moves the money that a screen names.
func (s *slips) handsOver(b certification.Balance) certification.Settlement {
	in := certification.Settlement{Difference: b.Difference(), Means: s.means()}
	s.takes(max(in.Difference, 0), in.Means)
	for _, r := range b.Refunds() {
		s.takes(-int64(r.Amount), r.Payment.Means)
	}
	return in
}

func (s *slips) settle(chain digest.Digest, want int64) {
	equal(s.t, "a mismatch is listed", s.mismatchesToday() == 1, want != 0)
	in := s.handsOver(s.account(chain).Balance)
	equal(s.t, "difference", in.Difference, want)
	must(s.t, s.books().Settle(s.t.Context(), s.clerk, chain, in, ""))
}

func (s *slips) enterAgain(old certentry.Entry) {
	again := []certentry.Entry{s.paper()}
	again[0].Paper = old.Paper
	exempt := s.IntN(6) == 0
	in := s.handsOver(officetest.MustOf(s.books().Quote(old.Chain, again, exempt)))
	if exempt {
		in.Exemption = "hộ nghèo"
		equal(s.t, "difference", in.Difference, -int64(old.Fee))
	} else if old.Fee == priceOf(old) {
		equal(s.t, "difference", in.Difference, int64(again[0].Fee)-int64(old.Fee))
	}
	for range 2 {
		must(s.t, s.books().EnterAgain(s.t.Context(), s.clerk, old.Chain, again, in, old.Ref.String()))
	}
}

func (s *slips) closeCash() {
	_, open, err := s.Cash.Day(s.clerk, s.Today())
	must(s.t, err)
	for _, c := range open {
		equal(s.t, "cash of "+c.By, c.Sum(dossier.Cash), s.drawers[c.Cashier])
		who := s.clerks[slices.IndexFunc(s.clerks, func(a directory.Account) bool { return a.ID == c.Cashier })]
		in := payment.Handing{Day: c.Day, To: "Thủ quỹ", Count: payment.Count{Amount: uint64(max(s.drawers[who.ID], 0))}}
		officetest.MustOf(s.Cash.Close(s.t.Context(), who, in, fmt.Sprint(s.Uint64())))
	}
	clear(s.drawers)
}

func (s *slips) step() {
	s.clerk = s.clerks[s.IntN(len(s.clerks))]
	chain := s.chains[s.IntN(len(s.chains))]
	entries, bill := s.holding(chain), s.account(chain).Bill
	if bill.Total() == 0 {
		s.serve()
		return
	}
	e := entries[s.IntN(len(entries))]
	switch s.IntN(7) {
	case 0:
		s.serve()
	case 1, 2:
		must(s.t, s.books().Strike(s.t.Context(), s.chair, e.Ref, "sai"))
		s.enterAgain(e)
	case 3:
		must(s.t, s.books().Strike(s.t.Context(), s.chair, e.Ref, "không lấy"))
		s.settle(chain, -int64(e.Fee))
	case 4:
		paid := bill.Payments[slices.IndexFunc(bill.Payments, func(p dossier.Payment) bool { return p.Back == 0 })]
		amount := 1000 * (1 + s.Uint64N(paid.Amount/1000))
		must(s.t, s.refundPart(chain, amount))
		s.takes(-int64(amount), paid.Means)
	case 5:
		bill.Items[0].Amount = 1000 * (1 + s.Uint64N(90))
		must(s.t, s.Acts.Charge(s.t.Context(), s.clerk, chain, bill.Items, "tính lại", ""))
		s.settle(chain, int64(bill.Total())-int64(bill.Received()))
	case 6:
		s.closeCash()
		if s.IntN(3) > 0 {
			s.goTo(s.Today().AddDays(1 + s.IntN(2)))
		}
	}
}

func (s *slips) check() {
	var booked, charged, receipted, taken int64
	valid := map[digest.Digest][]string{}
	for day := s.first; day <= s.Today(); day = day.AddDays(1) {
		receipts, _, errReceipts := s.Receipts.OfDay(s.clerk, day)
		takings, _, err := s.Till.Takings(s.clerk, day, day)
		must(s.t, errReceipts, err)
		for _, r := range receipts {
			if r.CancelledAt == 0 {
				receipted += int64(r.Amount)
				valid[r.Chain] = append(valid[r.Chain], r.Name())
			}
		}
		for _, x := range takings {
			taken += x.Sum
		}
	}
	for _, chain := range s.chains {
		charged += int64(s.account(chain).Bill.Total())
		for _, e := range s.holding(chain) {
			booked += int64(e.Fee)
			equal(s.t, "receipts of "+e.Ref.String(), e.Receipt, strings.Join(valid[chain], ", "))
		}
	}
	equal(s.t, "book", booked, s.money)
	equal(s.t, "tally", int64(s.tally("")), s.money)
	equal(s.t, "bills", charged, s.money)
	equal(s.t, "receipts", receipted, s.money)
	equal(s.t, "takings", taken, s.money)
	equal(s.t, "mismatches", s.mismatchesToday(), 0)
}

func (w ward) tally(office directory.OfficeCode) uint64 {
	books := officetest.MustOf(w.books().Of(office))
	return officetest.MustOf(books.Months(certentry.Series{Year: 2026, Book: certentry.Copies})).Sum().Fees
}

func TestBookReceiptsAndCashAgreeAfterAnySlip(t *testing.T) {
	for seed := range uint64(3) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w := newWard(t).open(certentry.Copies, 0)
			s := slips{
				ward: w, Rand: rand.New(rand.NewPCG(seed, 0)), first: w.Today(), drawers: map[directory.AccountID]int64{},
				clerks: []directory.Account{w.clerk, w.staff("hoa", directory.DeskOfficer)},
			}
			s.serve()
			for range 50 {
				s.step()
				s.check()
			}
			s.closeCash()
		})
	}
}

func TestAProgramsReplacementIsPricedAgainAndMovesNoMoney(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 0), t.Context()
	wrong, again := w.certify(w.copyOf("Học bạ"))[0], w.copyOf("Học bạ")
	again.Copies = 1
	must(t, w.books().Strike(ctx, w.clerk, wrong.Ref, "sai"))
	must(t, w.books().EnterFor(ctx, w.clerk, wrong.Chain, []certentry.Entry{again}, ""))
	equal(t, "book", w.tally(""), 2000)
	equal(t, "difference", w.account(wrong.Chain).Difference(), -2000)
	w.refuses(w.books().Settle(ctx, w.clerk, wrong.Chain, certification.Settlement{Difference: -4000}, ""),
		dossier.RuleAmount, "just changed")
	seen := certification.Settlement{Difference: -2000}
	equal(t, "a signatory's refund", w.books().Settle(ctx, w.chair, wrong.Chain, seen, ""), certification.ErrDenied)
	w.refuses(w.refundPart(wrong.Chain, 5000), dossier.RuleAmount, "no more than")
	w.refuses(w.refundPart(wrong.Chain, 1000), dossier.RuleAmount, "overpaid")
	must(t, w.refundPart(wrong.Chain, 2000))
	equal(t, "book", w.tally(""), 2000)
	equal(t, "mismatches", w.mismatchesToday(), 0)
}

func TestAStruckFeeHoldsItsDossierUntilItIsRefunded(t *testing.T) {
	w := newWard(t).open(certentry.Copies, 0)
	e := w.certify(w.copyOf("Học bạ"))[0]
	table, _ := w.LifeCycles.Find(store.BookPlace("certify/entries"))
	isHeld := func() (held bool) {
		must(t, w.Store.View(func(tx *store.Tx) (err error) {
			held, err = officetest.MustOf(table.Kept.Hold.Read(tx))(officetest.MustOf(tx.Rows().Get(e.Chain)))
			return err
		}))
		return held
	}
	equal(t, "held with a valid entry", isHeld(), false)
	must(t, w.books().Strike(t.Context(), w.clerk, e.Ref, "sai"))
	equal(t, "held after the strike", isHeld(), true)
	must(t, w.refundPart(e.Chain, 4000))
	equal(t, "held after the refund", isHeld(), false)
}

func TestARefundInAClosedYearIsARemark(t *testing.T) {
	w := newWard(t).open(certentry.Copies, 0)
	e := w.certify(w.copyOf("Học bạ"))[0]
	w.goTo("2027-01-04")
	must(t, w.books().Close(t.Context(), w.chair, e.Ref.Series))
	equal(t, "mismatch", w.account(e.Chain).Mismatch, "")
	for i, fee := range []uint64{3000, 2000} {
		equal(t, "remarks", len(w.holding(e.Chain)[0].Remarks), i)
		must(t, w.refundPart(e.Chain, 1000))
		got := w.holding(e.Chain)[0]
		equal(t, "signed total", w.tally(""), 4000)
		equal(t, "signed fee", got.Fee, 4000)
		equal(t, "signed receipt", got.Receipt, e.Receipt)
		equal(t, "remarked fee", got.Repriced().Fee, fee)
		equal(t, "remarked receipt", got.Repriced().Receipt, w.account(e.Chain).Bill.Payments[i+1].Receipt())
		equal(t, "mismatch", w.account(e.Chain).Mismatch, "")
	}
}

func TestASuccessorsRefundReachesTheInheritedBook(t *testing.T) {
	w := online(t)
	e := w.certify(w.copyOf("Học bạ"))[0]
	w.Province.Merge(commune, officetest.Successor)
	w.Province.FinishHandOvers()
	next := w.successor(officetest.Successor)
	next.SetUpReceipts()
	equal(t, "book", next.tally(commune), 4000)
	must(t, next.refundPart(e.Chain, 1000))
	equal(t, "book", next.tally(commune), 3000)
	equal(t, "entry", next.holding(e.Chain)[0].Fee, 3000)
}

func TestARefundReachesABookThatAnotherOfficeKeeps(t *testing.T) {
	w := online(t)
	p := w.Province
	e := w.certify(w.copyOf("Học bạ"))[0]
	p.CloseOffices(nil)
	p.Closed[commune] = []directory.OfficeCode{officetest.District, officetest.Successor}
	p.HandOver(commune, officetest.Successor)
	p.FinishHandOvers()
	keeper, next := w.successor(officetest.District), w.successor(officetest.Successor)
	next.SetUpReceipts()
	must(t, next.refundPart(e.Chain, 500), next.refundPart(e.Chain, 500))
	equal(t, "book before the message", keeper.tally(commune), 4000)
	p.Carry()
	equal(t, "book", keeper.tally(commune), 3000)
	equal(t, "receipt", keeper.holding(e.Chain)[0].Receipt, next.account(e.Chain).Bill.Payments[2].Receipt())

	read := keeper.books().Module().Messages[certification.BillTopic]
	old := officetest.MustOf(cbor.Marshal(certification.BillChange{Office: commune, Chain: e.Chain, Length: 1,
		Total: 3500}))
	_, err := read(t.Context(), string(officetest.Island), old)
	equal(t, "a stranger is refused", err != nil, true)
	must(t, keeper.Store.Update(t.Context(), officetest.MustOf(read(t.Context(), string(next.Code), old)).Extra))
	equal(t, "book after an overtaken message", keeper.tally(commune), 3000)

	p.UndoMerger(commune)
	equal(t, "book after the undo", w.tally(""), 3000)
	must(t, next.refundPart(e.Chain, 1000))
	p.Carry()
	equal(t, "book after a further refund", w.tally(""), 2000)
}
