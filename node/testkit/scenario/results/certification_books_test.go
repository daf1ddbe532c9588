package results_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

var (
	procedures = sync.OnceValue(func() []directory.Procedure {
		return slices.DeleteFunc(khanhhoa.TwoTiers.Procedures(), func(p directory.Procedure) bool {
			return p.Field != "authentication"
		})
	})
	sau = certentry.Person{Name: "Trần Thị Sáu", Identity: "056150000123"}
)

// ward is an office with a clerk and a signatory, and with its line cut.
type ward struct {
	*officetest.Node
	t            *testing.T
	clerk, chair directory.Account
}

func newWard(t *testing.T) ward {
	p := officetest.NewProvince(t)
	p.Procedures = procedures()
	w := ward{Node: p.Offices[commune], t: t}
	w.clerk, w.chair = w.staff("lan", directory.DeskOfficer, directory.Specialist), w.staff("vinh", directory.Signatory)
	w.SetUpReceipts()
	p.Cut[commune] = true
	return w
}

func (w ward) books() *certification.Books { return w.Certification }

func (w ward) staff(login string, roles ...directory.Role) directory.Account {
	a := w.Province.Staff(login, commune, roles...)
	must(w.t, w.Store.Update(w.t.Context(), func(t *store.Tx) error { return t.Accounts().Put(a) }))
	return a
}

func (w ward) open(book certentry.Book, last uint32) ward {
	w.t.Helper()
	must(w.t, w.books().GoOn(w.t.Context(), w.clerk, certification.GoOn{Series: w.books().Current(book), Last: last}))
	return w
}

func (w ward) copyOf(paper string) certentry.Entry {
	return certentry.Entry{
		Kind: certentry.Copy, Paper: paper, Persons: []certentry.Person{sau}, Pages: 1, Copies: 2,
		Signer: certentry.Official{Account: w.chair.ID},
	}
}

func (w ward) visit(entries ...certentry.Entry) counter.Visit {
	p, _ := w.books().Procedure(entries[0].Kind)
	return counter.Visit{
		Procedure: p.Code, Applicant: dossier.Applicant{Name: sau.Name, Identity: sau.Identity}, Done: true,
		Certifies: entries, Fee: payment.Choice{Pages: 1, Copies: 2, Cases: 1, Means: dossier.Cash},
	}
}

func (w ward) try(v counter.Visit) (dossier.State, error) {
	return w.Reception.Receive(w.t.Context(), w.clerk, v, "")
}

// certify returns the entries that a visit has made.
func (w ward) certify(entries ...certentry.Entry) []certentry.Entry {
	w.t.Helper()
	s, err := w.try(w.visit(entries...))
	must(w.t, err)
	return officetest.MustOf(w.books().CaseOf(s.Chain)).Entries
}

func (w ward) refuses(err error, code dossier.RuleCode, words string) {
	w.t.Helper()
	if rule, ok := errors.AsType[*dossier.Rule](err); !ok || rule.Code != code ||
		!strings.Contains(rule.Message.EN, words) {
		w.t.Errorf("got %v, want the rule %s that says %q", err, code, words)
	}
}

// reads compares a month of the copies with a text like "1-7:paper 8 9x".
func (w ward) reads(year, month int, want string) {
	w.t.Helper()
	var got []string
	for _, l := range officetest.MustOf(w.books().Month(w.clerk, certentry.Series{Year: year, Book: certentry.Copies},
		month)) {
		switch {
		case l.Run.Cause != "":
			got = append(got, fmt.Sprintf("%d-%d:%s", l.Run.First, l.Run.Last, l.Run.Cause))
		case l.Struck != nil:
			got = append(got, fmt.Sprint(l.Ref.Number, "x"))
		default:
			got = append(got, fmt.Sprint(l.Ref.Number))
		}
	}
	if strings.Join(got, " ") != want {
		w.t.Errorf("month %d of %d reads %q, want %q", month, year, got, want)
	}
}

func (w ward) goTo(day directory.Date) { w.Province.Now = day.Time().Add(9 * time.Hour) }

