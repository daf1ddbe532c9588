package counter

import (
	"strconv"

	"motcua/directory"
	"motcua/directory/card"
	"motcua/node/internal/casework/status"
	"motcua/node/internal/catalogue/local"
	"motcua/node/internal/feature/account"
	"motcua/node/internal/feature/portal"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/sampler"
	"motcua/node/text"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleNested(s)
	sampleBrought(s)
	sampleCounter(s)
	sampleEnter(s)
}

func sampleEnter(s *sampler.Sampler) {
	f := &entryForm{Form: &Form{GrowingForm: GrowingForm{Lang: s.Lang}}, listed: &card.Listed{}}
	f.Values = entryValues(local.Entry{
		Decision: "1234/QĐ-UBND", Result: "Giấy phép bán lẻ rượu", Fee: 200_000,
		Limit:     directory.Limit{Amount: 10, Unit: directory.WorkingDay},
		Documents: []local.Document{{Name: "Đơn đề nghị", Originals: 1}, {Name: "Hợp đồng thuê", Copies: 1, Optional: true}},
	})
	s.AddDesk("counter-enter", Enter{
		Form: ui.Form{Once: "sample"}, Name: "Cấp Giấy phép bán lẻ rượu", Action: "/x", Saved: true,
		Back: "/x", Author: s.Lang.T("local.author", "Lê Thị Nhận", s.Lang.Day("2026-11-25")),
		About: f.askAbout(), Documents: f.askDocuments(), Terms: f.askTerms(),
	})
}

func sampleCounterChoice(s *sampler.Sampler, name string, values ...string) ui.Field {
	f := ui.Field{Name: name, Label: s.Lang.T("counter." + name), Kind: ui.RadioField}
	for i, v := range values {
		f.Options = append(f.Options, ui.Option{Value: v, Label: s.Lang.T("counter." + name + "." + v), Chosen: i == 0})
	}
	return f
}

func sampleCounterTop(s *sampler.Sampler, identity, name, words string, notes ...ui.Tag) []ui.Part {
	return []ui.Part{
		{Title: s.Lang.T("counter.subject"), Notes: notes, Fields: []ui.Field{
			sampler.TypedLine(s, "identity", "counter.identity", identity),
			sampler.TypedLine(s, "name", "counter.name", name),
			sampler.TypedLine(s, "phone", "register.phone", ""),
			sampler.TypedLine(s, "address", "register.address", ""),
		}},
		{Fields: []ui.Field{
			sampleCounterChoice(s, "for", "self", "another", "organisation"),
			sampleCounterChoice(s, "channel", "counter", "post", "assisted"),
		}},
		{
			Title: s.Lang.T("label.procedure"), Pane: 1,
			Fields: []ui.Field{sampler.TypedLine(s, "q", "counter.search", words)},
		},
	}
}

func sampleCounter(s *sampler.Sampler) {
	form := ui.Growing{Form: ui.Form{Once: "sample"}, Button: s.Lang.T("counter.next")}
	s.AddDesk("counter-empty", Counter{Growing: form, Parts: sampleCounterTop(s, "", "", ""), Usual: []ui.Option{
		{Value: "1.001193", Label: s.Say("Làm giấy khai sinh", "Register a birth")},
		{Value: "1.000894", Label: s.Say("Đăng ký kết hôn", "Register a marriage")},
	}})
	s.AddDesk("counter-garbled", Counter{Growing: form, Known: true,
		Parts: sampleCounterTop(s, "056090123456", "Nguyn Vn Hi", "",
			ui.Tag{Label: s.Lang.T("counter.scan_garbled"), Tone: text.Wait})})
	sampleCounterFilled(s, form)
	form.Given = []ui.Given{{
		Heading: s.Lang.T("counter.received"), Code: sampler.CounterCode, URL: "/x",
		Facts: []string{"Nguyễn Văn Hải", s.Lang.T("counter.paid", s.Lang.Money(8000))},
		Sheets: []ui.Print{
			{Label: s.Lang.T("counter.print_receipt"), A4: "/x", Roll: "/x"}, *sampler.FormPrint(s, "formprint.to_sign"),
		},
	}}
	s.AddDesk("counter-received", Counter{Growing: form, Parts: sampleCounterTop(s, "", "", "")})
	copies := Copies{Growing: form}
	for i := range 3 {
		n := strconv.Itoa(i)
		copies.Parts = append(copies.Parts, ui.Part{Title: s.Lang.T("copies.person", i+1), Fields: []ui.Field{
			sampler.TypedLine(s, "identity"+n, "copies.identity", ""),
			sampler.TypedLine(s, "name"+n, "register.name", ""),
			{Name: "pages" + n, Label: s.Lang.T("copies.pages"), Kind: ui.NumberField},
		}})
	}
	s.AddDesk("counter-copies", copies)
	s.AddDesk("counter-copies-none", Copies{})
	s.AddDesk("counter-account", ui.Ask{
		Form: form.Form, Heading: s.Lang.T("link.title"), Done: s.Lang.T("link.done", "Nguyễn Văn Hải", 2), Action: "/x",
		Button: s.Lang.T("link.title"), Fields: []ui.Field{sampler.TypedLine(s, "account", "link.account", "")},
	})
	const id = "tk:8f14e45fceea167a5a36dedd4bea2543"
	qr, _ := ui.NewQR(id) // it is short enough
	s.Add("account-pass", "Nguyễn Văn Hải", account.AccountPass{Login: "hai", Code: id, QR: qr})
}

