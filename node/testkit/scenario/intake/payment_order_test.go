package intake_test

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/einvoice"
	"motcua/node/store"
	"motcua/node/testkit/mock/einvoicemock"
	"motcua/node/testkit/officetest"
	"motcua/replication/job"
)

// providerDesk is a desk whose receipts a provider numbers. Its dossiers owe 100,000 of phí and 20,000 of lệ phí.
type providerDesk struct {
	*desk
	mock   *einvoicemock.Provider
	client *einvoice.Client
}

func newProviderDesk(t *testing.T, provider receipt.Provider) *providerDesk {
	p := officetest.NewProvince(t)
	p.Fees = []directory.Fee{
		{Name: directory.Text{VI: "Phí thẩm định"}, Amount: 100_000},
		{Name: directory.Text{VI: "LỆ PHÍ cấp"}, Amount: 20_000},
	}
	d := &providerDesk{mock: new(einvoicemock.Provider), desk: &desk{
		Node: p.Offices[officetest.Commune], t: t, officer: p.Officer(officetest.Commune), citizen: p.Citizen("anh"),
	}}
	if d.choose(provider); provider.IsOnline() {
		d.client = d.mock.Client(t, provider)
		d.Receipts.ConnectProvider(d.client)
	}
	d.nextDossier()
	return d
}

func withEachProvider(t *testing.T, test func(*testing.T, *providerDesk)) {
	for _, provider := range []receipt.Provider{receipt.VNPT, receipt.Viettel} {
		t.Run(string(provider), func(t *testing.T) { test(t, newProviderDesk(t, provider)) })
	}
}

func (d *providerDesk) choose(provider receipt.Provider) {
	must(d.t, d.Till.SetUpAs(d.t.Context(), "test", payment.Change{Issuer: officetest.Issuer(), Provider: &provider}))
}

func (d *providerDesk) nextDossier() {
	d.chain = d.accept()
	var items []dossier.Charge
	for i, f := range d.Province.Fees {
		items = append(items, dossier.Charge{Name: f.Name.VI, Amount: f.Amount, Fee: uint16(i)})
	}
	must(d.t, d.Acts.Charge(d.t.Context(), d.officer, d.chain, items, "", rand.Text()))
}

// take takes an amount, a second after what happened before, and returns the ID of the payment.
func (d *providerDesk) take(amount uint64) string {
	d.wait(time.Second)
	must(d.t, d.try(d.chain, cash(amount)))
	return d.last()
}

func (d *providerDesk) last() string {
	all := officetest.MustOf(d.Ledger.Load("test", d.chain)).State.Bill.Payments
	return all[len(all)-1].ID.String()
}

func (d *providerDesk) receipt(payment string) receipt.Receipt {
	return officetest.MustOf(d.Receipts.AtDesk(d.t.Context(), d.officer, payment))
}

func (d *providerDesk) order() error { return d.Receipts.Order(d.t.Context()) }

func (d *providerDesk) refund(payment string) {
	must(d.t, d.Acts.Refund(d.t.Context(), d.officer, d.chain, d.receipt(payment).Payment, "Rút hồ sơ", rand.Text()))
}

func (d *providerDesk) replace(paymentID string, amount uint64) string {
	d.wait(time.Second)
	wrong := dossier.Refunded{Payment: d.receipt(paymentID).Payment, Reason: "Sai số tiền"}
	right := payment.Tender{Paid: cash(amount)}
	must(d.t, d.Acts.ReplaceReceipt(d.t.Context(), d.officer, d.chain, wrong, right, rand.Text()))
	return d.last()
}

func (d *providerDesk) typeNumber(paymentID string, part int, series, number string) error {
	key := d.receipt(paymentID).Parts[part].Key
	return d.Receipts.TypeNumber(d.t.Context(), d.officer, paymentID, key,
		payment.TypedNumber{Series: series, Number: number})
}

func (d *providerDesk) refused(err error, words string) {
	d.t.Helper()
	if rule, ok := errors.AsType[*dossier.Rule](err); !ok || !strings.Contains(rule.Message.EN, words) {
		d.t.Errorf("%v, want a refusal with %q", err, words)
	}
}

