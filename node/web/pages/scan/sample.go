package scan

import (
	"strconv"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/result"
	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	l, form := s.Lang, ui.Form{Once: "x"}
	pages := []ScanPage{{Chosen: true}, {Flaw: new(site.Tag(l, "scan.blank", i18n.Bad))}, {Chosen: true}}
	for i := range pages {
		pages[i].ID, pages[i].N, pages[i].URL = strconv.Itoa(i), i+1, "/favicon.svg?turn=0"
	}
	kind := s.Say("Giấy chứng sinh", "Certificate of birth")
	paper := ui.Field{
		Name: "paper", Label: l.T("scan.requirement"), Kind: ui.SelectField, Options: []ui.Option{{Label: kind}},
	}
	p := Scan{
		Form: form, Bar: sampler.Bar(s, dossier.StatusAccepted, false), Back: "/x", Action: "/x",
		Folder: ScanFolder{Note: l.T("scan.no_folder")}, File: ui.Field{Name: "file", Label: l.T("scan.file")},
		Fields: []ui.Field{paper, {Name: "number", Label: l.T("scan.number"), Optional: true}},
		More:   []ui.Field{{Name: "until", Label: l.T("scan.until"), Kind: ui.DateField, Optional: true}},
	}
	s.AddDesk("scan-empty", p)
	const link = "http://192.168.1.10:8081/vi/phone/ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	qr := sampler.QR(link)
	until := s.Now.Add(10 * time.Minute)
	paper.Name = "as-1"
	p.Phone, p.Held = &PhoneCode{URL: link, QR: &qr, Until: until}, []HeldPaper{
		{ID: "1", URL: "/x", Title: kind, Detail: "12/2026", As: paper},
	}
	p.Folder = ScanFolder{Files: []FoundFile{
		{ID: "b", Name: "scan0013.pdf", Writing: true},
		{ID: "a", Name: "scan0012.pdf", Thumbnail: "/favicon.svg", At: s.Now, Size: 800 << 10},
	}}
	p.Pages, p.Blanks, p.Findings = pages, true, []string{l.T("scan.blank_pages", "2")}
	p.Keep = &ui.Field{Name: "keep", Label: l.T("scan.keep"), Kind: ui.CheckField}
	p.Sign = signOffer(l, result.ScanSigners{Own: true, Office: true}, nil)
	s.AddDesk("scan-pages", p)
	p.Problems, p.Phone, p.MoreOpen = ui.FaultAt(l, "pages", "scan.fault_flawed"),
		&PhoneCode{URL: link}, true
	s.AddDesk("scan-wrong", p)

	s.Add("scan-phone", "", Phone{Form: form, Action: "/x", Until: until, Pages: pages, Finding: p.Findings[0]})
	s.Add("scan-phone-wrong", "", Phone{
		Once: "x", Problems: ui.FaultAt(l, "file", "fault.file_heic"), Until: until,
	})
	s.Add("scan-phone-over", "", Phone{Over: l.T("phone.over")})
	sampleViewer(s, kind)
}

func sampleViewer(s *sampler.Sampler, name string) {
	l := s.Lang
	v := Viewer{
		Name: name + ".pdf", Place: l.T("viewer.paper", 1, 2), Self: "/x", Next: "/x", Turn: "/x", Zoom: "/x",
		Picture: "/favicon.svg", Rows: ui.Rows(l, "scan.number", "12/2026"),
		Thumbnails: []Thumbnail{
			{URL: "/x", Picture: "/favicon.svg", Label: "1.1", Name: name, Here: true},
			{URL: "/x", Picture: "/favicon.svg", Label: "2.1", Name: name},
		},
	}
	v.Text = []string{"GIẤY CHỨNG SINH", "Số: 12/2026"}
	s.AddDesk("scan-viewer", v)
	v.Text = nil
	v.Picture, v.Paragraphs, v.Note, v.Download = "", []string{name}, l.T("viewer.text_only"), "/x"
	s.AddDesk("scan-viewer-text", v)
	f := s.Frame(ui.Desk, "")
	f.Viewer = "/" + string(l) + "-scan-viewer"
	s.Put("scan-beside", f, desk.SampleLateDossier(s))
}
