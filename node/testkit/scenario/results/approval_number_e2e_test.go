//go:build e2e

package results_test

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/document/pades"
	"motcua/node/dossier"
	"motcua/node/result/approval"
	"motcua/node/result/outgoing"
	"motcua/node/signing/signer"
	"motcua/node/store/numbering"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/printtest"
)

func rejected(e *approval.Edit) {
	e.Outcome, e.Reason = dossier.Rejected, "Chưa đủ 75 tuổi.\nĐang hưởng lương hưu."
}

func (c *signingOffice) verifies(file []byte, signatures int) {
	c.t.Helper()
	s, err := c.Signatures.File(c.t.Context(), file)
	if err != nil || s.Verdict() != pades.Valid || len(s.Signatures) != signatures || s.Ref == "" {
		c.t.Errorf("not a valid result with %d signatures: %+v %v", signatures, s, err)
	}
}

// TestNumbersHaveNoGapAndNoDouble signs six decisions, and sixty with MOTCUA_LONG=1.
func TestNumbersHaveNoGapAndNoDouble(t *testing.T) {
	c, ctx, n := newCommune(t), t.Context(), 6
	if testenv.Long() {
		n = 60
	}
	c.ConnectSigner()
	refused(t, c.book().GoOnFrom(ctx, c.specialist, "QĐ", 124), "for the head")
	must(t, c.book().GoOnFrom(ctx, c.head, "QĐ", 124))
	back, want := c.offered(), "1-124:paper"
	var all []approval.Choice
	for i := range n {
		c.Province.Now = c.Province.Now.Add(5 * time.Minute)
		all, want = append(all, c.offered()), fmt.Sprint(want, " ", 125+i)
	}
	c.Province.Cut[c.Code] = true
	if _, err := c.Proposals.Sign(ctx, c.head, all, "wrong"); !errors.Is(err, signer.ErrPIN) {
		t.Fatal(err)
	}
	must(t, c.Proposals.SendBack(ctx, c.head, back, "Sai", ""))
	c.signs(1, back, all[0]) // and then the power fails
	c.Close()
	c.Open(c.Code)
	c.withKeys()
	other := c.Province.Staff("pho", c.Code, directory.Signatory) // who has no key
	var theirs []approval.Choice
	for _, choice := range all[n/2:] {
		theirs = append(theirs, c.item(choice.Chain).Choice(c.Proposals.Signatory(ctx, other)))
	}
	var both sync.WaitGroup
	both.Go(func() { c.Proposals.Sign(ctx, other, theirs, "") })
	both.Go(func() { c.Proposals.Sign(ctx, c.head, all, trustmock.PIN) })
	both.Wait()
	c.signs(2, all[0], all[1]) // a repeat
	c.reads("QĐ", want)
	lines, err := c.book().Lines(c.head, numbering.SeriesOn(c.Today(), "QĐ"))
	must(t, err)
	for _, l := range lines[1:] {
		printtest.Says(t, c.result(l.Of.Chain), "Số: "+l.Of.Number, "ngày 25 tháng 11 năm 2026")
	}
	c.verifies(c.result(all[1].Chain), 2)
	refused(t, c.book().GoOnFrom(ctx, c.head, "QĐ", 125), "rule number")
}

func TestTheYearTurns(t *testing.T) {
	c := newCommune(t)
	first, second := c.offered(), c.offered()
	c.Province.Now = time.Date(2026, 12, 31, 23, 59, 0, 0, directory.Zone)
	first, _ = c.read(first.Chain)
	second, _ = c.read(second.Chain)
	c.signs(1, first)
	c.Province.Now = c.Province.Now.Add(2 * time.Minute)
	c.signs(0, second)
	second, _ = c.read(second.Chain)
	c.signs(1, second)
	printtest.Says(t, c.result(second.Chain), "Số: 01/QĐ-UBND", "ngày 01 tháng 01 năm 2027")
}

func (c *signingOffice) withClerk() directory.Account {
	clerk := c.Province.Staff("vanthu", c.Code, directory.DeskOfficer)
	c.Accounts.RefreshStaff(c.t.Context())
	s := outgoing.Settings{Clerks: []directory.AccountID{clerk.ID}}
	refused(c.t, c.book().Set(c.t.Context(), clerk, s), "for the head")
	must(c.t, c.book().Set(c.t.Context(), c.head, s))
	return clerk
}

// passes has the head sign for the records clerk, and returns what the clerk is shown.
func (c *signingOffice) passes(clerk directory.Account, choice approval.Choice) approval.Choice {
	c.t.Helper()
	out, err := c.Proposals.Sign(c.t.Context(), c.head, []approval.Choice{choice}, trustmock.PIN)
	if err != nil || len(out.Decided) > 0 || len(out.Done) != 1 || c.state(choice.Chain).Outcome != 0 {
		c.t.Fatalf("it does not wait for the clerk: %+v %v", out, err)
	}
	k, err := c.Proposals.SignedCase(clerk, choice.Chain)
	must(c.t, err)
	return k.ToIssue()
}

func (c *signingOffice) issues(clerk directory.Account, want int, all ...approval.Choice) {
	c.t.Helper()
	if out, err := c.Proposals.Issue(c.t.Context(), clerk, all); err != nil || len(out.Decided) != want {
		c.t.Fatalf("%d issued, want %d; left %v: %v", len(out.Decided), want, out.Left, err)
	}
}