// issued checks that the provider has these amounts in this order, and that the node knows each number.
func (d *providerDesk) issued(amounts ...uint64) {
	d.t.Helper()
	var got []uint64
	known := map[string]uint32{}
	for _, r := range d.today() {
		for _, p := range r.Parts {
			known[p.Key] = p.Issued.Ref.Number
		}
	}
	for _, r := range d.mock.Receipts() {
		if got = append(got, r.Amount); known[r.Key] != uint32(r.Number) {
			d.t.Errorf("the node has number %d for %+v", known[r.Key], r)
		}
	}
	if !slices.Equal(got, amounts) {
		d.t.Errorf("the provider has issued %v, want %v", got, amounts)
	}
}

func TestPhiAndLePhiGetAReceiptEachAfterACutLine(t *testing.T) {
	withEachProvider(t, func(t *testing.T, d *providerDesk) {
		d.mock.Cut(true)
		payment := d.take(120_000)
		if d.order() == nil || !d.receipt(payment).IsAwaited() {
			t.Fatal("issued without a line")
		}
		d.warns("await their number: 2. " + d.client.Provider.Words(i18n.EN) + " cannot be reached")
		d.refused(d.typeNumber(payment, 0, "26TBB", "9"), "Make no further receipt")
		d.wait(24 * time.Hour)
		d.warns("3 working days")
		d.wait(-24 * time.Hour)
		d.mock.Cut(false)
		must(t, d.order(), d.order())
		d.issued(100_000, 20_000)
		d.warns("")
		lines, _, err := d.Till.Takings(d.officer, d.Today(), d.Today())
		if err != nil || lines[0].Receipt() != "26TBB 00000001, 00000002" {
			t.Errorf("the book has %+v: %v", lines, err)
		}
	})
}

func TestNoFaultMakesTheProviderIssueTwice(t *testing.T) {
	withEachProvider(t, func(t *testing.T, d *providerDesk) {
		var want []uint64
		for _, fault := range []einvoicemock.Fault{
			einvoicemock.Down, einvoicemock.Maintenance, einvoicemock.Limited, einvoicemock.NotIssued, einvoicemock.Expired,
			einvoicemock.LostOrder, einvoicemock.LostAnswer,
			einvoicemock.NoNumber,
		} {
			want = append(want, 1000*uint64(fault))
			d.take(1000 * uint64(fault))
			d.mock.Fail(fault)
			d.order()
			must(t, d.order())
			d.issued(want...)
		}
		d.warns("")
	})
}

// killing stops the node once the provider has issued a receipt.
type killing struct {
	*einvoicemock.Provider
	kill func()
}

func (k killing) RoundTrip(r *http.Request) (*http.Response, error) {
	res, err := k.Provider.RoundTrip(r)
	if len(k.Receipts()) > 0 {
		k.kill()
		return nil, context.Canceled
	}
	return res, err
}

func TestANodeThatDiesDuringAnOrderAsksWhatBecameOfIt(t *testing.T) {
	withEachProvider(t, func(t *testing.T, d *providerDesk) {
		payment := d.take(120_000)
		dying := d.mock.Client(t, d.client.Provider)
		dying.Transport = killing{d.mock, sync.OnceFunc(d.Close)}
		d.Receipts.ConnectProvider(dying)
		d.order()
		d.Open(officetest.Commune)
		if p := d.receipt(payment).Parts[0]; p.SentAt == 0 || p.IsIssued() {
			t.Fatalf("after the start: %+v", p)
		}
		d.warns("has no account")
		d.Receipts.ConnectProvider(d.client)
		must(t, d.order())
		d.issued(100_000, 20_000)
	})
}

func TestARestoredNodeOrdersNothingThatMayExist(t *testing.T) {
	withEachProvider(t, func(t *testing.T, d *providerDesk) {
		restore := d.backup()
		d.Receipts.ConnectProvider(d.client)
		issued := d.take(5000)
		must(t, d.order())
		unsent := d.take(7000)
		chain := officetest.MustOf(d.Ledger.Load("test", d.chain)).Chain
		d.wait(time.Minute)
		restore()
		d.Receipts.ConnectProvider(d.client)
		lost := chain[len(chain)-2:] // another office gives the payments back
		must(t, d.Store.Update(t.Context(), func(t *store.Tx) error { return t.Append(d.chain, lost[0].Event.Prev, lost) }))
		must(t, d.Receipts.Recover(t.Context()), d.Receipts.Recover(t.Context()), d.order())
		d.issued(5000)
		if !d.receipt(issued).Recovered || d.receipt(unsent).Parts[0].Trouble != receipt.Restored {
			t.Errorf("%+v", d.today())
		}
		must(t, d.Receipts.Retry(t.Context(), d.officer, unsent, receipt.Party{}), d.order())
		d.issued(5000, 7000)
	})
}

