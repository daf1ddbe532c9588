package sample

import (
	"strconv"
	"time"

	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/text"
)

func sampleScans(s *sampler) {
	l, form := s.l, page.Form{Once: "x"}
	pages := []page.ScanPage{{Chosen: true}, {Flaw: &page.Tag{Label: l.T("scan.blank"), Tone: text.Bad}}, {Chosen: true}}
	for i := range pages {
		pages[i].ID, pages[i].N, pages[i].URL = strconv.Itoa(i), i+1, "/favicon.svg?turn=0"
	}
	kind := s.t("Giấy chứng sinh", "Certificate of birth")
	paper := page.Field{
		Name: "paper", Label: l.T("scan.requirement"), Kind: page.SelectField, Options: []page.Option{{Label: kind}},
	}
	p := page.Scan{
		Form: form, Bar: sampleBar(s, dossier.StatusAccepted, false), Back: "/x", Action: "/x",
		Folder: page.ScanFolder{Note: l.T("scan.no_folder")}, File: page.Field{Name: "file", Label: l.T("scan.file")},
		Fields: []page.Field{paper, {Name: "number", Label: l.T("scan.number"), Optional: true}},
		More:   []page.Field{{Name: "until", Label: l.T("scan.until"), Kind: page.DateField, Optional: true}},
	}
	s.addDesk("scan-empty", p)
	const link = "http://192.168.1.10:8081/vi/phone/ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	qr, _ := page.NewQR(link)
	until := s.now.Add(10 * time.Minute)
	paper.Name = "as-1"
	p.Phone, p.Held = &page.PhoneCode{URL: link, QR: &qr, Until: until}, []page.HeldPaper{
		{ID: "1", URL: "/x", Title: kind, Detail: "12/2026", As: paper},
	}
	p.Folder = page.ScanFolder{Files: []page.FoundFile{
		{ID: "b", Name: "scan0013.pdf", Writing: true},
		{ID: "a", Name: "scan0012.pdf", Thumbnail: "/favicon.svg", At: s.now, Size: 800 << 10, Writing: false},
	}}
	p.Pages, p.Blanks, p.Findings = pages, true, []string{l.T("scan.blank_pages", "2")}
	p.Keep = &page.Field{Name: "keep", Label: l.T("scan.keep"), Kind: page.CheckField}
	s.addDesk("scan-pages", p)
	p.Problems, p.Phone, p.MoreOpen = []page.Problem{{Field: "pages", Text: l.T("scan.fault_flawed")}},
		&page.PhoneCode{URL: link}, true
	s.addDesk("scan-wrong", p)

	s.add("scan-phone", "", page.Phone{Form: form, Action: "/x", Until: until, Pages: pages, Finding: p.Findings[0]})
	s.add("scan-phone-wrong", "", page.Phone{
		Form: page.Form{Once: "x", Problems: []page.Problem{{Field: "file", Text: l.T("fault.file_heic")}}}, Until: until,
	})
	s.add("scan-phone-over", "", page.Phone{Over: l.T("phone.over")})
	sampleViewer(s, kind)
}

func sampleViewer(s *sampler, name string) {
	l := s.l
	v := page.Viewer{
		Name: name + ".pdf", Place: l.T("viewer.paper", 1, 2), Self: "/x", Next: "/x", Turn: "/x", Zoom: "/x",
		Picture: "/favicon.svg", Rows: []page.Row{{Label: l.T("scan.number"), Value: "12/2026"}},
		Thumbnails: []page.Thumbnail{
			{URL: "/x", Picture: "/favicon.svg", Label: "1.1", Name: name, Here: true},
			{URL: "/x", Picture: "/favicon.svg", Label: "2.1", Name: name, Here: false},
		},
	}
	s.addDesk("scan-viewer", v)
	v.Picture, v.Paragraphs, v.Note, v.Download = "", []string{name}, l.T("viewer.text_only"), "/x"
	s.addDesk("scan-viewer-text", v)
	f := s.frame(page.Desk, "")
	f.Viewer = "/" + string(l) + "-scan-viewer"
	s.put("scan-beside", f, page.Ask{
		Form: page.Form{Once: "x"}, Heading: l.T("act.strike"), Text: l.T("scan.strike", v.Name), Danger: true,
		Button: l.T("act.strike_do"), Fields: []page.Field{
			{Name: "reason", Label: l.T("label.reason"), Kind: page.AreaField},
		},
	})
}
