package sample

import (
	"strconv"

	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/text"
)

const sampleCounterCode = "H32.22327-261123-0007"

func sampleTypedLine(s *sampler, name, label, value string) page.Field {
	return page.Field{Name: name, Label: s.l.T(label), Kind: page.TextField, Value: value}
}

func sampleCounterChoice(s *sampler, name string, values ...string) page.Field {
	f := page.Field{Name: name, Label: s.l.T("counter." + name), Kind: page.RadioField}
	for i, v := range values {
		f.Options = append(f.Options, page.Option{Value: v, Label: s.l.T("counter." + name + "." + v), Chosen: i == 0})
	}
	return f
}

func sampleCounterTop(s *sampler, identity, name, words string, notes ...page.Tag) []page.Part {
	return []page.Part{
		{Title: s.l.T("counter.subject"), Notes: notes, Fields: []page.Field{
			sampleTypedLine(s, "identity", "counter.identity", identity), sampleTypedLine(s, "name", "counter.name", name),
			sampleTypedLine(s, "phone", "register.phone", ""), sampleTypedLine(s, "address", "register.address", ""),
		}},
		{Fields: []page.Field{
			sampleCounterChoice(s, "for", "self", "another", "organisation"),
			sampleCounterChoice(s, "channel", "counter", "post", "assisted"),
		}},
		{Title: s.l.T("label.procedure"), Fields: []page.Field{sampleTypedLine(s, "q", "counter.search", words)}},
	}
}

func sampleCounter(s *sampler) {
	form := page.Growing{Form: page.Form{Once: "sample"}, Button: s.l.T("counter.next")}
	s.addDesk("counter-empty", page.Counter{Growing: form, Parts: sampleCounterTop(s, "", "", "")})
	s.addDesk("counter-garbled", page.Counter{Growing: form, Known: true,
		Parts: sampleCounterTop(s, "056090123456", "Nguyn Vn Hi", "",
			page.Tag{Label: s.l.T("counter.scan_garbled"), Tone: text.Wait})})
	sampleCounterFilled(s, form)
	form.Given = []page.Given{{
		Heading: s.l.T("counter.received"), Code: sampleCounterCode, URL: "/x",
		Facts: []string{"Nguyễn Văn Hải", s.l.T("counter.paid", s.l.Money(8000))},
		Sheets: []page.Print{
			{Label: s.l.T("counter.print_receipt"), A4: "/x", Roll: "/x"}, *sampleFormPrint(s, "formprint.to_sign"),
		},
	}}
	s.addDesk("counter-received", page.Counter{Growing: form, Parts: sampleCounterTop(s, "", "", "")})
	copies := page.Copies{Growing: form}
	for i := range 3 {
		n := strconv.Itoa(i)
		copies.Parts = append(copies.Parts, page.Part{Title: s.l.T("copies.person", i+1), Fields: []page.Field{
			sampleTypedLine(s, "identity"+n, "copies.identity", ""), sampleTypedLine(s, "name"+n, "register.name", ""),
			{Name: "pages" + n, Label: s.l.T("copies.pages"), Kind: page.NumberField},
		}})
	}
	s.addDesk("counter-copies", copies)
	s.addDesk("counter-copies-none", page.Copies{})
	s.addDesk("counter-account", page.Ask{
		Form: form.Form, Heading: s.l.T("link.title"), Done: s.l.T("link.done", "Nguyễn Văn Hải", 2), Action: "/x",
		Button: s.l.T("link.title"), Fields: []page.Field{sampleTypedLine(s, "account", "link.account", "")},
	})
	const id = "tk:8f14e45fceea167a5a36dedd4bea2543"
	qr, _ := page.NewQR(id) // it is short enough
	s.add("account-pass", "Nguyễn Văn Hải", page.AccountPass{Login: "hai", Code: id, QR: qr})
}

func sampleCounterFilled(s *sampler, form page.Growing) {
	l, title := s.l, s.t("Giấy chứng sinh", "Birth notice")
	paper := page.PaperRow{Paper: page.Field{Name: "has", Label: title, Kind: page.CheckField, Value: "true"}}
	for _, kind := range []string{"originals", "certified", "plain"} {
		paper.Counts = append(paper.Counts, sampleTypedLine(s, kind, "counter.count."+kind, "1"))
	}
	held := page.PaperRow{
		Paper: page.Field{Name: "held", Label: l.T("counter.held", title), Kind: page.CheckField}, Held: "/x",
	}
	form.Button, form.Ready = l.T("counter.outcome.accept"), true
	form.Sums = []page.Row{
		{Label: l.T("due.title"), Value: l.Time(s.now)}, {Label: l.T("counter.fee"), Value: l.T("fee.free")},
	}
	p := page.Counter{Growing: form, Known: true, Print: sampleFormPrint(s, "formprint.to_sign"), Parts: append(
		sampleCounterTop(s, "056090123456", "Nguyễn Văn Hải", "khai sinh", page.Tag{Label: l.T("counter.known"), Tone: text.Good}),
		page.Part{Title: l.T("counter.papers"), Papers: []page.PaperRow{paper, held}, Confirm: "held"},
		page.Part{
			Title: l.T("counter.more"), Folded: true, Fields: []page.Field{sampleTypedLine(s, "helper", "counter.helper", "")},
		},
		page.Part{Fields: []page.Field{sampleCounterChoice(s, "outcome", "accept", "ask", "refuse")}},
	)}
	s.addDesk("counter-ready", p)
	p.Ready, p.Problems = false, []page.Problem{{Field: "twice", Text: l.T("counter.duplicate", sampleCounterCode)}}
	twice := page.Field{Name: "twice", Label: l.T("counter.twice"), Kind: page.CheckField}
	p.Parts = append(p.Parts, page.Part{Fields: []page.Field{twice.With(p.Problems)}})
	p.Open = []page.OpenDossier{{
		Link: page.Link{URL: "/x", Label: sampleCounterCode}, Procedure: s.t("Đăng ký khai sinh", "Registering a birth"),
		Tag: page.StateTag(l, dossier.StatusAccepted), Same: true,
	}}
	s.addDesk("counter-duplicate", p)
}

func sampleRectify(s *sampler) {
	l := s.l
	p := page.Rectify{
		Form: page.Form{Once: "sample"}, Lead: l.T("rectify.lead"), Back: "/x", Action: "/x",
		Bar: page.Bar{Code: sampleCounterCode, Applicant: "Nguyễn Văn Hãi", Procedure: s.t("Khai sinh", "Birth")},
		Parts: []page.Part{
			{Title: l.T("counter.subject"), Fields: []page.Field{
				sampleTypedLine(s, "name", "register.name", "Nguyễn Văn Hải"), sampleTypedLine(s, "phone", "register.phone", ""),
			}},
			{Fields: []page.Field{sampleTypedLine(s, "reason", "rectify.reason", "")}},
		},
	}
	s.addDesk("rectify", p)
	p.Warnings = []string{l.T("rectify.has_result")}
	p.Problems = []page.Problem{{Field: "reason", Text: l.T("fault.reason")}}
	s.addDesk("rectify-wrong", p)
}
