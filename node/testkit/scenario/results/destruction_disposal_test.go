package results_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/clock"
	"motcua/node/base/i18n"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/form"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/complaint"
	"motcua/node/oversight/statistics"
	"motcua/node/payment/reconcile"
	"motcua/node/records/destruction"
	"motcua/node/records/destruction/certificate"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/retention"
	. "motcua/node/testkit/officetest"
)

// disposalStory is a commune whose dossiers and books are all kept for two years.
type disposalStory struct {
	*Province
	*testing.T
	n           *Node
	head, admin directory.Account
}

func newStory(t *testing.T) *disposalStory {
	p := NewProvince(t)
	s := &disposalStory{p, t, p.Offices[Commune], p.Officer(Commune), p.Admin(Commune)}
	s.n.Disposal.Offices = func() []directory.OfficeCode { return []directory.OfficeCode{Commune, District, Island} }
	s.keepFor(2)
	return s
}

// keepFor publishes one class for everything but drafts.
func (s *disposalStory) keepFor(years int) {
	all := retention.Class{
		ID: "all", Name: directory.Text{VI: "Tất cả"}, Years: years, Archive: true, Basis: "12/QĐ-UBND",
		Procedures: []string{"1.001776", "2.000815"},
		Books:      slices.DeleteFunc(retention.Books(), func(b retention.Book) bool { return b == retention.Drafts }),
	}
	body := MustOf(json.Marshal(retention.Schedule{Classes: []retention.Class{all}}))
	s.Annexes = append(s.Annexes, directory.Annex{Name: retention.Annex, From: directory.DateOf(s.Now), Body: body})
}

func (s *disposalStory) must(errs ...error) { s.Helper(); Must(s.Province.T, errs...) }

func (s *disposalStory) on(day directory.Date) { s.Now = day.Time().Add(9 * time.Hour) }

func (s *disposalStory) closed(n int) (out []Marked) {
	for i := range n {
		out = append(out, s.MarkedDossier(fmt.Sprintf("Mark%c%cx", 'a'+i/26, 'a'+i%26), fmt.Sprintf("0561990%05d", i+1)))
	}
	return out
}

func (s *disposalStory) due() map[string]destruction.Due {
	out := map[string]destruction.Due{}
	for _, d := range MustOf(s.n.Disposal.Status(s.Context())).Due {
		out[d.Name()] = d
	}
	return out
}

const dossiers = "class-all-2026"

func (s *disposalStory) propose(names ...string) string {
	s.Helper()
	number, err := s.n.Disposal.Propose(s.Context(), s.admin, names, "")
	s.must(err)
	return number
}

func (s *disposalStory) approve(number string) string {
	s.Helper()
	s.must(s.n.Disposal.Approve(s.Context(), s.admin, number, ""))
	s.must(s.n.Disposal.Approve(s.Context(), s.head, number, "5/QĐ"))
	return number
}

// after lets some time pass, runs the job, and returns the list.
func (s *disposalStory) after(d time.Duration, number string) destruction.List {
	s.Helper()
	s.Now = s.Now.Add(d)
	s.must(s.n.Disposal.CarryOut(s.Context()))
	return MustOf(s.n.Disposal.List(s.head, number))
}

func (s *disposalStory) buried(m Marked) (is bool) {
	s.must(s.n.Store.View(func(t *store.Tx) (err error) { _, is, err = t.Grave(m.Chain); return err }))
	return is
}

// refused checks that an error is the fault of some words.
func (s *disposalStory) refused(err error, key string, args ...any) {
	s.Helper()
	problems, _ := errors.AsType[form.Problems](err)
	if len(problems) != 1 || problems[0].Message.EN != i18n.EN.T(key, args...) {
		s.Errorf("got %v, want %q", err, i18n.EN.T(key, args...))
	}
}

func (s *disposalStory) complain(at, to directory.OfficeCode, about string) string {
	in := complaint.Filing{To: string(to), Text: "Secretgrievance"}
	in.Kind, in.Sender, in.Dossier = complaint.Feedback, dossier.Applicant{Name: "Lê An", Phone: "0901234567"}, about
	code := MustOf(s.Offices[at].Complaints.File(s.Context(), in, ""))
	s.Carry()
	return code
}

func (s *disposalStory) answer(at directory.OfficeCode, code string) {
	e := complaint.Entry{Act: complaint.Answer, Text: "Đã xử lý", Finding: complaint.Right}
	s.must(s.Offices[at].Complaints.Do(s.Context(), s.Officer(at), code, e, ""))
	s.Carry()
}

