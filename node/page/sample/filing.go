package sample

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/sheet"
	"motcua/node/text"
)

func sampleDraft(s *sampler) page.Draft {
	return page.Draft{
		ID: "d5k2m9", Procedure: s.t("Trợ cấp thờ cúng liệt sĩ", "Worship allowance for martyrs"),
		Office: s.t("UBND xã Vĩnh Lương", "Vĩnh Lương Commune"), Code: "N4K7-Q2MX-8RTD",
	}
}

func sampleOffices(s *sampler, n int) []page.Option {
	var out []page.Option
	for _, name := range []string{"Vĩnh Lương", "Vĩnh Phương", "Vĩnh Ngọc", "Vĩnh Thạnh", "Phước Đồng", "Trường Sa"}[:n] {
		out = append(out, page.Option{
			Value: "H32.2" + name, Label: s.t("Ủy ban nhân dân xã ", "People’s Committee of ") + name,
			Hint: s.t("Thành phố Nha Trang", "Nha Trang City"),
		})
	}
	return out
}

func sampleFiling(s *sampler) {
	l, name := s.l, "Nguyễn Văn Hải"
	places := []page.Option{
		{Value: "H32.568", Label: s.t("Thành phố Nha Trang", "Nha Trang City"), Chosen: true},
		{Value: "H32.569", Label: s.t("Thành phố Cam Ranh", "Cam Ranh City")},
	}
	field := page.Field{Name: "office", Label: l.T("start.choose"), Kind: page.RadioField, Options: sampleOffices(s, 6)}
	s.add("start", name, page.Start{
		Form: page.Form{Once: "o1"}, Procedure: sampleServices(s)[1], Places: places, Query: "vinh", Offices: field, More: 21,
	})
	none := []page.Problem{{Field: "office", Text: l.T("fault.office")}}
	s.add("start-wrong", name, page.Start{
		Form: page.Form{Once: "o1", Problems: none}, Procedure: sampleServices(s)[1], Places: places, Offices: field.With(none),
	})
	s.add("start-none", name, page.Start{Procedure: sampleServices(s)[1], Places: places, Query: "zzz"})
	s.add("start-absent", name, page.Start{Procedure: sampleServices(s)[1]})
	s.add("tasks", name, page.Tasks{Form: page.Form{Once: "t1"}, Draft: sampleDraft(s), Tasks: []page.Task{
		{Name: l.T("tasks.form"), URL: "/x", Tag: page.Tag{Label: l.T("tasks.done"), Tone: text.Good}},
		{Name: l.T("tasks.papers"), URL: "/x", Tag: page.Tag{Label: l.T("tasks.partly"), Tone: text.Info}},
		{Name: l.T("tasks.check"), URL: "", Tag: page.Tag{Label: l.T("tasks.later"), Tone: text.Quiet}},
	}})
	sampleQuestions(s, name)
	samplePapers(s, name)
	sampleChecks(s, name)
	done := page.Confirmation{
		Code: "N4K7-Q2MX-8RTD", Procedure: sampleDraft(s).Procedure, Office: sampleDraft(s).Office, At: s.now, Local: false,
		Fee: true, Contacts: sampleContacts(s), Complain: "/x",
	}
	s.add("confirmation", name, done)
	s.cut("confirmation-cut", page.Portal, done)
	done.Local = true
	s.add("confirmation-here", name, done)
	qr, err := page.NewQR("N4K7-Q2MX-8RTD")
	if err != nil {
		panic(err) // a short code always fits
	}
	s.add("receipt", name, page.Receipt{
		Code: "N4K7-Q2MX-8RTD", Portal: "Ủy ban nhân dân xã Vĩnh Lương", Rows: sampleApplicant(s, text.VI),
		Files: []string{"don-de-nghi.pdf", "bien-ban-uy-quyen.jpg"}, QR: qr,
	})
}

