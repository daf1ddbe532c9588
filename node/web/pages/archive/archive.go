package archive

import (
	"context"
	"strconv"
	"sync"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier/evidence"
	"motcua/node/records/archive"
	"motcua/node/store/custody"
	"motcua/node/store/longread"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

type pages struct {
	register *archive.Register
	long     *longread.Reader

	mu   sync.Mutex
	last count
}

// count is the years as they stood at a time, which is zero before the first count.
type count struct {
	years []archive.Year
	at    time.Time
}

// countLasts is for how long a large office shows a count before a visit orders the next.
const countLasts = 10 * time.Minute

func (p *pages) lastCount() count {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.last
}

func (p *pages) recount(ctx context.Context) error {
	at := p.register.Now()
	years, err := p.register.Years(ctx)
	if err != nil {
		return err
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	p.last = count{years, at}
	return nil
}

func (p *pages) years(c *site.Request) error {
	large, err := longread.IsLarge(p.register.Store)
	if err != nil {
		return err
	}
	if !large || p.register.Now().Sub(p.lastCount().at).Abs() > countLasts {
		if err := p.long.Do(c.R.Context(), p.recount); err != nil {
			return err
		}
	}

	all, err := p.register.HandOvers()
	if err != nil {
		return err
	}
	inherited, err := p.register.Inherited()
	if err != nil {
		return err
	}

	underWay := p.long.UnderWay()
	last := p.lastCount()
	page := yearsPage(c.Lang, c.Date().Time().Year(), last.years, append(all, inherited...))
	switch {
	case last.at.IsZero():
		page.Answer = c.Lang.T("archive.counting")
		page.Sections = page.Sections[1:] // without the years
	case underWay:
		page.Answer += " " + c.Lang.T("archive.counted", c.Lang.Time(last.at)) + " " + c.Lang.T("archive.counting")
	case large:
		page.Answer += " " + c.Lang.T("archive.counted", c.Lang.Time(last.at))
	}
	return c.Show(page)
}

func base(l i18n.Lang) string { return "/" + string(l) + listPath }

func yearsPage(l i18n.Lang, thisYear int, years []archive.Year, all []archive.HandOver) ui.Board {
	counts := ui.BoardSection{
		Title: l.T("archive.years"), Empty: l.T("archive.no_years"), Narrow: true,
		Heads: ui.Heads(l, "archive.year", "archive.dossiers", "archive.handed", "archive.left"),
		Notes: []string{l.T("archive.which"), l.T("archive.how")},
	}
	waiting := 0
	for _, y := range years {
		year, left := ui.Cell{Text: strconv.Itoa(y.Year)}, y.Dossiers-y.HandedOver
		if y.Year == thisYear {
			year.Small = l.T("archive.year_runs")
		} else {
			waiting += left
		}
		counts.Lines = append(counts.Lines, ui.TableRow{Cells: []ui.Cell{
			year, {Text: l.Number(int64(y.Dossiers))}, {Text: l.Number(int64(y.HandedOver))},
			{Text: l.Number(int64(left)), Late: left > 0 && y.Year < thisYear-1},
		}})
	}
	answer := l.T("archive.none_waits")
	if waiting > 0 {
		answer = l.N("archive.waiting", waiting)
	}
	return ui.Board{
		Heading: l.T("archive.title"), Answer: answer, Sections: []ui.BoardSection{counts, handOverList(l, all)},
	}
}

func handOverList(l i18n.Lang, all []archive.HandOver) ui.BoardSection {
	list := ui.BoardSection{
		Title: l.T("archive.hand_overs"), Empty: l.T("archive.no_hand_overs"),
		Heads: ui.Heads(l, "archive.number", "archive.recipient", "archive.contents", "archive.state"),
	}
	for _, h := range all {
		list.Lines = append(list.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: h.Number(), URL: base(l) + "/" + h.Number()}, {Text: h.Recipient},
			{Text: archive.Contents(l, h.Done, h.Packages, h.Bytes)},
			{Text: stateWords(l, h), Small: damageWords(l, h), SmallLate: true},
		}})
	}
	return list
}

