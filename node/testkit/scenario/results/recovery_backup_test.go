package results_test

import (
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/backup"
	"motcua/node/base/clock"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/land"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/result/certification/plots"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/numbering"
	"motcua/node/testkit/officetest"
)

func (o *auditedOffice) copyStore() *store.Store {
	var dump bytes.Buffer
	_, _, err := o.Store.Dump(o.t.Context(), &dump, 0)
	dir := o.t.TempDir()
	must(o.t, err, store.Fill(o.t.Context(), dir, store.Options{}, func() (io.Reader, error) {
		if dump.Len() == 0 {
			return nil, io.EOF
		}
		return &dump, nil
	}))

	s := of(store.Open(dir, store.Options{}))
	o.t.Cleanup(func() { s.Close() })
	return s
}

// forgets does some work, and returns to the disk from before it. Nothing shows that the disk is old.
func (o *auditedOffice) forgets(work func()) backup.Later {
	later := backup.Later{Base: o.copyStore(), Fetch: func(func(digest.Digest) bool) error { return nil }}
	dir, image := filepath.Join(o.Dir, "store"), filepath.Join(o.t.TempDir(), "store")
	o.Close()
	must(o.t, os.CopyFS(image, os.DirFS(dir)))
	o.Open(o.Code)

	work()
	later.Store = o.copyStore()

	o.Close()
	must(o.t, os.Rename(filepath.Join(dir, "store.key"), filepath.Join(image, "store.key")))
	must(o.t, os.RemoveAll(dir), os.Rename(image, dir))
	o.Province.Now = o.Province.Now.Add(time.Minute)
	o.Open(o.Code)

	var err error
	later.Until, _, err = o.Store.Dump(o.t.Context(), io.Discard, 0)
	must(o.t, err)
	return later
}

// takes takes a backup twice, as after a crash, and returns the names of the conflicts.
func (o *auditedOffice) takes(later backup.Later) (conflicts []string) {
	of(o.Regainer.TakeBackup(o.t.Context(), later))
	of(o.Regainer.TakeBackup(o.t.Context(), later))
	for _, d := range of(o.Store.Damages()) {
		if d.Kind != damage.OldCopy {
			conflicts = append(conflicts, d.Key)
		}
	}
	return conflicts
}

// serves gives a dossier code, a receipt, a register number and an outgoing number.
func (o *auditedOffice) serves(title string) {
	o.entries = append(o.entries, o.CertifiesCopies(title))
	of(o.Results.Outgoing.NumberOther(o.t.Context(), o.head, outgoing.Other{Kind: outgoing.Notice}, title))
}

func TestTheBooksAgreeAfterALateBackup(t *testing.T) {
	for _, hasBase := range []bool{true, false} {
		o := newOffice(t)
		later := o.forgets(func() { o.serves("Bốn") })
		if !hasBase {
			later.Base = nil
		}

		must(t, o.Auditor.BeginDoubt(t.Context()))
		series := o.Certification.Current(certentry.Copy.Book())
		must(t, o.Certification.GoOn(t.Context(), o.head, certification.GoOn{Series: series, Unknown: true}))
		o.serves("Năm")

		if conflicts := o.takes(later); len(conflicts) > 0 {
			t.Errorf("with base %v, conflicts = %q", hasBase, conflicts)
		}
		o.serves("Sáu")
		for _, e := range o.entries {
			if got := of(o.Certification.CaseOf(o.ChainOf(e.Code))).Entries; len(got) != 1 || got[0].Paper != e.Paper {
				t.Errorf("entries of %s = %+v, want %s", e.Code, got, e.Paper)
			}
		}
		o.finds("after the backup", "")
	}
}

func TestALateBackupBringsARequestThatNobodyHasTakenInHand(t *testing.T) {
	p := officetest.NewProvince(t)
	o := &auditedOffice{Node: p.Offices[officetest.District], t: t}
	_, code, _, _ := p.UnderWay()
	later := o.forgets(func() { p.Carry() })

	if conflicts := o.takes(later); len(conflicts) > 0 {
		t.Errorf("conflicts = %q", conflicts)
	}
	p.DecidedAtTheDistrict(code)
}

func TestAReopenedOfficeCountsBothDisksAfterALateBackup(t *testing.T) {
	o := newOffice(t)
	o.Province.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{o.Code: officetest.Successor})
	o.Province.Reopen(o.Code, o.Province.Now)
	later := o.forgets(func() {
		o.serves("Bốn")
		o.serves("Năm")
		must(t, o.Certification.Strike(t.Context(), o.head, o.entries[4].Ref, "sai"))
	})

	must(t, o.Auditor.BeginDoubt(t.Context()))
	series := o.Certification.Current(certentry.Copy.Book())
	must(t, o.Certification.GoOn(t.Context(), o.head, certification.GoOn{Series: series, Unknown: true}))
	o.serves("Sáu")

	if conflicts := o.takes(later); len(conflicts) > 0 {
		t.Errorf("conflicts = %q", conflicts)
	}
	if found := o.audit(o.Node, o.day)["certification_books"]; found.Compared == 0 || len(found.Differences) > 0 {
		t.Errorf("the audit of the books finds %+v", found)
	}
}