func sampleQuestions(s *sampler, name string) {
	fields := []page.Field{
		{Name: "martyr", Label: s.t("Họ và tên liệt sĩ", "Name of the martyr"), Kind: page.TextField, Max: 100,
			Section: s.t("Về liệt sĩ", "The martyr"), Value: "Nguyễn Văn Đạt"},
		{Name: "died", Label: s.t("Ngày hy sinh", "Date of death"), Kind: page.DateField, Width: "s",
			Hint: s.l.T("date.hint") + ". " + s.l.T("date.year_alone")},
		{Name: "kin", Label: s.t("Quan hệ với liệt sĩ", "Relation"), Kind: page.RadioField,
			Section: s.t("Về người thờ cúng", "The worshipper"), Options: []page.Option{
				{Value: "child", Label: s.t("Con", "Child")}, {Value: "grandchild", Label: s.t("Cháu", "Grandchild"),
					Chosen: true}, {Value: "other", Label: s.t("Khác", "Other")},
			}},
		{Name: "bank", Label: s.t("Cách nhận trợ cấp", "How to receive it"), Kind: page.SelectField,
			Options: []page.Option{
				{Value: "cash", Label: s.t("Tiền mặt tại xã", "Cash")},
				{Value: "bank", Label: s.t("Chuyển khoản", "Bank transfer")},
			}},
		{Name: "amount", Label: s.t("Số người được ủy quyền", "Persons entrusted"), Kind: page.NumberField, Width: "s"},
		{Name: "more", Label: s.t("Thông tin thêm", "Anything else"), Kind: page.AreaField, Optional: true, Max: 1000},
		{Name: "agree", Label: s.t("Tôi đồng ý nhận thông báo qua điện thoại", "I agree to be told by telephone"),
			Kind: page.CheckField, Value: "true"},
	}
	s.add("questions", name, page.Questions{Form: page.Form{Once: "q1"}, Draft: sampleDraft(s), Fields: fields})
	wrong := []page.Problem{
		{Field: "died", Text: s.t("Nhập ngày dạng dd/mm/yyyy", "Enter a date as dd/mm/yyyy")},
		{Field: "kin", Text: s.t("Chọn quan hệ với liệt sĩ", "Choose the relation")},
		{Field: "bank", Text: s.t("Chọn cách nhận", "Choose how")}, {Field: "agree",
			Text: s.t("Đánh dấu ô này", "Tick this box")}, {Field: "more", Text: s.t("Nội dung quá dài", "Too long")},
	}
	s.add("questions-wrong", name, page.Questions{
		Form: page.Form{Once: "q1", Problems: wrong}, Draft: sampleDraft(s), Fields: page.Beside(fields, wrong),
	})
}

func sampleSlots(s *sampler, full bool) []page.Slot {
	slots := []page.Slot{
		{ID: "application", Name: s.t("Đơn đề nghị (Mẫu số 18)", "Application (form 18)"),
			Count: s.l.N("paper.originals", 1), Files: []page.Download{{
				File: sheet.File{
					Blob: digest.Digest{1}, Size: 482_113,
					Name: "don-de-nghi-tro-cap-tho-cung-liet-si-nguyen-van-dat-ban-chup-ngay-20-11-2026.pdf",
				},
				Type: "PDF", URL: "/x/f1",
			}}},
		{ID: "mandate", Name: s.t("Biên bản ủy quyền", "Authorisation"), Count: s.l.N("paper.originals", 1),
			Note: s.t("có xác nhận của UBND xã", "confirmed by the commune")},
		{ID: "merit", Name: s.t("Bằng “Tổ quốc ghi công”", "Certificate of merit"), Count: s.l.N("paper.copies", 2),
			Optional: true},
	}
	if full {
		slots[1].Files = []page.Download{{
			File: sheet.File{
				Blob: digest.Digest{2}, Size: 2_400_000,
				Name: "bien-ban.jpg",
			},
			Type: "JPEG", URL: "/x/f2",
		}}
	}
	return slots
}

func samplePapers(s *sampler, name string) {
	s.add("papers", name, page.Papers{
		Form: page.Form{Once: "p1"}, Draft: sampleDraft(s), Slots: sampleSlots(s, false), Max: 20_000_000,
	})
	bad := []page.Problem{{Field: "mandate", Text: s.l.T("fault.file_type")}}
	slots := sampleSlots(s, false)
	slots[1].Error = bad[0].Text
	s.add("papers-wrong", name, page.Papers{
		Form: page.Form{Once: "p1", Problems: bad}, Draft: sampleDraft(s), Slots: slots, Max: 20_000_000,
	})
	s.add("papers-none", name, page.Papers{Draft: sampleDraft(s), Max: 20_000_000})
}

