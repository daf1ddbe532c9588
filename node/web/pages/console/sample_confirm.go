package console

import (
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleConfirm(s *sampler.Sampler) {
	l, frame := s.Lang, s.Frame(ui.Desk, "Trần Thị Mai")
	head := checkHead{
		Once: "c1", Action: "/x",
		Filter: []ui.Field{{Name: "q", Label: l.T("editor.find"), Kind: ui.TextField}},
	}
	s.Put("console-confirm-empty", frame, confirmPage{checkHead: head})
	s.Put("console-fees-empty", frame, feesPage{checkHead: head})
	head.Draft = ui.Link{Label: l.T("editor.gathered", 1, 0), URL: "/z"}
	birth := confirmRow{
		ID: "1.001193/1", Code: "1.001193", Rank: 3, Open: 41, Name: s.Say("Làm giấy khai sinh", "Register a birth"),
		Legal: "Thủ tục đăng ký khai sinh", Parts: l.T("editor.written"), Source: "National Portal record",
		Doubts: s.Say("Chưa rõ mức lệ phí.", "The fee is not known."), Online: l.T("online.level.whole"),
	}
	birth.Facts = ui.Rows(l, "editor.form", l.T("editor.own_form"))
	done := confirmRow{ID: "L.000001/0", Code: "L.000001", Name: "Xin mở nhóm trẻ", Listed: true, Done: true}
	s.Put("console-confirm", frame, confirmPage{
		checkHead: head, Rows: []confirmRow{birth, done}, Pages: ui.Pager{First: 1, Last: 2, Total: 2},
		Tiles:   []ui.Row{{Value: "2", Label: l.T("editor.open", 70)}},
		Reasons: ui.Rows(l, "online.why.sign", "12"),
	})
	birth.Received, birth.Published = 312, true
	s.Put("console-confirm-department", frame, confirmPage{
		checkHead: head, Rows: []confirmRow{birth}, Counted: l.T("editor.counted", receivedDays, 64, 66),
	})
	head.Problems = ui.FaultAt(l, "a-1", "editor.bad_amount", birth.Code)
	s.Put("console-fees-wrong", frame, feesPage{
		checkHead: head, Terms: []ui.Field{{Name: "basis", Label: l.T("centre.f.basis"), Kind: ui.TextField}},
		Rows: []feeRow{{Code: birth.Code, Name: birth.Name, Fee: s.Say("Lệ phí hộ tịch", "Civil status fee"),
			Controls: ui.Beside([]ui.Field{
				{Name: "a-1", Label: l.T("editor.amount"), Kind: ui.NumberField, Value: "8"},
				{Name: "o-1", Label: l.T("editor.online"), Kind: ui.NumberField},
				{Name: "u-1", Label: l.T("editor.per"), Kind: ui.SelectField, Unchosen: l.T("editor.per.dossier")},
			}, head.Problems)}},
	})
}
