package refresh

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/directory/card"
	"motcua/directory/catalogue"
	"motcua/directory/khanhhoa"
	"motcua/node/internal/base/sorting"
	"motcua/node/text"
)

// Kind says what a record means for the catalogue.
type Kind string

// The kinds.
const (
	Added     Kind = "added"
	Completed Kind = "completed" // it was only listed
	Changed   Kind = "changed"
	Ended     Kind = "ended"
	Kept      Kind = "kept" // it differs, and the province's text stays
	Held      Kind = "held" // an editor must repair something first
	Unchanged Kind = "unchanged"
	Foreign   Kind = "foreign" // no office of the province handles it
)

// Kinds are those that an editor must look at, in the order in which they are shown.
func Kinds() []Kind { return []Kind{Changed, Ended, Completed, Added, Kept, Held} }

// Change is what is proposed for one procedure.
type Change struct {
	// Entry is the procedure as it would be published.
	catalogue.Entry
	Kind        Kind
	Department  directory.OfficeCode // left to the caller
	Differences []catalogue.Difference
	Notes       []catalogue.Finding
	// Reading is to be published with the change. It is empty if the published one holds, or the record is unusable.
	Reading string
	// Listed is set if the catalogue has the procedure as information only.
	Listed bool
}

// HasVersion tells whether the entry would be published, at once or after a repair.
func (c *Change) HasVersion() bool {
	return len(c.Differences) > 0 || c.Reading != "" && c.Kind != Kept && c.Kind != Unchanged
}

// IsShown tells whether an editor must look at the change.
func (c *Change) IsShown() bool { return slices.Contains(Kinds(), c.Kind) }

// IsDue tells whether the change goes into its department's draft.
func (c *Change) IsDue() bool { return c.IsShown() && c.Kind != Held }

// ToRepair returns a change that is held back as one for a draft. What could not be read becomes a mark and a warning.
func (c *Change) ToRepair() Change {
	out := *c
	if c.Kind != Held || !c.HasVersion() {
		return out
	}

	out.Kind = Changed
	for _, f := range c.Found {
		if f.Code.Severity() == catalogue.Error {
			out.Notes = append(slices.Clip(out.Notes), Note(c.Code, func(l text.Lang) string { return f.Words(string(l)) }))
		}
	}
	for _, p := range parts {
		if slices.ContainsFunc(c.Found, p.isUnknownBy) && p.mark != "" && !slices.Contains(out.Check, p.mark) {
			out.Check = append(slices.Clip(out.Check), p.mark)
		}
	}
	return out
}

// Words tells the differences, and then the notes.
func (c *Change) Words(l text.Lang) (lines []string) {
	for _, d := range c.Differences {
		lines = append(lines, d.Words(string(l)))
	}
	for _, f := range c.Notes {
		lines = append(lines, "! "+f.Words(string(l)))
	}
	return lines
}

// Count counts changes by their kind.
func Count(all []Change) map[Kind]int {
	n := map[Kind]int{}
	for i := range all {
		n[all[i].Kind]++
	}
	return n
}

// maxItems bounds the documents, fees and acts of a record, because each is compared with each.
const maxItems = 300

// comparison is the catalogue that records are compared with. Its maps are by code.
type comparison struct {
	tables   catalogue.Tables
	cards    card.Book
	marks    catalogue.OpenMarks
	newest   map[string]procedure
	first    map[string]*procedure
	listed   map[string]card.Listed
	aliases  map[string]string
	readings map[string]string
}

// Compare returns one change for each code among records and ended, in the order of the codes. The tables must have
// every version. Embedded are the procedures that the program carries. What the records omit is left alone.
func Compare(records []catalogue.Entry, ended []string, t catalogue.Tables, embedded []procedure) (out []Change) {
	c := newComparison(t, embedded)
	byCode := map[string][]*catalogue.Entry{}
	for i := range records {
		code := c.ownCode(records[i].Code)
		byCode[code] = append(byCode[code], &records[i])
	}
	for _, code := range ended {
		own := c.ownCode(code) // it may go on under another national code
		hasCode := func(e *catalogue.Entry) bool { return nationalCode(e.Code) == nationalCode(code) }
		byCode[own] = slices.DeleteFunc(byCode[own], hasCode)
	}

	for _, code := range sorting.Keys(byCode) {
		out = append(out, c.change(code, byCode[code]))
	}
	return out
}

func newComparison(t catalogue.Tables, embedded []procedure) *comparison {
	c := &comparison{
		tables: t, cards: khanhhoa.Cards(t.Annexes, t.On), marks: t.OpenMarks(), newest: t.Newest(),
		first: firstVersions(t.Procedures, embedded), listed: map[string]card.Listed{}, readings: readingsOf(t.Annexes),
	}

	current := t.Current(t.On)
	c.aliases = c.cards.Aliases(current)
	for _, code := range sorting.Keys(c.newest) {
		if national := nationalCode(code); national != code {
			c.aliases[national] = code
		}
	}
	for _, l := range c.cards.Listed(current) {
		c.listed[l.Code] = l
	}
	return c
}