func stateWords(l i18n.Lang, h archive.HandOver) string {
	switch {
	case h.Void:
		return l.T("archive.is_void")
	case h.Open():
		return l.T("archive.is_open", l.Number(int64(h.Done)), l.Number(int64(h.Total)))
	}
	return l.T("archive.is_signed", l.Date(time.UnixMilli(h.Signed)))
}

func damageWords(l i18n.Lang, h archive.HandOver) string {
	if n := h.Damaged + h.Incomplete; n > 0 && !h.Void {
		return l.N("archive.n_damaged", n)
	}
	return ""
}

// damagedShown is how many dossiers that are in no package the page names.
const damagedShown = 200

func (p *pages) one(c *site.Request) error {
	h, packages, err := p.register.Find(c.R.PathValue("number"))
	if err != nil {
		return err
	}
	damaged, err := p.register.Waiting(h.Number(), true, damagedShown)
	if err != nil {
		return err
	}
	return c.Show(handOverPage(c.Lang, h, packages, damaged))
}

func handOverPage(
	l i18n.Lang, h archive.HandOver, packages []evidence.ArchivePackage, damaged []archive.Item,
) ui.Board {
	facts := ui.BoardSection{Rows: ui.Rows(l,
		"archive.recipient", h.Recipient,
		"archive.begun", l.Time(time.UnixMilli(h.Begun)),
		"archive.contents", archive.Contents(l, h.Done, h.Packages, h.Bytes))}
	if at := base(l) + "/" + h.Number(); h.Signed != 0 {
		facts.Links = []ui.Link{
			{Label: l.T("archive.link.sheet"), URL: at + "/record.pdf"},
			{Label: l.T("archive.link.record"), URL: at + "/record.json"},
		}
	}
	if _, office := custody.Split(h.Number()); h.Open() && office == "" {
		facts.Notes = []string{l.T("archive.go_on")}
	}
	out := ui.Board{
		Over: l.T("archive.of_year", strconv.Itoa(h.Year)), Heading: l.T("archive.hand_over", h.Number()), Back: base(l),
		Answer: stateWords(l, h), Sections: []ui.BoardSection{facts},
	}
	if gaps := gapList(l, packages, damaged); len(gaps.Lines) > 0 {
		out.Sections = append(out.Sections, gaps)
	}
	out.Sections = append(out.Sections, packageList(l, packages))
	return out
}

func gapList(l i18n.Lang, packages []evidence.ArchivePackage, damaged []archive.Item) ui.BoardSection {
	list := ui.BoardSection{Title: l.T("archive.gaps"), Heads: ui.Heads(l, "archive.code", "archive.state")}
	add := func(code, state string) {
		list.Lines = append(list.Lines, ui.TableRow{Cells: []ui.Cell{{Text: code, Code: true}, {Text: state, Late: true}}})
	}
	for _, it := range damaged {
		add(it.Code, l.T("archive.kept_out"))
	}
	for _, p := range packages {
		for _, code := range p.Incomplete {
			add(code, l.T("archive.packed_incomplete"))
		}
	}
	return list
}

func packageList(l i18n.Lang, packages []evidence.ArchivePackage) ui.BoardSection {
	list := ui.BoardSection{
		Title: l.T("archive.packages"), Empty: l.T("archive.no_packages"),
		Heads: ui.Heads(l, "archive.package", "archive.codes", "archive.dossiers", "archive.size"),
	}
	for _, p := range packages {
		list.Lines = append(list.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: p.Name}, {Text: p.First + " – " + p.Last}, {Text: l.Number(int64(p.Dossiers))}, {Text: l.Size(p.Bytes)},
		}})
	}
	return list
}

func fileName(r archive.Record) string { return string(r.Office) + "-" + r.Number + "-record" }

func (p *pages) sheet(c *site.Request) error {
	r, err := p.register.Record(c.R.PathValue("number"))
	if err != nil {
		return err
	}
	b, err := r.PDF()
	if err != nil {
		return err
	}
	return site.SendPDF(c, fileName(r)+".pdf", b)
}

func (p *pages) signedFile(c *site.Request) error {
	r, err := p.register.Record(c.R.PathValue("number"))
	if err != nil {
		return err
	}
	return site.SendBytes(c, fileName(r)+".json", "application/json", r.File)
}
