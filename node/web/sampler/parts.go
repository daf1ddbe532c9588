package sampler

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/status"
	"motcua/node/web/ui"
)

// Contacts lists the sample office.
func Contacts(s *Sampler) []ui.Office { return []ui.Office{s.Frame(ui.Portal, "").Office} }

// CounterCode is the code of a sample dossier.
const CounterCode = "H32.22327-261123-0007"

// TypedLine is a text field with a value.
func TypedLine(s *Sampler, name, label, value string) ui.Field {
	return ui.Field{Name: name, Label: s.Lang.T(label), Kind: ui.TextField, Value: value}
}

// Counts are numbers of an officer's lists.
func Counts(s *Sampler) []ui.Count {
	return []ui.Count{
		{Label: s.Lang.T("today.new"), URL: "/x", N: 4},
		{Label: s.Lang.T("today.requests"), URL: "/x", N: 1},
		{Label: s.Lang.T("today.work"), URL: "/x", N: 27},
		{Label: s.Lang.T("today.overdue"), URL: "/x", N: 2, Alarm: true},
		{Label: s.Lang.T("today.waiting"), URL: "/x", N: 9},
		{Label: s.Lang.T("today.return"), URL: "/x", N: 3},
		{Label: s.Lang.T("today.sync"), URL: "/x", N: 1, Alarm: true},
	}
}

// Bar heads the pages of a dossier in a status.
func Bar(s *Sampler, status dossier.Status, late bool) ui.Bar {
	due := Due(s, late).At
	return ui.Bar{
		Heading: s.Lang.T("label.dossier"), Code: "H32.22327-261120-0007", Procedure: Draft(s).Procedure,
		Applicant: "Nguyễn Văn Hải",
		Detail:    "0905 123 456", Tag: Tag(s, status), Due: due, Left: s.Lang.Left(due, s.Now), Late: late,
	}
}

// Giro is the details of a bank transfer.
func Giro(s *Sampler, l i18n.Lang) *ui.Giro {
	qr := QR(
		"00020101021238540010A00000072701240006970436011001234567890208QRIBFTTA530370454061500005802VN62210817LP HS " +
			"261123 0001630425AB")
	return &ui.Giro{QR: qr, Rows: ui.Rows(l,
		"giro.bank", "Vietcombank",
		"giro.number", "0123456789",
		"giro.holder", "UBND XA VINH LUONG",
		"giro.amount", l.Money(16_000),
		"giro.purpose", "HS223272611200007ZVN",
	)}
}

// Draft heads the pages of a draft.
func Draft(s *Sampler) ui.Draft {
	return ui.Draft{
		ID: "d5k2m9", Procedure: s.Say("Trợ cấp thờ cúng liệt sĩ", "Worship allowance for martyrs"),
		Office: s.Say("UBND xã Vĩnh Lương", "Vĩnh Lương Commune"), Code: "N4K7-Q2MX-8RTD",
	}
}

// Slots are the papers of a procedure.
func Slots(s *Sampler, full bool) []ui.Slot {
	slots := []ui.Slot{
		{ID: "application", Name: s.Say("Đơn đề nghị (Mẫu số 18)", "Application (form 18)"),
			Count: s.Lang.N("paper.originals", 1), Files: []ui.Download{{
				Blob: digest.Digest{1}, Size: 482_113,
				Name: "don-de-nghi-tro-cap-tho-cung-liet-si-nguyen-van-dat-ban-chup-ngay-20-11-2026.pdf",
				Type: "PDF", URL: "/x/f1",
			}}},
		{ID: "mandate", Name: s.Say("Biên bản ủy quyền", "Authorisation"), Count: s.Lang.N("paper.originals", 1),
			Note: s.Say("có xác nhận của UBND xã", "confirmed by the commune")},
		{ID: "merit", Name: s.Say("Bằng “Tổ quốc ghi công”", "Certificate of merit"), Count: s.Lang.N("paper.copies", 2),
			Optional: true},
	}
	if full {
		slots[1].Files = []ui.Download{{
			Blob: digest.Digest{2}, Size: 2_400_000,
			Name: "bien-ban.jpg",
			Type: "JPEG", URL: "/x/f2",
		}}
	}
	return slots
}

// Applicant is the details of a person.
func Applicant(s *Sampler, l i18n.Lang) []ui.Row {
	return ui.Rows(l,
		"register.name", "Nguyễn Văn Hải",
		"register.identity", "056185000123",
		"register.phone", "0905 123 456",
		"register.address", "12 Trần Phú\nphường Lộc Thọ, Nha Trang",
	)
}

// Groups are the details and answers of a dossier.
func Groups(s *Sampler) []ui.Group {
	return []ui.Group{
		{Title: s.Lang.T("check.applicant"), Rows: Applicant(s, s.Lang)},
		{Title: s.Lang.T("tasks.form"), Change: "/x/form",
			Rows: []ui.Row{
				{Label: s.Say("Họ và tên liệt sĩ", "Name of the martyr"), Value: "Nguyễn Văn Đạt"},
				{Label: s.Say("Quan hệ", "Relation"), Value: s.Say("Cháu", "Grandchild")},
				{Label: s.Say("Thông tin thêm", "More"), Value: ""},
			}},
	}
}