func (s *disposalStory) credit(n reconcile.Notice) {
	n.Source, n.Amount, n.At = "1", 8000, s.Now.UnixMilli()
	s.must(s.n.Store.Update(s.Context(), MustOf(s.n.Credits.Arrive(s.Context(), n)).Extra))
}

func TestNothingEndsWithoutTwoPeopleAndThirtyDays(t *testing.T) {
	s := newStory(t)
	ctx, d, m := t.Context(), s.n.Disposal, s.closed(1)[0]
	s.on("2028-12-31")
	_, err := d.Propose(ctx, s.admin, []string{dossiers}, "")
	if s.refused(err, "records.fault.moved"); len(s.due()) != 0 {
		t.Fatalf("due on its last day: %v", s.due())
	}
	s.on("2029-01-01")
	if s.must(d.CarryOut(ctx)); s.buried(m) || s.due()[dossiers].Free != 1 || s.due()[dossiers].Unarchived != 1 {
		t.Fatalf("destroyed without a list, or not due: %v", s.due())
	}
	clerk := s.Staff("desk", Commune, directory.DeskOfficer)
	if _, err := d.Propose(ctx, clerk, []string{dossiers}, ""); directory.CodeOf(err) != directory.Denied {
		t.Errorf("proposed by an officer who is no records clerk: %v", err)
	}
	number := MustOf(d.Propose(ctx, s.admin, []string{dossiers}, "once"))
	_, err = d.Propose(ctx, s.admin, []string{dossiers}, "another")
	if s.refused(err, "records.fault.moved"); MustOf(d.Propose(ctx, s.admin, []string{dossiers}, "once")) != number {
		t.Error("a repeat made another list")
	}

	s.admin.Identity, s.head.Identity = "056180000001", "056180000002"
	s.must(d.Approve(ctx, s.admin, number, ""), d.Approve(ctx, s.admin, number, "5/QĐ"))
	twin := s.Staff("twin", Commune, directory.Signatory)
	twin.Identity = s.admin.Identity
	s.refused(d.Approve(ctx, twin, number, "5/QĐ"), "records.bar.same")
	s.refused(d.Approve(ctx, s.Staff("second", Commune, directory.Admin), number, "5/QĐ"), "records.bar.signatory")
	s.refused(d.Approve(ctx, s.head, number, " "), "records.fault.empty")
	if err := d.Approve(ctx, s.Officer(District), number, "5/QĐ"); directory.CodeOf(err) != directory.Denied {
		t.Errorf("approved by another office's head: %v", err)
	}
	if l := s.after(2*destruction.Wait, number); l.State() != destruction.Proposed || MustOf(d.Awaiting(s.head)) != 1 {
		t.Fatalf("with one approval: %s", l.State())
	}
	s.must(d.Approve(ctx, s.head, number, "5/QĐ"))
	if l := s.after(destruction.Wait-time.Second, number); l.State() != destruction.Approved || s.buried(m) {
		t.Fatalf("before the wait is over: %s", l.State())
	}
	if fate, _, _ := d.FateOf(m.Chain); fate.Until != "2028-12-31" || fate.List.Number != number {
		t.Errorf("the dossier's page would say %+v", fate)
	}
	if l := s.after(time.Second, number); l.State() != destruction.Destroyed || !s.buried(m) || l.Status().Dossiers != 1 {
		t.Fatalf("after the wait: %+v", l)
	}
	s.refused(d.CallOff(ctx, s.head, number, "Muộn"), "records.fault.closed")

	for _, at := range []directory.OfficeCode{Commune, District} {
		_, err := s.Offices[at].Portal.Track(ctx, strings.ToLower(m.Code), "4567")
		if gone, ok := errors.AsType[*ledger.DossierDestroyed](err); !ok || gone.On != directory.DateOf(s.Now) {
			t.Errorf("tracked at %s: %v", at, err)
		}
	}
}

func TestTwoAccountsOfOneNameAreOnePersonUnlessTheirNumbersDiffer(t *testing.T) {
	s := newStory(t)
	ctx, d := t.Context(), s.n.Disposal
	s.closed(1)
	s.on("2029-01-02")
	number := s.propose(dossiers)
	s.admin.Name, s.admin.Identity, s.head.Name = "Lê Văn Hùng", "056180000001", "LÊ VĂN  HÙNG"
	s.must(d.Approve(ctx, s.admin, number, ""))
	s.refused(d.Approve(ctx, s.head, number, "5/QĐ"), "records.bar.name")
	s.head.Identity = "056180000002"
	s.must(d.Approve(ctx, s.head, number, "5/QĐ"))
}