func sampleApplicant(s *sampler, l text.Lang) []page.Row {
	return []page.Row{
		{Label: l.T("register.name"), Value: "Nguyễn Văn Hải"},
		{Label: l.T("register.identity"), Value: "056185000123"}, {Label: l.T("register.phone"),
			Value: "0905 123 456"}, {Label: l.T("register.address"), Value: "12 Trần Phú\nphường Lộc Thọ, Nha Trang"},
	}
}

func sampleGroups(s *sampler) []page.Group {
	return []page.Group{
		{Title: s.l.T("check.applicant"), Rows: sampleApplicant(s, s.l)},
		{Title: s.l.T("tasks.form"), Change: "/x/form",
			Rows: []page.Row{
				{Label: s.t("Họ và tên liệt sĩ", "Name of the martyr"), Value: "Nguyễn Văn Đạt"},
				{Label: s.t("Quan hệ", "Relation"), Value: s.t("Cháu", "Grandchild")},
				{Label: s.t("Thông tin thêm", "More"), Value: ""},
			}},
	}
}

func sampleChecks(s *sampler, name string) {
	s.add("check", name, page.Check{
		Form: page.Form{Once: "c1"}, Draft: sampleDraft(s), Groups: sampleGroups(s), Slots: sampleSlots(s, true), Ready: true,
		Today: sampleDue(s, false), Print: sampleFormPrint(s, "formprint.draft"),
	})
	s.add("check-warn", name, page.Check{
		Form: page.Form{Once: "c1"}, Draft: sampleDraft(s), Groups: sampleGroups(s), Slots: sampleSlots(s, false), Ready: true,
		Warnings: []string{s.l.T("check.missing", s.t("Biên bản ủy quyền", "Authorisation"))},
	})
	s.add("check-early", name, page.Check{Draft: sampleDraft(s), Groups: sampleGroups(s)})
}

func sampleSteps(s *sampler) []page.Step {
	root, district := s.t("UBND xã Vĩnh Lương", "Vĩnh Lương Commune"), s.t("UBND thành phố Nha Trang", "Nha Trang City")
	return []page.Step{
		{Title: s.l.Act(act.Accepted), Where: root, State: page.StepDone, At: s.now.Add(-50 * time.Hour),
			By: "Trần Thị Bích Ngọc"},
		{Title: s.t("Kiểm tra, xác nhận hồ sơ", "Check and confirm"), Where: root, State: page.StepDone,
			At: s.now.Add(-26 * time.Hour), By: "Lê Quang Minh",
			Note: s.t("Đã đối chiếu bản chính.", "Compared with the originals.")},
		{Title: s.t("Thẩm định và quyết định", "Appraise and decide"), Where: district, State: page.StepNow,
			Due: s.now.Add(240 * time.Hour), Label: s.l.State(dossier.StatusRequested).Label},
		{Title: s.t("Trả kết quả", "Return the result"), Where: root, State: page.StepTodo},
	}
}