func TestARefusedReceiptWaitsForAPersonAndHoldsUpNoOther(t *testing.T) {
	withEachProvider(t, func(t *testing.T, d *providerDesk) {
		d.mock.Fail(einvoicemock.Refusing, einvoicemock.Refusing)
		mended, typed, _ := d.take(1000), d.take(2000), d.take(3000)
		must(t, d.order(), d.order())
		d.issued(3000)
		d.warns("refused or need review: 2")
		d.refused(d.typeNumber(typed, 0, "26TBB", "1"), "is recorded for dossier")
		must(t, d.typeNumber(typed, 0, "26TBB", "2"))
		must(t, d.Receipts.Retry(t.Context(), d.officer, mended, receipt.Party{Name: "Lê Hai"}), d.order())
		d.issued(3000, 1000)
		if d.mock.Receipts()[1].Payer != "Lê Hai" || d.receipt(typed).Parts[0].Trouble != receipt.Doubled {
			t.Errorf("%+v", d.today())
		}
		d.refused(d.Receipts.Retry(t.Context(), d.officer, mended, receipt.Party{Name: "Lê Ba"}), "make a replacement")
		d.refused(d.typeNumber(mended, 0, "26TBB", "8"), "Make no further receipt")
		must(t, d.typeNumber(typed, 0, "26TBB", "7"))
		d.refused(d.typeNumber(typed, 0, "26TBB", "2"), "is recorded for dossier")
		d.warns("")
	})
}

func TestWrongSettingsStopTheQueueUntilTheyAreMended(t *testing.T) {
	withEachProvider(t, func(t *testing.T, d *providerDesk) {
		d.take(120_000)
		for want, spoil := range map[string]func(*einvoice.Client){
			"refuses the account": func(c *einvoice.Client) { c.Secret = c.AdminSecret },
			"form or the series":  func(c *einvoice.Client) { c.Series = "26TXX" },
		} {
			wrong := d.mock.Client(t, d.client.Provider)
			spoil(wrong)
			d.Receipts.ConnectProvider(wrong)
			for range 12 {
				d.order()
			}
			d.warns(want)
		}
		d.wait(2 * time.Hour)
		d.Receipts.ConnectProvider(d.client)
		must(t, d.order())
		d.issued(100_000, 20_000)
	})
}

func TestAReceiptThatKeepsFailingIsHandedToAPerson(t *testing.T) {
	d := newProviderDesk(t, receipt.VNPT)
	payment := d.take(1000)
	d.mock.Fail(slices.Repeat([]einvoicemock.Fault{einvoicemock.Down}, 20)...)
	for d.order() != nil {
		d.wait(6 * time.Minute)
	}
	d.warns("need review: 1")
	d.refused(d.typeNumber(payment, 0, "26TBB", "1"), "Make no further receipt") // the last order may still arrive
	d.wait(5 * time.Minute)
	must(t, d.order(), d.typeNumber(payment, 0, "26TBB", "1"))
}

// unnumbered takes the number of the first receipt out of every answer.
type unnumbered struct{ *einvoicemock.Provider }

func (u unnumbered) RoundTrip(r *http.Request) (*http.Response, error) {
	res, err := u.Provider.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	body, err := io.ReadAll(res.Body)
	without := strings.NewReplacer("0000001&lt;", "0&lt;", `"26TBB1"`, "null").Replace(string(body))
	res.Body = io.NopCloser(strings.NewReader(without))
	return res, err
}

func TestAReceiptWithoutANumberHoldsUpNoOther(t *testing.T) {
	withEachProvider(t, func(t *testing.T, d *providerDesk) {
		d.client.Transport = unnumbered{d.mock}
		first := d.take(1000)
		d.mock.Fail(einvoicemock.NoNumber)
		d.order()
		second := d.take(2000)
		if d.order(); !d.receipt(first).IsAwaited() || d.receipt(second).IsAwaited() {
			t.Fatalf("%+v", d.today())
		}
		d.refused(d.typeNumber(first, 0, "26TBB", "1"), "Make no further receipt")
		d.wait(time.Hour)
		must(t, d.order())
		d.warns("need review: 1")
		must(t, d.typeNumber(first, 0, "26TBB", "1"), d.order())
		d.issued(1000, 2000)
	})
}

