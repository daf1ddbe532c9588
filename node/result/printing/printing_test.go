//go:build e2e

package printing_test

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/cryptotest"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/counter"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/layout"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/result/printing"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/printtest"
)

const (
	commune  = officetest.Commune
	district = officetest.District
	island   = officetest.Island
)

var (
	must    = officetest.Must
	papers  = []layout.Paper{layout.A4, layout.Roll}
	receipt = letter.Which{Kind: letter.Receipt}
)

// desk is the commune's desk in a province.
type desk struct {
	t       *testing.T
	p       *officetest.Province
	n       *officetest.Node
	officer directory.Account
}

func newDesk(t *testing.T) desk {
	p := officetest.NewProvince(t)
	p.Chart()
	for _, procedure := range khanhhoa.Procedures() {
		if procedure.Code == visit().Procedure {
			p.Procedures = append(p.Procedures, procedure)
		}
	}
	d := desk{t, p, p.Offices[commune], p.Officer(commune)}
	d.officer.Name = "Trần Thị Bích Ngọc"
	return d
}

func visit() counter.Visit {
	return counter.Visit{
		Procedure: "1.010803",
		Applicant: dossier.Applicant{
			Name: "Nguyễn Văn Hải", Identity: "056085001234", Phone: "0905123456",
			Address: "12 Trần Phú, phường Nha Trang, tỉnh Khánh Hòa",
		},
		Intake: dossier.Intake{Channel: dossier.InPerson},
	}
}

func (d desk) receive(v counter.Visit) dossier.State {
	d.t.Helper()
	for _, r := range d.p.Procedures[0].Requirements {
		v.Intake.Papers = append(v.Intake.Papers, dossier.Handed{Requirement: r.ID, Originals: 1, Certified: 2})
	}
	s, err := d.n.Reception.Receive(d.t.Context(), d.officer, v, "")
	must(d.t, err)
	return s
}

func (d desk) refuse() digest.Digest {
	v := visit()
	v.Refusal = "Hồ sơ không thuộc thẩm quyền giải quyết của cơ quan."
	return d.receive(v).Chain
}

func (d desk) print(chain digest.Digest, k letter.Kind, paper layout.Paper) []byte {
	d.t.Helper()
	f, err := d.n.Press.Print(d.t.Context(), d.officer, chain, letter.Which{Kind: k}, paper)
	must(d.t, err)
	return f.Bytes
}

// gives holds for both papers that a sheet has these words on one page, and that another office proves it.
func (d desk) gives(name string, print func(layout.Paper) []byte, words ...string) (c signedqr.Claim) {
	d.t.Helper()
	for _, paper := range papers {
		b := print(paper)
		printtest.Save(d.t, fmt.Sprintf("%s-%s.pdf", name, paper), b)
		r, err := d.p.Offices[district].Checker.Check(d.t.Context(), b)
		if err != nil || r.Verdict != signedqr.Genuine || r.Office != commune {
			d.t.Fatalf("%s: %+v %v", name, r, err)
		}
		c = *r.Claim
		shown := append([]string{c.Mark(), c.Code, c.Identity, c.Procedure, c.Number}, words...)
		if pages := printtest.Says(d.t, b, shown...); len(pages) != 1 {
			d.t.Errorf("%s takes %d pages of %s", name, len(pages), paper)
		}
	}
	return c
}

func (d desk) sheet(name string, chain digest.Digest, k letter.Kind, words ...string) signedqr.Claim {
	d.t.Helper()
	return d.gives(name, func(p layout.Paper) []byte { return d.print(chain, k, p) }, words...)
}

func (d desk) register(id string, words ...string) {
	d.t.Helper()
	d.gives(id, func(p layout.Paper) []byte {
		return officetest.MustOf(d.n.Press.PrintRegister(d.t.Context(), d.officer, id, p)).Bytes
	}, words...)
}

