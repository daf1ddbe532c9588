package casework_test

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/casework/messaging"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/quota"
	ot "motcua/node/testkit/officetest"
)

func TestAQuestionAndItsAnswerCrossThreeOffices(t *testing.T) {
	k, ctx := talkUnderWay(t), t.Context()
	ot.Must(t, k.Offices[root].Team.Note(ctx, k.officers[root], k.rows[root], "Ghi chú nội bộ", ""))
	k.Cut[portal] = true
	ot.Must(t, k.ask(portal, "Hỏi", "ảnh.pdf"))
	k.reads(k.atPortal(portal), "Hỏi:waiting")
	k.Cut[portal] = false
	k.settle()
	k.waits(root, 1)
	k.waits(decider, 1)
	_, r, err := k.Offices[decider].Desk.File(ctx, k.officers[decider], k.rows[decider],
		k.atDesk(decider).Entries()[0].Files[0].Blob)
	if err != nil || !bytes.Equal(ot.ReadAll(t, r), contentOf("ảnh.pdf")) {
		t.Fatalf("the file at the office that decides: %v", err)
	}

	k.Cut[decider] = true
	ot.Must(t, k.answer(decider, "Đáp", "mẫu.pdf"))
	k.reads(k.atDesk(decider), "Hỏi:answered, Đáp:waiting")
	k.waits(decider, 0)
	k.waits(root, 1)
	k.Cut[decider] = false
	k.settle()
	k.waits(root, 0)
	k.reads(k.atDesk(decider), "Hỏi:answered, Đáp:recorded")
	k.pass(time.Hour)
	answer := k.atPortal(portal).Entries()[1]
	_, r, err = k.Offices[portal].Portal.File(ctx, k.citizen, k.code, answer.Files[0].Blob)
	if err != nil || !bytes.Equal(ot.ReadAll(t, r), contentOf("mẫu.pdf")) || answer.Office.Code != decider {
		t.Fatalf("the answer at the portal: %+v %v", answer, err)
	}
	k.Cut[portal] = true
	k.reads(k.atPortal(portal), "Hỏi:answered, Đáp:recorded")

	k.SameEverywhere(k.rows[root])
	info, r, err := k.Offices[root].Prover.EvidenceOf(ctx, k.rows[root])
	report := ot.CheckEvidence(t, k.Chart(), info, r, err)
	if !slices.ContainsFunc(report.Files, func(f evidence.File) bool { return f.Name == "ảnh.pdf" && f.Message }) {
		t.Errorf("the evidence lists %+v", report.Files)
	}
	if !slices.ContainsFunc(k.page(root).History, func(e overview.Event) bool {
		return e.Kind == action.MessageSent && e.Note == "Đáp" && e.Actor == k.officers[decider].Name
	}) {
		t.Errorf("the history is %+v", k.page(root).History)
	}
}

func TestAnAnswerIsUnreadUntilItIsOpened(t *testing.T) {
	k := talkUnderWay(t)
	unread := func(want bool) {
		t.Helper()
		for _, at := range []directory.OfficeCode{portal, root} {
			n := k.Offices[at]
			mine, _, err := n.Portal.MyDossiers(t.Context(), k.citizen)
			ot.Must(t, err)
			if _, got, err := n.Messages.Unread(k.citizen, mine[0]); err != nil || got != want {
				t.Errorf("unread at %s: %v, %v", at, got, err)
			}
			ot.Must(t, n.Messages.MarkRead(t.Context(), k.citizen, k.atPortal(at)))
		}
	}
	unread(false)
	for range 2 {
		ot.Must(t, k.answer(root, "Mời ông/bà đến"))
		k.settle()
		unread(true)
		unread(false)
	}
}

