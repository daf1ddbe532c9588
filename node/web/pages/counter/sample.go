package counter

import (
	"net/url"
	"strconv"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/node/base/i18n"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/status"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/portal"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleNested(s)
	sampleBrought(s)
	sampleCounter(s)
	sampleEnter(s)
}

func sampleEnter(s *sampler.Sampler) {
	f := &entryForm{Form: &Form{Lang: s.Lang}, listed: &summary.Listed{}}
	f.Values = entryValues(localterms.Entry{
		Decision: "1234/QĐ-UBND", Result: "Giấy phép bán lẻ rượu", Fee: 200_000,
		Limit: directory.Limit{Amount: 10, Unit: directory.WorkingDay},
		Documents: []localterms.Document{{Name: "Đơn đề nghị", Originals: 1},
			{Name: "Hợp đồng thuê", Copies: 1, Optional: true}},
	})
	s.AddDesk("counter-enter", Enter{
		Once: "sample", Name: "Cấp Giấy phép bán lẻ rượu", Action: "/x", Saved: true,
		Back: "/x", Author: s.Lang.T("local.author", "Lê Thị Nhận", s.Lang.Day("2026-11-25")),
		About: f.askAbout(), Documents: f.askDocuments(), Terms: f.askTerms(),
	})
}

// sampleTop is a form of the counter with its person and its search.
func sampleTop(s *sampler.Sampler, typed url.Values, notes ...ui.Tag) *GrowingForm {
	g := &GrowingForm{Lang: s.Lang, Values: typed}
	g.Begin("")
	g.Line("identity", "counter.identity")
	g.Line("name", "counter.name")
	g.Choice("for", "counter.for", "self", "another", "organisation")
	g.Part().Notes = notes

	g.NextPane()
	g.Begin("")
	g.Line("q", "counter.search")
	return g
}

func sampleCounter(s *sampler.Sampler) {
	form := ui.Growing{Once: "sample", Button: s.Lang.T("counter.next")}
	empty := sampleTop(s, nil).Parts
	s.AddDesk("counter-empty", Counter{Growing: form, Parts: empty, Usual: []ui.Option{
		{Value: "1.001193", Label: s.Say("Làm giấy khai sinh", "Register a birth")},
		{Value: "1.000894", Label: s.Say("Đăng ký kết hôn", "Register a marriage")},
	}})
	garbled := sampleTop(s, url.Values{"name": {"Nguyn Vn Hi"}}, site.Tag(s.Lang, "counter.scan_garbled", i18n.Wait))
	s.AddDesk("counter-garbled", Counter{Growing: form, Parts: garbled.Parts})
	sampleCounterFilled(s, form)
	form.Given = []ui.Given{{
		Heading: s.Lang.T("counter.received"), Code: sampler.CounterCode, URL: "/x",
		Facts: []string{"Nguyễn Văn Hải", s.Lang.T("counter.paid", s.Lang.Money(8000))},
		Sheets: []ui.Print{
			{Label: s.Lang.T("counter.print_receipt"), A4: "/x", Roll: "/x"}, *sampler.FormPrint(s, "formprint.to_sign"),
		},
	}}
	s.AddDesk("counter-received", Counter{Growing: form, Parts: empty})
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
	qr := sampler.QR(id)
	s.Add("account-pass", "Nguyễn Văn Hải", account.AccountPass{Login: "hai", Code: id, QR: qr})
}

func sampleCounterFilled(s *sampler.Sampler, form ui.Growing) {
	l, title := s.Lang, s.Say("Giấy chứng sinh", "Birth notice")
	g := sampleTop(s, url.Values{"name": {"Nguyễn Văn Hải"}, "has-plain": {"1"}})
	g.showFacts([]string{l.T("counter.decided_here")}, nil)
	g.NextPane()
	g.Begin("")
	g.AskCounts(g.Field("has", title, ui.CheckField))
	g.AskCounts(g.Field("extra", l.T("counter.held", title), ui.CheckField))
	g.Part().Papers[0].Lacks = new(g.Field("lacks", l.T("counter.lacks"), ui.CheckField))

	form.Button, form.Ready = l.T("counter.confirm_accept"), true
	form.Sums = ui.Rows(l,
		"due.title", l.Time(s.Now),
		"counter.fee", l.T("fee.free"),
	)
	p := Counter{Growing: form, Chosen: true, Print: sampler.FormPrint(s, "formprint.to_sign"), Parts: g.Parts}
	s.AddDesk("counter-ready", p)
	p.Ready, p.Problems = false, ui.FaultAt(l, "twice", "counter.duplicate", sampler.CounterCode)
	twice := ui.Field{Name: "twice", Label: l.T("counter.twice"), Kind: ui.CheckField}
	p.Parts = append(p.Parts, ui.Part{Pane: 1, Fields: []ui.Field{twice.With(p.Problems)}})
	p.Open = []OpenDossier{{
		URL: "/x", Label: sampler.CounterCode,
		Procedure: s.Say("Đăng ký khai sinh", "Registering a birth"),
		Tag:       ui.PhaseTag(l, status.Accepted), Same: true,
	}, {
		URL: "/x", Label: sampler.CounterCode,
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
		Form: wrong, Button: s.Lang.T("counter.next"),
		Parts: []ui.Part{{Pane: 1, Fields: []ui.Field{w.Field().With(wrong.Problems)}}},
	})
}

// sampleBrought shows the form that opens a draft which somebody has brought.
func sampleBrought(s *sampler.Sampler) {
	l := s.Lang
	portal.SampleCarryForm(s, "desk", s.Frame(ui.Desk, "Trần Thị Hoa"), OpenAtDesk(l, "", ""),
		ui.Problem{Text: l.T("open.cut")})
}
