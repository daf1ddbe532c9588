package web

import (
	"bytes"
	"mime/multipart"
	"net/http"
	"path"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/consultation"
	"motcua/node/document/pades"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/status"
	"motcua/node/signing/signer"
	"motcua/node/store/ledger"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/printtest"
)

const (
	appraising directory.OfficeCode = "H32.08"
	deciding   directory.OfficeCode = "H32"
)

// investment is a dossier that a department appraises, and the Committee decides.
type investment struct {
	*province
	b  *browser // at the department
	at string
}

func newInvestment(t *testing.T, others ...directory.OfficeCode) investment {
	p := provinceOf(t, khanhhoa.Offices2025(), append(others, appraising)...)
	p.full.Procedures = procedures2025()
	p.Annexes = slices.Clone(annexes2025())
	for _, code := range others {
		p.staff(strings.ToLower(string(code)), code)
	}

	b := receivedAt(t, p, appraising, "1.009645")
	return investment{p, b, b.path}
}

// takenUp has an office take the department's request number n in hand.
func (x investment) takenUp(code directory.OfficeCode, n int) (*browser, string) {
	x.carry()
	root, err := digest.Parse(path.Base(x.at))
	must(x.t, err)

	at := "/vi/desk/dossiers/" + dossier.ChildID(root, n).String()
	return doesAct(x.nodes[code].officer(x.t, strings.ToLower(string(code))).get(at), "/receive"), at
}

// savesWith saves the open draft with a file in one of its controls.
func (b *browser) savesWith(control, name string, file []byte) *browser {
	b.t.Helper()
	f := b.form("/draft")
	var body bytes.Buffer
	w := multipart.NewWriter(&body)
	for field := range f.values {
		must(b.t, w.WriteField(field, f.values.Get(field)))
	}

	part, err := w.CreateFormFile(control, name)
	must(b.t, err)
	_, err = part.Write(file)
	must(b.t, err, w.Close())

	r, err := http.NewRequest(http.MethodPost, b.base+f.action, &body)
	must(b.t, err)
	r.Header.Set("Content-Type", w.FormDataContentType())
	return b.do(r)
}

func (b *browser) issuesMemo(at string, typed ...string) *browser {
	b.t.Helper()
	b.get(at+"/draft").proposes("", nil, typed...).sees("Đã trình ký")
	return b.get(queuePage).link("/review").fill(queuePage, "pin", trustmock.PIN).sees("văn bản gửi cơ quan khác")
}

func TestAMemorandumBringsOpinionAppraisalAndDraft(t *testing.T) {
	t.Parallel()
	x := newInvestment(t, deciding, firstWard)
	ca, roots := trustmock.NewAuthority(trustmock.ECDSA(), x.clock), t.TempDir()
	must(t, ca.WriteRoots(roots))
	keys := &x.nodes[appraising].Signing
	keys.TrustIn(roots)
	own := ca.Issue("A", trustmock.ECDSA()).Slot("id-chu")
	keys.Connect(ca.Program(own, ca.Issue("B", trustmock.ECDSA()).Slot(signer.Office)))

	doesAct(x.b, "/consult", "note", "Có vướng đất lúa?", "office-1", string(firstWard))
	ward, asked := x.takenUp(firstWard, 0)
	ward.mainAction(asked).sees("V/v").proposes("", nil, "outcome", "rejected").says("Nhập tóm tắt lý do")
	ward.issuesMemo(asked, "outcome", "rejected", "reason", "Chồng lấn đất lúa")
	x.carry()

	x.b.mainAction(x.at).sees("TỜ TRÌNH", "Công văn 01-UBND.pdf").savesWith("file-attachment", "Thẩm định.pdf", pdf)
	if got := x.b.link("/draft/enclosed/").body; got != string(pdf) {
		t.Errorf("attachment = %q", got)
	}
	x.b.issuesMemo(x.at, "outcome", "approved", "decision", "Điều 1. Chấp thuận dự án.")

	chair, at := x.takenUp(deciding, 1)
	chair.get(at+"/draft").sees("Điều 1. Chấp thuận dự án.").proposes("", nil).sees("Đã trình ký")
	chair.ticksInAll(0).sees("có ý kiến không đồng ý", "Tờ trình 01-TTr-STC.pdf", "Thẩm định.pdf")
	chair.omits("không có tờ trình")

	memorandum := []byte(chair.link("/desk/files/").body)
	printtest.Save(t, "memorandum.pdf", memorandum)
	signed, err := evidence.CheckSigned(memorandum, pades.Trust{}, x.clock())
	must(t, err)
	if len(signed.Signatures) != 2 || signed.Ref != "" {
		t.Errorf("%d signatures of result %q, want 2 of none", len(signed.Signatures), signed.Ref)
	}
	check(t, x.nodes[deciding].browser(t), chair.get(at).link("/desk/evidence/").body, "", nil).sees("Hợp lệ", "TTr-STC")
}