func TestTheStopNoticesOfBothDisksHoldAfterALateBackup(t *testing.T) {
	o := newOffice(t)
	stops := func(serial string) {
		of(o.Plots.Enter(t.Context(), o.head, serial, plots.Stop{
			Issuer: "Tòa án", Number: serial, Day: "2026-11-20",
			Reason: "Tranh chấp", Plots: []land.Plot{{Serial: serial}},
		}))
	}
	stops("CS 100001")
	later := o.forgets(func() { stops("CS 100002") })
	stops("CS 100003")

	if conflicts := o.takes(later); len(conflicts) > 0 {
		t.Errorf("conflicts = %q", conflicts)
	}
	if got := len(of(o.Plots.AllStops())); got != 3 {
		t.Errorf("stop notices = %d, want 3", got)
	}
}

func TestAnImageThatDistrustsItsClockSkipsTheCodesOfTheRealDay(t *testing.T) {
	o := newOffice(t)
	machine := o.Province.Now
	o.Clock = clock.Open(clock.Config{
		Path: filepath.Join(t.TempDir(), "clock"), LastRecord: machine, Log: slog.New(slog.DiscardHandler),
		Machine: func() time.Time { return machine }, Steady: func() time.Duration { return 0 },
	})
	machine = machine.AddDate(0, 0, 2)
	must(t, o.Auditor.BeginDoubt(t.Context()))

	o.Province.Now = machine
	o.Clock.OnTold(func() {
		if o.Clock.Ready() == nil {
			t.Error("the office may act before its doubt covers the real day")
		}
		must(t, o.Auditor.ExtendDoubt(t.Context()))
	})
	must(t, o.Clock.Confirm(machine, "Trưởng phòng"))
	filed := o.Province.MarkedSubmission("Resumed", "056199000002")
	if code := of(o.Acts.Accept(t.Context(), o.head, filed.Alias, "a")); strings.HasSuffix(code, "-0001") {
		t.Errorf("the code is %s, which the lost disk may have given", code)
	}
}

func TestALateBackupNamesItsConflicts(t *testing.T) {
	o := newOffice(t)
	filed := o.Province.MarkedSubmission("Forked", "056199000002")
	var code string
	later := o.forgets(func() {
		o.serves("Bốn")
		code = of(o.Acts.Accept(t.Context(), o.head, filed.Alias, "a"))
	})
	o.serves("Năm")
	of(o.Acts.Accept(t.Context(), o.head, filed.Alias, "b"))

	conflicts := o.takes(later)
	t.Log(strings.Join(conflicts, "\n"))
	for _, want := range []string{"Dossiers " + code, "00000004", "SCT/BS", "utgoing"} {
		if !slices.ContainsFunc(conflicts, func(name string) bool { return strings.Contains(name, want) }) {
			t.Errorf("no conflict names %q", want)
		}
	}
	if got := of(o.Certification.CaseOf(o.entries[3].Chain)).Entries; len(got) > 0 {
		t.Errorf("a dossier has the entry of another: %+v", got)
	}
}

func TestTellingTheLastReceiptOnBothDisksIsNoConflict(t *testing.T) {
	for letters, want := range map[string]int{"AA": 0, "AB": 1} {
		o, issuer := newOffice(t), officetest.Issuer()
		later := o.forgets(func() { must(t, o.Till.SetIssuerAs(t.Context(), "Lan", issuer, new(uint32(7)))) })

		issuer.Letters = letters
		must(t, o.Till.SetIssuerAs(t.Context(), "Vinh", issuer, new(uint32(8))))
		if conflicts := o.takes(later); len(conflicts) != want {
			t.Errorf("letters %s: conflicts = %q, want %d", letters, conflicts, want)
		}
	}
}