func TestAnOrderForAYearHoldsAllThatWasInHandInIt(t *testing.T) {
	s := newStory(t)
	all := s.closed(4)
	for i, years := range [][3]int{{2026, 2026, 2027}, {2026, 2027, 2027}, {2025, 2025, 2025}, {2027, 2027, 2027}} {
		in := func(n int) int64 { return retention.LastDay(years[n]).Time().UnixMilli() }
		s.must(s.n.Store.Update(t.Context(), func(t *store.Tx) error {
			row := MustOf(t.Rows().Get(all[i].Chain))
			row.Accepted, row.Returned, row.Updated = in(0), in(1), in(2)
			return t.Rows().Put(row)
		}))
	}
	s.on("2030-01-02")
	number := s.approve(s.propose("class-all-2025", "class-all-2027"))
	s.must(s.n.Disposal.Hold(t.Context(), s.head, destruction.Order{Reference: "58/TTr", Year: 2026}, "a"))
	s.after(destruction.Wait, number)
	for i, m := range all {
		if s.buried(m) != (i > 1) {
			t.Errorf("dossier %d: destroyed %t", i, s.buried(m))
		}
	}
}

func TestASecondOrderFromTheSameFormIsNotLost(t *testing.T) {
	s := newStory(t)
	for _, year := range []int{2025, 2025, 2026} {
		s.must(s.n.Disposal.Hold(t.Context(), s.head, destruction.Order{Reference: "58/TTr", Year: year}, "once"))
	}
	if all := MustOf(s.n.Disposal.Orders(s.head)); len(all) != 2 {
		t.Errorf("%+v", all)
	}
}

func TestAListThatIsCalledOffDestroysNothing(t *testing.T) {
	s := newStory(t)
	m := s.closed(1)[0]
	s.on("2029-01-02")
	number := s.approve(s.propose(dossiers))
	s.Now = s.Now.Add(destruction.Wait - time.Hour)
	s.must(s.n.Disposal.CallOff(t.Context(), s.admin, number, "Chờ thanh tra"))
	l := s.after(destruction.Wait, number)
	if l.State() != destruction.CalledOff || s.buried(m) || s.propose(dossiers) == number {
		t.Errorf("%s; buried %t", l.State(), s.buried(m))
	}
}

func TestWhatComesAfterTheApprovalStillHoldsADossier(t *testing.T) {
	s := newStory(t)
	ctx, d, all := t.Context(), s.n.Disposal, s.closed(8)
	s.on("2029-01-02")
	number := s.approve(s.propose(dossiers))
	s.must(d.Hold(ctx, s.admin, destruction.Order{Reference: "58/TTr", Codes: []string{strings.ToLower(all[0].Code)}},
		"a"))
	s.complain(Commune, Commune, all[1].Code)
	s.complain(Island, District, all[2].Alias) // this office never sees it
	s.credit(reconcile.Notice{ID: "1", Text: "ck " + strings.ToLower(dossier.Reference(all[3].Code))})
	s.must(d.TakeOut(ctx, s.admin, number, " "+all[4].Code, "Còn cần"))
	s.refused(d.TakeOut(ctx, s.admin, number, all[4].Code, "Còn cần"), "records.fault.not_listed")
	s.must(s.n.Store.Update(ctx, func(t *store.Tx) error { // as a correction does
		row := MustOf(t.Rows().Get(all[5].Chain))
		row.Updated = s.Now.UnixMilli()
		return t.Rows().Put(row)
	}))
	s.answer(District, s.complain(Commune, District, all[6].Code))

	l := s.after(destruction.Wait, number)
	want := []destruction.Reason{
		destruction.Ordered, destruction.Disputed, destruction.Disputed, destruction.Unpaid, destruction.TakenOut,
		destruction.NotDue, "", "",
	}
	for i, line := range MustOf(d.Lines(s.head, l, 0)) {
		if line.Code != all[i].Code || line.Kept != want[i] || line.Destroyed != (want[i] == "") ||
			s.buried(all[i]) != line.Destroyed {
			t.Errorf("dossier %d: %+v, want %q", i, line, want[i])
		}
	}
	if due := s.due()[dossiers]; l.Status().Dossiers != 2 || l.Silent != 0 || due.Held != 4 || due.Free != 1 {
		t.Errorf("%+v; still due %+v", l, due)
	}

	order := MustOf(d.Orders(s.head))[0]
	if s.must(d.Lift(ctx, s.head, order.ID, "Đã kết luận")); s.due()[dossiers].Free != 2 {
		t.Errorf("after the order was lifted: %+v", s.due()[dossiers])
	}
	s.refused(d.Hold(ctx, s.admin, destruction.Order{Reference: "x", Codes: []string{all[7].Code}}, "b"),
		"records.fault.destroyed", all[7].Code)
	s.refused(d.Hold(ctx, s.admin, destruction.Order{Reference: "x", Codes: []string{"abc"}}, "b"),
		"records.fault.code", "abc")
}

