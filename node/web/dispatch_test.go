package web

import (
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/oversight/escalation/stall"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/node/web/pages/result"
)

const (
	saleOfLand, mortgageOfLand = "1.013831", "1.011441"
	registryBranch             = "Chi nhánh Văn phòng Đăng ký đất đai Diên Khánh"
)

// clerkAlone is wardAlone with an officer who only receives and returns.
func clerkAlone(t *testing.T) (*province, *browser) {
	p, _ := wardAlone(t)
	p.setLine(firstWard, true)
	p.staff("clerk", firstWard)

	clerk := p.Accounts["clerk"]
	clerk.Grants = clerk.Grants[:1]
	clerk.Grants[0].Steps = account.DeskSteps()
	p.putAccount(clerk)
	return p, p.nodes[firstWard].officer(t, "clerk")
}

func (b *browser) takesPapers(person int, procedure string, typed ...string) string {
	b.t.Helper()
	return b.takesIn(person, procedure, append(typed, "pay-means", "0")...)
}

func (b *browser) comesBack(at, verdict string, typed ...string) *browser {
	b.t.Helper()
	return b.attach(b.mainAction(at).form("/came_back"), "", nil, append(typed, "verdict", verdict)...)
}

func (p *province) heldByWard(at string) ledger.Held {
	return officetest.MustOf(p.nodes[firstWard].Ledger.Load("test", officetest.MustOf(digest.Parse(path.Base(at)))))
}

func TestAClerkEndsASaleOfLandWithTwoActions(t *testing.T) {
	t.Parallel()
	p, b := clerkAlone(t)
	at := b.takesPapers(1, saleOfLand, "form-parcel.area", "120")
	b.link("/dispatch").sees("chưa dùng phần mềm này", "120 m²").omits("Thửa số ,").holds("until", "04/12/2026")
	b.fill("/dispatch", "body", registryBranch)

	b.comesBack(at, "1").says("Nhập số và ngày")
	b.comesBack(at, "1", "number", "AA 0123, ngày 25/11/2026").sees("Đã có kết quả", "AA 0123")
	b.get("/vi/desk/return?dossier=" + path.Base(at)).sees("AA 0123")
	b.mainAction(at).lacks(`value="electronic"`)
	b.fill("/return", "reason", "Thu sau").get(at).sees("Đã trả kết quả")

	next := b.takesPapers(2, saleOfLand)
	b.get(next+"/step").fill("/step").mainAction(next).holds("body", registryBranch).fill("/dispatch")
	p.addNodes("H32.10")
	b.attach(b.mainAction(next).form("/came_back"), "gcn.pdf", pdf, "verdict", "1").sees("Đã có kết quả", "gcn.pdf")
	p.nodes[firstWard].officer(t, "xa").get("/vi" + result.EntriesPath).sees().lacks(next)

	b.get(b.takesPapers(3, "1.010775")).lacks("/dispatch")
	b.lacks(`/step"`) // that check is a specialist's
}

func TestATaxNoticeStopsTheClockOfADispatch(t *testing.T) {
	t.Parallel()
	p, b := clerkAlone(t)
	at := b.takesPapers(1, saleOfLand)
	b.mainAction(at).fill("/dispatch")
	b.comesBack(at, "4", "number", "12/TB", "amount", "49.250.000").sees("Thời hạn tạm dừng từ", "49.250.000")
	b.sees("Nhận thông báo thuế qua").omits("Chuyển thông tin xác định nghĩa vụ tài chính")

	h := p.heldByWard(at)
	ladder := stall.Ladder{Days: officetest.MustOf(p.nodes[firstWard].Days())}
	if waits := ladder.OfChain(h.State, h.Plan, nil); len(waits) > 0 {
		t.Errorf("waits while the applicant pays = %v", waits)
	}

	p.later(21 * 24 * time.Hour)
	b = p.nodes[firstWard].officer(t, "clerk")
	b.attach(b.mainAction(at).omits("Quá hạn trả lời").form("/settle_duty"), "", nil, "how", "1", "reason", "Số 7")
	b.sees("hạn trả lùi từ").omits("Quá hạn trả lời")
	b.comesBack(at, "1", "number", "AA 1").sees("Đã có kết quả")
}

func TestAMortgageIsReceivedSupplementedAndRefused(t *testing.T) {
	t.Parallel()
	p, b := clerkAlone(t)
	head := p.nodes[firstWard].officer(t, "xa")
	b.get(counterPath).enter("q", mortgageOfLand).says("chưa dùng phần mềm này")
	at := b.takesPapers(1, mortgageOfLand)
	if p.heldByWard(at).State.Due == 0 {
		t.Error("it has no due date")
	}
	head.get("/vi" + result.EntriesPath).sees().lacks(at)

	b.mainAction(at).sees("Kèm bản gốc").lacks("sổ hồng): 1")
	b.fill("/dispatch", "body", registryBranch, "certificate", "true")
	if list := p.heldByWard(at).State.Referrals[0].Question; !strings.Contains(list, "sổ hồng): 1 bản chính") {
		t.Errorf("the list lacks the land certificate: %s", list)
	}
	b.comesBack(at, "3", "reason", "Thiếu trang 2").mainAction(at).fill("/ask").get(at).sees("Thiếu trang 2")
	b.mainAction(at)
	b.attach(b.form("/complete"), "", nil, b.first(`name="(on-paper-[^"]+)"`), b.first(`<option value="([^"]+)"`))
	b.mainAction(at).sees("cơ quan giải quyết yêu cầu: 1 bản").holds("body", registryBranch).fill("/dispatch")
	b.comesBack(at, "2", "reason", "Đất bị kê biên").mainAction(at).isAt(at + "/return")

	form := head.get(at).link("/correct_answer").form("/correct_answer")
	head.attach(form, "", nil, "verdict", "1", "number", "55", "why", "Bấm nhầm").mainAction(at).isAt(at + "/return")
	if got := p.heldByWard(at).State.Outcome; got != dossier.Approved {
		t.Errorf("outcome after the correction = %v", got)
	}
}

