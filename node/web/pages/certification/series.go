package certification

import (
	"net/url"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/store/numbering"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func seriesPath(s certentry.Series) string { return booksPath + "/" + s.String() }

// standingAsked is the series of a request's path, or else this year's copies.
func (p *pages) standingAsked(c *site.Request, a directory.Account) (certification.Standing, error) {
	s, ok := p.books.Current(certentry.Copies), true
	if asked := c.R.PathValue("series"); asked != "" {
		s, ok = certentry.ParseSeries(asked)
	}
	switch {
	case !ok:
		return certification.Standing{}, site.ErrNotFound
	case !p.books.MayRead(a) && !p.books.Rights.Leads(a):
		return certification.Standing{}, certification.ErrDenied
	}
	return p.books.Standing(s)
}

// doubtWords say why a series asks for its last number, and what it knows.
func doubtWords(l i18n.Lang, s certification.Standing) string {
	switch {
	case s.Doubt == certification.Unopened:
		return l.T("certify.ask_unopened")
	case s.Seen.Number > 0:
		return l.T("certify.ask_seen", s.Last, s.Seen.Number, l.Time(time.UnixMilli(s.Seen.At)))
	case s.Doubt == certification.Lost:
		return l.T("certify.ask_lost", s.Last)
	}
	return l.T("certify.ask_move", certentry.Digits(s.Next))
}

func goOnFields(l i18n.Lang, s certification.Standing, prefix string, in url.Values) []ui.Field {
	field := func(name, label string, kind ui.FieldKind) ui.Field {
		return ui.Field{Name: prefix + name, Label: l.T(label), Kind: kind, Value: site.Typed(in, prefix+name), Width: "s"}
	}
	last := field("last", "certify.last", ui.NumberField)
	if s.Doubt == certification.Lost {
		unknown := field("unknown", "certify.last", ui.CheckField)
		unknown.Label = l.T("certify.unknown", certentry.Digits(s.Safe+1))
		return []ui.Field{last, unknown}
	}
	volume := field("volume", "certify.volume", ui.NumberField)
	if volume.Value == "" {
		volume.Value = strconv.Itoa(int(s.Volume))
	}
	return []ui.Field{last, volume}
}

func readGoOn(
	l i18n.Lang, s certification.Standing, prefix string, in url.Values,
) (out certification.GoOn, faults []ui.Problem) {
	read := func(name string, least int64) uint32 {
		n, ok := input.Whole(in.Get(prefix + name))
		faults = append(faults, site.FaultIf(!ok || n < least || n > numbering.MaxNumber, prefix+name,
			l.T("certify.bad_last", least, numbering.MaxNumber))...)
		return uint32(n)
	}
	out.Series = s.Series
	out.Unknown = s.Doubt == certification.Lost && in.Get(prefix+"unknown") != "" && site.Typed(in, prefix+"last") == ""
	if !out.Unknown {
		out.Last = read("last", 0)
	}
	if s.Doubt != certification.Lost && site.Typed(in, prefix+"volume") != "" {
		out.Volume = read("volume", 1)
	}
	return out, faults
}

func nextAfter(s certification.Standing, answer certification.GoOn) uint32 {
	if answer.Unknown {
		return s.Safe + 1
	}
	return answer.Last + 1
}

// goOn asks for the last number of a series.
func (p *pages) goOn(c *site.Request, a directory.Account) error {
	s, err := p.standingAsked(c, a)
	if err != nil {
		return err
	}
	if !p.books.MayGoOn(a, s) {
		return certification.ErrDenied
	}
	form := func(in url.Values) ui.Ask {
		return ui.Ask{
			Heading: certification.SeriesName(c.Lang, s.Series),
			Text:    doubtWords(c.Lang, s), Button: c.Lang.T("certify.go_on"),
			Fields: goOnFields(c.Lang, s, "", in),
		}
	}
	return site.Submit(c, seriesPath(s.Series), "last", form, func(in url.Values) ([]ui.Problem, error) {
		answer, faults := readGoOn(c.Lang, s, "", in)
		if len(faults) > 0 {
			return faults, nil
		}
		return nil, p.books.GoOn(c.R.Context(), a, answer)
	})
}

// close closes a past year, after showing its count.
func (p *pages) close(c *site.Request, a directory.Account) error {
	s, err := p.standingAsked(c, a)
	if err != nil {
		return err
	}
	months, err := p.books.Months(s.Series)
	if err != nil {
		return err
	}
	if !p.books.MaySignIn(a, s.Book) {
		return certification.ErrDenied
	}
	findings, err := p.findings(c, a, certification.Scope{Period: wholeYear(s.Year), Books: []certentry.Book{s.Book}})
	if err != nil {
		return err
	}
	form := func(url.Values) ui.Ask {
		return ui.Ask{
			Heading: c.Lang.T("certify.close_of", certification.SeriesName(c.Lang, s.Series)),
			Text:    tallyWords(c.Lang, months.Sum()),
			Warning: c.Lang.T("certify.close_warning"), Button: c.Lang.T("certify.close"),
			Findings: findings,
		}
	}
	return site.Submit(c, seriesPath(s.Series), "", form, func(url.Values) ([]ui.Problem, error) {
		return nil, p.books.Close(c.R.Context(), a, s.Series)
	})
}

func tallyWords(l i18n.Lang, t certentry.Tally) string {
	if t.Last == 0 {
		return l.T("certify.empty")
	}
	return l.T("certify.tally", t.Entries, certentry.Digits(t.First), certentry.Digits(t.Last), t.Struck, l.Money(t.Fees))
}