func TestEachPaperHasANumberAndTheBookGoesOnFromPaper(t *testing.T) {
	w := newWard(t)
	_, err := w.try(w.visit(w.copyOf("Học bạ")))
	w.refuses(err, certification.RuleNumber, "not opened")
	w.open(certentry.Copies, 7430)
	s, err := w.try(w.visit(w.copyOf("Học bạ"), w.copyOf("Bằng tốt nghiệp")))
	must(t, err)
	chain, _, _ := w.Ledger.ChainHere(s.Chain)
	const note = "Số chứng thực 7431 quyển số 01/2026-SCT/BS; Số chứng thực 7432 quyển số 01/2026-SCT/BS"
	if !s.Served || !strings.Contains(string(chain[len(chain)-1].Event.Body), note) {
		t.Errorf("the dossier does not end with its numbers: %q", chain[len(chain)-1].Event.Body)
	}
	w.goTo("2026-12-01")
	w.certify(w.copyOf("Hộ chiếu"))
	w.reads(2026, 11, "1-7430:paper 7431 7432")
	w.reads(2026, 12, "7433")
	w.reads(2026, 10, "")
	if err := w.books().GoOn(t.Context(), w.clerk, certification.GoOn{
		Series: w.books().Current(certentry.Copies), Last: 7500,
	}); err == nil {
		t.Error("a clerk has made a gap")
	}
	behind := certification.GoOn{Series: w.books().Current(certentry.Copies), Last: 7432}
	w.refuses(w.books().GoOn(t.Context(), w.chair, behind), certification.RuleNumber, "higher number")
}

func TestCountersAtOnceAndRefusedVisitsLeaveNoGap(t *testing.T) {
	w := newWard(t).open(certentry.Copies, 0)
	var counters sync.WaitGroup
	for range 3 {
		counters.Go(func() {
			for i := range 6 {
				good, bad := w.visit(w.copyOf("Học bạ")), w.visit(w.copyOf("Hộ chiếu"))
				bad.Fee.Means = 0 // it is refused after the first has got its number
				visits := []counter.Visit{good, bad}[:1+i%2]
				if _, err := w.Reception.ReceiveAll(t.Context(), w.clerk, visits, ""); (err != nil) != (i%2 == 1) {
					t.Errorf("visit %d: %v", i, err)
				}
			}
		})
	}
	counters.Wait()
	w.reads(2026, 11, "1 2 3 4 5 6 7 8 9")
	if sum := officetest.MustOf(w.books().Months(w.books().Current(certentry.Copies))).Sum(); sum.Fees != 9*4000 {
		t.Errorf("the book counts %+v", sum)
	}
}

func TestARepeatedFormGivesNoFurtherNumber(t *testing.T) {
	w := newWard(t).open(certentry.Copies, 0)
	for range 2 {
		_, err := w.Reception.Receive(t.Context(), w.clerk, w.visit(w.copyOf("Học bạ")), "once")
		must(t, err)
	}
	w.reads(2026, 11, "1")
}

func TestANumberOfThePaperBookIsGivenOnce(t *testing.T) {
	w := newWard(t)
	must(t, w.noted(""), w.noted("7431"), w.noted("Số 7433, quyển 01"))
	w.refuses(w.noted("số 7431"), certification.RuleNumber, "given to another")
	w.open(certentry.Copies, 7440)
	w.refuses(w.noted("7450"), certification.RuleNumber, "next number is 7441")
	must(t, w.noted("7441"), w.noted("chị Lan ký"))
	w.reads(2026, 11, "1-7430:elsewhere 7431 7432-7432:elsewhere 7433 7434-7440:paper 7441 7442")
	if pile := officetest.MustOf(w.books().Pile(w.chair)); len(pile) != 1 || pile[0].Ref.Number != 7442 {
		t.Errorf("an entry that names no signer must wait for any: %+v", pile)
	}
}