// firstVersions returns the version of each procedure that came with the program, or else its oldest.
func firstVersions(published, embedded []procedure) map[string]*procedure {
	carried, first := map[string]*procedure{}, map[string]*procedure{}
	for i := range embedded {
		carried[embedded[i].Code] = &embedded[i]
	}
	for i := range published {
		if p := &published[i]; first[p.Code] == nil || p.Version < first[p.Code].Version {
			first[p.Code] = p
		}
	}

	for i, p := range published {
		if e := carried[p.Code]; e != nil && p.Version > 1 {
			p.Office = e.Office // its code differs between provinces
			if readingOf(&p) == readingOf(e) {
				first[p.Code] = &published[i]
			}
		}
	}
	return first
}

// readingOf is the reading of a record that is taken whole.
func readingOf(record *procedure) string {
	r := reading{}
	for _, p := range parts {
		for _, it := range p.items(record) {
			r[p.letter] = append(r[p.letter], link{it.fingerprint, it.fingerprint})
		}
	}
	return r.String()
}

// nationalCode cuts off a province's suffix.
func nationalCode(code string) string {
	const size = len("1.001193")
	if len(code) > size && code[size] == '.' {
		return code[:size]
	}
	return code
}

// ownCode is the code under which the catalogue has the procedure of a record.
func (c *comparison) ownCode(code string) string {
	for _, own := range []string{code, nationalCode(code), c.aliases[nationalCode(code)]} {
		if c.newest[own].Code != "" || c.listed[own].Code != "" {
			return own
		}
	}
	return code
}

func hasEnded(e *catalogue.Entry) bool {
	return slices.ContainsFunc(e.Found, func(f catalogue.Finding) bool { return f.Code == catalogue.NotInForce })
}

// change decides about one code. Without a record in force, the procedure has ended.
func (c *comparison) change(code string, records []*catalogue.Entry) Change {
	published, isPublished := c.newest[code]
	withdraws := func(w directory.Withdrawal) bool { return w.Covers(published, "9999-12-31") }
	if isPublished && slices.ContainsFunc(c.tables.Withdrawn, withdraws) {
		return Change{Entry: catalogue.Entry{Procedure: published}, Kind: Unchanged}
	}

	records = slices.DeleteFunc(records, hasEnded)
	if len(records) == 0 {
		return c.end(code)
	}
	record := *records[0]
	record.Code = code
	if notes := unusable(records); notes != nil {
		return Change{Entry: record, Kind: Held, Notes: notes}
	}
	if isPublished {
		return c.update(published, &record)
	}
	return c.add(record)
}

// unusable says why nothing can be taken of the records of one code.
func unusable(records []*catalogue.Entry) (notes []catalogue.Finding) {
	for _, e := range records {
		say := func(key string, arg any) {
			notes = append(notes, Note(e.Code, func(l text.Lang) string {
				return e.Place.String() + ": " + l.T(key, arg)
			}))
		}
		isUnread := func(f catalogue.Finding) bool {
			return (f.Path == "" || f.Path == "valid") && f.Code.Severity() == catalogue.Error
		}

		switch i := slices.IndexFunc(e.Found, isUnread); {
		case i >= 0:
			notes = append(notes, Note(e.Code, func(l text.Lang) string {
				return e.Place.String() + ": " + e.Found[i].Words(string(l))
			}))
		case !codeForm().MatchString(e.Code):
			say("refresh.no_code", shorten(e.Code))
		case max(len(e.Requirements), len(e.Fees), len(e.LegalBasis)) > maxItems:
			say("refresh.too_long", maxItems)
		case e != records[0] && readingOf(&e.Procedure) != readingOf(&records[0].Procedure):
			say("refresh.twice", records[0].Place.String())
		}
	}
	return notes
}

func (c *comparison) end(code string) Change {
	out := Change{Entry: catalogue.Entry{Procedure: c.newest[code]}, Kind: Ended}
	if out.Code != "" {
		return out
	}

	l, isListed := c.listed[code]
	out.Procedure = procedure{Code: code, Name: l.Name, Field: l.Field}
	out.Listed = isListed
	if !isListed || c.cards.Absence(code) == card.Removed && !l.FromList {
		out.Kind = Unchanged
	}
	return out
}

func (c *comparison) add(record catalogue.Entry) Change {
	l, isListed := c.listed[record.Code]
	out := Change{Entry: record, Kind: Added, Listed: isListed, Reading: readingOf(&record.Procedure)}
	isElsewhere := func(f catalogue.Finding) bool { return f.Code == catalogue.UnknownLevel }

	switch {
	case l.Agency != "" || !isListed && slices.ContainsFunc(record.Found, isElsewhere):
		out.Kind = Foreign
		out.Reading = ""
	case isListed:
		out.Kind = Completed
		out.Field = l.Field
		out.Name.EN = cmp.Or(out.Name.EN, l.Name.EN)
	case out.Reading == c.readings[record.Code]: // an editor has declined it
		out.Kind = Unchanged
		out.Reading = ""
	}
	return out
}

func (c *comparison) update(published procedure, record *catalogue.Entry) Change {
	before := c.readings[published.Code]
	m := merger{
		next:   catalogue.Entry{Procedure: published, Check: c.marks.Of(published)},
		record: record, first: c.first[published.Code], reading: parseReading(before),
	}
	m.merge()
	m.noteUnread()

	out := Change{Entry: m.next, Kind: Unchanged, Notes: m.notes}
	out.Differences = catalogue.Diff(published, out.Procedure, c.tables)
	if after := m.reading.String(); after != before {
		out.Reading = after
	}
	if len(out.Differences) > 0 {
		out.Kind = Changed
	} else if len(out.Notes) > 0 {
		out.Kind = Kept
	}
	return out
}
