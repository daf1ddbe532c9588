package formula

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/letter"
)

func amount[N uint32 | uint64](n N) string { return i18n.VI.Number(int64(n)) }

// Slip words what a person takes home of some entries, at least one. Lookup says where the receipts are found.
func (s Set) Slip(entries []certentry.Entry, office, lookup string) Passage {
	var fee uint64
	var who, codes, receipts []string
	add := func(all []string, one string) []string {
		if one == "" || slices.Contains(all, one) {
			return all
		}
		return append(all, one)
	}
	for _, e := range entries {
		who = add(who, names(e.Persons[:min(1, len(e.Persons))]))
		fee, codes, receipts = fee+e.Fee, add(codes, e.Code), add(receipts, e.Receipt)
	}
	return s.passage(slip, office, printtemplate.Values{
		"names": strings.Join(who, ", "), "day": i18n.VI.Day(entries[0].Day()), "numbers": s.numbers(entries),
		"fee": amount(fee), "code": strings.Join(codes, ", "), "receipt": strings.Join(receipts, ", "), "lookup": lookup,
	})
}

// numbers names entries volume by volume. Numbers that follow each other are a range.
func (s Set) numbers(entries []certentry.Entry) string {
	byVolume := map[string][]uint32{}
	for _, e := range entries {
		byVolume[s.Volume(e)] = append(byVolume[s.Volume(e)], e.Ref.Number)
	}
	var out []string
	for _, volume := range sorting.Keys(byVolume) {
		var ranges []string
		for rest := sorting.Sorted(byVolume[volume]); len(rest) > 0; {
			n := 1
			for n < len(rest) && rest[n] == rest[n-1]+1 {
				n++
			}
			ranges, rest = append(ranges, span(rest[0], rest[n-1])), rest[n:]
		}
		out = append(out, strings.Join(ranges, ", ")+" quyển số "+volume)
	}
	return strings.Join(out, "; ")
}

// span is "05–12", "05" for one number, and "" for none.
func span(first, last uint32) string {
	switch last {
	case 0:
		return ""
	case first:
		return certentry.Digits(first)
	}
	return certentry.Digits(first) + "–" + certentry.Digits(last)
}

// Posting words the public notice of an estate, dated on the first day of its posting. It shows no identity number.
func (s Set) Posting(e certentry.Entry, h letter.Head) layout.Sheet {
	return s.fill(s.Forms[posting].Form, h, e.Deed.Posting.From.Time(), s.valuesOf(e), nil)
}

// Row is the cells of an entry in its book. Remarks are what the book says of it.
func (s Set) Row(e certentry.Entry, remarks string) (cells []string) {
	v := printtemplate.Values{
		"number": certentry.Digits(e.Ref.Number), "day": i18n.VI.Day(e.Day()), "names": e.Names(), "paper": e.Paper,
		"signer": e.Signer.Name, "signer_title": letterhead.Post(e.Signer.Title),
		"fee": amount(e.Fee), "receipt": e.Receipt,
		"code": e.Code, "outside": e.Place, "remarks": remarks,
	}
	if e.Copies > 0 {
		v["copies"] = amount(e.Copies)
	}
	if e.Pages > 0 {
		v["pages"] = amount(e.Pages)
	}
	var persons []string
	for _, p := range e.Persons {
		if p.For.Name != "" {
			persons = append(persons, p.For.String()+"; đại diện:")
		}
		persons = append(persons, p.Label())
	}
	v["persons"] = strings.Join(persons, "\n")
	if t := e.Translation; t != nil {
		v["from"], v["to"], v["translator"] = t.From, t.To, t.Translator.Name
	}
	if d := e.Deed; d != nil {
		v["property"], v["deceased"], v["amends"] = d.Holdings(), d.Deceased, d.Amends
	}
	for _, c := range s.Books[e.Ref.Book].Columns {
		cells = append(cells, printtemplate.Say(c.Text, v))
	}
	return cells
}

// Year is a book in one year, as far as it has come.
type Year struct {
	certentry.Series
	Volumes []uint32 // those of which a sheet speaks, in order
	Months  [12]certentry.Tally
	Opened  time.Time          // when its first entry was made; zero where it began on paper
	Closing *certentry.Closing // nil while it is open
}

// VolumeNames is "01/2026", or "01, 02/2026" for two volumes.
func (y Year) VolumeNames() string {
	var all []string
	for _, v := range y.Volumes {
		all = append(all, certentry.Digits(v))
	}
	return fmt.Sprintf("%s/%d", cmp.Or(strings.Join(all, ", "), shortDots), y.Year)
}

func tallyValues(t certentry.Tally) printtemplate.Values {
	return printtemplate.Values{
		"entries": amount(t.Entries), "struck": amount(t.Struck), "copies": amount(t.Copies), "fee": amount(t.Fees),
		"numbers": span(t.First, t.Last),
	}
}

func (s Set) valuesOfYear(y Year, t certentry.Tally) printtemplate.Values {
	v := tallyValues(t)
	v["book"], v["sign"] = s.Books[y.Book].Title, s.Books[y.Book].Sign
	v["volume"], v["year"] = y.VolumeNames(), strconv.Itoa(y.Year)
	if !y.Opened.IsZero() {
		v["opened"] = dayWords(y.Opened)
	}
	if c := y.Closing; c != nil {
		v["closed"] = dayWords(time.UnixMilli(c.At))
		v["signer"], v["signer_title"] = c.By.Name, cmp.Or(c.By.Title, printtemplate.Dots)
	}
	return v
}

// Month words what stands below the lines of a month, from 1 to 12: its count, and the places to sign.
func (s Set) Month(y Year, m int, office string) Passage {
	v := s.valuesOfYear(y, y.Months[m-1])
	v["month"] = strconv.Itoa(m)
	return s.passage(month, office, v)
}

// Cover words the cover of a year.
func (s Set) Cover(y Year, office string) Passage {
	return s.passage(cover, office, s.valuesOfYear(y, certentry.Tally{}))
}

// Closing words the act that has closed a year. Passed says which numbers have no entry and why, a run a line.
func (s Set) Closing(y Year, h letter.Head, passed string) layout.Sheet {
	var rows []printtemplate.Values
	for i, t := range y.Months {
		rows = append(rows, tallyValues(t))
		rows[i]["month"] = strconv.Itoa(i + 1)
	}
	v := s.valuesOfYear(y, y.Closing.Tally)
	v["passed"] = passed
	out := s.fill(s.Forms[closing].Form, h, time.UnixMilli(y.Closing.At), v, rows)
	out.At = y.Closing.At / 1000
	return out
}