func TestAMessageIsNoRequestToSupplement(t *testing.T) {
	k, ctx := newTalk(t), t.Context()
	k.citizen = k.Citizen("anh")
	k.code = k.Submit(portal, k.citizen)
	k.settle()
	n := k.Offices[root]
	queued := n.Only(ledger.BucketNew)
	k.rows[root] = queued.Chain
	ot.Must(t, k.ask(portal, "Đã nhận chưa?"))
	k.settle()
	if now := n.Only(ledger.BucketNew); now.Status != queued.Status || !now.Updated.Equal(queued.Updated) {
		t.Errorf("the question has moved the submission: %+v, was %+v", now, queued)
	}
	k.waits(root, 1)
	ot.MustOf(n.Acts.Accept(ctx, k.officers[root], k.code, ""))
	before := k.page(root)
	ot.Must(t, k.answer(root, "Còn thiếu bản vẽ, hãy nộp thêm"), k.ask(root, "Bản vẽ đây", "bản vẽ.pdf"))
	v, s := k.page(root), k.state()
	if v.Status != before.Status || v.Due != before.Due || s.Paused() || s.Asks != 0 || len(v.Papers) != 1 ||
		len(v.Letters) != len(before.Letters) {
		t.Errorf("messages have changed the dossier: %+v", v)
	}
	if _, err := n.Drafts.StartReply(ctx, k.citizen, k.code); err == nil {
		t.Error("the applicant is asked to reply")
	}

	// The one request is still to be had, and no message answers it.
	specialist := k.Staff("cv", root, directory.Specialist)
	ot.Must(t, n.Acts.Ask(ctx, specialist, k.rows[root], ot.Demand(ot.NoPlan), ""), k.ask(root, "Đây ạ", "bản vẽ.pdf"))
	if v = k.page(root); v.Status != dossier.StatusSupplement || len(v.Ask.Wants) != 1 || len(v.Papers) != 1 {
		t.Errorf("a message has completed the dossier: %+v", v)
	}
}

func TestAnAnswerSettlesOnlyWhatItsWriterHasSeen(t *testing.T) {
	k := talkUnderWay(t)
	ot.Must(t, k.ask(root, "Một"))
	k.settle()
	k.Cut[decider] = true
	ot.Must(t, k.ask(root, "Hai"), k.answer(decider, "Đáp một"))
	k.Cut[decider] = false
	k.settle()
	k.waits(decider, 1)
	ot.Must(t, k.ask(root, "Ba"), k.mark(root, 3), k.mark(root, 3))
	k.settle()
	k.reads(k.atPortal(portal), "Một:answered, Hai:settled, Đáp một:recorded, Ba:unanswered")
	if k.waits(root, 1); len(k.state().Messages) != 5 {
		t.Errorf("%d messages and marks, want 5", len(k.state().Messages))
	}
}

func TestAPortalThatKnowsOnlyTheCodeKeepsAMessage(t *testing.T) {
	k := newTalk(t)
	k.citizen = k.Citizen("anh")
	k.code = k.Accepted(k.Submit(root, k.citizen))
	k.rows[root], k.Cut[root] = k.Offices[root].ChainOf(k.code), true
	ot.Must(t, k.ask(portal, "Hỏi"))
	k.reads(k.atPortal(portal), "Hỏi:waiting")
	k.Cut[root] = false
	k.settle()
	ot.Must(t, k.answer(root, "Đáp"))
	k.settle()
	k.Cut[root] = true
	k.reads(k.atPortal(portal), "Hỏi:answered, Đáp:recorded")
}

func TestEachBoundRefuses(t *testing.T) {
	k := talkUnderWay(t)
	k.refused(k.ask(portal, " \u200b\n"), messaging.RuleText)
	k.refused(k.ask(portal, strings.Repeat("ệ", messaging.MaxText+1)), messaging.RuleText)
	k.refused(k.ask(portal, "Bốn tệp", "a.pdf", "b.pdf", "c.pdf", "d.pdf"), messaging.RuleFiles)
	large := func() (*blob.Upload, error) {
		b := append(contentOf(""), make([]byte, messaging.MaxFile)...)
		return &blob.Upload{Name: "to.pdf", Body: bytes.NewReader(b)}, nil
	}
	err := k.Offices[portal].Messages.Ask(t.Context(), k.citizen, k.code, messaging.Draft{Text: "To", Files: large})
	if !errors.Is(err, blob.ErrTooLarge) {
		t.Errorf("a large file: %v", err)
	}
	for range messaging.MaxAllFiles / 3 {
		ot.Must(t, k.ask(portal, "Ba tệp", "a.pdf", "b.pdf", "c.pdf"))
	}
	k.refused(k.ask(portal, "Thêm tệp", "a.pdf"), messaging.RuleFiles)
	ot.Must(t, k.ask(portal, "Tin thứ năm"))
	k.refused(k.ask(portal, "Tin thứ sáu"), messaging.RuleRate)

	// Another portal cannot know of those five. The root declines, and the text stays with its writer.
	k.Cut[root] = true
	ot.Must(t, k.ask(decider, "Qua cổng khác"))
	k.Cut[root] = false
	k.settle()
	k.pass(2 * time.Hour)
	e := k.atPortal(decider).Entries()[5]
	if e.State != messaging.Declined || e.Text != "Qua cổng khác" || e.Why.VI == "" {
		t.Errorf("the sixth of an hour: %+v", e)
	}
}