func TestALateBackupNamesWhatBothDisksHaveReported(t *testing.T) {
	o := newOffice(t)
	o.serves("Bốn")
	closes := func(token string) {
		handing := payment.Handing{Day: o.Today(), Count: payment.Count{Amount: 4_000}, To: "Thủ quỹ"}
		of(o.Cash.Close(t.Context(), o.head, handing, token))
	}
	later := o.forgets(func() { closes("on the lost disk") })
	must(t, o.Auditor.BeginDoubt(t.Context()))
	closes("on the old disk")

	conflicts := o.takes(later)
	twins := fmt.Sprintf(" %s-001, %[1]s-0", o.Today())
	for _, kind := range []string{"Cash closings", "Receipts and their summaries"} {
		if !slices.ContainsFunc(conflicts, func(name string) bool { return strings.HasPrefix(name, kind+twins) }) {
			t.Errorf("conflicts = %q, want two of %q", conflicts, kind)
		}
	}
	if got := len(of(o.Reporter.Reports(o.head, o.Today()))); got != 3 {
		t.Errorf("summaries = %d, want both, and that of the first day", got)
	}

	closed, _, err := o.Cash.Day(o.head, o.Today())
	must(t, err)
	second := of(o.Cash.Closing(o.head, closed[1].Name()))
	if closed[0].Repeated != 0 || second.Repeated != 4_000 || !slices.Equal(second.Twins, []string{closed[0].Name()}) {
		t.Errorf("closings = %+v and %+v, want the second to repeat the first", closed[0], second)
	}

	receiver := o.Province.Staff("thuquy", o.Code, directory.DeskOfficer)
	if o.Cash.TakeOver(t.Context(), receiver, second.Name(), payment.Count{Amount: 4_000}) == nil {
		t.Error("the repeated cash is confirmed without a reason")
	}
	must(t, o.Cash.TakeOver(t.Context(), receiver, second.Name(), payment.Count{}))

	o.finds("before the admin has settled it", "cash/closed_twice summaries/summary_differs")
	for _, key := range conflicts {
		settled := damage.Settlement{At: o.Now(), Reason: "Đã báo thủ quỹ"}
		o.update(func(tx *store.Tx) error { return tx.SettleDamage(damage.Conflict, key, settled) })
	}
	o.finds("settled", "")
}

func TestAnImageWithAnOldDoubtStillAwaitsItsBackup(t *testing.T) {
	o := newOffice(t)
	o.ConnectSigner()
	o.serves("Bốn")
	day := o.Today()
	answers := true
	startsAfter := func(d time.Duration) (summaries int) {
		o.Province.Now = o.Province.Now.Add(d)
		must(t, o.Auditor.BeginDoubt(t.Context()))
		if answers {
			must(t, o.Auditor.Answer(t.Context(), "Lan", numbering.Agrees))
		}
		must(t, o.Reporter.Work(t.Context()))
		isOther := func(r payment.Report) bool { return r.Summary.Day != day }
		return len(slices.DeleteFunc(of(o.Reporter.Reports(o.head, day)), isOther))
	}

	got := []int{startsAfter(0), startsAfter(72 * time.Hour), startsAfter(20 * time.Hour)}
	must(t, o.Auditor.ExtendDoubt(t.Context())) // the office is told the time, and waits anew
	got = append(got, startsAfter(20*time.Hour))
	answers = false // a summary would skip numbers
	got = append(got, startsAfter(5*time.Hour))
	answers = true
	got = append(got, startsAfter(0))
	if want := []int{0, 0, 0, 0, 0, 1}; !slices.Equal(got, want) {
		t.Errorf("summaries after each start = %v, want %v", got, want)
	}
}

func TestALateBackupEndsAWebhookThatTheOldDiskStillServes(t *testing.T) {
	const first, second = "https://first.invalid/", "https://second.invalid/"
	for name, c := range map[string]struct {
		lost, old, want string
		conflicts       int
	}{
		"both only deliver": {first, first, first, 0},
		"removed":           {"", first, "", 0},
		"set on the old":    {first, second, second, 0},
		"set on both":       {"", second, second, 1},
	} {
		o := &auditedOffice{Node: officetest.NewProvince(t).Offices[commune], t: t}
		key, _ := o.ReadingKey(apikey.PersonalNone)
		must(t, o.Webhooks.Set(t.Context(), store.Webhook{Key: key, URL: first}, "now"))
		delivers := func(to string, events uint64) {
			hook, _, err := o.Webhooks.Get(key)
			must(t, err)
			if to != hook.URL {
				hook.URL = to
				hook.Revision++
			}
			hook.Taken.Number += events
			o.update(func(tx *store.Tx) error { return tx.Feed().PutWebhook(hook) })
		}
		later := o.forgets(func() { delivers(c.lost, 1) })
		delivers(c.old, 2)

		conflicts := o.takes(later)
		if got, _, _ := o.Webhooks.Get(key); got.URL != c.want || len(conflicts) != c.conflicts {
			t.Errorf("%s: URL = %q, conflicts = %q; want %q and %d", name, got.URL, conflicts, c.want, c.conflicts)
		}
	}
}

// forkedFee is a dossier whose fee was paid, and closed, only on the disk that is lost.
type forkedFee struct {
	*auditedOffice
	dossier dossier.State
	later   backup.Later
	receipt dossier.Paid
}

