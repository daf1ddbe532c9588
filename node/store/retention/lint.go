package retention

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/lazy"
	"motcua/node/base/sorting"
)

// The bounds of periods.
const (
	minYears, maxYears         = 2, 70 // of dossiers and books: Law 33/2024, art. 15
	minLogDays                 = 366
	minDraftDays, maxDraftDays = 60, 366 // the portal promises the first
)

var classID = lazy.Regexp(`^[a-z0-9_]{1,40}$`)

// Lint checks the body of the annex that an editor has written.
func Lint(body []byte, t catalogue.Tables) []catalogue.Finding {
	var s Schedule
	if err := catalogue.DecodeStrictly(body, &s); err != nil {
		return []catalogue.Finding{finding(catalogue.BadAnnex, "", err.Error())}
	}
	found := append(s.errors(), s.unknown(t)...)
	for i, c := range s.Classes {
		if c.Unconfirmed != "" {
			found = append(found, finding(catalogue.Unconfirmed, pathOf(i), c.Unconfirmed))
		}
	}
	return append(found, s.unclassed(t)...)
}

func finding(code catalogue.Fault, path string, args ...string) catalogue.Finding {
	return catalogue.Finding{Code: code, Path: path, Args: args}
}

func pathOf(class int) string { return fmt.Sprintf("classes[%d]", class) }

// errors are the faults that need no tables. A schedule with one of them is not used.
func (s Schedule) errors() (found []catalogue.Finding) {
	seen := map[string]bool{}
	again := func(kind, name string) bool {
		was := seen[kind+"/"+name]
		seen[kind+"/"+name] = true
		return was
	}
	for i, c := range s.Classes {
		path := pathOf(i)
		if !classID().MatchString(c.ID) || again("id", c.ID) {
			found = append(found, finding(catalogue.AnnexID, path+".id", c.ID))
		}
		if c.Name.VI == "" {
			found = append(found, finding(catalogue.AnnexText, path+".name"))
		}
		if c.Basis == "" {
			found = append(found, finding(catalogue.AnnexText, path+".basis"))
		}
		if fault := c.periodFault(); fault != "" {
			found = append(found, finding(catalogue.BadAnnex, path, fault))
		}
		once := func(member, name string) {
			if again(member, name) {
				found = append(found, finding(catalogue.BadAnnex, path+"."+member, name+" has a class already"))
			}
		}
		for _, code := range c.Procedures {
			once("procedures", code)
		}
		for _, id := range c.Fields {
			once("fields", id)
		}
		for _, b := range c.Books {
			once("books", string(b))
		}
	}
	return found
}

// periodFault says what is wrong with the period of a class, "" for nothing.
func (c Class) periodFault() string {
	given := slices.DeleteFunc([]bool{c.Years != 0, c.Days != 0, c.Permanent}, func(is bool) bool { return !is })
	isRecord := func(b Book) bool { return !b.IsLog() && b != Refused && b != Drafts && b != Notices }
	ofRecords := len(c.Procedures)+len(c.Fields) > 0 || slices.ContainsFunc(c.Books, isRecord)
	switch {
	case len(given) != 1:
		return "give one of years, days and permanent"
	case slices.Contains(c.Books, Drafts) && (c.Days < minDraftDays || c.Days > maxDraftDays):
		return fmt.Sprintf("drafts are kept for %d to %d days", minDraftDays, maxDraftDays)
	case c.Permanent:
		return ""
	case c.Years < 0 || c.Years > maxYears || c.Days < 0 || c.Days > maxYears*365:
		return fmt.Sprintf("a period is above zero and at most %d years; a longer one is permanent", maxYears)
	case ofRecords && c.Years < minYears:
		return fmt.Sprintf("dossiers and books are kept for whole years, at least %d (Law 33/2024, art. 15)", minYears)
	case slices.ContainsFunc(c.Books, Book.IsLog) && c.Years == 0 && c.Days < minLogDays:
		return fmt.Sprintf("logs are kept for at least 12 months: 1 year or %d days", minLogDays)
	}
	return ""
}

// unknown finds what the classes name and the catalogue lacks. It lets pass what the built-in schedule names, which
// serves two States.
func (s Schedule) unknown(t catalogue.Tables) (found []catalogue.Finding) {
	procedures, own := t.Newest(), Read(nil)
	for i, c := range s.Classes {
		for _, code := range c.Procedures {
			if _, known := procedures[code]; !known && own.OfProcedure(code, "").ID == "" {
				found = append(found, finding(catalogue.NotInCatalogue, pathOf(i)+".procedures", code))
			}
		}
		for _, id := range c.Fields {
			known := slices.ContainsFunc(t.Fields, func(f directory.Field) bool { return f.ID == id })
			if !known && own.OfProcedure("", id).ID == "" {
				found = append(found, finding(catalogue.NotInCatalogue, pathOf(i)+".fields", id))
			}
		}
		for _, b := range c.Books {
			if !slices.Contains(Books(), b) {
				fault := fmt.Sprintf("no book is named %q; there are %q", b, Books())
				found = append(found, finding(catalogue.BadAnnex, pathOf(i)+".books", fault))
			}
		}
	}
	return found
}

// unclassed names the books, and the fields with procedures, whose records have no class.
func (s Schedule) unclassed(t catalogue.Tables) (found []catalogue.Finding) {
	left := map[string]int{}
	for _, p := range t.Newest() {
		if s.OfProcedure(p.Code, p.Field).ID == "" {
			left[p.Field]++
		}
	}
	for _, id := range sorting.Keys(left) {
		found = append(found, finding(catalogue.NoRetention, "fields", id, strconv.Itoa(left[id])))
	}
	for _, b := range Books() {
		switch {
		case s.OfBook(b).ID != "":
		case b == Drafts:
			found = append(found, finding(catalogue.BadAnnex, "books", "drafts need a class, in days"))
		default:
			found = append(found, finding(catalogue.BookKept, "books", string(b)))
		}
	}
	return found
}

func ofTables(t catalogue.Tables) Schedule {
	a, _ := directory.AnnexOn(t.Annexes, Annex, t.On)
	return Read(a.Body)
}

// Label writes into each entry of an export the id of its class.
func Label(entries []catalogue.Entry, t catalogue.Tables) {
	s := ofTables(t)
	for i, e := range entries {
		entries[i].Retention = s.OfProcedure(e.Code, e.Field).ID
	}
}

// CheckLabels adds a finding to each entry of a file that names another class than the annex gives it. Publishing
// procedures changes no class.
func CheckLabels(entries []catalogue.Entry, t catalogue.Tables) {
	s := ofTables(t)
	for i, e := range entries {
		if id := s.OfProcedure(e.Code, e.Field).ID; e.Retention != "" && e.Retention != id {
			entries[i].Found = append(e.Found, finding(catalogue.RetentionEdited, "retention", e.Retention, cmp.Or(id, "-")))
		}
	}
}