func TestARecordsClerkIssuesWhatWasSigned(t *testing.T) {
	c, ctx := newCommune(t).withKeys(), t.Context()
	clerk := c.withClerk()
	choice, seen := c.read(c.offered().Chain)
	good, back, changed := c.passes(clerk, choice), c.passes(clerk, c.offered()), c.passes(clerk, c.offered())
	notice := c.passes(clerk, c.offered(rejected))
	refused(t, c.propose(good.Chain), "clerk.no_change")
	_, err := c.Proposals.Issue(ctx, c.head, []approval.Choice{good})
	refused(t, err, "records clerk")
	must(t, c.Proposals.Return(ctx, clerk, back, "Sai thể thức", ""),
		c.Team.Note(ctx, c.specialist, changed.Chain, "Xin khoan ban hành", ""),
		c.Acts.Extend(ctx, c.head, good.Chain, "2027-03-01", "Chờ ban hành", "")) // the head of its chain moves
	if _, n, err := c.Proposals.Signed(clerk); err != nil || n != 2 || !c.item(changed.Chain).Signable() {
		t.Errorf("%d wait for the clerk: %v", n, err)
	}
	c.Province.Now = c.Province.Now.Add(24 * time.Hour)
	c.issues(clerk, 2, back, changed, good, notice)
	c.issues(clerk, 1, good)
	c.reads("QĐ", "01")
	c.reads("TB", "01")
	file := c.result(good.Chain)
	printtest.Save(t, "issued.pdf", file)
	laidOut := strings.Join(strings.Fields(printtest.Run(t, file, "pdftotext", "-layout", "-", "-")), " ")
	for _, words := range []string{"Số: 01/QĐ-UBND", "ngày 26 tháng 11 năm 2026"} {
		if !strings.Contains(laidOut, words) {
			t.Errorf("it lacks %q: %s", words, laidOut)
		}
	}
	if c.verifies(file, 4); !bytes.HasPrefix(file, seen) {
		t.Error("what was issued does not begin with what the signatory saw")
	}
	must(t, c.Results.Recall(ctx, c.head, good.Chain, c.state(good.Chain).Results[0].Blob, "Nhầm", ""))
	if s, err := c.Signatures.File(ctx, file); err != nil || s.Amended.IsZero() {
		t.Errorf("its recall is not found: %v", err)
	}
	c.reads("QĐ", "01!")
}

func TestAClerkIssuesNothingForWhoMayNotSignAnyMore(t *testing.T) {
	c := newCommune(t)
	clerk := c.withClerk()
	first, second := c.passes(clerk, c.offered()), c.passes(clerk, c.offered())
	c.issues(clerk, 1, first)
	printtest.Says(t, c.result(first.Chain), "Số: 01/QĐ-UBND", "ngày 25 tháng 11", c.head.Name)
	gone := c.head
	gone.Disabled, gone.Version = true, 2
	c.Province.Accounts[gone.Login] = gone
	c.Accounts.RefreshStaff(t.Context())
	c.issues(clerk, 0, second)
}

func TestARefusalIsDraftedSignedAndNumbered(t *testing.T) {
	c, ctx := newCommune(t).withKeys(), t.Context()
	choice, seen := c.read(c.offered(rejected, numbered("7/QĐ-UBND")).Chain)
	chain := choice.Chain
	says := []string{
		"THÔNG BÁO", "Kính gửi: Nguyễn Thị Ánh", c.state(chain).Code, "Căn cứ Nghị định số", "Chưa đủ 75 tuổi.",
		"Đang hưởng lương hưu.", "khiếu nại", c.head.Name,
	}
	printtest.Says(t, seen, says...)
	if _, err := c.Proposals.Sign(ctx, c.head, []approval.Choice{choice}, ""); err == nil {
		t.Error("it was signed without a PIN")
	}
	c.signs(1, choice)
	file := c.result(chain)
	printtest.Save(t, "refusal.pdf", file)
	printtest.Says(t, file, append(says, "Số: 01/TB-UBND")...)
	c.verifies(file, 2)

	must(t, c.Acts.ReturnUnpaid(ctx, c.head, chain, "desk", "", ""),
		c.Endings.Reopen(ctx, c.head, chain, "approve", "Khiếu nại đúng", ""))
	r := approval.Rejection{Reason: "Vẫn chưa đủ tuổi", PIN: trustmock.PIN}
	for range 2 {
		if done, err := c.Proposals.Reject(ctx, c.head, chain, r, "form"); err != nil || done.Number != "02/TB-UBND" {
			t.Errorf("%+v %v", done, err)
		}
	}
	c.reads("TB", "01! 02")
}

func TestAnUploadServesOneOutcome(t *testing.T) {
	c := newCommune(t)
	upload := func(words string) func(*approval.Edit) {
		return func(e *approval.Edit) { e.File = wordFile(t, "{{số}} {{họ tên}} "+words) }
	}
	shows := func(chain digest.Digest, words string) {
		t.Helper()
		_, seen := c.read(chain)
		printtest.Says(t, seen, words)
	}
	chain := c.offered(upload("được cấp")).Chain
	must(t, c.propose(chain, rejected))
	shows(chain, "Chưa đủ 75 tuổi")
	must(t, c.propose(chain, rejected, upload("bị từ chối")), c.propose(chain, rejected))
	shows(chain, "bị từ chối")
	refused(t, c.propose(chain, func(e *approval.Edit) { e.Outcome, e.Source = dossier.Approved, approval.FromFile }),
		"proposal.need_file")
	must(t, c.propose(chain, func(e *approval.Edit) { e.Reason = "Lý do khác" }))
	shows(chain, "Lý do khác")
}