func sampleCounterFilled(s *sampler.Sampler, form ui.Growing) {
	l, title := s.Lang, s.Say("Giấy chứng sinh", "Birth notice")
	paper := ui.PaperRow{Paper: ui.Field{Name: "has", Label: title, Kind: ui.CheckField, Value: "true"}}
	for _, kind := range []string{"originals", "certified", "plain"} {
		paper.Counts = append(paper.Counts, sampler.TypedLine(s, kind, "counter.count."+kind, "1"))
	}
	held := ui.PaperRow{
		Paper: ui.Field{Name: "held", Label: l.T("counter.held", title), Kind: ui.CheckField}, Held: "/x",
	}
	form.Button, form.Ready = l.T("counter.outcome.accept"), true
	form.Sums = []ui.Row{
		{Label: l.T("due.title"), Value: l.Time(s.Now)}, {Label: l.T("counter.fee"), Value: l.T("fee.free")},
	}
	p := Counter{Growing: form, Known: true, Print: sampler.FormPrint(s, "formprint.to_sign"), Parts: append(
		sampleCounterTop(s, "056090123456", "Nguyễn Văn Hải", "khai sinh", ui.Tag{
			Label: l.T("counter.known"), Tone: text.Good,
		}),
		ui.Part{Title: l.T("counter.papers"), Papers: []ui.PaperRow{paper, held}, Confirm: "held", Pane: 1},
		ui.Part{
			Title: l.T("counter.more"), Folded: true, Pane: 1, Fields: []ui.Field{
				sampler.TypedLine(s, "helper", "counter.helper", ""),
			},
		},
		ui.Part{Pane: 2, Fields: []ui.Field{sampleCounterChoice(s, "outcome", "accept", "ask", "refuse")}},
	)}
	p.Chosen = true
	s.AddDesk("counter-ready", p)
	p.Ready, p.Problems = false, []ui.Problem{{Field: "twice", Text: l.T("counter.duplicate", sampler.CounterCode)}}
	twice := ui.Field{Name: "twice", Label: l.T("counter.twice"), Kind: ui.CheckField}
	p.Parts = append(p.Parts, ui.Part{Pane: 1, Fields: []ui.Field{twice.With(p.Problems)}})
	p.Open = []OpenDossier{{
		Link:      ui.Link{URL: "/x", Label: sampler.CounterCode},
		Procedure: s.Say("Đăng ký khai sinh", "Registering a birth"),
		Tag:       ui.PhaseTag(l, status.Accepted), Same: true,
	}, {
		Link:      ui.Link{URL: "/x", Label: sampler.CounterCode},
		Procedure: s.Say("Đăng ký kết hôn", "Register a marriage"),
		Tag:       ui.PhaseTag(l, status.Ready), Return: "/x",
	}}
	s.AddDesk("counter-duplicate", p)
}

// sampleNested shows a form with groups and rows in columns.
func sampleNested(s *sampler.Sampler) {
	w, wrong := portal.SampleWrongAnswers(s)
	w.Dense = true
	s.AddDesk("counter-nested", Counter{
		Growing: ui.Growing{Form: wrong, Button: s.Lang.T("counter.next")},
		Parts: []ui.Part{
			{Title: s.Lang.T("counter.form"), Pane: 1, Fields: []ui.Field{w.Field().With(wrong.Problems)}},
		},
		Chosen: true,
	})
}

// sampleBrought shows the form that opens a draft which somebody has brought.
func sampleBrought(s *sampler.Sampler) {
	l := s.Lang
	portal.SampleCarryForm(s, "desk", s.Frame(ui.Desk, "Trần Thị Hoa"), OpenAtDesk(l, "", ""),
		ui.Problem{Field: "", Text: l.T("open.cut")})
}