func TestAWrongReceiptIsReplacedAtTheProvider(t *testing.T) {
	withEachProvider(t, func(t *testing.T, d *providerDesk) {
		wrong := d.take(110_000)
		d.mock.Fail(einvoicemock.None, einvoicemock.LostAnswer)
		d.order()
		right := d.replace(d.replace(wrong, 115_000), 120_000) // the one between them is never sent
		d.mock.Fail(einvoicemock.LostAnswer)
		d.order()
		must(t, d.order())
		d.issued(100_000, 10_000, 100_000, 20_000)
		all, old, now := d.mock.Receipts(), d.receipt(wrong).Parts, d.receipt(right).Parts
		if all[2].Replaces != 1 || all[3].Replaces != 2 || old[0].ReplacedBy.Number != 3 || now[1].Replaces.Number != 2 {
			t.Errorf("%+v\n%+v\n%+v", all, old, now)
		}
		d.warns("")
	})
}

func TestARefundCancelsNoReceiptAndOrdersNone(t *testing.T) {
	withEachProvider(t, func(t *testing.T, d *providerDesk) {
		d.refund(d.take(1000))
		lost := d.take(2000)
		d.mock.Fail(einvoicemock.LostOrder)
		d.order()
		d.refund(lost)
		if must(t, d.order()); d.receipt(lost).Parts[0].Withdrawn {
			t.Error("an order that may still arrive was dropped")
		}
		d.wait(10 * time.Minute)
		issued := d.take(3000)
		d.mock.Fail(einvoicemock.LostAnswer)
		d.order()
		d.refund(issued)
		must(t, d.order())
		d.issued(3000)
		d.warns("still stand for payments taken back: 1")
		key := d.receipt(issued).Parts[0].Key
		d.refused(d.Receipts.Explain(t.Context(), d.officer, issued, key, " "), "at most 400")
		must(t, d.Receipts.Explain(t.Context(), d.officer, issued, key, "Công văn số 12"))
		d.warns("")
	})
}

func TestTypedNumbersAreCheckedAndNeverGivenTwice(t *testing.T) {
	d := newProviderDesk(t, receipt.Typed)
	payment := d.take(120_000)
	d.warns("not typed yet: 2")
	for _, c := range [][3]string{
		{"", "1", "such as 26TAA"}, {"MA-THU", "1", "such as"}, {"25TBB", "1", "as in 26TBB"},
		{"26TBB", "0", "from 1"}, {"26TBB", "123456789", "from 1"}, {"26TBB", "1O", "from 1"},
	} {
		d.refused(d.typeNumber(payment, 0, c[0], c[1]), c[2])
	}
	must(t, d.typeNumber(payment, 0, " 26tbb\u200b", "0005"), d.typeNumber(payment, 0, "26TBB", "5"))
	d.refused(d.typeNumber(payment, 1, "26TBB", "5"), "is recorded for dossier")
	must(t, d.typeNumber(payment, 0, "26TBB", "6"), d.typeNumber(payment, 1, "26TBB", "5"))
	if p := d.receipt(payment).Parts[0]; len(p.Mistyped) != 1 || p.Issued.By != d.officer.Name {
		t.Errorf("%+v", p)
	}
	d.warns("")

	d.nextDossier()
	atOnce := dossier.Paid{Amount: 120_000, Means: dossier.Cash, Series: "26TBB", Number: "6"}
	d.refused(d.try(d.chain, atOnce), "is recorded for dossier")
	atOnce.Number = "7"
	must(t, d.try(d.chain, atOnce))
	d.refund(d.last()) // the payment was recorded wrongly, but its receipt is right
	atOnce.Means = dossier.Transfer
	must(t, d.try(d.chain, atOnce))
	d.warns("")

	d.nextDossier()
	d.Province.Now = receipt.Mandatory.Time().Add(9 * time.Hour)
	d.refused(d.typeNumber(d.take(1000), 0, "AA/26P", "1"), "such as 27TAA")
}