func TestAStruckEntryKeepsItsNumberAndPassesItsFeeOn(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 0), t.Context()
	wrong := w.certify(w.copyOf("Học ba"))[0]
	w.refuses(w.books().EnterFor(ctx, w.clerk, wrong.Chain, []certentry.Entry{w.copyOf("x")}, ""),
		certification.RuleEntry,
		"already")
	w.refuses(w.books().Strike(ctx, w.clerk, wrong.Ref, " \u200b"), certification.RuleEntry, "reason")
	if err := w.books().Strike(ctx, w.staff("hoa", directory.DeskOfficer), wrong.Ref, "sai"); !errors.Is(err,
		certification.ErrDenied) {
		t.Errorf("another clerk strikes it out: %v", err)
	}
	must(t, w.books().Strike(ctx, w.clerk, wrong.Ref, "sai tên"), w.books().Strike(ctx, w.clerk, wrong.Ref, "again"))
	for range 2 {
		must(t, w.books().EnterFor(ctx, w.clerk, wrong.Chain, []certentry.Entry{w.copyOf("Học bạ")}, "once"))
	}
	w.refuses(w.books().EnterFor(ctx, w.clerk, wrong.Chain, []certentry.Entry{w.copyOf("x")}, ""),
		certification.RuleEntry,
		"already")
	w.reads(2026, 11, "1x 2")
	all := officetest.MustOf(w.books().CaseOf(wrong.Chain)).Entries
	sum := officetest.MustOf(w.books().Months(wrong.Ref.Series)).Sum()
	if all[0].Struck.Why != "sai tên" || all[1].Replaces != wrong.Ref ||
		sum != (certentry.Tally{Entries: 1, Struck: 1, Copies: 2, Fees: 4000, First: 1, Last: 2}) {
		t.Errorf("%+v\n%+v", all, sum)
	}
	officetest.MustOf(w.books().Confirm(ctx, w.chair, []certentry.Ref{all[1].Ref}))
	if err := w.books().Strike(ctx, w.clerk, all[1].Ref, "sai"); !errors.Is(err, certification.ErrDenied) {
		t.Errorf("a clerk strikes out what is signed: %v", err)
	}
}

func TestAYearBeginsAtOneAndTheLastIsClosed(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 10), t.Context()
	w.goTo("2026-12-31")
	old := w.certify(w.copyOf("Học bạ"))[0]
	w.refuses(w.books().Close(ctx, w.chair, old.Ref.Series), certification.RuleNumber, "after the end of 2026")
	w.goTo("2027-01-04")
	w.certify(w.copyOf("Học bạ"))
	w.reads(2027, 1, "1")
	if open := officetest.MustOf(w.books().Unclosed()); !slices.Equal(open, []certentry.Series{old.Ref.Series}) {
		t.Errorf("to be closed: %v", open)
	}
	if err := w.books().Close(ctx, w.clerk, old.Ref.Series); !errors.Is(err, certification.ErrDenied) {
		t.Errorf("a clerk closes the year: %v", err)
	}
	must(t, w.books().Close(ctx, w.chair, old.Ref.Series))
	closing := officetest.MustOf(w.books().Standing(old.Ref.Series)).Closing
	if closing.Tally.Entries != 1 || closing.By.Account != w.chair.ID ||
		len(officetest.MustOf(w.books().Unclosed())) > 0 {
		t.Errorf("closed with %+v", closing)
	}
	w.refuses(w.books().Strike(ctx, w.chair, old.Ref, "sai"), certification.RuleNumber, "is closed")
}

// putBack certifies some papers, and then goes back to the data of before. It returns what a counter has seen.
func (w ward) putBack(lost int) []certification.Seen {
	restore := w.BackUp()
	for range lost {
		w.Province.Now = w.Province.Now.Add(time.Minute)
		w.certify(w.copyOf("Học bạ"))
	}
	seen := officetest.MustOf(w.books().Latest())
	restore()
	unnoticed := func(t *store.Tx) error { return ledger.SetCopied(t, time.Unix(0, 0)) } // as a snapshot is
	must(w.t, w.Store.Update(w.t.Context(), unnoticed))
	w.Province.Now = w.Province.Now.Add(time.Hour)
	return seen
}