func TestADossierThatCameBackGetsAnotherMemorandum(t *testing.T) {
	t.Parallel()
	x := newInvestment(t, deciding)
	x.b.issuesMemo(x.at, "outcome", "approved", "decision", "Bản đầu")
	chair, _ := x.takenUp(deciding, 0)
	doesAct(chair, "/send_back", "title-0", "Bản đồ", "other-0", "Còn thiếu").sees()
	x.carry()

	x.b.get(x.at+"/draft").sees("Bản đầu").savesWith("file-decision", "a.docx", []byte("x")).says("Không đọc được tệp")
	word := []byte(x.b.get("/vi/desk/templates/file").body)
	x.b.get(x.at+"/draft").savesWith("file-decision", "Bản sau.docx", word).sees()
	x.b.issuesMemo(x.at, "decision", "Bản đã sửa")

	chair, at := x.takenUp(deciding, 1)
	if got := chair.mainAction(at).form("/draft").values.Get("source"); got != "file" {
		t.Errorf("source = %q, want the enclosed file", got)
	}
	chair.proposes("", nil).get(queuePage).sees("02-TTr-STC", "Bản đã sửa").omits("01-TTr-STC")
}

func TestASupplementReturnsToTheCommitteeWithItsMemorandum(t *testing.T) {
	t.Parallel()
	x := newInvestment(t, deciding)
	x.b.issuesMemo(x.at, "outcome", "approved")
	chair, _ := x.takenUp(deciding, 0)
	doesAct(chair, "/send_back", "title-0", "Bản đồ", "other-0", "Còn thiếu").sees()
	x.carry()

	doesAct(x.b.get(x.at), "/ask").link("/complete")
	x.b.attach(x.b.form("/complete"), "a.pdf", pdf).sees()
	x.b.get(x.at + "/forward").fill("/forward").sees() // as a released script does

	chair, _ = x.takenUp(deciding, 1)
	chair.sees("Bản đồ.pdf", "01-TTr-STC").omits("không có tờ trình")
}

const unclearCapital = "trả lại tờ trình: Chưa rõ vốn"

// returnsMemo has the Committee send back the memorandum of request number n.
func (x investment) returnsMemo(n int) {
	x.t.Helper()
	chair, _ := x.takenUp(deciding, n)
	chair.link("/return_memo").omits("Người nộp đọc nguyên văn")
	chair.fill("/return_memo", "reason", "Chưa rõ vốn").sees("Đã trả lại tờ trình")
	x.carry()
}

// rootAt loads the dossier at the office that has accepted it.
func (x investment) rootAt(code directory.OfficeCode) ledger.Held {
	x.t.Helper()
	root, err := digest.Parse(path.Base(x.at))
	must(x.t, err)
	held, err := x.nodes[code].Ledger.Load("test", root)
	must(x.t, err)
	return held
}

