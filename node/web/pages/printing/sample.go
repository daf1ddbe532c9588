package printing

import (
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/letter"
	"motcua/node/web/pages/verification"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

const sampleLetterCode = "H32.22327-261120-0007"

func sampleLetter(s *sampler.Sampler, k letter.Kind) Letter {
	head := letter.Head{
		Name: "Ủy ban nhân dân xã Vĩnh Lương", Above: "Ủy ban nhân dân thành phố Nha Trang", Place: "Vĩnh Lương",
		Phone: "0258 3727 000",
	}
	f := printtemplate.BuiltinOn(directory.DateOf(s.Now)).Fill(k, head, s.Now, printtemplate.Values{
		"code": sampleLetterCode, "serial": "261120-0007", "n": "12", "name": "Nguyễn Văn Hải", "sets": "01",
		"handed_by": "Nguyễn Văn Hải", "officer": "Trần Thị Bích Ngọc", "phone": "0905 123 456", "channel": "Trực tiếp",
		"address": "12 Trần Phú, phường Lộc Thọ, Nha Trang", "procedure": "Trợ cấp thờ cúng liệt sĩ",
		"procedure_code": "1.010803", "field": "Người có công", "limit": "15 ngày làm việc",
		"received": printtemplate.Moment(s.Now), "due": printtemplate.Moment(s.Now.AddDate(0, 0, 21)),
		"until": printtemplate.Moment(s.Now.AddDate(0, 0, 25)), "reason": "Chưa xác minh được quan hệ với liệt sĩ.",
	}, []printtemplate.Values{
		{"item": "Đơn đề nghị (Mẫu số 18)", "originals": "1", "files": "1"},
		{"item": "Bằng “Tổ quốc ghi công”", "certified": "2", "remark": "bản chụp bị mờ"},
	})
	qr := sampler.QR(strings.Repeat(sampleLetterCode, 15)) // as long as a stamp
	f.Caption = "K7QM-2XRT"
	return Letter{Back: "/x", Sheet: f.Sheet, QR: qr, Print: sampler.Print(s, k)}
}

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	vi, slip := i18n.VI, sampleLetter(s, letter.Receipt)
	s.AddDesk("slip", slip)
	slip.Stub = &Stub{Code: sampleLetterCode, Owed: true, Pay: &sampler.Giro(s, vi).QR,
		Fee: vi.T("fee.owing", "16.000 ₫") + "; " +
			vi.T("giro.line", "Vietcombank", "0123456789", "HS223272611200007ZVN")}
	s.AddDesk("slip-owed", slip)
	slip.Sheet.Notes = append([]string{strings.Repeat("Không tính ngày nghỉ lễ và cuối tuần. ", 12)}, slip.Sheet.Notes...)
	s.AddDesk("slip-long", slip)
	for _, k := range []letter.Kind{letter.Ask, letter.Extend, letter.Reject} {
		s.AddDesk("letter-"+string(k), sampleLetter(s, k))
	}
	sampleRegisters(s)
	sampleSheetChecks(s)
}

func sampleRegisters(s *sampler.Sampler) {
	p := Registers{Basis: "Thông tư số 13/2026/TT-BTP", Forms: []FormInForce{
		{Name: "Phiếu từ chối tiếp nhận giải quyết hồ sơ, Mẫu số 03"},
		{Name: "Sổ theo dõi hồ sơ, Mẫu số 08", Unconfirmed: true},
	}}
	s.AddDesk("registers-empty", p)
	p.Made = &ui.Print{Label: "Sổ theo dõi hồ sơ – Số: 03/STD-TTPVHCC", Hint: "Hộ tịch", A4: "/x"}
	p.Issued = []ui.Print{*p.Made}
	s.AddDesk("registers", p)
	book := BookForm(s.Lang, []ui.Option{{Value: "x", Label: s.Say("Hộ tịch", "Civil status")}},
		"01/11/2026", "23/11/2026")
	carry := HandOverForm(s.Lang, nil, []ui.Field{
		{Name: "x", Kind: ui.CheckField, Label: "Nguyễn Văn Hải – " + sampleLetterCode},
	})
	book.Once, book.Action, carry.Once, carry.Action = "o1", "/x", "o1", "/x"
	s.AddDesk("registers-book", book)
	s.AddDesk("registers-hand-over", carry)
}

func sampleSheetChecks(s *sampler.Sampler) {
	p := verification.SheetCheck{Once: "o1", Fields: verification.SheetCheckFields(s.Lang, "", false)}
	s.Add("sheet-check", "", p)
	r := signedqr.Report{Verdict: signedqr.Forged, Edition: 41, AsOf: s.Now}
	p.Told = new(r.Tell(s.Lang))
	s.Add("sheet-check-forged", "", p)
	r.Verdict, r.Office, r.OfficeName = signedqr.Genuine, "H32.22327", "Ủy ban nhân dân xã Vĩnh Lương"
	r.Fields, r.Claim = sampleLetter(s, letter.Receipt).Sheet.Text(), &signedqr.Claim{
		Title: "GIAY TIEP NHAN HO SO VA HEN TRA KET QUA", Code: sampleLetterCode, Name: "NGUYEN VAN HAI", At: s.Now,
		Due: s.Now.AddDate(0, 0, 21), Digest: "K7QM2XRT",
	}
	p.Told = new(r.Tell(s.Lang))
	s.Add("sheet-check-genuine", "", p)
}