func TestTheLettersOfACounter(t *testing.T) {
	d, ctx, v := newDesk(t), t.Context(), visit()
	d.p.Cut[commune], d.p.Cut[district] = true, true
	v.Intake.Filer = dossier.Applicant{Name: "Lê Thị Hường", Identity: "056190004321"}
	v.Intake.Authority = dossier.Authority{Kind: dossier.Authorised, Number: "15/UQ", Date: "2026-11-20"}
	s := d.receive(v)
	c := d.sheet("receipt", s.Chain, letter.Receipt, "GIẤY TIẾP NHẬN HỒ SƠ VÀ HẸN TRẢ KẾT QUẢ", "Mẫu số 01",
		"Lê Thị Hường", "ủy quyền số 15/UQ ngày 20/11/2026", "khiếu nại", "liên hệ Trần Thị Bích Ngọc")
	if c.Code != s.Code || c.Due.Unix() != s.Due || c.Name != "NGUYEN VAN HAI" || !c.At.Equal(d.p.Now) {
		t.Errorf("the stamp says %+v", c)
	}
	d.sheet("refuse", d.refuse(), letter.Refuse, "Số: 01/PTC-TTPVHCC", "không thuộc thẩm quyền")
	must(t, d.n.Acts.Extend(ctx, d.officer, s.Chain, "2027-02-25", "Cần thêm thời gian xác minh.", ""))
	d.sheet("extend", s.Chain, letter.Extend, "Số: 01/PXL", "25/02/2027", printtemplate.Moment(c.Due))
	want := dossier.Want{Title: "Giấy chứng tử", Reason: "Bản chụp bị mờ; xin mang bản chính để đối chiếu."}
	must(t, d.n.Acts.Ask(ctx, d.officer, s.Chain, officetest.Demand(want), ""))
	d.sheet("ask", s.Chain, letter.Ask, "Số: 01/PBS-TTPVHCC", want.Title, want.Reason)
	d.sheet("withdraw-blank", s.Chain, letter.Withdraw, "Mẫu số 05", "…………")
	must(t, d.n.Acts.StopFor(ctx, d.officer, s.Chain, "Lê Thị Hường", "Không còn nhu cầu.", ""))
	d.sheet("withdraw", s.Chain, letter.Withdraw, "Không còn nhu cầu.", "Lê Thị Hường")
	d.sheet("stop", s.Chain, letter.Stop, "Mẫu số 06", "Người yêu cầu dừng: Lê Thị Hường", "chưa có quyết định")
	_, err := d.n.Press.Print(ctx, d.officer, s.Chain, letter.Which{Kind: letter.Cover}, layout.A4)
	if directory.CodeOf(err) != directory.NotFound {
		t.Errorf("a cover without a result: %v", err)
	}
}

func TestTheReceiptForAnotherOfficeCountsFromTheArrival(t *testing.T) {
	d, v := newDesk(t), visit()
	v.InCharge = island
	d.p.Procedures[0].Route = []directory.Step{
		{ID: "decide", Kind: directory.StepDecide}, {ID: "hand", Kind: directory.StepReturn},
	}
	s := d.receive(v)
	if c := d.sheet("elsewhere", s.Chain, letter.Receipt, "kể từ khi hồ sơ đến UBND xã Song Tử Tây"); !c.Due.IsZero() {
		t.Errorf("the receipt promises %v", c.Due)
	}

	d.p.Now = d.p.Now.Add(26 * time.Hour)
	for d.p.Carry() > 0 {
	}
	c := d.sheet("appoint", s.Chain, letter.Appoint, "11 giờ 00 phút, ngày 26/11/2026")
	if due := officetest.MustOf(d.n.Ledger.Load("test", s.Chain)).State.Due; c.Due.Unix() != due {
		t.Errorf("the notice promises %v", c.Due)
	}
	if later := d.sheet("dated", s.Chain, letter.Receipt); !later.Due.Equal(c.Due) {
		t.Errorf("a later receipt promises %v, want %v", later.Due, c.Due)
	}
}

