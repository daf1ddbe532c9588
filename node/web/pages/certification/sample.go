package certification

import (
	"time"

	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/documentkind"
	"motcua/node/dossier/land"
	"motcua/node/dossier/warning"
	"motcua/node/result/certification"
	"motcua/node/signing"
	"motcua/node/store/numbering"
	"motcua/node/web/pages/plots"
	"motcua/node/web/pages/result"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleReport(s)
	sampleScreens(s)
	sampleBooks(s)
	both := []certentry.Entry{{Kind: certentry.Copy}, {Kind: certentry.Will}}
	other := printChoices(s.Lang, both, certification.Layouts{}, nil)
	other.Once, other.Action = "sample", "/x"
	s.AddDesk("certify-print", other)
	samplePile(s)
	sampleScan(s)
}

func samplePile(s *sampler.Sampler) {
	pile := result.HandPile{PIN: pinField(s.Lang, signing.AtNode, "")}
	for i, e := range sampleEntries(s.Now) {
		line := piled(s.Lang, e, "/x", s.Now)
		if e.Deed != nil {
			line.Warnings = ui.WarningsOf(s.Lang, warning.List{warning.New(certification.LandOutside, "xã Diên Khánh")})
		}
		if i%4 == 2 { // the storybook has no pictures of papers
			line = withScan(s.Lang, line, e, certification.ECopy{Scan: dossier.Attachment{Size: int64(i - 2)}}, "")
		}
		pile.Papers = append(pile.Papers, line)
	}
	s.AddDesk("certify-pile", pile)
}

func sampleScan(s *sampler.Sampler) {
	kinds, _ := documentkind.Read(documentkind.Builtin()) // a test reads it
	form := scanForm{lang: s.Lang, entry: sampleEntries(s.Now)[0], kinds: kinds}
	form.entry.Code = "H32.22327-261124-0007"
	page := form.page("/x")
	page.Form, page.Action, page.Fields = ui.Form{Once: "sample"}, "/x", form.fields(nil, 0)
	page.File = ui.Field{Name: "file", Label: s.Lang.T("scan.file")}
	s.AddDesk("certify-scan", page)
}

func sampleEntries(now time.Time) (out []certentry.Entry) {
	titles := []string{"Thẻ căn cước", "Bằng tốt nghiệp", "Giấy chứng nhận quyền sử dụng đất"}
	names := []string{"Nguyễn Văn Hải", "Trần Thị Sáu", "Lê Thị Cúc", "Phạm Minh Khoa"}
	for i := range 14 {
		out = append(out, certentry.Entry{
			Ref:  certentry.Ref{Series: certentry.Series{Year: now.Year(), Book: certentry.Copies}, Number: uint32(7444 - i)},
			Kind: certentry.Copy, Volume: 1, At: now.UnixMilli(), Paper: titles[i%len(titles)], Pages: 2, Copies: 3,
			Persons: []certentry.Person{{Name: names[i%len(names)]}}, Fee: 12_000,
			Clerk: certentry.Official{Name: "Võ Thị Lan"}, Signer: certentry.Official{Name: "Đinh Quang Vinh"},
		})
	}
	out[1].Deed = &certentry.Deed{Warned: 2}
	return out
}

func sampleScreens(s *sampler.Sampler) {
	l := s.Lang
	line := func(i int, title, pages, copies string) ui.Part {
		prefix := linePrefix(i)
		return ui.Part{Title: l.T("certify.paper_n", i+1), Pane: 1, Fields: []ui.Field{
			{Name: prefix + "paper", Label: l.T("certify.paper"), Kind: ui.TextField, Value: title, Datalist: "papers"},
			{Name: prefix + "pages", Label: l.T("copies.pages"), Kind: ui.NumberField, Value: pages},
			{Name: prefix + "copies", Label: l.T("till.copies"), Kind: ui.NumberField, Value: copies},
			{Name: prefix + "kind", Label: l.T("certify.kind"), Kind: ui.SelectField, Unchosen: l.T("certify.kind.copy")},
		}}
	}
	page := Screen{
		Once: "sample", Button: l.T("certify.do"), Ready: true,
		Sums:    ui.Rows(l, "counter.fee", l.Money(12_000)),
		Heading: l.T("certify.title"), Action: "/x", Papers: []string{"Thẻ căn cước", "Giấy khai sinh"},
		Parts: []ui.Part{{Title: l.T("certify.requester"), Fields: []ui.Field{
			sampler.TypedLine(s, "identity", "copies.identity", "056090123456"),
			sampler.TypedLine(s, "name", "register.name", "Nguyễn Văn Hải"),
		}}, line(0, "Thẻ căn cước", "2", "3"), line(1, "", "", "")},
	}
	s.AddDesk("certify", page)
	page.Heading, page.Papers, page.Warning = l.T("certify.deed"), nil, plots.SampleWarning(s)
	page.Parts = []ui.Part{
		{Title: l.T("certify.plot_n", 1), Pane: 1, Fields: plots.Fields(l, plotPrefix(0), land.Plot{Serial: "CS 123456"})},
	}
	s.AddDesk("certify-deed", page)
	s.AddDesk("certify-none", Screen{Heading: page.Heading, Empty: l.T("certify.none")})
}

func sampleBooks(s *sampler.Sampler) {
	l, entries := s.Lang, sampleEntries(s.Now)
	entries[2].Struck = &certentry.Strike{Why: "Ghi sai tên giấy tờ", By: "Võ Thị Lan", At: s.Now.UnixMilli()}
	paper := numbering.Run{First: 1, Last: 7430, Cause: numbering.Paper, By: "Võ Thị Lan", At: s.Now.UnixMilli()}
	standing := certification.Standing{Series: entries[0].Ref.Series, Volume: 1, Next: 7445}
	var tally certentry.Tally
	for _, e := range entries {
		tally = tally.Plus(certentry.TallyOf(e))
	}
	page := Book{
		Once: "sample", Heading: certification.SeriesName(l, standing.Series),
		Summary: summary(l, standing, tally),
		Books:   []ui.View{{URL: "/x", Label: l.T("certify.book.copies"), Here: true}},
		Search:  ui.Field{Name: "q", Label: l.T("certify.search"), Kind: ui.TextField},
		Over:    l.T("certify.month", 11) + ": " + tallyWords(l, tally),
		Table:   entryTable(&site.Request{Lang: l}, append(linesOf(entries), certification.Line{Run: paper}), false),
	}
	s.AddDesk("certify-book", page)
	standing.Doubt = certification.Unopened
	page.Warnings = []ui.Link{{URL: "/x", Label: doubtWords(l, standing)}}
	page.Summary, page.Over, page.Table = nil, l.T("certify.empty"), ui.Table{}
	s.AddDesk("certify-book-unopened", page)
}
