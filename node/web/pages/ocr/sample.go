package ocr

import (
	"motcua/node/dossier"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/scan"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// Samples adds the pages of other features with what was read.
func Samples(s *sampler.Sampler) {
	l := s.Lang
	source := l.T("read.source", "Giấy khai sinh.pdf", 1)
	field := func(name, label, value string, p ui.Proposal) ui.Field {
		p.Piece, p.Source = "/favicon.svg", source
		return ui.Field{Name: name, Label: l.T(label), Value: value, Proposals: &ui.Proposals{All: []ui.Proposal{p}}}
	}
	differs := l.T("read.differs", "Nguyễn Văn Hải")
	s.AddDesk("scan-read", scan.Scan{
		Once: "x", Bar: sampler.Bar(s, dossier.StatusAccepted, false), Back: "/x", Action: "/x",
		Folder: scan.ScanFolder{Note: l.T("scan.no_folder")}, File: ui.Field{Name: "file", Label: l.T("scan.file")},
		Filling: &ui.Filling{Note: l.T("read.stack", 2), Buttons: []ui.Option{
			{Value: "a=b", Label: l.T("read.pages", 1, 2) + ": Giấy khai sinh", Chosen: true},
			{Value: "a=c", Label: l.T("read.pages", 3, 4) + ": " + l.T("read.unknown_kind")},
		}},
		Fields: []ui.Field{
			field("number", "scan.number", "12/2026", ui.Proposal{Value: "12/2026"}),
			field("owner", "scan.owner", "", ui.Proposal{Value: "Nguyễn Văn Hài", Take: "a=b", Warning: differs}),
		},
	})
	p := desk.SampleLateDossier(s)
	p.Open, p.Tabs = "differences", []desk.Tab{differencesTab(l, []Difference{
		{Value: "Nguyễn Văn Hài", Words: differs, Piece: "/favicon.svg", Source: source, URL: "/x"},
	})}
	s.AddDesk("case-differences", p)
	s.AddDesk("list-in-papers", desk.List{
		Heading: l.T("work.found"), Query: "123/QĐ-UBND", Total: l.N("list.total", 1),
		InPapers: &desk.PaperHits{Hits: []desk.PaperHit{{
			Name: "Nguyễn Văn Hải", About: sampler.CounterCode, URL: "/x", Page: ui.Link{URL: "/x", Label: source},
		}}},
	})
}
