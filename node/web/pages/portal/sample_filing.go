package portal

import (
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/status"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func sampleOffices(s *sampler.Sampler, n int) []ui.Option {
	var out []ui.Option
	for _, name := range []string{"Vĩnh Lương", "Vĩnh Phương", "Vĩnh Ngọc", "Vĩnh Thạnh", "Phước Đồng", "Trường Sa"}[:n] {
		out = append(out, ui.Option{
			Value: "H32.2" + name, Label: s.Say("Ủy ban nhân dân xã ", "People’s Committee of ") + name,
			Hint: s.Say("Thành phố Nha Trang", "Nha Trang City"),
		})
	}
	return out
}

func sampleFiling(s *sampler.Sampler) {
	draft, service := sampler.Draft(s), sampler.Services(s)[1]
	l, name := s.Lang, "Nguyễn Văn Hải"
	places := []ui.Option{
		{Value: "H32.568", Label: s.Say("Thành phố Nha Trang", "Nha Trang City"), Chosen: true},
		{Value: "H32.569", Label: s.Say("Thành phố Cam Ranh", "Cam Ranh City")},
	}
	field := ui.Field{Name: "office", Label: l.T("start.choose"), Kind: ui.RadioField, Options: sampleOffices(s, 6)}
	s.Add("start", name, Start{
		Once: "o1", Procedure: service, Places: places, Query: "vinh", Offices: field,
		More:  21,
		Begun: []Begun{{ID: "x", Procedure: draft.Procedure, Office: draft.Office, At: s.Now}},
	})
	s.Add("draft-office", name, Start{
		Once: "o1", Procedure: service, Offices: field, Draft: draft,
	})
	none := ui.FaultAt(l, "office", "fault.office")
	s.Add("start-wrong", name, Start{
		Once: "o1", Problems: none, Procedure: service, Places: places,
		Offices: field.With(none),
	})
	only := field
	only.Options = field.Options[:1]
	s.Add("start-only", name, Start{
		Once: "o1", Procedure: service, Offices: only, Only: true,
	})
	s.Add("start-none", name, Start{Procedure: service, Places: places, Query: "zzz"})
	s.Add("start-absent", name, Start{Procedure: service})
	s.Add("tasks", name, Tasks{Once: "t1", Draft: draft, Tasks: []ui.Task{
		{Name: l.T("tasks.form"), URL: "/x", Tag: site.Tag(l, "tasks.done", i18n.Good)},
		{Name: l.T("tasks.papers"), URL: "/x", Tag: site.Tag(l, "tasks.partly", i18n.Info)},
		{Name: l.T("tasks.check"), Tag: site.Tag(l, "tasks.later", i18n.Quiet)},
	}})
	sampleQuestions(s, name)
	samplePapers(s, name)
	sampleChecks(s, name)
	done := Confirmation{
		Code: "N4K7-Q2MX-8RTD", Procedure: draft.Procedure, Office: draft.Office,
		InCharge: draft.Office, At: s.Now,
		Fee: true, Contacts: sampler.Contacts(s), Complain: "/x",
	}
	s.Add("confirmation", name, done)
	s.Cut("confirmation-cut", ui.Portal, done)
	done.Local = true
	s.Add("confirmation-here", name, done)
	qr := sampler.QR("N4K7-Q2MX-8RTD")
	s.Add("receipt", name, Receipt{
		Code: "N4K7-Q2MX-8RTD", Portal: "Ủy ban nhân dân xã Vĩnh Lương", Rows: sampler.Applicant(s, i18n.VI),
		Files: []string{"don-de-nghi.pdf", "bien-ban-uy-quyen.jpg"}, QR: qr,
	})
}

