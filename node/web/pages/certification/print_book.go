package certification

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/letter"
	"motcua/node/result/certification"
	"motcua/node/result/certification/certprint"
	"motcua/node/result/certification/formula"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Binder is a series that is being printed.
type Binder struct {
	formula.Year
	Wording formula.Set
	Head    letter.Head
	// Remarks words the last column of an entry.
	Remarks func(certentry.Entry) string
}

// binderOf reads the series of a request's path. Its wording and the office's name are those of the last day of a
// month, from 1 to 12, or of today while that has not come.
func (p *pages) binderOf(c *site.Request, a directory.Account, month int) (b Binder, err error) {
	s, err := p.standingAsked(c, a)
	if err != nil || !p.books.MayRead(a) {
		return b, cmp.Or(err, certification.ErrDenied)
	}
	at := time.Date(s.Year, time.Month(month+1), 1, 0, 0, -1, 0, directory.Zone)
	if at.After(c.Now()) {
		at = c.Now()
	}
	b.Series, b.Closing, b.Wording = s.Series, s.Closing, p.books.Wording(directory.DateOf(at))
	b.Head = p.headAt(p.books.From(), at)
	b.Remarks = func(e certentry.Entry) string { return allRemarks(p.books, i18n.VI, e) }
	b.Months, err = p.books.Months(s.Series)
	return b, err
}

// note takes from some lines their volumes, and the day on which the book was opened.
func (b *Binder) note(lines []certification.Line) {
	for _, x := range lines {
		if x.Ref.Number == 1 {
			b.Opened = x.Time()
		}
		if x.Ref.Number > 0 && !slices.Contains(b.Volumes, x.Volume) {
			b.Volumes = append(b.Volumes, x.Volume)
		}
	}
}

// printMonth sends a month for binding. Of one that has several parts, it first lists those.
func (p *pages) printMonth(c *site.Request, a directory.Account) error {
	q := c.R.URL.Query()
	month, _ := strconv.Atoi(q.Get("month"))
	if month < 1 || month > 12 {
		return site.ErrNotFound
	}
	b, err := p.binderOf(c, a, month)
	if err != nil {
		return err
	}
	tally := b.Months[month-1]
	parts := max(1, (int(tally.Entries+tally.Struck)+certprint.MaxEntries-1)/certprint.MaxEntries)
	if parts > 1 && !q.Has("part") {
		return c.Show(p.partsPage(c, b.Series, month, parts))
	}
	part, _ := strconv.Atoi(cmp.Or(q.Get("part"), "1"))
	if part < 1 || part > parts {
		return site.ErrNotFound
	}
	return site.SendPrinted(c, fmt.Sprintf("%s-%02d-%d", b.Series, month, part), func() ([]byte, error) {
		lines, err := p.books.Month(a, b.Series, month)
		if err == nil {
			err = site.RecordList(c, p.downloads, partOf(lines, part, parts), chainOf)
		}
		if err != nil {
			return nil, err
		}
		return b.MonthPart(p.withReceipts(i18n.VI, lines), month, part, parts).Document().PDF()
	})
}

func (p *pages) partsPage(c *site.Request, s certentry.Series, month, parts int) ui.Board {
	list := ui.BoardSection{
		Title: c.Lang.T("certify.print_month", month), Text: c.Lang.T("certify.parts_text", certprint.MaxEntries),
	}
	for part := 1; part <= parts; part++ {
		list.Links = append(list.Links, ui.Link{
			URL:   p.link(c, fmt.Sprintf("%s/pdf?month=%d&part=%d", seriesPath(s), month, part)),
			Label: i18n.Upper(c.Lang.T("certify.part", part, parts)),
		})
	}
	return ui.Board{
		Heading: p.titled(c, certification.SeriesName(c.Lang, s)), Back: p.link(c, seriesPath(s)),
		Sections: []ui.BoardSection{list},
	}
}

// MonthPart words one part of a month's lines. The parts are about equal.
func (b Binder) MonthPart(lines []certification.Line, month, part, parts int) certprint.Month {
	b.note(lines)
	vi, form := i18n.VI, b.Wording.Books[b.Book]
	out := certprint.Month{
		Office: b.Head.Name, Form: form, Heading: vi.T("certify.month_of", b.VolumeNames(), form.Sign, month, b.Year.Year),
	}
	if parts > 1 {
		out.Heading += ", " + vi.T("certify.part", part, parts)
	}
	if part == parts {
		out.End = b.Wording.Month(b.Year, month, b.Head.Name)
	}
	for _, x := range partOf(lines, part, parts) {
		line := certprint.Line{Struck: x.Struck != nil}
		if x.Run.Cause != "" {
			line.Cells = []string{x.Run.Numbers(), runWords(vi, x.Run)}
		} else {
			line.Cells = b.Wording.Row(x.Entry, b.Remarks(x.Entry))
		}
		out.Lines = append(out.Lines, line)
	}
	return out
}

func partOf(lines []certification.Line, part, parts int) []certification.Line {
	return lines[len(lines)*(part-1)/parts : len(lines)*part/parts]
}

// readYear goes through a year, a month at a time. It returns the numbers that have no entry, a run a line.
func (p *pages) readYear(a directory.Account, b *Binder) (string, error) {
	var passed []string
	for month := 1; month <= 12; month++ {
		lines, err := p.books.Month(a, b.Series, month)
		if err != nil {
			return "", err
		}
		b.note(lines)
		for _, x := range lines {
			if x.Run.Cause != "" {
				passed = append(passed, x.Run.Numbers()+": "+runWords(i18n.VI, x.Run))
			}
		}
	}
	return strings.Join(passed, "\n"), nil
}

// printCover sends the cover of a year.
func (p *pages) printCover(c *site.Request, a directory.Account) error {
	b, err := p.binderOf(c, a, 12)
	if err != nil {
		return err
	}
	return site.SendPrinted(c, b.Series.String()+"-cover", func() ([]byte, error) {
		_, errRead := p.readYear(a, &b)
		pdf, err := certprint.Cover(b.Head.Name, b.Wording.Books[b.Book], b.Wording.Cover(b.Year, b.Head.Name)).PDF()
		return pdf, errors.Join(errRead, err)
	})
}

// printClosing sends the act that has closed a year.
func (p *pages) printClosing(c *site.Request, a directory.Account) error {
	b, err := p.binderOf(c, a, 12)
	if err != nil || b.Closing == nil {
		return cmp.Or[error](err, site.ErrNotFound)
	}
	return site.SendPrinted(c, b.Series.String()+"-closing", func() ([]byte, error) {
		passed, err := p.readYear(a, &b)
		if err != nil {
			return nil, err
		}
		head := p.headAt(p.books.From(), time.UnixMilli(b.Closing.At))
		return layout.PDF(b.Wording.Closing(b.Year, head, passed), layout.A4)
	})
}