func TestARestoredBookAsksForItsLastNumber(t *testing.T) {
	for _, known := range []bool{true, false} {
		w := newWard(t).open(certentry.Copies, 0)
		series := w.certify(w.copyOf("Học bạ"))[0].Ref.Series
		w.putBack(3)
		must(t, w.Store.Update(t.Context(), func(tx *store.Tx) error { return ledger.SetRestored(tx, w.Now()) }))
		_, err := w.try(w.visit(w.copyOf("Học bạ")))
		w.refuses(err, certification.RuleNumber, "restored")
		must(t, w.books().GoOn(t.Context(), w.clerk, certification.GoOn{Series: series, Last: 4, Unknown: !known}))
		w.certify(w.copyOf("Học bạ"))
		w.reads(2026, 11, map[bool]string{true: "1 2-4:lost 5", false: "1 2-326:unknown 327"}[known])
	}
}

// Nothing on the node shows that its disk was put back, and its line is cut.
func TestACounterFindsOutADiskThatWasPutBack(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 0), t.Context()
	series := w.certify(w.copyOf("Học bạ"))[0].Ref.Series
	seen := w.putBack(3)
	ofATrial := seen[0]
	ofATrial.Opened++
	must(t, w.books().Witness(ctx, w.clerk, []certification.Seen{ofATrial}))
	if s := officetest.MustOf(w.books().Standing(series)); s.Doubt != "" {
		t.Errorf("the books of another installation count: %#v", s)
	}
	must(t, w.books().Witness(ctx, w.clerk, seen))
	_, err := w.try(w.visit(w.copyOf("Học bạ")))
	w.refuses(err, certification.RuleNumber, "restored")
	w.refuses(w.books().GoOn(ctx, w.clerk, certification.GoOn{Series: series, Last: 3}), certification.RuleNumber,
		"seen number 4")
	must(t, w.books().GoOn(ctx, w.clerk, certification.GoOn{Series: series, Last: 4}),
		w.books().Witness(ctx, w.clerk, seen))
	w.certify(w.copyOf("Học bạ"))
	w.reads(2026, 11, "1 2-4:lost 5")
}

func TestANumberThatWasGivenTwiceIsShown(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 0), t.Context()
	seen := w.putBack(1)
	again := w.certify(w.copyOf("Hộ chiếu"))[0] // at a counter that had not worked since the copy was made
	must(t, w.books().Witness(ctx, w.clerk, officetest.MustOf(w.books().Latest())))
	if all := officetest.MustOf(w.books().Doubled()); len(all) > 0 {
		t.Errorf("doubled by what the book has itself: %+v", all)
	}
	must(t, w.books().Witness(ctx, w.clerk, seen))
	if all := officetest.MustOf(w.books().Doubled()); len(all) != 1 || all[0].Doubled != seen[0].At {
		t.Fatalf("doubled: %+v", all)
	}
	must(t, w.books().CheckDoubled(ctx, w.chair, again.Ref), w.books().Witness(ctx, w.clerk, seen))
	if len(officetest.MustOf(w.books().Doubled())) > 0 ||
		officetest.MustOf(w.books().Entry(ctx, w.clerk, again.Ref)).Doubled == 0 {
		t.Error("once it is checked, it must leave the list and keep its remark")
	}
}

func TestTheBooksAreSearched(t *testing.T) {
	w := newWard(t).open(certentry.Copies, 0).open(certentry.Signatures, 0)
	signature := w.copyOf("Giấy ủy quyền")
	signature.Kind = certentry.Signature
	signature.Persons = append(signature.Persons, certentry.Person{Name: "Đỗ Hoà", Identity: "056080000777"})
	w.certify(w.copyOf("Học bạ"), w.copyOf("Hộ chiếu"))
	w.certify(signature)
	w.goTo("2027-01-04")
	w.certify(w.copyOf("Học bạ"))
	for words, want := range map[string]string{
		"2": "2026-copies-2", "số 01": "2026-copies-1 2026-signatures-1", "hoc ba sau": "2026-copies-1",
		"đỗ hòa": "2026-signatures-1", "056080000777": "2026-signatures-1", "9": "", "khai sinh": "",
		sau.Identity: "2026-copies-1 2026-copies-2 2026-signatures-1 2027-copies-1",
	} {
		found, _, err := w.books().Search(w.clerk, certification.Query{Words: words, Year: 2026})
		var got []string
		for _, e := range found {
			got = append(got, e.Ref.String())
		}
		if slices.Sort(got); strings.Join(got, " ") != want || err != nil {
			t.Errorf("%q finds %q, want %q; %v", words, got, want, err)
		}
	}
	builder := officetest.OnlyIn(w.staff("tam", directory.Specialist), directory.Specialist, "construction")
	if _, _, err := w.books().Search(builder, certification.Query{Words: "1", Year: 2026}); !errors.Is(err,
		certification.ErrDenied) {
		t.Errorf("somebody of another field searches: %v", err)
	}
}

