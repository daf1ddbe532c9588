package results_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"motcua/node/backup/recovery"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/oversight/statistics/periodic"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/records/destruction"
	"motcua/node/result/certification"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/numbering"
	"motcua/node/store/retention"
	"motcua/node/testkit/officetest"
)

func TestTheBooksAgreeThroughTheirLife(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	p := o.Province
	o.finds("after ordinary work", "")
	o.strike(0)
	o.finds("after a strike", "fees/fee_unsettled")
	o.settle(o.Node, 0)
	o.finds("after the correction", "")

	o.hold(0, o.entries[2].Code)
	o.bury(o.Node, o.marked.Chain, o.entries[0].Chain)
	o.finds("before the erasure", "")
	o.Erase()
	p.Offices[officetest.District].Erase()
	o.finds("after the destruction", "")
	for name, f := range o.audit(o.Node, o.day) {
		if f.Compared == 0 {
			t.Errorf("%s has compared nothing", name)
		}
	}

	now := p.Now
	p.Merge(commune, successor) // it sets the clock
	p.Now = now
	next := p.Offices[successor]
	o.finds("after the merger", "")
	if n := o.audit(next, o.day)["cash"].Compared; n != 3 {
		t.Errorf("inherited lines of closings = %d, want 3", n)
	}
	inherited := of(next.Certification.Of(commune))
	must(t, inherited.Strike(t.Context(), p.Officer(successor), o.entries[1].Ref, "sai"))
	o.settle(next, 1)
	p.Carry()
	o.finds("after the successor's correction", "")
	o.bury(next, o.entries[1].Chain)
	next.Erase()
	o.Erase()
	o.finds("after the successor's destruction", "")
	p.UndoMerger(commune)
	o.finds("after the undo", "")
}

func TestAShortageDiffersUntilALeaderAccountsForIt(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.editClosing(func(c *payment.Closing) { c.Count.Amount = 1000 })
	o.finds("after the count", "cash/cash_differs")
	must(t, o.Cash.Books("").Clear(t.Context(), o.head, o.day, "Biên bản 01"))
	o.finds("after the confirmation", "")
}

func TestAnEntryWhoseSignerHasLeftIsFound(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.editEntry(func(e *certentry.Entry) {
		e.SignedAt = 0
		e.Signer.Account = "gone"
	})
	o.finds("after the signer has left", "certification_signers/signer_gone")
}

func TestALossExplainsItsGaps(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.update(func(tx *store.Tx) error { return recovery.MarkRestored(tx, o.Now()) })
	unknown := certification.GoOn{Series: o.entries[0].Ref.Series, Unknown: true}
	must(t, o.Certification.GoOn(t.Context(), o.head, unknown))
	if e := o.CertifiesCopies("Bốn"); e.Ref.Number == 4 {
		t.Fatal("the loss has left no gap")
	}
	of(o.Results.Outgoing.NumberOther(t.Context(), o.head, outgoing.Other{Kind: outgoing.Notice}, "later"))
	of(o.Cash.Close(t.Context(), o.head, payment.Handing{Day: o.Today(), Count: payment.Count{Amount: 4000}, To: "An"},
		"b"))
	o.finds("after a loss", "")
}

func TestTheEndOfRetentionExplainsItsGaps(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.remove(store.BookPlace("receipt"), "00000002")
	o.remove(store.BookPlace("report"), "")
	o.finds("before",
		"receipts/gap receipts/receipt_missing summaries/gap"+strings.Repeat(" summaries/summary_differs", 2))
	o.Province.Now = o.Province.Now.AddDate(11, 0, 0)
	o.finds("after", "")
}

func TestANightlyAuditReadsTheDaysWork(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.CertifiesCopies("Bốn")
	o.strike(0)
	found := o.audit(o.Node, o.Today())
	for name, want := range map[string]int{"certification_numbers": 1, "receipts": 2, "cash": 0, "outgoing": 0} {
		if got := found[name].Compared; got != want {
			t.Errorf("%s has compared %d records, want %d", name, got, want)
		}
	}
	if n := len(found["fees"].Differences); n != 1 {
		t.Errorf("differences after the strike of an old entry = %d, want 1", n)
	}
}

func TestEachDifferenceIsFound(t *testing.T) {
	for _, f := range slices.Concat(numberFaults, moneyFaults, countFaults, destructionFaults) {
		t.Run(f.want, func(t *testing.T) {
			t.Parallel()
			o := newOffice(t)
			f.plant(o)
			o.finds("planted", f.want)
			whole := officetest.MustOf(o.SelfAudit().Whole(t.Context()))
			nightly := officetest.MustOf(o.SelfAudit().Changes(t.Context()))
			if nightly.Differences != whole.Differences {
				t.Errorf("the next audit has %d of %d differences", nightly.Differences, whole.Differences)
			}
		})
	}
}

// fault is a wrong record, with all the differences that it makes.
type fault struct {
	want  string
	plant func(*auditedOffice)
}