func TestAReopenedDossierAndAnUnpaidOneStay(t *testing.T) {
	s := newStory(t)
	ctx := t.Context()
	stopped := s.MarkedSubmission("Stopped", "056199000001")
	stopped.Code = MustOf(s.n.Acts.Accept(ctx, s.head, stopped.Alias, "a"))
	s.must(s.n.Drafts.Withdraw(ctx, stopped.Citizen, stopped.Code, "Nhầm", "b"))
	owing := s.MarkedDossier("Owing", "056199000002")
	s.must(s.n.Store.Update(ctx, func(t *store.Tx) error {
		row := MustOf(t.Rows().Get(owing.Chain))
		bill := dossier.Bill{Said: true, Items: []dossier.Charge{{Name: "Phí", Amount: 1}}}
		row.Extra = ledger.Extra{Bill: &bill}.Pack()
		return t.Rows().Put(row)
	}))
	s.on("2029-01-02")
	if v := MustOf(s.n.Disposal.Survey(ctx, s.head)); v.Held[destruction.Unpaid] != 1 {
		t.Errorf("held: %v", v.Held)
	}
	number := s.approve(s.propose(dossiers))
	s.must(s.n.Endings.Reopen(ctx, s.head, stopped.Chain, "", "Theo bản án", "c"))
	l := s.after(destruction.Wait, number)
	lines := MustOf(s.n.Disposal.Lines(s.head, l, 0))
	if len(lines) != 1 || lines[0].Kept != destruction.Open || s.buried(stopped) {
		t.Errorf("%+v", lines)
	}
}

func TestALongerPeriodSavesWhatIsApproved(t *testing.T) {
	s := newStory(t)
	m := s.closed(1)[0]
	s.on("2029-01-02")
	number := s.approve(s.propose(dossiers, "book-looks-2026"))
	s.keepFor(5)
	if l := s.after(destruction.Wait, number); s.buried(m) || l.Status().Entries != 0 ||
		l.State() != destruction.Destroyed {
		t.Errorf("%+v", l)
	}
}

func TestAClockInDoubtDestroysNothing(t *testing.T) {
	s := newStory(t)
	m := s.closed(1)[0]
	s.on("2029-01-02")
	number := s.approve(s.propose(dossiers))
	approved := s.Now
	s.n.Clock = clock.Open(clock.Config{
		Path: filepath.Join(t.TempDir(), "clock"), LastRecord: approved, Log: slog.New(slog.DiscardHandler),
		Machine: func() time.Time { return approved.Add(2 * destruction.Wait) },
	})
	if l := s.after(2*destruction.Wait, number); l.Begun != 0 || s.buried(m) {
		t.Fatalf("destroyed by a clock that has jumped: %+v", l)
	}
	if s.n.Clock = nil; s.after(0, number).State() != destruction.Destroyed {
		t.Error("not destroyed at the same time, beyond doubt")
	}
}

func TestALostListKeepsItsNumber(t *testing.T) {
	s := newStory(t)
	s.closed(1)
	s.on("2029-01-02")
	restore := s.n.BackUp()
	lost := s.propose(dossiers)
	restore()
	s.must(s.n.Store.Update(t.Context(), func(t *store.Tx) error { return ledger.SetRestored(t, s.Now) }))
	s.Report()
	if s.propose(dossiers) == lost {
		t.Errorf("%s is given twice", lost)
	}
}