// receivesUnpaid makes a dossier that owes 4,000 đồng.
func (o *auditedOffice) receivesUnpaid() dossier.State {
	who := dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123"}
	unpaid := counter.Visit{Procedure: "2.000815", Applicant: who, Fee: payment.Choice{Pages: 1, Copies: 2}}
	return of(o.Reception.Receive(o.t.Context(), o.head, unpaid, ""))
}

func newForkedFee(t *testing.T) *forkedFee {
	f := &forkedFee{auditedOffice: newOffice(t)}
	f.dossier = f.receivesUnpaid()

	f.later = f.forgets(func() {
		must(t, f.pay(dossier.Paid{Amount: 4_000, Means: dossier.Cash}))
		f.receipt = f.bill().Payments[0].Paid
		handing := payment.Handing{Day: f.Today(), Count: payment.Count{Amount: 4_000}, To: "Thủ quỹ"}
		of(f.Cash.Close(t.Context(), f.head, handing, "close before"))
	})
	must(t, f.Auditor.BeginDoubt(t.Context()))
	return f
}

func (f *forkedFee) pay(in dossier.Paid) error {
	return f.Acts.Pay(f.t.Context(), f.head, f.dossier.Chain, in, "")
}

func (f *forkedFee) bill() dossier.Bill { return of(f.Ledger.Load("test", f.dossier.Chain)).State.Bill }

func (f *forkedFee) hasTaken(when string, want int64) {
	f.t.Helper()
	all, _, err := f.Till.Takings(f.head, f.Today(), f.Today())
	must(f.t, err)

	var sum int64
	for _, x := range all {
		if x.Chain == f.dossier.Chain {
			sum += x.Sum
		}
	}
	if sum != want {
		f.t.Errorf("%s: takings = %d, want %d", when, sum, want)
	}
}

func TestAPaymentThatAForkLeavesOutIsInTheTakings(t *testing.T) {
	f := newForkedFee(t)
	must(t, f.pay(dossier.Paid{Amount: 4_000, Means: dossier.Cash}))

	conflicts := strings.Join(f.takes(f.later), "\n")
	if want := "00000004 on " + f.dossier.Code; !strings.Contains(conflicts, want) {
		t.Errorf("conflicts = %q, want one with %q", conflicts, want)
	}
	f.hasTaken("paid twice", 8_000)
	f.finds("after the backup", "")

	must(t, f.Acts.Refund(t.Context(), f.head, f.dossier.Chain, f.bill().Payments[0].ID, "Thu hai lần", ""))
	wrong := f.receipt
	wrong.Amount = 3_000
	if f.pay(wrong) == nil {
		t.Error("the receipt is entered with another amount")
	}
	if err := f.pay(dossier.Paid{Amount: 4_000, Means: dossier.Cash}); err == nil {
		t.Error("the fee is collected again")
	}
	must(t, f.pay(f.receipt))
	if left := f.bill().Left(); left != 0 {
		t.Errorf("left to pay = %d, want 0", left)
	}
	f.hasTaken("entered by its number", 4_000)
	f.finds("entered by its number", "")

	f.Province.Now = f.Province.Now.Add(time.Minute)
	must(t, f.Acts.Refund(t.Context(), f.head, f.dossier.Chain, f.bill().Payments[1].ID, "Rút hồ sơ", ""))
	f.hasTaken("refunded", 0)
	f.finds("refunded", "")
	if f.pay(f.receipt) == nil {
		t.Error("the cancelled receipt is entered again")
	}
}

func TestAForkedPaymentOutlivesItsDossier(t *testing.T) {
	f := newForkedFee(t)
	must(t, f.pay(dossier.Paid{Amount: 4_000, Means: dossier.Cash}))
	f.takes(f.later)

	f.update(func(tx *store.Tx) error { return f.Till.KeepExtracts(tx, of(tx.Rows().Get(f.dossier.Chain))) })
	destroy(f.Node, officetest.Marked{Chain: f.dossier.Chain, Code: f.dossier.Code})
	f.Erase()
	f.hasTaken("after the destruction", 8_000)
}

func TestALateBackupBringsNothingDestroyedBack(t *testing.T) {
	o := newOffice(t)
	other := o.Province.MarkedDossier("Othermark", "056199000002")
	o.Province.Cut[o.Code] = true
	later := o.forgets(func() {
		put(o, "certify/prepared", o.marked.Chain.String(), []certentry.Entry{{Paper: "Sidemark"}})
		destroy(o.Node, other)
		o.Erase()
	})
	destroy(o.Node, o.marked)
	o.Erase()

	o.takes(later)
	o.Province.Now = o.Province.Now.AddDate(0, 0, 8)
	o.Erase()
	remains := o.Remains()
	for _, mark := range []string{o.marked.Mark, other.Mark, "Sidemark"} {
		if bytes.Contains(remains, []byte(mark)) {
			t.Errorf("%s is in the store", mark)
		}
	}
}
