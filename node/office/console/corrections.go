package console

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/law"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/holiday"
)

// nationalRates are the dated rates of the embedded procedures' fees, from the National Portal's records.
//
//go:embed rates.json
var nationalRates []byte

// Corrections is what this program knows of calendar, legal acts and national fees, and a province lacks. What the
// province has entered stays. The table of fees begins on a day. Once the order is published, the next one is empty.
func Corrections(t catalogue.Tables, from directory.Date) (o admin.Order) {
	o.Terms = directory.Terms{Decision: "Đính chính kèm theo phần mềm", From: from}
	if t.Calendar != nil {
		o.Calendar = correctedCalendar(*t.Calendar, t.On)
	}

	acts := law.Among(t.Annexes, t.On)
	if corrected := acts.Corrected(); corrected.Revision != acts.Revision {
		o.Annexes = append(o.Annexes, corrected.Annex())
	}
	if body := correctedTariffs(t, from); body != nil {
		o.Annexes = append(o.Annexes, directory.Annex{Name: tariff.Annex, From: from, Body: body})
	}
	return o
}

// correctedCalendar returns the next version, nil if no year needs one.
func correctedCalendar(c directory.Calendar, today directory.Date) (next *directory.Calendar) {
	c.Version++
	for _, announced := range khanhhoa.Calendar().Years {
		year := int(announced.Year)
		if !announced.Final || year < today.Time().Year() {
			continue
		}

		c = holiday.Complete(c, year)
		i := slices.IndexFunc(c.Years, func(y directory.CalendarYear) bool { return y.Year == announced.Year })
		own := c.Years[i]
		c.Years[i] = correctedYear(own, announced, today)
		if !own.Final || len(c.Years[i].Off) > len(own.Off) {
			next = &c
		}
	}
	return next
}

// correctedYear puts the announced days in the place of computed ones. A year that the province has entered as
// announced only gets the legal holidays that it lacks.
func correctedYear(own, announced directory.CalendarYear, today directory.Date) directory.CalendarYear {
	has := func(all []directory.DayOff, d directory.DayOff) bool {
		return slices.ContainsFunc(all, func(o directory.DayOff) bool { return o.Date == d.Date })
	}
	computed, lacking := holiday.Year(directory.Calendar{}, int(own.Year)).Off, holiday.Missing(own)

	next := own
	next.Off = slices.Clone(own.Off)
	next.Worked = slices.Clone(own.Worked)
	if !own.Final {
		next.Final = true
		next.Off = slices.DeleteFunc(next.Off, func(d directory.DayOff) bool { return slices.Contains(computed, d) })
		next.Worked = append(next.Worked, announced.Worked...)
		next.Decision = strings.Replace(own.Decision, " (chưa có thông báo nghỉ Tết và hoán đổi)", "", 1)
	}
	for _, d := range announced.Off {
		isDue := !own.Final || d.Date >= today && has(lacking, d)
		if isDue && !has(next.Off, d) {
			next.Off = append(next.Off, d)
		}
	}

	decide(&next, announced.Decision)
	SortYear(&next)
	next.Worked = slices.Compact(next.Worked)
	return next
}

// correctedTariffs adds the national rates of fees for which the province has no amount. It is nil if there are none.
func correctedTariffs(t catalogue.Tables, from directory.Date) []byte {
	kind, _ := AnnexKindOf(tariff.Annex) // it is one of the kinds
	book, errBook := tariff.Parse(kind.BodyOn(t, from))
	last, errLast := tariff.Parse(kind.BodyOn(t, "9999-12-31"))
	national, errNational := tariff.Parse(nationalRates)
	if cmp.Or(errBook, errLast, errNational) != nil { // the lint of the table names the cause
		return nil
	}

	own, procedures, before := slices.Concat(book.Rates, last.Rates), t.Newest(), len(book.Rates)
	for _, r := range national.Rates {
		r.Procedures = slices.DeleteFunc(r.Procedures, func(code string) bool {
			return !lacksRate(procedures[code], r, own)
		})
		if len(r.Procedures) > 0 {
			book.Rates = append(book.Rates, r)
		}
	}
	if len(book.Rates) == before {
		return nil
	}
	body, _ := json.Marshal(book) // it was read from JSON
	return body
}

func lacksRate(p directory.Procedure, r tariff.Rate, own []tariff.Rate) bool {
	fees := FeesByRule(p)
	i := slices.IndexFunc(fees, r.Covers)
	if i < 0 || p.Valid.From < khanhhoa.ReformDay {
		return false
	}
	prices := func(o tariff.Rate) bool { return slices.Contains(o.Procedures, p.Code) && o.Covers(fees[i]) }
	return !slices.ContainsFunc(own, prices)
}

// withCorrections returns a copy of the draft with the corrected tables, unless it has its own of their names.
func (d *Draft) withCorrections(t catalogue.Tables, from directory.Date) *Draft {
	if !d.Correcting {
		return d
	}

	whole := *d
	for _, a := range Corrections(t, from).Annexes {
		if !slices.ContainsFunc(d.Annexes, func(own directory.Annex) bool { return own.Name == a.Name }) {
			whole.Annexes = append(slices.Clip(whole.Annexes), a)
		}
	}
	return &whole
}

// BeginCorrecting makes a draft of [Corrections], and returns its id. The same token makes it once.
func (c *Console) BeginCorrecting(
	ctx context.Context, a directory.Account, o admin.Order, once string,
) (string, error) {
	d := &Draft{Terms: o.Terms, Calendar: o.Calendar, Correcting: len(o.Annexes) > 0}
	d.Role = directory.Editor
	if !d.Correcting {
		d.Role = directory.CalendarKeeper
		d.Terms.From = ""
	}
	d.ID = draftID(once, d.Role)

	if err := c.Save(ctx, a, d); !errors.Is(err, ErrChanged) {
		return d.ID, err
	}
	return d.ID, nil
}