func sampleQuestions(s *sampler.Sampler, name string) {
	draft := sampler.Draft(s)
	fields := []ui.Field{
		{Name: "martyr", Label: s.Say("Họ và tên liệt sĩ", "Name of the martyr"), Kind: ui.TextField, Max: 100,
			Section: s.Say("Về liệt sĩ", "The martyr"), Value: "Nguyễn Văn Đạt"},
		{Name: "died", Label: s.Say("Ngày hy sinh", "Date of death"), Kind: ui.DateField, Width: "s",
			Hint: s.Lang.T("date.hint") + ". " + s.Lang.T("date.year_alone")},
		{Name: "kin", Label: s.Say("Quan hệ với liệt sĩ", "Relation"), Kind: ui.RadioField,
			Section: s.Say("Về người thờ cúng", "The worshipper"), Options: []ui.Option{
				{Value: "child", Label: s.Say("Con", "Child")}, {Value: "grandchild", Label: s.Say("Cháu", "Grandchild"),
					Chosen: true}, {Value: "other", Label: s.Say("Khác", "Other")},
			}},
		{Name: "bank", Label: s.Say("Cách nhận trợ cấp", "How to receive it"), Kind: ui.SelectField,
			Options: []ui.Option{
				{Value: "cash", Label: s.Say("Tiền mặt tại xã", "Cash")},
				{Value: "bank", Label: s.Say("Chuyển khoản", "Bank transfer")},
			}},
		{Name: "amount", Label: s.Say("Số người được ủy quyền", "Persons entrusted"), Kind: ui.NumberField, Width: "s"},
		{Name: "more", Label: s.Say("Thông tin thêm", "Anything else"), Kind: ui.AreaField, Optional: true, Max: 1000},
		{Name: "agree", Label: s.Say("Tôi đồng ý nhận thông báo qua điện thoại", "I agree to be told by telephone"),
			Kind: ui.CheckField, Value: "true"},
	}
	s.Add("questions", name, Questions{Once: "q1", Draft: draft, Fields: fields})
	wrong := []ui.Problem{
		{Field: "died", Text: s.Say("Nhập ngày dạng dd/mm/yyyy", "Enter a date as dd/mm/yyyy")},
		{Field: "kin", Text: s.Say("Chọn quan hệ với liệt sĩ", "Choose the relation")},
		{Field: "bank", Text: s.Say("Chọn cách nhận", "Choose how")}, {Field: "agree",
			Text: s.Say("Đánh dấu ô này", "Tick this box")}, {Field: "more", Text: s.Say("Nội dung quá dài", "Too long")},
	}
	s.Add("questions-wrong", name, Questions{
		Once: "q1", Problems: wrong, Draft: draft, Fields: ui.Beside(fields, wrong),
	})
}

func samplePapers(s *sampler.Sampler, name string) {
	draft := sampler.Draft(s)
	s.Add("papers", name, Papers{
		Once: "p1", Draft: draft, Slots: sampler.Slots(s, false), Max: 20_000_000,
	})
	bad := ui.FaultAt(s.Lang, "mandate", "fault.file_type")
	slots := sampler.Slots(s, false)
	slots[1].Error = bad[0].Text
	s.Add("papers-wrong", name, Papers{
		Once: "p1", Problems: bad, Draft: draft, Slots: slots, Max: 20_000_000,
	})
	question := ui.Field{
		Name: "a-self", Label: s.Say("Ông/bà tự nộp?", "Do you apply yourself?"), Kind: ui.RadioField,
		Options: []ui.Option{{Value: "yes", Label: s.Lang.T("guide.yes")}, {Value: "no", Label: s.Lang.T("guide.no")}},
	}
	s.Add("papers-case", name, Papers{
		Once: "p1", Draft: draft, Slots: sampler.Slots(s, false), Max: 20_000_000,
		Open: []ui.Field{question}, Spare: map[string]bool{"mandate": true},
	})
	s.Add("papers-none", name, Papers{Draft: draft, Max: 20_000_000})
}

func sampleChecks(s *sampler.Sampler, name string) {
	draft := sampler.Draft(s)
	s.Add("check", name, Check{
		Once: "c1", Draft: draft, Groups: sampler.Groups(s),
		Slots: sampler.Slots(s, true), Ready: true, Declares: s.Say("Tôi cam đoan", "I declare"),
		Today: sampler.Due(s, false), Print: sampler.FormPrint(s, "formprint.draft"),
	})
	s.Add("check-warn", name, Check{
		Once: "c1", Draft: draft, Groups: sampler.Groups(s),
		Slots: sampler.Slots(s, false), Ready: true,
		Warnings: []string{s.Lang.T("check.missing", s.Say("Biên bản ủy quyền", "Authorisation"))},
	})
	s.Add("check-early", name, Check{Draft: draft, Groups: sampler.Groups(s)})
}