func TestTheCommitteeSendsAMemorandumBack(t *testing.T) {
	t.Parallel()
	x := newInvestment(t, deciding)
	x.b.issuesMemo(x.at, "outcome", "approved", "decision", "Bản đầu")
	due := x.rootAt(appraising).State.Due
	x.returnsMemo(0)

	root := x.rootAt(appraising)
	want := status.Summary{
		Phase: status.Processing, Code: dossier.StatusProcessing, Holder: status.Holder{Office: string(appraising)},
		Turn: status.Officer, Clock: status.Running, Due: due,
	}
	if got := status.OfChain(&root.State, &root.Plan); got != want {
		t.Errorf("status = %+v, want %+v", got, want)
	}
	x.b.get("/vi/desk/list?view=todo&scope=all").sees(root.State.Code, "Tờ trình bị trả lại")
	x.b.get(x.at).sees(unclearCapital).omits("đề nghị yêu cầu người nộp")

	x.b.issuesMemo(x.at, "decision", "Bản đã sửa").get(x.at).omits(unclearCapital)
	chair, at := x.takenUp(deciding, 1)
	chair.get(at + "/draft").sees("Bản đã sửa")
}

func TestAMemorandumGoesBackThroughTheCounterThatPassedItOn(t *testing.T) {
	t.Parallel()
	const counter = "H32.01"
	p := signingProvince(t, counter, homeAffairs, deciding)
	b := receivedAt(t, p, counter, "2.001481")
	x := investment{p, b, b.path}
	doesAct(doesAct(b, "/step"), "/forward").sees()

	director, part := x.takenUp(homeAffairs, 0)
	director.omits("Trả lại tờ trình").issuesMemo(part, "outcome", "approved", "decision", "Bản đầu")
	p.carry()
	doesAct(b.get(x.at), "/forward").sees()
	x.returnsMemo(1)

	director, part = x.takenUp(homeAffairs, 2)
	director.sees(unclearCapital).issuesMemo(part, "outcome", "approved", "decision", "Bản đã sửa")
	p.carry()
	doesAct(b.get(x.at).omits(unclearCapital), "/forward").sees()
	chair, at := x.takenUp(deciding, 3)
	chair.get(at + "/draft").sees("Bản đã sửa")
}

func TestAMemorandumGoesBackToADepartmentBehindTheCentre(t *testing.T) {
	t.Parallel()
	const centre = "H32.01"
	p := signingProvince(t, centre, appraising, deciding)
	b := receivedAt(t, p, centre, "1.009645")
	x := investment{p, b, b.path}
	p.carry()

	pageOf := func(chain digest.Digest) string { return "/vi/desk/dossiers/" + chain.String() }
	before := x.rootAt(centre).State
	part := before.Children[0].ID
	director := p.nodes[appraising].officer(t, strings.ToLower(string(appraising)))
	director.issuesMemo(pageOf(part), "outcome", "approved", "decision", "Bản đầu")

	below := investment{p, director, pageOf(part)}
	below.returnsMemo(0)
	p.carry()
	director.get(below.at).sees(unclearCapital)
	if after := x.rootAt(centre).State; after.Due != before.Due || len(after.Wished) > 0 {
		t.Errorf("due = %d, wished = %v, want %d and nothing", after.Due, after.Wished, before.Due)
	}

	director.issuesMemo(below.at, "decision", "Bản đã sửa")
	chair, at := below.takenUp(deciding, 1)
	chair.get(at + "/draft").sees("Bản đã sửa")
	decision := dossier.ChildID(part, 1)
	signatory := p.Accounts[strings.ToLower(string(deciding))]
	must(t, p.nodes[deciding].Acts.Decide(t.Context(), signatory, decision, dossier.Rejected, "Thiếu vốn", nil, ""))
	for _, from := range []directory.OfficeCode{deciding, appraising} {
		p.sendsHome(t, from)
		p.carry()
	}
	if got := x.rootAt(centre).State.Outcome; got != dossier.Rejected {
		t.Errorf("outcome at the centre = %v, want a rejection", got)
	}
}

func TestAMemorandumGoesByLetterToAnOfficeWithoutANode(t *testing.T) {
	t.Parallel()
	x := newInvestment(t)
	x.b.issuesMemo(x.at, "outcome", "approved").get(x.at).sees("Tờ trình 01-TTr-STC.pdf", "Bàn giao hồ sơ giấy")
	x.b.mainAction(x.at).fill("/came_back", "verdict", "1", "number", "5/QĐ-UBND").sees("Đã có kết quả")
}