func sampleFollowing(s *sampler) {
	l, name := s.l, "Nguyễn Văn Hải"
	s.add("track", "", page.Track{Form: page.Form{Once: "k1"}, Fields: page.TrackFields(l, "", "")})
	bad := []page.Problem{{Field: "", Text: l.T("fault.track")}}
	s.add("track-wrong", "", page.Track{
		Form: page.Form{Once: "k1", Problems: bad}, Fields: page.TrackFields(l, "H32.22327-261120-0007", "1234"),
	})
	root, district := s.t("UBND xã Vĩnh Lương", "Vĩnh Lương Commune"), s.t("UBND thành phố Nha Trang", "Nha Trang City")
	tracked := page.Tracked{
		Code: "H32.22327-261120-0007", Procedure: sampleDraft(s).Procedure, Root: root, Holder: district,
		Standing: l.State(dossier.StatusWaiting), Due: sampleDue(s, false), AsOf: s.now.Add(-time.Hour),
	}
	s.add("tracked", "", tracked)
	moved := tracked
	moved.Earlier = "000.12.31.H32-261116-0007"
	s.add("tracked-moved-in", "", moved)
	tracked.Fresh, tracked.Steps, tracked.Due = true, sampleSteps(s), sampleDue(s, true)
	s.add("tracked-late", "", tracked)
	tracked.Due, tracked.Standing, tracked.Rate, tracked.Once = nil, l.State(dossier.StatusReturned),
		[]page.Row{{Label: "code", Value: tracked.Code}, {Label: "last", Value: "1234"}}, "k2"
	s.add("tracked-ended", "", tracked)
	s.add("dossiers", name, page.Dossiers{Drafts: []page.Begun{{ID: "d5k2m9", Procedure: sampleDraft(s).Procedure,
		Office: root, At: s.now}}, Rows: []page.Filed{
		{Code: "H32.22327-261120-0007", Procedure: sampleDraft(s).Procedure, Holder: district,
			Tag: sampleTag(s, dossier.StatusWaiting), Due: s.now.Add(300 * time.Hour), DueLabel: ""},
		{Code: "N4K7-Q2MX-8RTD", Procedure: sampleServices(s)[2].Name, Holder: root, Tag: sampleTag(s, dossier.StatusSubmitted),
			Due: time.Time{}, DueLabel: ""},
		{Code: "H32.22327-261102-0003", Procedure: sampleServices(s)[4].Name, Holder: root,
			Tag: sampleTag(s, dossier.StatusReturned), Due: s.now.Add(-200 * time.Hour), DueLabel: ""},
	}})
	s.add("dossiers-none", name, page.Dossiers{})
	s.cut("dossiers-cut", page.Portal, page.Dossiers{AsOf: l.T("mine.asof")})
	d := page.Dossier{
		Code: "H32.22327-261120-0007", Alias: "N4K7-Q2MX-8RTD", Procedure: sampleDraft(s).Procedure, Root: root,
		Holder: district, Accepted: true, Submitted: s.now.Add(-60 * time.Hour),
		AcceptedAt: s.now.Add(-50 * time.Hour), Standing: l.State(dossier.StatusWaiting), Due: sampleDue(s, false),
		AsOf: s.now, Fresh: true, Steps: sampleSteps(s),
		Groups: []page.Group{{Title: l.T("dossier.form"), Rows: sampleGroups(s)[1].Rows}}, Papers: sampleSlots(s, true)[0].Files,
		Looks: []page.Look{
			{At: s.now.Add(-26 * time.Hour), Where: root,
				By: text.Address("Lê Quang Minh", l.Role(directory.Specialist)), Why: l.T("look.work")},
			{At: s.now.Add(-50 * time.Hour), Where: root, By: "Trần Thị Bích Ngọc", Why: l.T("look.intake")},
		},
	}
	d.Evidence = "/vi/dossiers/H32.22327-261120-0007/evidence"
	s.add("dossier", name, d)
	shared := d
	shared.Liaison = sampleLiaison(s)
	s.add("dossier-liaison", name, shared)
	d.Standing, d.Results = l.State(dossier.StatusDone), []page.Download{{
		File: sheet.File{Name: "quyet-dinh-1234.pdf", Size: 91_000},
		URL:  "/x/r1", Type: "PDF", From: district,
	}}
	d.Steps = sampleSteps(s)
	d.Steps[2].State, d.Steps[2].Label, d.Steps[3].State = page.StepDone, l.Outcome(dossier.Approved), page.StepNow
	s.add("dossier-done", name, d)
	s.add("dossier-last-state", name, page.Dossier{
		Code: d.Code, Procedure: d.Procedure, Root: root, Accepted: true, Standing: l.State(dossier.StatusDone),
		AsOf: s.now.Add(-3 * time.Hour), Unseen: l.T("step.unseen", root), Steps: []page.Step{
			d.Steps[0], {Title: d.Steps[1].Title, Where: root, State: page.StepUnknown},
			{Title: d.Steps[2].Title, Where: district, State: page.StepUnknown},
		},
	})
	r := page.Dossier{
		Code: "N4K7-Q2MX-8RTD", Procedure: d.Procedure, Root: root, Holder: root, Submitted: s.now,
		Standing: l.State(dossier.StatusRefused),
		Reason:   s.long(s.t("Thiếu biên bản ủy quyền có xác nhận.", "The confirmed authorisation is missing.")),
		AsOf:     s.now.Add(-3 * time.Hour), Steps: []page.Step{
			{Title: l.Act(act.Refused), Where: root, State: page.StepBad, At: s.now},
		},
	}
	s.cut("dossier-refused", page.Portal, r)
}