func TestAfterARestoreAListMustBeApprovedAgain(t *testing.T) {
	s := newStory(t)
	m := s.closed(1)[0]
	s.on("2029-01-02")
	number := s.approve(s.propose(dossiers))
	restore := s.n.BackUp()
	s.must(s.n.Disposal.CallOff(t.Context(), s.head, number, "Chờ thanh tra"))
	restore()
	s.must(s.n.Store.Update(t.Context(), func(t *store.Tx) error { return ledger.SetRestored(t, s.Now) }))
	s.Report()
	if l := s.after(destruction.Wait, number); l.State() != destruction.Proposed || len(l.Voided) != 2 || s.buried(m) {
		t.Fatalf("the lost call-off is ignored: %+v", l)
	}
	if s.after(destruction.Wait, s.approve(number)); !s.buried(m) {
		t.Error("not destroyed after two more approvals")
	}
}

func TestAnOrderGoesToTheSuccessor(t *testing.T) {
	s := newStory(t)
	all := s.closed(2)
	s.must(s.n.Disposal.Hold(t.Context(), s.head, destruction.Order{Reference: "58/TTr", Year: 2026}, "a"))
	s.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{Commune: Successor})
	s.HandOver(Commune, Successor)
	for s.Carry() > 0 {
	}
	for _, m := range all {
		if fate, own, err := s.Offices[Successor].Disposal.FateOf(m.Chain); !own || fate.Order.Reference != "58/TTr" {
			t.Errorf("at the successor: %+v, %t, %v", fate, own, err)
		}
	}
}

func TestTheCertificateVerifiesAndNoChangeOfItDoes(t *testing.T) {
	s := newStory(t)
	province, all := s.Chart(), s.closed(2)
	s.on("2029-01-02")
	number := s.approve(s.propose(dossiers))
	s.must(s.n.Disposal.TakeOut(t.Context(), s.admin, number, all[0].Code, "Còn cần"))
	if _, err := s.n.Disposal.Certificate(s.head, s.after(0, number)); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("a certificate before the destruction: %v", err)
	}
	file := MustOf(s.n.Disposal.Certificate(s.head, s.after(destruction.Wait, number)))
	r, err := certificate.Check(file, evidence.Known{Province: &province})
	if err != nil || !slices.Equal(r.Dossiers, []string{all[1].Code}) || len(r.Approvers) != 2 || r.Decision != "5/QĐ" {
		t.Fatalf("%+v, %v", r, err)
	}
	told := strings.Join(r.Tell(i18n.EN), "\n")
	if !strings.Contains(told, "Tất cả, 2026: 1 destroyed (kept for 2 years") {
		t.Error(told)
	}
	for old, forged := range map[string]string{all[1].Code: all[0].Code, "5/QĐ": "6/QĐ"} {
		_, err := certificate.Check(bytes.Replace(file, []byte(old), []byte(forged), 1), evidence.Known{})
		if !errors.Is(err, certificate.ErrForged) {
			t.Errorf("with %s for %s: %v", forged, old, err)
		}
	}
	other := directory.Fingerprint(digest.Of(nil))
	if _, err := certificate.Check(file, evidence.Known{Province: &other}); !errors.Is(err, certificate.ErrProvince) {
		t.Errorf("for another province: %v", err)
	}
	if _, err := certificate.Check(file[:len(file)/2], evidence.Known{}); !errors.Is(err, certificate.ErrDamaged) {
		t.Errorf("half of it: %v", err)
	}
}

// refusedRows gives the office the rows of many refused submissions, and returns their chains.
func (s *disposalStory) refusedRows(n int) (chains []digest.Digest) {
	for i := range n {
		chains = append(chains, digest.Of(fmt.Append(nil, i)))
	}
	for some := range slices.Chunk(chains, 200) {
		s.must(s.n.Store.Update(s.Context(), func(t *store.Tx) (err error) {
			for _, chain := range some {
				code := strings.ToUpper(chain.String())
				err = errors.Join(err, t.Rows().Put(store.Row{
					Chain: chain, Kind: store.RowRoot, Alias: code[:4] + "-" + code[4:8] + "-" + code[8:12], Root: string(Commune),
					Procedure: "1.001776", Status: string(dossier.StatusRefused), Updated: s.Now.UnixMilli(),
				}))
			}
			return err
		}))
	}
	return chains
}