func TestABundleForAnotherCommuneComesBackWhole(t *testing.T) {
	t.Parallel()
	p, b := clerkAlone(t)
	at := b.takesPapers(1, "2.000986", "office", "H32.22366")
	b.mainAction(at).sees("Nha Trang").fill("/dispatch")
	b.comesBack(at, "1", "number", "12/2026").mainAction(at).isAt(at + "/return")

	h := p.heldByWard(at)
	if ready := h.Plan.Progress(h.State).Ready; len(ready) != 3 {
		t.Errorf("ready results = %v, want 3", ready)
	}
}

func TestASaleThatBeganWithSingleLettersEnds(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	appraised := func(person int) string {
		at := b.takesPapers(person, saleOfLand)
		b.get(at + "/step").fill("/step").link("/refer").fill("/refer").mainAction(at).answersWithFile("1")
		return at
	}

	at := appraised(1)
	b.mainAction(at).fill("/dispatch").comesBack(at, "1", "number", "AA 1").sees("Đã có kết quả")

	at = appraised(2)
	b.link("/ask_duty").fill("/ask_duty").mainAction(at).answersWithFile("1")
	b.attach(b.mainAction(at).form("/settle_duty"), "", nil, "how", "1", "reason", "Số 7")
	b.link("/refer").fill("/refer").mainAction(at).answersWithFile("1").sees("Đã có kết quả")
}

func TestADispatchThatCameBackGoesOnThroughANode(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	at := b.takesPapers(1, mortgageOfLand)
	b.mainAction(at).fill("/dispatch").comesBack(at, "3", "reason", "Gửi qua mạng")
	p.addNodes("H32.10")
	b.get(at).omits("Chuyển bằng giấy").link("/forward").fill("/forward").sees()

	h := p.heldByWard(at)
	h.State.Children = slices.Clone(h.State.Children)
	h.State.Children[0].Noted = true
	if got := h.Plan.StatusIn(h.State); got != dossier.StatusDone {
		t.Errorf("status after the report = %s", got)
	}
}

// TestOneDispatchCoversEveryStretchAway walks the plan of each procedure, for this ward and for another.
func TestOneDispatchCoversEveryStretchAway(t *testing.T) {
	t.Parallel()
	p, _ := wardAlone(t)
	n := p.nodes[firstWard]
	for _, v := range p.full.Procedures {
		offices := []directory.OfficeCode{n.Reception.OfficeFor(v)}
		if offices[0] == firstWard {
			offices = append(offices, "H32.22366")
		}

		for _, office := range offices {
			must(t, n.Reception.Refuses(p.Accounts["xa"], v, office))
			filed := dossier.Submission{
				Procedure: v.Code, ProcVersion: v.Version, Office: string(firstWard), At: n.Now().UnixMilli(),
				Intake: &dossier.Intake{InCharge: strings.TrimPrefix(string(office), string(firstWard))},
			}
			checkStretches(t, officetest.MustOf(n.Routes.PlanNow(filed)))
		}
	}
}

func checkStretches(t *testing.T, pl dossier.Plan) {
	s := dossier.State{Office: string(firstWard)}
	for i, step := range pl.Procedure.Route {
		if pl.Places[i] != s.Office {
			back := i + slices.Index(pl.Places[i:], s.Office)
			if first, last, ok := pl.DispatchSteps(s); !ok || first != i || last != back-1 {
				t.Errorf("%s: a dispatch covers steps %d to %d, want %d to %d", pl.Procedure.Code, first, last, i, back-1)
			}
		}
		s.Done = step.ID
	}
}

func TestTheSlipAfterASupplementHasTheNewDate(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	at := b.takesPapers(1, "1.013831")
	b.get(at+"/ask").fill("/ask", "title-0", "Trang 2", "other-0", "Thiếu").sees()
	p.later(48 * time.Hour)

	b = p.nodes[firstWard].officer(t, "xa").get(at + "/complete")
	b.attach(b.form("/complete"), "", nil, b.first(`name="(on-paper-[^"]+)"`), b.first(`<option value="([^"]+)"`)).sees()
	due := time.Unix(p.heldByWard(at).State.Due, 0)
	b.get(strings.Replace(at, "dossiers", "sheets", 1) + "/rectified").printSays(i18n.VI.Date(due))
}