func TestTheSheetsOfTheDesksOwnWork(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	_, code, h := d.p.Returned()
	first, other := d.n.Today(), d.receive(visit())
	d.p.Now = d.p.Now.Add(24 * time.Hour)
	late := d.receive(visit())
	d.sheet("cover", h.State.Chain, letter.Cover, "Phê duyệt", "NGƯỜI NHẬN KẾT QUẢ")
	d.print(h.State.Chain, letter.Control, layout.A4)
	carry := printing.HandOver{Codes: []string{code, strings.ToLower(code), other.Code}, Taker: "Bưu cục Vĩnh Hòa"}
	id := officetest.MustOf(d.n.Press.IssueHandOver(ctx, d.officer, carry, "once"))
	if again, _ := d.n.Press.IssueHandOver(ctx, d.officer, carry, "once"); again != id {
		t.Errorf("a form sent twice gives %s and %s", id, again)
	}
	d.register(id, "Số: 01/PGN-TTPVHCC", code, other.Code, "Tổng số: 2 hồ sơ")
	d.sheet("control", h.State.Chain, letter.Control, "Mẫu số 07", "Trước hạn", carry.Taker)
	printtest.Says(t, d.print(h.State.Chain, letter.Control, layout.A4), "2 Kiểm tra", "5 Duyệt", "8 Phiếu giao")

	book := func(field string, from, to directory.Date) (string, error) {
		return d.n.Press.IssueBook(ctx, d.officer, field, directory.Period{From: from, To: to}, "")
	}
	d.register(officetest.MustOf(book("", "2026-11-01", first)), code, other.Code, "Tổng số: 2 hồ sơ")
	d.register(officetest.MustOf(book(d.p.Procedures[0].Field, first, "2026-12-31")), "02/STD", late.Code, ": 2 hồ sơ")
	if _, err := book("land", first, first); !errors.Is(err, printing.ErrEmpty) {
		t.Errorf("a book of nothing: %v", err)
	}
	stranger := d.p.Officer(island)
	_, e1 := d.n.Press.PrintRegister(ctx, stranger, id, layout.A4)
	_, e2 := d.n.Press.Print(ctx, stranger, other.Chain, receipt, layout.A4)
	_, e3 := d.n.Press.IssueHandOver(ctx, stranger, carry, "")
	for _, err := range []error{e1, e2, e3} {
		if directory.CodeOf(err) != directory.Denied {
			t.Errorf("staff of another office: %v", err)
		}
	}
}

func TestTheBookSaysThatACertificationIsUnsigned(t *testing.T) {
	p, ctx := officetest.NewProvince(t), t.Context()
	p.Chart()
	n, officer := p.Certifying(), p.Officer(commune)
	n.CertifiesCopies("Học bạ")

	id := officetest.MustOf(n.Press.IssueBook(ctx, officer, "", directory.Period{From: n.Today(), To: n.Today()}, ""))
	printtest.Says(t, officetest.MustOf(n.Press.PrintRegister(ctx, officer, id, layout.A4)).Bytes, "Chờ ký")
}

func TestARejectionIsPrintedWhereTheDossierWasReceived(t *testing.T) {
	d, ctx := newDesk(t), t.Context()
	_, _, h, asked := d.p.UnderWay()
	d.p.Carry()
	acts, by, why := &d.p.Offices[district].Acts, d.p.Officer(district), "Đã có thân nhân khác hưởng trợ cấp này."
	must(t, acts.Receive(ctx, by, asked.ID, ""), acts.Decide(ctx, by, asked.ID, dossier.Rejected, why, nil, ""),
		acts.Report(ctx, by, asked.ID, "", ""))
	d.p.Carry()
	d.sheet("reject", h.State.Chain, letter.Reject, why, "Nha Trang thông báo", "khiếu nại")
	there := &d.p.Offices[district].Press
	officetest.MustOf(there.IssueHandOver(ctx, by, printing.HandOver{Codes: []string{h.State.Code}, Taker: "Bưu cục"},
		""))
	f := officetest.MustOf(there.Print(ctx, by, asked.ID, letter.Which{Kind: letter.Control}, layout.A4))
	printtest.Says(t, f.Bytes, "Duyệt", "Bưu cục")
}

func TestNumbersFollowTheActsAndBeginEachYear(t *testing.T) {
	d := newDesk(t)
	first, second := d.refuse(), d.refuse()
	d.p.Now = time.Date(2027, 1, 1, 0, 30, 0, 0, directory.Zone)
	printtest.Says(t, d.print(d.refuse(), letter.Refuse, layout.A4), "Số: 01/PTC", "năm 2027")
	printtest.Says(t, d.print(second, letter.Refuse, layout.A4), "Số: 02/PTC", "năm 2026")
	printtest.Says(t, d.print(first, letter.Refuse, layout.A4), "Số: 01/PTC")
}