// Steps are the progress of a dossier.
func Steps(s *Sampler) []ui.Step {
	root, district := s.Say("UBND xã Vĩnh Lương", "Vĩnh Lương Commune"),
		s.Say("UBND thành phố Nha Trang", "Nha Trang City")
	return []ui.Step{
		{Title: label.Act(s.Lang, action.Accepted), Where: root, State: ui.StepDone, At: s.HoursAgo(50),
			By: "Trần Thị Bích Ngọc"},
		{Title: s.Say("Kiểm tra, xác nhận hồ sơ", "Check and confirm"), Where: root, State: ui.StepDone,
			At: s.HoursAgo(26), By: "Lê Quang Minh",
			Note: s.Say("Đã đối chiếu bản chính.", "Compared with the originals.")},
		{Title: s.Say("Thẩm định và quyết định", "Appraise and decide"), Where: district, State: ui.StepNow,
			Due: s.Now.Add(240 * time.Hour), Label: ui.PhaseTag(s.Lang, status.Requested).Label},
		{Title: s.Say("Trả kết quả", "Return the result"), Where: root, State: ui.StepTodo},
	}
}

// FormPrint offers a form that two people sign.
func FormPrint(s *Sampler, label string) *ui.Print {
	who := s.Say("Lê Thị Hoa (Bên nữ); Nguyễn Văn Hải (Bên nam)", "Lê Thị Hoa (The woman); Nguyễn Văn Hải (The man)")
	return &ui.Print{Label: s.Lang.T(label), Hint: s.Lang.T("formprint.must_sign", who), A4: "/x"}
}

// Print offers a sheet of a kind.
func Print(s *Sampler, k letter.Kind) ui.Print {
	at := "/x/" + string(k)
	return ui.Print{Label: s.Lang.T("letter." + string(k)), A4: at, Roll: at + "?paper=80", Page: at + "/page"}
}

// Liaison has a clock that stands, results that come one by one, and questions in each state.
func Liaison(s *Sampler) ui.Liaison {
	l := s.Lang
	return ui.Liaison{
		Notices: []ui.LiaisonNotice{{
			Title: l.T("liaison.stands", l.Time(s.Now)),
			Lines: []string{l.T("liaison.to_pay", "Cơ quan thuế"), l.T("liaison.sum", l.Money(5_000_000))},
		}},
		Parts: []ui.Step{
			{Title: s.Say("Giấy khai sinh", "Birth certificate"), State: ui.StepDone, Label: l.T("liaison.part_ready")},
			{Title: s.Say("Thẻ bảo hiểm y tế", "Health card"), State: ui.StepTodo, Label: l.T("liaison.part_open")},
		},
		Exchanges: []ui.Step{
			{Title: "Sở Xây dựng", State: ui.StepDone, Label: l.T("liaison.consents"), At: s.Now},
			{Title: "Sở Công Thương", State: ui.StepBad, Label: l.T("liaison.verdict_2"), Note: "Sát đường dây 110 kV"},
			{Title: "Công an xã", State: ui.StepTodo, Label: l.T("liaison.waits"), Due: s.Now},
		},
	}
}

// Services are procedures in a list.
func Services(s *Sampler) []ui.Service {
	names := []string{
		s.Say("Đăng ký khai sinh", "Birth registration"),
		s.Say("Trợ cấp thờ cúng liệt sĩ", "Worship allowance for martyrs"),
		s.Say("Đăng ký, cấp Giấy chứng nhận quyền sử dụng đất, quyền sở hữu tài sản gắn liền với đất lần đầu",
			"First registration and certificate of land-use rights and of assets attached to land"),
		s.Say("Đăng ký thành lập hộ kinh doanh", "Registration of a household business"),
		s.Say("Xác nhận tình trạng hôn nhân", "Confirmation of marital status"),
	}
	codes := []string{"1.001193", "1.010803", "1.013978", "1.001612", "1.004873"}
	out := make([]ui.Service, len(names))
	for i, n := range names {
		out[i] = ui.Service{
			Code: codes[i], Name: n, Level: s.Say("Cấp xã", "Commune"),
			Limit: s.Lang.Limit(directory.Limit{Amount: uint16(i * 5), Unit: directory.WorkingDay}), Free: i%2 == 0,
			Interlinked: i == 1 || i == 2,
		}
	}
	out[0].Purpose = s.Say("Làm giấy khai sinh cho trẻ mới sinh.", "Get a birth certificate for a newborn child.")
	out[3].Elsewhere.Label = s.Lang.T("national.elsewhere", "Hệ thống đăng ký hộ kinh doanh")
	return out
}

// Due is a due date with its explanation.
func Due(s *Sampler, late bool) *ui.Due {
	at := time.Date(2026, 12, 9, 9, 12, 0, 0, directory.Zone)
	if late {
		at = s.HoursAgo(49)
	}
	return &ui.Due{At: at, Late: late, Lines: []string{
		s.Lang.T("due.from", s.Lang.Time(s.Now)),
		s.Lang.T("due.limit", s.Lang.Limit(directory.Limit{Amount: 11, Unit: directory.WorkingDay})),
		s.Lang.N("due.weekends", 4), s.Lang.T("due.holiday", "24/11/2026",
			s.Say("Ngày Văn hóa Việt Nam", "Viet Nam Culture Day")),
	}}
}

// Tag is the tag of a state.
func Tag(s *Sampler, st dossier.Status) ui.Tag { return ui.PhaseTag(s.Lang, status.Phase(st)) }

// Words are those of a phase.
func Words(s *Sampler, p status.Phase) i18n.StateWords {
	return label.Summary(s.Lang, status.Summary{Phase: p})
}

// QR returns the code of a text, which must fit into one.
func QR(content string) ui.QR {
	qr, err := ui.NewQR(content)
	if err != nil {
		panic(err)
	}
	return qr
}

// Link returns a link that leads nowhere. The key names its label.
func Link(s *Sampler, key string, args ...any) ui.Link {
	return ui.Link{URL: "/x", Label: s.Lang.T(key, args...)}
}