func TestAllNumbersBelowALostOneAreShownAsGivenTwice(t *testing.T) {
	for _, since := range []int{2, 4} {
		w := newWard(t).open(certentry.Copies, 0)
		w.certify(w.copyOf("Học bạ"))
		seen := w.putBack(3) // 2 to 4
		for range since {
			w.certify(w.copyOf("Hộ chiếu"))
		}
		must(t, w.books().Witness(t.Context(), w.clerk, seen))
		var got []uint32
		for _, e := range officetest.MustOf(w.books().Doubled()) {
			got = append(got, e.Ref.Number)
		}
		if want := []uint32{2, 3, 4}[:min(since, 3)]; !slices.Equal(got, want) {
			t.Errorf("after %d further entries, %v are shown, want %v", since, got, want)
		}
	}
}

// noted serves a visit whose note may have a number of the paper book.
func (w ward) noted(note string) error {
	v := w.visit(w.copyOf(""))
	v.Certifies, v.Note = nil, note
	_, err := w.try(v)
	return err
}

func TestABookIsNotOpenedBelowItsPaperBook(t *testing.T) {
	w, ctx := newWard(t), t.Context()
	series := w.books().Current(certentry.Copies)
	must(t, w.noted("7431"), w.noted("74320"))
	must(t, w.books().Strike(ctx, w.clerk, certentry.Ref{Series: series, Number: 74320}, "gõ nhầm"))
	w.refuses(w.books().GoOn(ctx, w.clerk, certification.GoOn{Series: series}), certification.RuleNumber, "number 7431")
	lastYear := certentry.Series{Year: series.Year - 1, Book: series.Book}
	if w.books().GoOn(ctx, w.chair, certification.GoOn{Series: lastYear, Last: 9000}) == nil {
		t.Error("the last number of another year has opened the book")
	}
	w.open(certentry.Copies, 7432)
}

// The clerk of 2 has pressed the key after midnight, and was served before the clerk of 3.
func TestAMonthCallsNoEntryOfAnotherMonthMissing(t *testing.T) {
	w := newWard(t).open(certentry.Copies, 0)
	for _, day := range []directory.Date{"2026-11-30", "2026-12-01", "2026-11-30", "2026-12-01"} {
		w.goTo(day)
		w.certify(w.copyOf("Học bạ"))
	}
	w.reads(2026, 11, "1 3")
	w.reads(2026, 12, "2 4")
}

// In a closed year nobody could strike the entry out, so its scan would be kept for ever.
func TestAYearIsNotClosedOverAnUnsignedElectronicCopy(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 0), t.Context()
	w.ConnectSigner()
	officer := w.Province.Officer(commune)
	must(t, w.Store.Update(ctx, func(t *store.Tx) error { return t.Accounts().Put(officer) }))
	e := w.copyOf("Học bạ")
	e.Electronic, e.Signer.Account = true, officer.ID
	e = w.certify(e)[0]
	w.goTo("2027-01-04")
	w.refuses(w.books().Close(ctx, w.chair, e.Ref.Series), certification.RuleNumber, "electronic copy 01")
	must(t, w.books().Strike(ctx, w.chair, e.Ref, "không quét"), w.books().Close(ctx, w.chair, e.Ref.Series))
}