func TestTheLongestThreadFitsAndIsAnswered(t *testing.T) {
	k := newTalk(t)
	k.citizen = k.Citizen("anh")
	k.code = k.Accepted(k.Submit(root, k.citizen))
	k.rows[root] = k.Offices[root].ChainOf(k.code)
	for range messaging.MaxMessages {
		k.pass(time.Hour)
		ot.Must(t, k.ask(root, strings.Repeat("e\u0323\u0302", messaging.MaxText))) // counted as composed
	}
	k.refused(k.ask(root, "Nữa"), messaging.RuleMany)
	ot.Must(t, k.answer(root, "Đã rõ"))
	if all := k.atPortal(portal).Entries(); len(all) != messaging.MaxMessages+1 || all[0].State != messaging.Answered {
		t.Errorf("%d messages at another portal", len(all))
	}
}

func TestADossierTakesMessagesForAMonthAfterItsEnd(t *testing.T) {
	k := newTalk(t)
	c, code, h := k.Returned()
	k.citizen, k.code, k.rows[root], k.rows[decider] = c, code, h.State.Chain, h.State.Children[0].ID
	k.refused(k.answer(decider, "Đã báo cáo xong"), messaging.RuleClosed)
	k.pass(messaging.AfterEnd - time.Hour)
	k.Cut[portal] = true
	ot.Must(t, k.ask(portal, "Kịp"))
	k.pass(24 * time.Hour)
	ot.Must(t, k.ask(portal, "Muộn")) // the portal's copy does not say when the dossier ended
	k.Cut[portal] = false
	k.settle()
	k.pass(time.Hour)
	k.reads(k.atPortal(portal), "Kịp:unanswered, Muộn:declined")
	k.refused(k.ask(portal, "Muộn hơn"), messaging.RuleClosed)
	k.pass(100 * 24 * time.Hour)
	ot.Must(t, k.Offices[root].Messages.Sweep(t.Context()), k.Offices[portal].Messages.Sweep(t.Context()))
	k.reads(k.atPortal(portal), "Kịp:unanswered")
	k.waits(root, 1)
	k.waits(decider, 0)
	ot.Must(t, k.answer(root, "Vẫn trả lời"))
	k.refused(k.answer(root, "Thêm"), messaging.RuleClosed)
}