func TestTheNumberOfARegainedLetterIsNotGivenAgain(t *testing.T) {
	lost, d := newDesk(t), newDesk(t)
	chain := lost.refuse()
	events := officetest.MustOf(lost.n.Ledger.ReadTree("test", chain)).Chain
	must(t, d.n.Store.Update(t.Context(), func(tx *store.Tx) error { _, err := tx.Regain(chain, events); return err }))
	printtest.Says(t, d.print(d.refuse(), letter.Refuse, layout.A4), "Số: 02/PTC")
}

func TestWhatWasPrintedStaysAndADossierKeepsItsForms(t *testing.T) {
	d := newDesk(t)
	unprinted := d.receive(visit())
	d.p.Now = d.p.Now.Add(24 * time.Hour)
	s := d.receive(visit())
	given := d.print(s.Chain, letter.Receipt, layout.A4)
	edit := strings.NewReplacer("Giấy tiếp nhận hồ sơ", "Phiếu nhận", "{serial}/GTN", "{n}/{year}/PN",
		"{identity}", "-", "Phiếu xin lỗi", "Thư xin lỗi")
	d.p.Annexes = []directory.Annex{{
		Name: printtemplate.AnnexName, From: d.n.Today(), Body: []byte(edit.Replace(string(printtemplate.Builtin()))),
	}}
	for _, chain := range []digest.Digest{s.Chain, unprinted.Chain} {
		must(t, d.n.Acts.Extend(t.Context(), d.officer, chain, "2027-02-25", "Chờ xác minh", ""))
	}
	d.n.Close()
	d.n.Open(commune)
	if !bytes.Equal(given, d.print(s.Chain, letter.Receipt, layout.A4)) {
		t.Error("the receipt has changed")
	}
	printtest.Says(t, d.print(s.Chain, letter.Receipt, layout.Roll), "GIẤY TIẾP NHẬN")
	printtest.Says(t, d.print(unprinted.Chain, letter.Extend, layout.A4), "PHIẾU XIN LỖI")
	if c := d.sheet("edited", d.receive(visit()).Chain, letter.Receipt, "PHIẾU NHẬN", "03/2026/PN"); c.Identity != "" {
		t.Error("the stamp holds an identity number that the sheet does not show")
	}
}

func TestAnApplicantGetsTheSameReceiptAtAnyPortal(t *testing.T) {
	d := newDesk(t)
	c, other := d.p.Citizen("hai"), d.p.Citizen("other")
	code := d.p.Accepted(d.p.HandedIn(c))
	on := func(portal directory.OfficeCode, paper layout.Paper) []byte {
		return officetest.MustOf(d.p.Offices[portal].Press.Mine(d.p.As(c), c, code, receipt, paper)).Bytes
	}
	at := func(portal directory.OfficeCode) []byte { return on(portal, layout.A4) }
	d.p.Cut[island] = true
	mark := d.gives("online", func(p layout.Paper) []byte { return on(commune, p) }, "Trực tuyến").Mark()
	printtest.Says(t, at(island), "Bản in tại UBND xã Song Tử Tây", mark)
	printtest.Save(t, "copy-a4.pdf", at(island))
	d.p.Cut[island], d.p.Now = false, d.p.Now.Add(time.Hour)
	given := at(commune)
	for _, portal := range []directory.OfficeCode{commune, district, island} {
		if !bytes.Equal(given, at(portal)) {
			t.Errorf("%s gives another receipt", portal)
		}
		p := &d.p.Offices[portal].Press
		_, e1 := p.Mine(d.p.As(other), other, code, receipt, layout.A4)
		_, e2 := p.Mine(d.p.As(c), c, code, letter.Which{Kind: letter.Control}, layout.A4)
		if directory.CodeOf(e1) != directory.NotFound || directory.CodeOf(e2) != directory.NotFound {
			t.Errorf("%s: another's receipt: %v; the desk's own sheet: %v", portal, e1, e2)
		}
	}
	if d.p.Cut[island] = true; !bytes.Equal(given, at(island)) {
		t.Error("the portal has not kept the receipt")
	}
}

