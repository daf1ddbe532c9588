package statistics

import (
	"bytes"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/indicator/published"
	"motcua/node/oversight/statistics/publish"
	"motcua/node/store/peer"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Office is a month of one office.
type Office struct {
	Month
	Code, Office string
	Province     string // the address of the same month of all offices
	Says         string // why there are no figures
	Heard        string
	Own          string // how the office has done its own work; "" where that is just its dossiers
	Part         []ui.Row
	Signed       time.Time // zero where the month is not published
	Codes        []ui.Row
	Earlier      []string
	File         string
}

func (Office) PageFile() string             { return "public_office" }
func (p Office) PageTitle(i18n.Lang) string { return p.Office + ", " + p.Name }

func officeURL(c *site.Request, code directory.OfficeCode, m published.Month) string {
	return c.Base() + "/figures/offices/" + string(code) + "/" + m.String()
}

func filePath(code directory.OfficeCode, m published.Month) string {
	return "/figures/files/" + string(code) + "/" + m.String()
}

func (h *figurePages) office(c *site.Request) error {
	s, err := h.current(c)
	if err != nil {
		return err
	}
	o, known := h.lookup.Offices.Office(directory.OfficeCode(c.R.PathValue("office")))
	held := s.Offices[o.Code]
	m, err := s.chosen(c, func(m published.Month) bool { return len(held.Months[m]) > 0 })
	if err != nil || !known {
		return site.ErrNotFound
	}
	own := Series{
		Lang: c.Lang, Months: s.months, chart: c.Param("chart"),
		Of:  func(m published.Month) (published.Figures, bool) { v, ok := held.Latest(m); return v.Figures, ok },
		URL: func(m published.Month) string { return officeURL(c, o.Code, m) },
	}
	out := Office{
		Month: own.month(m, s.goals(m)), Code: string(o.Code), Office: c.In(o.NameOn(m.Term().To)),
		Province: c.Base() + "/figures/months/" + m.String(), Heard: heard(c, s, o.Code), Says: c.Lang.T("public.not_yet"),
	}
	if !h.lookup.Enrolled(c, o.Code) {
		out.Heard, out.Says = "", c.Lang.T("public.no_node")
	}
	if versions := held.Months[m]; len(versions) > 0 {
		out.addVersions(c.Lang, versions)
		part, stated := held.Part(m)
		out.addPart(c.Lang, versions[len(versions)-1].Figures, part, stated)
		out.File = c.Base() + filePath(o.Code, m)
	}
	return c.Show(out)
}

func (p *Office) addVersions(l i18n.Lang, all []published.Version) {
	last := all[len(all)-1]
	for _, v := range all[:len(all)-1] {
		p.Earlier = append(p.Earlier, v.Figures.Earlier(l, v.Signed()))
	}
	if p.Signed, p.Says = last.Signed(), ""; last.Figures.Withheld {
		p.Says = l.T("public.withheld", published.MinGroup)
		return
	}
	f := last.Figures
	p.Codes = ui.Rows(l, "public.codes_counted", l.Number(int64(f.Received-f.Brought)))
	for _, name := range []string{"codes_unused", "codes_elsewhere", "codes_brought"} {
		if c := f.Column(name); c.N > 0 || name == "codes_unused" {
			p.Codes = append(p.Codes, ui.Row{Label: l.T("audit.figure." + name), Value: c.Words(l)})
		}
	}
}

// addPart shows the office's part of interlinked work, and the share by which it is ranked.
func (p *Office) addPart(l i18n.Lang, f published.Figures, part publish.Part, stated bool) {
	if !stated {
		p.Own = l.T("public.own_unknown")
		return
	}
	asked := part.Withheld || part.Requests() > 0
	if !asked && part.Elsewhere == 0 {
		return
	}
	if f.Settled+f.Open == 0 {
		p.Gauges, p.Counts = nil, nil
	}
	p.Own = l.T("public.too_few", published.MinGroup)
	if timely, due := part.Own(f).Share(); due >= published.MinGroup {
		share := shareWords(l, timely, due, maybeOverdue(f))
		p.Own = l.T("public.own_share", share, l.Number(int64(timely)), l.Number(int64(due)))
	}
	for _, c := range part.Columns() {
		if c.N > 0 || asked && c.Name != "late_elsewhere" {
			p.Part = append(p.Part, ui.Row{Label: l.T("audit.figure." + c.Name), Value: c.Words(l)})
		}
	}
}

// file sends a month as its office has signed it.
func (h *figurePages) file(c *site.Request) error {
	office := directory.OfficeCode(c.R.PathValue("office"))
	m, ok := published.ParseMonth(c.R.PathValue("month"))
	if !ok {
		return site.ErrNotFound
	}
	b, err := h.service.File(office, m)
	if directory.CodeOf(err) == directory.NotFound {
		return site.ErrNotFound
	} else if err != nil {
		return err
	}
	info := peer.File{Name: string(office) + "-" + m.String() + published.Extension, Size: int64(len(b))}
	site.ServeFile(c, digest.Of(b), info, bytes.NewReader(b))
	return nil
}
