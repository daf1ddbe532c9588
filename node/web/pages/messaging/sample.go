package messaging

import (
	"motcua/node/casework/messaging"
	"motcua/node/dossier/label"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/portal"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

const sampleName = "Nguyễn Văn Hải"

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	samplePortal(s)
	sampleDesk(s)
}

// sampleThread has a message in each state.
func sampleThread(s *sampler.Sampler, atDesk bool) ui.Thread {
	l, office := s.Lang, s.Say("Ủy ban nhân dân xã Diên Khánh", "People's Committee of Diên Khánh")
	question := func(hours int, text string, state ui.Tag) ui.Message {
		return ui.Message{By: sampleName, At: s.HoursAgo(hours), Own: !atDesk, Text: text, State: state}
	}
	all := []ui.Message{
		question(50, "Ảnh chụp này có dùng được không?\nTôi chụp bằng điện thoại.", ui.Tag{}),
		{By: "Bùi Minh Tuấn", Where: office, At: s.HoursAgo(48), Own: atDesk, Text: "Dùng được ạ."},
		question(47, "Cảm ơn anh.", stateTag(l, messaging.Settled)),
		question(3, s.Long("Bao giờ có kết quả?"), stateTag(l, messaging.Unanswered)),
		question(2, "Tôi hỏi thêm một việc.", stateTag(l, messaging.Declined)),
		question(1, "Tôi gửi lại câu hỏi.", stateTag(l, messaging.Waiting)),
	}
	all[0].Files = []ui.Download{{Name: "giấy chứng sinh.jpg", Size: 412_000, Type: "JPEG", URL: "/x"}}
	all[4].Why = l.T("messages.too_fast", messaging.MaxHourly)
	if atDesk {
		return ui.Thread{Messages: all[:4]}
	}
	return ui.Thread{Messages: all, Notes: []string{l.T("messages.waits", office)}}
}

func sampleForm(s *sampler.Sampler, label, means string, faults []ui.Problem) conversation {
	fields := ui.Beside(formFields(s.Lang, label, ""), faults)
	return conversation{Once: "sample", Action: "/x", Text: fields[0], File: fields[1], Means: s.Lang.T(means)}
}

func samplePortal(s *sampler.Sampler) {
	l := s.Lang
	p := threadPage{
		About: s.Say("Đăng ký khai sinh", "Birth registration"), Code: sampler.CounterCode, Back: "/x",
		Conversation: sampleForm(s, "messages.yours", "messages.for_applicant", nil),
	}
	s.Add("messages-first", sampleName, p)
	p.Conversation.Thread = sampleThread(s, false)
	p.Conversation.Instead = sampler.Link(s, "messages.reply_instead")
	s.Add("messages", sampleName, p)
	p.Problems = []ui.Problem{{Field: "text", Text: l.T("messages.empty")}, {Field: "file", Text: l.T("fault.file_type")}}
	p.Conversation = sampleForm(s, "messages.yours", "messages.for_applicant", p.Problems)
	s.Add("messages-wrong", sampleName, p)
	p.Problems, p.Conversation = nil, conversation{Thread: sampleThread(s, false), Closed: l.T("messages.over", 30)}
	s.Add("messages-closed", sampleName, p)

	last := sampleThread(s, false)
	last.Messages, last.Earlier = last.Messages[3:], sampler.Link(s, "messages.earlier", 6)
	s.Add("messages-on-dossier", sampleName, portal.Dossier{
		Thread: last, Write: "/x", Code: p.Code, Procedure: p.About, Accepted: true,
		Standing: label.State(l, "processing"), Root: sampleThread(s, false).Messages[1].Where, Fresh: true, AsOf: s.Now,
	})
}

func sampleDesk(s *sampler.Sampler) {
	l := s.Lang
	talk := sampleForm(s, "messages.answer", "messages.for_officer", nil)
	talk.Thread, talk.Settle = sampleThread(s, true), "/x"
	talk.Instead = ui.Link{URL: "/x", Label: l.T("messages.lacks") + " " + l.T("act.ask")}
	p := desk.SampleLateDossier(s)
	p.Open = tabID
	p.Tabs = []desk.Tab{
		{ID: tabID, In: desk.TalkTab, Label: l.T("messages.title"), Alarm: true, Template: "conversation", Data: talk},
	}
	s.AddDesk("messages-tab", answerPage{DeskDossier: p})

	s.AddDesk("messages-none-wait", listPage{})
	row := ui.TableRow{Cells: []ui.Cell{
		{Text: sampleName, URL: "/x"}, {Text: s.Say("Đăng ký khai sinh", "Birth registration")},
		{Text: l.Clock(s.Now)}, {Text: "2"}, {Text: sampler.CounterCode, Code: true},
	}}
	s.AddDesk("messages-wait", listPage{Table: ui.Table{Heads: listHeads(l), Rows: []ui.TableRow{row, row}}})
}