func sampleFollowing(s *sampler.Sampler) {
	draft := sampler.Draft(s)
	l, name := s.Lang, "Nguyễn Văn Hải"
	s.Add("track", "", Track{Once: "k1", Fields: ui.TrackFields(l, "", "")})
	bad := ui.FaultAt(l, "", "fault.track")
	s.Add("track-wrong", "", Track{
		Once: "k1", Problems: bad, Fields: ui.TrackFields(l, "H32.22327-261120-0007", "1234"),
	})
	root, district := s.Say("UBND xã Vĩnh Lương", "Vĩnh Lương Commune"),
		s.Say("UBND thành phố Nha Trang", "Nha Trang City")
	tracked := Tracked{
		Code: "H32.22327-261120-0007", Root: root, Holder: district,
		Standing: sampler.Words(s, status.Waiting), Due: sampler.Due(s, false), AsOf: s.HoursAgo(1),
		Open: []ui.Field{ProofField(l, "phone", "")}, Once: "k2",
	}
	s.Add("tracked", "", tracked)
	moved := tracked
	moved.Earlier = "000.12.31.H32-261116-0007"
	s.Add("tracked-moved-in", "", moved)
	tracked.Fresh, tracked.Steps, tracked.Due = true, sampler.Steps(s), sampler.Due(s, true)
	s.Add("tracked-late", "", tracked)
	tracked.Due, tracked.Standing = nil, sampler.Words(s, status.Returned)
	s.Add("tracked-ended", "", tracked)
	s.Add("dossiers", name, Dossiers{Needs: sampleNeeds(s), Rows: []Filed{
		{Code: "H32.22327-261120-0007", Procedure: draft.Procedure, Holder: district,
			Tag: sampler.Tag(s, dossier.StatusWaiting)},
		{Code: "N4K7-Q2MX-8RTD", Procedure: sampler.Services(s)[2].Name, Holder: root,
			Tag: sampler.Tag(s, dossier.StatusSubmitted)},
		{Code: "H32.22327-261102-0003", Procedure: sampler.Services(s)[4].Name, Holder: root,
			Tag: sampler.Tag(s, dossier.StatusReturned)},
	}})
	s.Add("dossiers-none", name, Dossiers{})
	s.Cut("dossiers-cut", ui.Portal, Dossiers{AsOf: l.T("mine.asof")})
	d := Dossier{
		Code: "H32.22327-261120-0007", Alias: "N4K7-Q2MX-8RTD", Procedure: draft.Procedure, Root: root,
		Holder: district, Accepted: true, Submitted: s.HoursAgo(60),
		AcceptedAt: s.HoursAgo(50), Standing: sampler.Words(s, status.Waiting), Due: sampler.Due(s, false),
		AsOf: s.Now, Fresh: true, Steps: sampler.Steps(s),
		Groups: []ui.Group{{Title: l.T("dossier.form"), Rows: sampler.Groups(s)[1].Rows}},
		Papers: sampler.Slots(s, true)[0].Files,
		Looks: []Look{
			{At: s.HoursAgo(26), Where: root,
				By: i18n.Address("Lê Quang Minh", l.Role(directory.Specialist)), Why: l.T("look.work")},
			{At: s.HoursAgo(50), Where: root, By: "Trần Thị Bích Ngọc", Why: l.T("look.intake")},
		},
	}
	d.Evidence = "/vi/dossiers/H32.22327-261120-0007/evidence"
	s.Add("dossier", name, d)
	shared := d
	shared.Liaison = sampler.Liaison(s)
	s.Add("dossier-liaison", name, shared)
	d.Standing, d.Results = sampler.Words(s, status.Ready), []ui.Download{{
		Name: "quyet-dinh-1234.pdf", Size: 91_000,
		URL: "/x/r1", Type: "PDF", From: district,
	}}
	d.Steps = sampler.Steps(s)
	d.Steps[2].State, d.Steps[2].Label, d.Steps[3].State = ui.StepDone, label.Outcome(l, dossier.Approved), ui.StepNow
	s.Add("dossier-done", name, d)
	s.Add("dossier-last-state", name, Dossier{
		Code: d.Code, Procedure: d.Procedure, Root: root, Accepted: true, Standing: sampler.Words(s, status.Ready),
		AsOf: s.HoursAgo(3), Unseen: l.T("step.unseen", root), Steps: []ui.Step{
			d.Steps[0], {Title: d.Steps[1].Title, Where: root, State: ui.StepUnknown},
			{Title: d.Steps[2].Title, Where: district, State: ui.StepUnknown},
		},
	})
	r := Dossier{
		Code: "N4K7-Q2MX-8RTD", Procedure: d.Procedure, Root: root, Holder: root, Submitted: s.Now,
		Standing: sampler.Words(s, status.Refused),
		Reason:   s.Long(s.Say("Thiếu biên bản ủy quyền có xác nhận.", "The confirmed authorisation is missing.")),
		AsOf:     s.HoursAgo(3), Steps: []ui.Step{
			{Title: label.Act(l, action.Refused), Where: root, State: ui.StepBad, At: s.Now},
		},
	}
	s.Cut("dossier-refused", ui.Portal, r)
}