func TestALongListGoesOnAfterACrash(t *testing.T) {
	s := newStory(t)
	ctx, chains := t.Context(), s.refusedRows(1020)
	s.on("2029-01-02")
	number := s.approve(s.propose(dossiers))
	last := MustOf(s.n.Disposal.Lines(s.head, s.after(0, number), 0))[1019]
	s.must(s.n.Disposal.TakeOut(ctx, s.head, number, last.Code, "Còn cần"))
	// The eraser has committed, and the list has not counted that.
	chains = slices.DeleteFunc(chains, func(c digest.Digest) bool { return c == last.Chain })
	MustOf(s.n.Eraser.Destroy(ctx, erasure.Decision{Number: number}, chains[:100], nil))
	MustOf(s.n.Eraser.Destroy(ctx, erasure.Decision{Number: "another"}, chains[100:101], nil))

	l := s.after(destruction.Wait, number)
	_, codes, err := s.n.Disposal.Statement(s.head, l)
	if p := l.Parts[0]; err != nil || p.Listed != 1020 || p.Out != 1 || p.Destroyed != 1018 || len(codes[0]) != 1018 {
		t.Errorf("%+v with %d codes: %v", p, len(codes[0]), err)
	}
	if due := s.due()[dossiers]; due.Free != 1 || s.buried(Marked{Chain: last.Chain}) {
		t.Errorf("still due: %+v", due)
	}
}

func TestAListThatIsCalledOffHalfWayKeepsTheRest(t *testing.T) {
	s := newStory(t)
	ctx, m := t.Context(), s.closed(1)[0]
	sent := store.Notice{At: s.Now.UnixMilli(), State: store.NoticeSent}
	s.must(s.n.Store.Update(ctx, func(t *store.Tx) error { return t.Notices().Put(sent) }))
	s.on("2029-01-02")
	number := s.approve(s.propose(dossiers, "book-notices-2026"))
	s.Now = s.Now.Add(destruction.Wait)
	walks := s.n.Disposal.Books[retention.Notices]
	s.n.Disposal.Books[retention.Notices] = []store.Walk{func(*store.Tx, string, func(string, store.Aged) bool) error {
		return store.ErrDamaged
	}}
	if err := s.n.Disposal.CarryOut(ctx); !errors.Is(err, store.ErrDamaged) || !s.buried(m) {
		t.Fatalf("the run was to stop behind the dossiers: %v", err)
	}
	s.n.Disposal.Books[retention.Notices] = walks
	s.must(s.n.Disposal.CallOff(ctx, s.head, number, "Dừng lại"))
	if got := s.after(0, number).Status(); got.State != destruction.Destroyed || got.Dossiers != 1 || got.Entries != 0 {
		t.Errorf("%+v", got)
	}
}

func TestADestroyedDossierCountsOnceAtItsOfficeInCharge(t *testing.T) {
	s := newStory(t)
	ctx := t.Context()
	s.MoreOffices = []directory.Office{{Code: Island, Level: "commune", Parent: District}}
	visit := counter.Visit{Procedure: "1.001776", InCharge: Island, Applicant: dossier.Applicant{Name: "Lê An"}}
	root := MustOf(s.n.Reception.Receive(ctx, s.head, visit, ""))
	s.Carry()
	s.must(s.n.Acts.Stop(ctx, s.head, root.Chain, dossier.Withdrawn, "", ""))
	for s.Carry() > 0 {
		s.n.Post.Watches.Sweep(ctx)
	}

	s.on("2029-01-01")
	s.after(31*24*time.Hour, s.approve(s.propose(dossiers)))
	s.n.Erase()
	s.Offices[Island].Erase()
	if !s.buried(Marked{Chain: root.Chain}) {
		t.Fatal("the dossier is not destroyed")
	}

	year := statistics.Query{From: "2026-01-01", To: "2026-12-31"}
	for code, want := range map[directory.OfficeCode]int{Commune: 0, Island: 1} {
		if got := s.Offices[code].CheckFigures(year)[indicator.Received]; got != want {
			t.Errorf("received at %s = %d, want %d", code, got, want)
		}
	}
}

func TestAnUnsignedCertificationIsNotDestroyed(t *testing.T) {
	s := newStory(t)
	entry := s.Certifying().CertifiesCopies("Học bạ")
	s.on("2030-03-02")

	if fate, _, err := s.n.Disposal.FateOf(entry.Chain); fate.Hold != destruction.Open || err != nil {
		t.Errorf("hold = %q, %v; want %q", fate.Hold, err, destruction.Open)
	}
}