// With MOTCUA_LONG it copies whole pages, of 25 receipts on each paper.
func TestCodesAreReadFromAPrintCopiedTwice(t *testing.T) {
	cryptotest.SetGlobalRandom(t, 1) // keys and signatures draw the code
	d, count, long := newDesk(t), uint64(1), testenv.Long()
	if long {
		count = 25
	}
	missed := map[string]uint64{}
	for seed := range count {
		s := d.receive(visit())
		for _, paper := range papers {
			t.Run(fmt.Sprint(paper, "-", seed), func(t *testing.T) {
				first := printtest.Copy(printtest.Picture(t, d.print(s.Chain, letter.Receipt, paper), long), 2*seed)
				photo := printtest.Photo(t, printtest.Copy(first, 2*seed+1))
				printtest.Save(t, "copied-"+string(paper)+".jpg", photo)
				for reader, b := range map[string][]byte{"zbar": []byte(printtest.Scan(t, photo)), "the node": photo} {
					r, err := d.p.Offices[island].Checker.Check(t.Context(), b)
					if len(b) == 0 || errors.Is(err, signedqr.ErrUnreadable) {
						missed[reader]++
					} else if err != nil || r.Verdict != signedqr.Genuine || r.Claim.Code != s.Code {
						t.Errorf("read by %s: %+v %v", reader, r, err)
					}
				}
			})
		}
	}
	for reader, n := range missed { // a reader may miss a few worn codes, and must misread none
		if t.Logf("%s misses %d of %d", reader, n, 2*count); n > count/8 {
			t.Fail()
		}
	}
}

func TestLongNamesAndManyPapers(t *testing.T) {
	d, v := newDesk(t), visit()
	v.Applicant.Name = "Công Tằng Tôn Nữ Nguyễn Thị Hoàng Phương Bích Ngọc Huyền Trân Long Lanh Kim Ánh Dương"
	v.Applicant.Email = strings.Repeat("huyentran", 7) + "@example.vn"
	v.Intake.Filer = dossier.Applicant{Name: "H'Nguyệt Ƀuôn Krông Niê Kdăm Mlô Duôn Du", Identity: "056190004321"}
	v.Intake.Authority = dossier.Authority{Kind: dossier.Authorised, Number: "15/UQ"}
	for i := range 25 {
		title := fmt.Sprintf("Giấy chứng nhận quyền sử dụng đất và tài sản gắn liền với đất của thửa_%d", i+1)
		v.Intake.Papers = append(v.Intake.Papers, dossier.Handed{Title: title, Copies: 12})
	}
	s := d.receive(v)
	for _, paper := range papers {
		b := d.print(s.Chain, letter.Receipt, paper)
		printtest.Save(t, "long-"+string(paper)+".pdf", b)
		if pages := printtest.Says(t, b, v.Applicant.Name, v.Intake.Filer.Name, "thửa_25"); len(pages) > 2 {
			t.Errorf("what fits both sides of a sheet takes %d pages", len(pages))
		}
	}
	d.sheet("long-control", s.Chain, letter.Control, v.Intake.Filer.Name) // who handed in
}

func TestACoverListsNoRecalledResult(t *testing.T) {
	d := newDesk(t)
	_, _, h := d.p.Returned()
	root, name := h.State.Chain, "kết quả.pdf"
	printtest.Says(t, d.print(root, letter.Cover, layout.A4), name)
	tree := officetest.MustOf(d.n.Ledger.ReadTree("test", root))
	must(t, d.p.Offices[district].Results.Recall(t.Context(), d.p.Officer(district),
		tree.Root.Children[0].ID, tree.Results()[0].Blob, "Sai thẩm quyền", ""))
	d.p.Carry()
	cover := printtest.Says(t, d.print(root, letter.Cover, layout.A4), "Kết quả: Đã bị thu hồi")[0]
	if strings.Contains(cover, name) {
		t.Errorf("the cover says %s", cover)
	}
}