func TestTheDecidingOfficeHearsOfMissingLateAndUnsigned(t *testing.T) {
	t.Parallel()
	x := newInvestment(t, deciding, firstWard)
	doesAct(x.b, "/consult", "note", "Xin ý kiến", "office-1", string(firstWard))
	login := strings.ToLower(string(firstWard))
	specialist := x.Accounts[login]
	specialist.Grants = slices.DeleteFunc(specialist.Grants, func(g directory.Grant) bool {
		return g.Role != directory.Specialist
	})
	x.putAccount(specialist)
	ward, _ := x.takenUp(firstWard, 0)
	doesAct(doesAct(x.b, "/lapse", "reason", "Gấp"), "/step")

	sender := x.Accounts["chu"]
	sender.Grants = slices.DeleteFunc(slices.Clone(sender.Grants), func(g directory.Grant) bool {
		return g.Role == directory.Signatory
	})
	root, err := digest.Parse(path.Base(x.at))
	must(t, err)
	must(t, x.nodes[appraising].Acts.Forward(t.Context(), sender, root, "", "forward"))

	chair, at := x.takenUp(deciding, 1)
	chair.sees("nhưng chưa trả lời", "không có tờ trình")
	doesWithFile(ward, "/opine", "verdict", "2", "reason", "Đất lúa")
	x.carry()
	x.carry()
	chair.get(at).sees("có ý kiến không đồng ý", "không có chữ ký của người ký duyệt").omits("nhưng chưa trả lời")
}

func TestASignatoryWithOtherRolesForwardsWithoutAWarning(t *testing.T) {
	t.Parallel()
	x := newInvestment(t, deciding)
	doesAct(doesAct(x.b, "/step"), "/forward")

	chair, _ := x.takenUp(deciding, 0)
	chair.sees().omits("không có tờ trình")
}

func TestASignatoryByDelegationCausesNoWarning(t *testing.T) {
	t.Parallel()
	x := newInvestment(t, deciding, firstWard)
	deputyOf := func(login string, at directory.OfficeCode) directory.Account {
		a := x.Staff("pho"+login, at, directory.Specialist)
		today := directory.Period{From: x.nodes[at].Today(), To: x.nodes[at].Today()}
		a.Acting = []directory.Delegation{{
			ID: "1", From: x.Accounts[login].ID, To: a.ID, Decision: "12/QĐ-UBND",
			Grant: directory.Grant{Office: at, Role: directory.Signatory, Valid: today},
		}}
		return a
	}
	root, err := digest.Parse(path.Base(x.at))
	must(t, err)

	doesAct(x.b, "/consult", "note", "Xin ý kiến", "office-1", string(firstWard))
	x.takenUp(firstWard, 0)
	on := consultation.On{Actor: deputyOf(strings.ToLower(string(firstWard)), firstWard), Chain: dossier.ChildID(root, 0)}
	must(t, x.nodes[firstWard].Liaison.Opine(t.Context(), on, dossier.Opinion{Verdict: dossier.Agrees}, nil))
	x.carry()

	doesAct(x.b.get(x.at), "/step")
	must(t, x.nodes[appraising].Acts.Forward(t.Context(), deputyOf("chu", appraising), root, "", "forward"))

	chair, _ := x.takenUp(deciding, 1)
	chair.sees().omits("không có tờ trình").omits("không có chữ ký của người ký duyệt")
}

// division names a head for the field of a procedure at an office, and signs in that head and a specialist.
func (x investment) division(at directory.OfficeCode, procedure string) (head, officer *browser) {
	n, suffix := x.nodes[at], strings.ToLower(string(at))
	p, _ := n.Catalogue.Current(procedure, n.Today())
	x.staff(suffix, at)
	for _, login := range []string{"truong" + suffix, "vien" + suffix} {
		x.staff(login, at)
		a := x.Accounts[login]
		a.Grants = slices.DeleteFunc(a.Grants, func(g directory.Grant) bool { return g.Role != directory.Specialist })
		x.putAccount(a)
	}

	t := x.t
	head, officer = n.officer(t, "truong"+suffix), n.officer(t, "vien"+suffix)
	must(t, n.Team.SetHead(t.Context(), x.Accounts[suffix], x.Accounts["truong"+suffix].ID, []string{p.Field}))
	return head, officer
}

