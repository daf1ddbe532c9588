package certification

import (
	"net/url"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/internal/casework/serial"
	"motcua/node/internal/certification/certbook"
	"motcua/node/internal/certification/certify"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/text"
)

func seriesPath(s certbook.Series) string { return booksPath + "/" + s.String() }

// standingAsked is the series of a request's path, or else this year's copies.
func (p *pages) standingAsked(c *site.Request, a directory.Account) (certify.Standing, error) {
	s, ok := p.books.Current(certbook.Copies), true
	if asked := c.R.PathValue("series"); asked != "" {
		s, ok = certbook.ParseSeries(asked)
	}
	switch {
	case !ok:
		return certify.Standing{}, site.ErrNotFound
	case !p.books.MayRead(a) && !p.books.Rights.Leads(a):
		return certify.Standing{}, certify.ErrDenied
	}
	return p.books.Standing(s)
}

// doubtWords say why a series asks for its last number, and what it knows.
func doubtWords(l text.Lang, s certify.Standing) string {
	switch {
	case s.Doubt == certify.Unopened:
		return l.T("certify.ask_unopened")
	case s.Seen.Number > 0:
		return l.T("certify.ask_seen", s.Last, s.Seen.Number, l.Time(time.UnixMilli(s.Seen.At)))
	case s.Doubt == certify.Lost:
		return l.T("certify.ask_lost", s.Last)
	}
	return l.T("certify.ask_move", certbook.Digits(s.Next))
}

func goOnFields(l text.Lang, s certify.Standing, prefix string, in url.Values) []ui.Field {
	field := func(name, label string, kind ui.FieldKind) ui.Field {
		return ui.Field{Name: prefix + name, Label: l.T(label), Kind: kind, Value: site.Typed(in, prefix+name), Width: "s"}
	}
	last := field("last", "certify.last", ui.NumberField)
	if s.Doubt == certify.Lost {
		unknown := field("unknown", "certify.last", ui.CheckField)
		unknown.Label = l.T("certify.unknown", certbook.Digits(s.Safe+1))
		return []ui.Field{last, unknown}
	}
	volume := field("volume", "certify.volume", ui.NumberField)
	if volume.Value == "" {
		volume.Value = strconv.Itoa(int(s.Volume))
	}
	return []ui.Field{last, volume}
}

func readGoOn(l text.Lang, s certify.Standing, prefix string, in url.Values) (out certify.GoOn, faults []ui.Problem) {
	read := func(name string, least int64) uint32 {
		n, ok := input.Whole(in.Get(prefix + name))
		faults = append(faults, site.FaultIf(!ok || n < least || n > serial.MaxNumber, prefix+name,
			l.T("certify.bad_last", least, serial.MaxNumber))...)
		return uint32(n)
	}
	out.Series = s.Series
	out.Unknown = s.Doubt == certify.Lost && in.Get(prefix+"unknown") != "" && site.Typed(in, prefix+"last") == ""
	if !out.Unknown {
		out.Last = read("last", 0)
	}
	if s.Doubt != certify.Lost && site.Typed(in, prefix+"volume") != "" {
		out.Volume = read("volume", 1)
	}
	return out, faults
}

func nextAfter(s certify.Standing, answer certify.GoOn) uint32 {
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
		return certify.ErrDenied
	}
	form := func(in url.Values) ui.Ask {
		return ui.Ask{
			Heading: certify.SeriesName(c.Lang, s.Series),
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
		return certify.ErrDenied
	}
	findings, err := p.findings(c, a, certify.Scope{Period: wholeYear(s.Year), Books: []certbook.Book{s.Book}})
	if err != nil {
		return err
	}
	form := func(url.Values) ui.Ask {
		return ui.Ask{
			Heading: c.Lang.T("certify.close_of", certify.SeriesName(c.Lang, s.Series)),
			Text:    tallyWords(c.Lang, months.Sum()),
			Warning: c.Lang.T("certify.close_warning"), Button: c.Lang.T("certify.close"),
			Findings: findings,
		}
	}
	return site.Submit(c, seriesPath(s.Series), "", form, func(url.Values) ([]ui.Problem, error) {
		return nil, p.books.Close(c.R.Context(), a, s.Series)
	})
}

func tallyWords(l text.Lang, t certbook.Tally) string {
	if t.Last == 0 {
		return l.T("certify.empty")
	}
	return l.T("certify.tally", t.Entries, certbook.Digits(t.First), certbook.Digits(t.Last), t.Struck, l.Money(t.Fees))
}