func TestAnOfficeThatIsNotSetUpWorksAsWithTypedNumbers(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 20_000}}
	d := &providerDesk{desk: &desk{
		Node: p.Offices[officetest.Commune], t: t, officer: p.Officer(officetest.Commune), citizen: p.Citizen("anh"),
	}}
	d.nextDossier()
	p.Now = receipt.Mandatory.Time().Add(9 * time.Hour)
	restore := d.backup()

	must(t, d.try(d.chain, dossier.Paid{Amount: 1000, Means: dossier.Cash, Series: "27TAA", Number: "1"}))
	if offer := d.Till.Offer(d.officer, directory.Procedure{}, tariff.Case{}); offer.Number != "00000002" {
		t.Errorf("next number = %q, want 00000002", offer.Number)
	}

	chain := officetest.MustOf(d.Ledger.Load("test", d.chain)).Chain
	lost := chain[len(chain)-1:] // another office gives the payment back
	d.wait(time.Minute)
	restore()
	must(t, d.Store.Update(t.Context(), func(t *store.Tx) error { return t.Append(d.chain, lost[0].Event.Prev, lost) }))
	must(t, d.Receipts.Recover(t.Context()))
	if all := d.today(); len(all) != 1 || !all[0].Recovered {
		t.Errorf("receipts = %+v, want the lost one", all)
	}
}

func TestAReceiptThatLacksItsNumberOutlastsItsRetention(t *testing.T) {
	d := newProviderDesk(t, receipt.Typed)
	paymentID := d.take(1000)
	for _, awaited := range []bool{true, false} {
		must(t, d.Store.View(func(tx *store.Tx) error {
			var a store.Aged
			err := payment.Aged()[0](tx, "", func(_ string, met store.Aged) bool { a = met; return true })
			if a.Unsettled != awaited {
				t.Errorf("awaited %v: %+v", awaited, a)
			}
			return err
		}), d.typeNumber(paymentID, 0, "26TBB", "1"))
	}
}

func TestWhatWasToBeTypedIsNotOrderedUnasked(t *testing.T) {
	d := newProviderDesk(t, receipt.Typed)
	payment := d.take(1000)
	d.choose(receipt.VNPT)
	d.Receipts.ConnectProvider(d.mock.Client(t, receipt.VNPT))
	must(t, d.order())
	d.issued()
	must(t, d.Receipts.Retry(t.Context(), d.officer, payment, receipt.Party{}), d.order())
	d.issued(1000)
}

// telling reports each answer of the provider that follows a receipt.
type telling struct {
	*einvoicemock.Provider
	issued chan<- struct{}
}

func (k telling) RoundTrip(r *http.Request) (*http.Response, error) {
	res, err := k.Provider.RoundTrip(r)
	if len(k.Receipts()) > 0 && len(k.issued) == 0 {
		k.issued <- struct{}{}
	}
	return res, err
}

func TestAPaymentWakesTheQueue(t *testing.T) {
	d, issued := newProviderDesk(t, receipt.Viettel), make(chan struct{}, 1)
	d.client.Transport = telling{d.mock, issued}
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() { job.Run(t.Context(), d.Log, d.Reporter.Jobs()...) })
	must(t, d.try(d.chain, cash(1000)))
	<-issued
}

func TestAnExportFollowsTheNumbersOfAReceipt(t *testing.T) {
	d := newProviderDesk(t, receipt.Typed)
	d.Province.WithFields()
	payment := d.take(1000)
	code := d.receipt(payment).Ref.String()
	var cursor string
	expect := func(want string) {
		t.Helper()
		if rows := exported(d.Node, &cursor); len(rows) != 1 || !slices.Contains(rows[0], want) {
			t.Errorf("payments = %v, want one with %s", rows, want)
		}
	}

	expect(code)
	must(t, d.typeNumber(payment, 0, "26TBB", "7"))
	expect("26TBB 00000007")
	if rows := exported(d.Node, &cursor); len(rows) != 0 {
		t.Errorf("payments without a change = %v, want none", rows)
	}

	restore := d.backup()
	must(t, d.typeNumber(payment, 0, "26TBB", "8"))
	expect("26TBB 00000008")
	restore()
	expect("26TBB 00000007")
}