var numberFaults = []fault{
	{"certification_books/tally_differs certification_numbers/gap outgoing/gap" + miscounted, func(o *auditedOffice) {
		o.remove(store.BookPlace("certify/entries"), "0000000002")
		o.remove(store.BookPlace("outgoing/entries"), "TB/0000000003")
	}},
	{"outgoing/number_misplaced", func(o *auditedOffice) {
		edit(o, "outgoing/entries", "2026/TB", func(e *numbering.Entry[outgoing.Document]) { e.Of.Number = "02/TB-UBND" })
	}},
	{"certification_numbers/number_twice certification_numbers/number_twice", func(o *auditedOffice) {
		e := o.entries[0]
		e.Chain = o.marked.Chain
		row := numbering.Entry[certentry.Entry]{Number: 1, At: e.At, Of: e}
		must(o.t, store.UpdateUnindexed(o.t.Context(), o.Store, func(t *store.Tx) error { // as a damaged disk would
			return store.Book[numbering.Entry[certentry.Entry]]("certify/entries").Put(t, "2026/copies/0000000001", row)
		}))
		put(o, "certify/doubled", "seen", o.entries[2].Ref)
	}},
	{"certification_numbers/numbered_again", func(o *auditedOffice) {
		e := o.entries[0]
		e.Fee = 0
		const former = "inherited/H00.00/certify/"
		put(o, former+"entries", "2026/copies/0000000001", numbering.Entry[certentry.Entry]{Number: 1, Of: e})
	}},
	{"certification_books/copy_missing" + miscounted, func(o *auditedOffice) {
		o.editEntry(signElectronically)
		put(o, "certify/ecopies", o.entries[0].Chain.String()+"2026-copies/0000000001", certification.ECopy{})
	}},
	{"certification_books/copy_not_recalled" + miscounted, func(o *auditedOffice) {
		o.strike(0)
		o.settle(o.Node, 0)
		o.editEntry(signElectronically)
	}},
	{"letters/number_twice", func(o *auditedOffice) {
		o.remove(store.CorePlace("numbers"), string(letter.Receipt))
		o.entries = append(o.entries, o.CertifiesCopies("Bốn"))
	}},
}

// miscounted follows an entry that is lost or signed without its dossier's figure.
const miscounted = " statistics/miscounted"

func signElectronically(e *certentry.Entry) {
	e.Electronic = true
	e.SignedAt = e.At
}

var moneyFaults = []fault{
	{"certification_books/tally_differs fees/fee_differs", func(o *auditedOffice) {
		o.editEntry(func(e *certentry.Entry) { e.Fee++ })
	}},
	{"receipts/receipt_differs summaries/summary_differs", func(o *auditedOffice) {
		edit(o, "receipt", "", func(r *receipt.Receipt) { r.Amount++ })
	}},
	{"receipts/refund_missing", func(o *auditedOffice) {
		edit(o, "receipt", "", func(r *receipt.Receipt) { r.CancelledAt = r.At })
	}},
	{"receipts/receipt_not_cancelled", func(o *auditedOffice) {
		o.strike(0)
		o.settle(o.Node, 0)
		edit(o, "receipt", "", func(r *receipt.Receipt) { r.CancelledAt = 0 })
	}},
	{"receipts/number_twice receipts/payment_missing", func(o *auditedOffice) {
		edit(o, "receipt", "", func(r *receipt.Receipt) { r.Payment = r.Chain })
	}},
	{"cash/closing_differs receipts/payment_missing", func(o *auditedOffice) {
		o.destroy(o.entries[0].Chain)
		o.remove(store.BookPlace("till/extracts"), "")
	}},
	{"cash/cash_differs cash/closed_twice cash/closing_differs", func(o *auditedOffice) {
		o.editClosing(func(c *payment.Closing) {
			c.Entries[1] = c.Entries[0]
			c.Entries[2].Sum++
		})
	}},
	{"cash/gap", func(o *auditedOffice) { o.remove(store.BookPlace("closing"), "") }},
}

var countFaults = []fault{
	{"reports/report_differs statistics/miscounted", func(o *auditedOffice) {
		o.editRow(func(r *store.Row) { r.Figure = nil })
	}},
	{"published/month_differs reports/report_differs statistics/miscounted", func(o *auditedOffice) {
		o.editRow(reopenFigure)
	}},
	{"statistics/miscounted", func(o *auditedOffice) { // the later change explains month and report
		o.editRow(reopenFigure)
		o.editRow(func(r *store.Row) { r.Updated = o.Now().UnixMilli() })
	}},
	{"published/month_differs", func(o *auditedOffice) {
		officetest.Miscount(o.t, o.Office, published.MonthOf(o.day), officetest.LeavingOut(o.marked.Code))
	}},
	{"export/export_differs reports/report_unregistered", func(o *auditedOffice) {
		o.editRow(func(r *store.Row) { r.Returned++ })
		edit(o, "reports/signed", "", func(s *periodic.Signed) { s.Number = "01/BC-UBND" })
	}},
}

func reopenFigure(r *store.Row) {
	item := of(indicator.Unpack(r.Figure))
	item.Settled = indicator.Never
	r.Figure = item.Pack()
}

var destructionFaults = []fault{
	{"holds/destroyed_under_hold", func(o *auditedOffice) {
		o.hold(0, o.marked.Code)
		o.destroy(o.marked.Chain)
		o.hold(2026) // too late to be broken
	}},
	{"holds/destroyed_under_hold holds/destroyed_under_hold", func(o *auditedOffice) {
		o.hold(2026)
		o.destroy(o.marked.Chain)
		part := destruction.Part{Book: retention.Receipts, Year: 2026, Destroyed: 1}
		put(o, "records/lists", "2", destruction.List{Number: "2", Begun: o.Now().UnixMilli(),
			Parts: []destruction.Part{part}})
	}},
	{"destroyed/file_kept destroyed/record_kept destroyed/record_kept", func(o *auditedOffice) {
		chain := o.marked.Chain
		o.destroy(chain)
		table := lifecycle.DossierCache(store.BookPlace("trial"), lifecycle.Dossier(lifecycle.ByName))
		o.Declare(module.Module{Name: "trial", Tables: []lifecycle.Table{table}})
		put(o, "trial", o.marked.Code, "left")
		o.update(func(t *store.Tx) error {
			return errors.Join(t.HoldBlob(chain, ledger.OwnerOf(chain)), t.PutLook(overview.Look{Chain: chain, At: 1}))
		})
	}},
}
