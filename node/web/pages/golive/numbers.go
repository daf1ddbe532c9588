package golive

import (
	"errors"
	"net/url"
	"strconv"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/payment/receipt"
	"motcua/node/result/certification"
	"motcua/node/result/outgoing"
	"motcua/node/store/numbering"
	"motcua/node/web/pages/result"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const numbersPath = "/desk/numbers"

// These begin the names of a row's fields. The id of its series follows.
const (
	lastPrefix   = "last-"
	volumePrefix = "volume-"
	shownPrefix  = "shown-" // hidden: how far the series had come when the page was made
)

// numbers serves the table of last numbers. Each row is stored on its own, so a wrong one holds up no other.
func (p *checklistPages) numbers(c *site.Request, a directory.Account) error {
	if !p.outgoing.MaySetLast(a) {
		return outgoing.ErrDenied
	}
	in, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if in == nil {
		return p.showNumbers(c, a, nil, nil, 0)
	}

	all, err := p.allSeries(c, numbering.QuestionOf(p.store).IsOld())
	if err != nil {
		return err
	}

	next := numbersPath
	if in.Has("kind") { // the form for one register, which does not say what it has shown
		kind := in.Get("kind")
		in = url.Values{lastPrefix + kind: {in.Get("last")}}
		next = result.OutgoingPath + "?kind=" + url.QueryEscape(kind)
	} else if in.Get("year") != strconv.Itoa(thisYear(c)) {
		return p.showNumbers(c, a, in, ui.FaultAt(c.Lang, "", "golive.other_year", thisYear(c)), 0)
	}

	var faults []ui.Problem
	saved := 0
	for _, s := range all {
		if site.Typed(in, lastPrefix+s.id)+site.Typed(in, volumePrefix+s.id) == "" {
			continue
		}
		wrong, err := p.setLast(c, a, s, in)
		if err != nil {
			return err
		}
		faults = append(faults, wrong...)
		if len(wrong) == 0 {
			saved++
			in.Del(lastPrefix + s.id)
			in.Del(volumePrefix + s.id)
		}
	}

	switch {
	case len(faults) > 0:
		return p.showNumbers(c, a, in, faults, saved)
	case saved == 0:
		return p.showNumbers(c, a, in, ui.FaultAt(c.Lang, "", "golive.no_row"), 0)
	}
	return c.RedirectDone(next, "last_numbers")
}

// setLast stores one row, or returns what is wrong with it.
func (p *checklistPages) setLast(c *site.Request, a directory.Account, s series, in url.Values) ([]ui.Problem, error) {
	if s.book != nil && !p.books.MayGoOn(a, *s.book) { // a records clerk may only give the first answer
		return []ui.Problem{{Text: s.name + ": " + c.Lang.T("certify.answered")}}, nil
	}

	most := int64(numbering.MaxNumber)
	if s.issuer != nil {
		most = int64(s.issuer.Last) - 1
	}
	var faults []ui.Problem
	read := func(prefix string, least int64) uint32 {
		n, ok := input.Whole(in.Get(prefix + s.id))
		inRange := least <= n && n <= most
		words := c.Lang.T("golive.bad_number", least, most)
		faults = append(faults, site.FaultIf(!ok || !inRange, prefix+s.id, words)...)
		return uint32(n)
	}

	answer := certification.GoOn{Last: read(lastPrefix, 0)}
	if site.Typed(in, volumePrefix+s.id) != "" {
		answer.Volume = read(volumePrefix, 1)
	}
	if shown, ok := input.Whole(in.Get(shownPrefix + s.id)); ok {
		answer.Shown = new(uint32(shown))
	}
	if len(faults) > 0 {
		return faults, nil
	}

	var err error
	switch {
	case s.book != nil:
		answer.Series = s.book.Series
		err = p.books.GoOn(c.R.Context(), a, answer)
	case s.issuer != nil:
		err = p.reporter.SetIssuerAs(c.R.Context(), a.Name, *s.issuer, &answer.Last)
		if errors.Is(err, receipt.ErrUsed) {
			return ui.FaultAt(c.Lang, lastPrefix+s.id, "outgoing.behind"), nil
		}
	default:
		err = p.outgoing.GoOnAsShown(c.R.Context(), a, s.id, answer.Last, answer.Shown)
	}
	if refused := site.RefusedAt(c, err, lastPrefix+s.id); refused != nil {
		return refused, nil
	}
	return nil, err
}

func (p *checklistPages) showNumbers(
	c *site.Request, a directory.Account, in url.Values, faults []ui.Problem, saved int,
) error {
	all, err := p.allSeries(c, numbering.QuestionOf(p.store).IsOld())
	if err != nil {
		return err
	}

	l := c.Lang
	page := ui.Grid{
		Form:    site.NewForm(faults...),
		Heading: l.T("golive.last_numbers"), Text: l.T("golive.numbers_how", thisYear(c)),
		Action: c.Base() + site.PathOf(c), Button: l.T("outgoing.save"),
		Hidden: []ui.Row{{Label: "year", Value: strconv.Itoa(thisYear(c))}},
	}
	if saved > 0 {
		page.Saved = l.T("golive.rows_saved", saved)
	}

	heads := ui.Heads(l, "golive.register", "golive.stored", "outgoing.last", "certify.volume")
	books := ui.GridGroup{Title: l.T("golive.books"), Heads: heads}
	needed := ui.GridGroup{Title: l.T("outgoing.title"), Heads: heads[:3]}
	receipts := ui.GridGroup{Title: l.T("numbers.receipts"), Heads: heads[:3]}
	others := ui.GridGroup{Title: l.T("golive.other_kinds"), Heads: heads[:3], Folded: true}
	for _, s := range all {
		page.Hidden = append(page.Hidden, ui.Row{Label: shownPrefix + s.id, Value: strconv.Itoa(int(s.safe))})
		switch {
		case s.book != nil:
			if p.books.MayGoOn(a, *s.book) {
				books.Rows = append(books.Rows, s.row(l, in))
			}
		case s.issuer != nil:
			receipts.Rows = append(receipts.Rows, s.row(l, in))
		case s.needed || s.id == c.Param("kind"):
			needed.Rows = append(needed.Rows, s.row(l, in))
		default:
			others.Rows = append(others.Rows, s.row(l, in))
		}
	}

	page.Groups = []ui.GridGroup{receipts, books, needed, others}
	return c.Show(page)
}

func (s series) row(l i18n.Lang, in url.Values) ui.GridRow {
	field := func(prefix, label string) ui.Field {
		name := prefix + s.id
		return ui.Field{Name: name, Label: l.T(label), Kind: ui.NumberField, Value: site.Typed(in, name), Width: "s"}
	}
	row := ui.GridRow{Name: ui.Cell{Text: s.name}, Fields: []ui.Field{field(lastPrefix, "outgoing.last")}}
	if s.book != nil {
		row.Fields = append(row.Fields, field(volumePrefix, "certify.volume"))
	}

	switch {
	case s.settled():
		row.Stored = ui.Cell{Text: s.next}
	case s.begun:
		row.Stored = ui.Cell{Text: l.T("golive.enter_again"), Small: l.T("golive.restored", s.known), Late: true}
	default:
		row.Stored = ui.Cell{Text: l.T("golive.not_entered"), Late: s.needed}
	}
	return row
}