func TestOnlyThoseOfTheDossierWrite(t *testing.T) {
	k, ctx := talkUnderWay(t), t.Context()
	ot.Must(t, k.ask(root, "Hỏi"))
	owner := k.citizen
	k.citizen.Agent = &env.Agent{
		Account: directory.Account{ID: "con", Name: "Lê Văn Con"},
		Mandate: directory.Mandate{Code: "UQ-1", Power: directory.MayPrepare},
	}
	k.refused(k.ask(root, "Hỏi thay"), "mandate")
	k.citizen.Agent.Mandate.Power = directory.MaySend
	if err := k.ask(root, "Hỏi thay"); err != nil || k.state().Messages[1].Name != "Lê Văn Con (UQ-1)" {
		t.Errorf("an agent writes as %+v: %v", k.state().Messages, err)
	}
	k.citizen = env.Citizen{ID: "khac", Name: "Người khác"}
	if err := k.ask(root, "Của ai?"); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("a stranger writes: %v", err)
	}
	k.citizen = owner
	for _, a := range []directory.Account{
		k.Admin(root), ot.OnlyIn(k.Staff("dat", root, directory.Specialist), directory.Specialist, "land"),
	} {
		k.Offices[root].Messages.Answer(ctx, a, k.rows[root], messaging.Draft{Text: "Đáp", Seen: 9})
		if all := ot.MustOf(k.Offices[root].Messages.Waits(a)); len(all) > 0 {
			t.Errorf("%s has it in the list", a.Login)
		}
	}

	// The portal's node is on no route, and the account is not the applicant's.
	for _, m := range []dossier.Message{{Kind: action.MessageSent, Seen: 9},
		{Kind: action.MessageReceived, Account: "khac"}} {
		m.Version, m.Code, m.Chain, m.Office = 1, k.state().Submission.Code, k.rows[root], string(portal)
		m.At, m.Name, m.Text = k.Now.UnixMilli(), "Ai đó", "Giả"
		var c ledger.Change
		n := k.Offices[portal]
		ot.Must(t, n.Post.Send(ctx, &c, string(root), messaging.MessageTopic, ot.MustOf(dossier.SignMessage(n.Key(), m))))
		ot.MustOf(n.Post.Commit(ctx, c))
	}
	k.settle()
	k.reads(k.atDesk(root), "Hỏi:unanswered, Hỏi thay:unanswered")
}

func TestMessagesGoWithAHandOver(t *testing.T) {
	k, ctx := talkUnderWay(t), t.Context()
	ot.Must(t, k.ask(root, "Trước", "a.pdf"))
	k.settle()
	k.Cut[portal] = true
	ot.Must(t, k.ask(portal, "Trong khi", "b.pdf"), k.ask(portal, "Sau đó"))
	k.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{root: ot.Successor})
	k.HandOver(root, ot.Successor)
	k.rows[ot.Successor], k.officers[ot.Successor] = k.rows[root], k.Officer(ot.Successor)
	k.waits(root, 0)
	k.settle()
	k.waits(ot.Successor, 1)
	k.Cut[portal] = false
	k.settle()
	k.waits(ot.Successor, 3)
	for _, e := range k.atDesk(ot.Successor).Entries()[:2] {
		_, r, err := k.Offices[ot.Successor].Desk.File(ctx, k.officers[ot.Successor], k.rows[root], e.Files[0].Blob)
		if err != nil || !bytes.Equal(ot.ReadAll(t, r), contentOf(e.Files[0].Name)) {
			t.Errorf("the file of %q: %v", e.Text, err)
		}
	}
	ot.Must(t, k.answer(decider, "Đáp"))
	k.settle()
	k.Report()
	k.reads(k.atPortal(portal), "Trước:answered, Trong khi:answered, Sau đó:answered, Đáp:recorded")
}

func TestFilesCountAgainstTheQuotaUntilAnOfficerHasSeenThem(t *testing.T) {
	const charges = store.Book[map[int]any]("quota/charges")
	for _, at := range []directory.OfficeCode{root, portal} {
		k := talkUnderWay(t)
		n := k.Offices[root]
		k.pass(time.Minute)
		ctx, end := k.Offices[at].Quota.Begin(t.Context(), quota.PayerOf(k.citizen.Account, "here"))
		ot.Must(t, k.Offices[at].Messages.Ask(ctx, k.citizen, k.code, messaging.Draft{Text: "Hỏi", Files: files("a.pdf")}))
		end()
		k.settle()
		file := k.state().Messages[0].Files[0].Blob.String()
		charged := func() (is bool) {
			n.Quota.Recount(t.Context())
			ot.Must(t, n.Store.View(func(tx *store.Tx) error {
				return charges.Each(tx, "", "", func(name string, _ map[int]any) (bool, error) {
					is = is || strings.HasSuffix(name, file)
					return true, nil
				})
			}))
			return is
		}
		if !charged() {
			t.Errorf("a file from %s is not charged", at)
		}
		if ot.Must(t, k.mark(root, 1)); charged() {
			t.Errorf("a file from %s stays charged", at)
		}
	}
}