const pastHead = "phải qua trưởng phòng"

func TestNoOpinionOrAppraisalLeavesPastTheHead(t *testing.T) {
	t.Parallel()
	x := newInvestment(t, deciding, firstWard)
	doesAct(x.b, "/consult", "note", "Xin ý kiến", "office-1", string(firstWard))
	_, asked := x.takenUp(firstWard, 0)
	head, officer := x.division(firstWard, "1.009645")
	doesWithFile(officer.get(asked), "/opine", "verdict", "1").says(pastHead)
	doesWithFile(head.get(asked), "/opine", "verdict", "1").sees()
	x.carry()

	head, officer = x.division(appraising, "1.009645")
	doesAct(doesAct(officer.get(x.at), "/step"), "/forward").says(pastHead)
	doesAct(head.get(x.at), "/forward").sees()
}

func TestADepartmentThatReportsBackIssuesAMemorandum(t *testing.T) {
	t.Parallel()
	for procedure, counter := range map[string]directory.OfficeCode{"2.001481": "H32.01", "1.004964": firstWard} {
		p := signingProvince(t, counter, homeAffairs, deciding)
		b := receivedAt(t, p, counter, procedure)
		x := investment{p, b, b.path}
		doesAct(doesAct(b, "/step"), "/forward").sees()

		director, part := x.takenUp(homeAffairs, 0)
		head, officer := x.division(homeAffairs, procedure)
		doesAct(officer.get(part), "/step").says(pastHead)
		officer.mainAction(part).sees("TỜ TRÌNH").proposes("", nil, "outcome", "approved", "decision", "Điều 1. Cho phép.")
		p.sendsHome(t, homeAffairs)
		head.get("/vi/desk").link("?review").link("/review").fill("/tick").sees()
		director.get(queuePage).link("/review").fill(queuePage, "pin", trustmock.PIN).sees("văn bản gửi cơ quan khác")
		p.carry()

		doesAct(b.get(x.at), "/forward").sees()
		chair, at := x.takenUp(deciding, 1)
		chair.get(at+"/draft").sees("Điều 1. Cho phép.", "Tờ trình 01-TTr")
	}
}

func TestAnApplicantGetsNoMemo(t *testing.T) {
	t.Parallel()
	const mine = "/vi/dossiers/H32.22327-261125-0001"
	p := newProvince(t)
	p.staff("xa", commune)
	hai, xa := p.nodes[commune].registered(t, "hai.nguyen"), p.nodes[commune].officer(t, "xa")
	at, _, _ := strings.Cut(xa.get("/vi/desk/submissions/"+fileWhole(t, hai, "Vĩnh Hòa")).fill("/accept").path, "?")
	xa.mainAction(at).form("/step") // a commune needs no memorandum
	xa.issuesMemo(at, "outcome", "rejected", "reason", "Ý kiến nội bộ", "decision", "Dự thảo kín")

	root, err := digest.Parse(path.Base(at))
	must(t, err)
	tree, err := p.nodes[commune].Ledger.ReadTree("test", root)
	must(t, err)
	hai.get(mine).sees().omits("TTr-UBND.pdf").omits("Ý kiến nội bộ")
	for _, e := range tree.Chain {
		if bytes.Contains(e.Event.Body, []byte("Dự thảo kín")) {
			t.Errorf("event %v has the draft decision, and is in the applicant's evidence", e.Event.Kind)
		}
	}

	paper := tree.Root.Papers()[0].Blob.String()
	address := hai.first(`href="([^"]*` + paper + `)"`)
	if got := hai.get(strings.Replace(address, paper, tree.MemoFiles()[0].Blob.String(), 1)).status; got != 404 {
		t.Errorf("status of the memorandum = %d, want 404", got)
	}
}
