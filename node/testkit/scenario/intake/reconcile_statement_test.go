package intake_test

import (
	"context"
	"net/http"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/base/probe"
	"motcua/node/dossier"
	"motcua/node/payment/bankfeed"
	"motcua/node/payment/reconcile"
	"motcua/node/testkit/mock/nationmock"
	"motcua/node/testkit/mock/paymock"
	ot "motcua/node/testkit/officetest"
)

// line is one of a statement that has no times of day.
func (d bankDesk) line(amount uint64, text, reference string) reconcile.Transfer {
	n := reconcile.Notice{Source: bankAccount, Amount: amount, At: d.Today().Time().UnixMilli(), Text: text}
	return reconcile.Transfer{Notice: n, Reference: reference}
}

// imports checks how many lines are new, in the preview and in fact.
func (d bankDesk) imports(want int, lines ...reconcile.Transfer) {
	d.t.Helper()
	forecasts, err := d.Credits.Preview(d.officer, lines)
	foreseen := 0
	for _, f := range forecasts {
		if !f.Known {
			foreseen++
		}
	}
	added, errImport := d.Credits.Import(d.t.Context(), d.officer, lines)
	if ot.Must(d.t, err, errImport); added != want || foreseen != want {
		d.t.Fatalf("%d foreseen and %d added, want %d", foreseen, added, want)
	}
}

func TestOverlappingStatementsDoubleNothing(t *testing.T) {
	d := newBankDesk(t)
	d.SetUpReceipts()
	s := d.receive()
	part := d.line(2000, "CT "+purpose(s), "")
	d.imports(1, part)
	d.imports(0, part)
	d.imports(1, part, part) // the payer has paid the same again that day
	d.imports(0, d.line(2000, "ct  "+purpose(s), "0077"), part)
	d.stands(s, 4000, "")

	d.imports(1, d.line(1000, purpose(s), "0078"))
	other := d.line(1000, "another export's words "+purpose(s), "78")
	other.Source = ""
	d.imports(0, other)
	d.imports(1, d.line(1000, purpose(s), "79")) // a file from which the known rows were deleted
	yesterday := d.line(1000, purpose(s), "")
	yesterday.At -= 24 * 3600 * 1000
	d.imports(1, yesterday)
	d.stands(s, 7000, "")

	s = d.receive() // the desk has seen the money first
	ot.Must(t, d.Acts.Pay(t.Context(), d.officer, s.Chain, dossier.Paid{Amount: 3000, Means: dossier.Transfer}, ""))
	d.imports(1, d.line(3000, purpose(s), "80"))
	d.stands(s, 3000, "")

	_, err := d.Credits.Import(t.Context(), d.Province.Officer(ot.Island), []reconcile.Transfer{part})
	if directory.CodeOf(err) != directory.Denied {
		t.Errorf("by a stranger: %v", err)
	}
}

func TestThePlatformsMoneyIsNotBookedAgainWhenTheBankShowsIt(t *testing.T) {
	for _, platformFirst := range []bool{true, false} {
		d := newBankDesk(t)
		d.SetUpReceipts()
		s := d.receive()
		first, second := func() { d.imports(1, d.line(3000, "THANH TOAN HO SO "+purpose(s), "1")) }, func() {
			n := reconcile.Notice{Source: reconcile.Platform, ID: "1", Amount: 3000, At: d.Now().UnixMilli(), Text: s.Code}
			change, err := d.Credits.Arrive(t.Context(), n)
			ot.Must(t, err, d.Store.Update(t.Context(), change.Extra))
		}
		if platformFirst {
			first, second = second, first
		}
		first()
		d.stands(s, 3000, "")
		second()
		name := d.stands(s, 3000, "Check whether that is this money")
		ot.Must(t, d.Credits.Assign(t.Context(), d.officer, name, s.Code)) // it was another payment
		d.stands(s, 6000, "")
	}
}

func (d bankDesk) follow(banks *paymock.Banks, provider, path string) {
	secret := gateway(d.t, http.NotFoundHandler()).Secret
	f, err := bankfeed.New(bankfeed.Config{
		Provider: provider, URL: "http://127.0.0.1" + path, Secret: secret,
		Now: d.Now, Transport: paymock.Direct{Handler: banks},
	})
	ot.Must(d.t, err)
	d.Credits.Follow(f)
}

func TestFeedsAndStatementsReportOneTransferOnce(t *testing.T) {
	d := newBankDesk(t)
	d.SetUpReceipts()
	s, banks := d.receive(), &paymock.Banks{Secret: "s3cret", Now: d.Now}
	banks.SetFaults(paymock.Faults{Double: true})
	d.imports(1, d.line(1000, "MBVCB.1."+purpose(s)+".CT tu 1", "5243.1"))
	banks.Transfer(bankAccount, 1000, purpose(s), d.Now())
	d.follow(banks, "sepay", paymock.SePayPath)
	d.stands(s, 1000, "")
	banks.Transfer(bankAccount, 1000, purpose(s), d.Now()) // the statement's line stands for one of them only
	d.stands(s, 2000, "")
	d.follow(banks, "casso", paymock.CassoPath)
	d.stands(s, 2000, "")
	monday := d.line(3000, "le phi", banks.Transfer(bankAccount, 3000, purpose(s), d.Now()))
	d.stands(s, 5000, "")
	monday.At += (48 * time.Hour).Milliseconds() // the statement has the day of the posting
	d.imports(0, monday)
	if c := d.Credits.Contact(); c.Provider != "Casso" || c.Fault != "" {
		t.Errorf("%+v", c)
	}
}

func TestALongStatementIsStoredWhole(t *testing.T) {
	d := newBankDesk(t)
	var lines []reconcile.Transfer
	for i := range uint64(250) {
		lines = append(lines, d.line(1000+i/2, "le phi", ""))
	}
	d.imports(125, lines[:125]...)
	d.imports(125, lines...)
	d.imports(0, lines...)
}

func TestTheJobReadsAFeedOnlyInItsTurn(t *testing.T) {
	d := newBankDesk(t)
	banks := &paymock.Banks{Secret: "s3cret", Now: d.Now}
	d.follow(banks, "sepay", paymock.SePayPath)
	jobs := d.Credits.Jobs()
	for range 60 { // both jobs are woken every second
		for _, j := range jobs {
			_, err := j.Step(t.Context())
			ot.Must(t, err)
		}
		d.Province.Now = d.Province.Now.Add(time.Second)
	}
	if all, _ := banks.Requests(); all != 4 {
		t.Errorf("%d requests in a minute", all)
	}
}

func TestTheProbeOfAGateway(t *testing.T) {
	ended, cancel := context.WithDeadline(t.Context(), time.Unix(1, 0))
	defer cancel()
	for _, c := range []struct {
		ctx    context.Context
		secret string
		want   probe.Verdict
	}{{t.Context(), "s3cret", probe.Agrees}, {t.Context(), "another", probe.Differs}, {ended, "s3cret", probe.Silent}} {
		g := gateway(t, nationmock.New(nationmock.Config{Secret: c.secret}))
		if got := bankfeed.ProbeGateway(c.ctx, g, []string{bankAccount}); got[0].Verdict != c.want {
			t.Errorf("%+v, want %s", got, c.want)
		}
	}
}
