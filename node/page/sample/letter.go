package sample

import (
	"strings"

	"motcua/directory"
	"motcua/node/formset"
	"motcua/node/letter"
	"motcua/node/page"
	"motcua/node/stamp"
	"motcua/node/text"
)

const sampleLetterCode = "H32.22327-261120-0007"

// sampleFormPrint offers a form that two people sign.
func sampleFormPrint(s *sampler, label string) *page.Print {
	who := s.t("Lê Thị Hoa (Bên nữ); Nguyễn Văn Hải (Bên nam)", "Lê Thị Hoa (The woman); Nguyễn Văn Hải (The man)")
	return &page.Print{Label: s.l.T(label), Hint: s.l.T("formprint.must_sign", who), A4: "/x"}
}

func samplePrint(s *sampler, k letter.Kind) page.Print {
	at := "/x/" + string(k)
	return page.Print{Label: s.l.T("letter." + string(k)), A4: at, Roll: at + "?paper=80", Page: at + "/page"}
}

func sampleLetter(s *sampler, k letter.Kind) page.Letter {
	head := letter.Head{
		Name: "Ủy ban nhân dân xã Vĩnh Lương", Above: "Ủy ban nhân dân thành phố Nha Trang", Place: "Vĩnh Lương",
		Phone: "0258 3727 000",
	}
	f := formset.BuiltinOn(directory.DateOf(s.now)).Fill(k, head, s.now, formset.Values{
		"code": sampleLetterCode, "serial": "261120-0007", "n": "12", "name": "Nguyễn Văn Hải", "sets": "01",
		"handed_by": "Nguyễn Văn Hải", "officer": "Trần Thị Bích Ngọc", "phone": "0905 123 456", "channel": "Trực tiếp",
		"address": "12 Trần Phú, phường Lộc Thọ, Nha Trang", "procedure": "Trợ cấp thờ cúng liệt sĩ",
		"procedure_code": "1.010803", "field": "Người có công", "limit": "15 ngày làm việc",
		"received": formset.Moment(s.now), "due": formset.Moment(s.now.AddDate(0, 0, 21)),
		"until": formset.Moment(s.now.AddDate(0, 0, 25)), "reason": "Chưa xác minh được quan hệ với liệt sĩ.",
	}, []formset.Values{
		{"item": "Đơn đề nghị (Mẫu số 18)", "originals": "1", "files": "1"},
		{"item": "Bằng “Tổ quốc ghi công”", "certified": "2", "remark": "bản chụp bị mờ"},
	})
	qr, err := page.NewQR(strings.Repeat(sampleLetterCode, 15)) // as long as a stamp
	if err != nil {
		panic(err) // it always fits
	}
	f.Caption = "K7QM-2XRT"
	return page.Letter{Back: "/x", Sheet: f.Sheet, QR: qr, Print: samplePrint(s, k)}
}

func sampleLetters(s *sampler) {
	vi, slip := text.VI, sampleLetter(s, letter.Receipt)
	s.addDesk("slip", slip)
	slip.Stub = &page.Stub{Code: sampleLetterCode, Owed: true, Pay: &sampleGiro(s, vi).QR,
		Fee: vi.T("fee.owing", "16.000 ₫") + "; " + vi.T("giro.line", "Vietcombank", "0123456789", "HS223272611200007")}
	s.addDesk("slip-owed", slip)
	for _, k := range []letter.Kind{letter.Ask, letter.Extend, letter.Reject} {
		s.addDesk("letter-"+string(k), sampleLetter(s, k))
	}
	sampleRegisters(s)
	sampleSheetChecks(s)
}

func sampleRegisters(s *sampler) {
	p := page.Registers{Basis: "Thông tư số 13/2026/TT-BTP", Forms: []page.FormInForce{
		{Name: "Phiếu từ chối tiếp nhận giải quyết hồ sơ, Mẫu số 03", Unconfirmed: false},
		{Name: "Sổ theo dõi hồ sơ, Mẫu số 08", Unconfirmed: true},
	}}
	s.addDesk("registers-empty", p)
	p.Made = &page.Print{Label: "Sổ theo dõi hồ sơ – Số: 03/STD-TTPVHCC", Hint: "Hộ tịch", A4: "/x", Roll: "/x?paper=80"}
	p.Issued = []page.Print{*p.Made}
	s.addDesk("registers", p)
	book := page.BookForm(s.l, []page.Option{{Value: "x", Label: s.t("Hộ tịch", "Civil status")}},
		"01/11/2026", "23/11/2026")
	carry := page.HandOverForm(s.l, nil, []page.Field{
		{Name: "x", Kind: page.CheckField, Label: sampleLetterCode + " – Nguyễn Văn Hải"},
	})
	book.Once, book.Action, carry.Once, carry.Action = "o1", "/x", "o1", "/x"
	phone := page.PhoneForm(s.l, "0258 3727 000", "/x")
	phone.Once, phone.Action = "o1", "/x"
	s.addDesk("registers-phone", phone)
	s.addDesk("registers-book", book)
	s.addDesk("registers-hand-over", carry)
}

func sampleSheetChecks(s *sampler) {
	p := page.SheetCheck{Form: page.Form{Once: "o1"}, Fields: page.SheetCheckFields(s.l, "", false)}
	s.add("sheet-check", "", p)
	r := stamp.Report{Verdict: stamp.Forged, Edition: 41, AsOf: s.now}
	p.Told = new(r.Tell(s.l))
	s.add("sheet-check-forged", "", p)
	r.Verdict, r.Office, r.OfficeName = stamp.Genuine, "H32.22327", "Ủy ban nhân dân xã Vĩnh Lương"
	r.Fields, r.Claim = sampleLetter(s, letter.Receipt).Sheet.Text(), &stamp.Claim{
		Title: "GIAY TIEP NHAN HO SO VA HEN TRA KET QUA", Code: sampleLetterCode, Name: "NGUYEN VAN HAI", At: s.now,
		Due: s.now.AddDate(0, 0, 21), Digest: "K7QM2XRT",
	}
	p.Told = new(r.Tell(s.l))
	s.add("sheet-check-genuine", "", p)
}
