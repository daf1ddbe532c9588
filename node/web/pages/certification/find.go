package certification

import (
	"regexp"
	"strconv"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The years that a search by name or number looks back: at once, and where no dossier was found.
const quickYears, searchedYears = 2, 20

var yearInNumber = regexp.MustCompile(`\d\s*/\s*(20\d\d)\b`)

// findEntries adds to the desk's search the entries that have a number or a party, also in inherited books.
func (p *pages) findEntries(c *site.Request, s desk.SearchSlot) error {
	if !p.books.MayRead(s.Actor) {
		return nil
	}
	former, err := p.books.Inherited()
	if err != nil {
		return err
	}
	for _, year := range yearsSought(s, c.Date().Time().Year()) {
		for _, office := range append([]directory.OfficeCode{""}, former...) {
			books, err := p.books.Of(office)
			if err != nil || s.Full() {
				return err
			}
			entries, _, err := books.Search(s.Actor, certification.Query{Words: s.Words, Year: year, NamesOnly: true})
			if err != nil {
				return err
			}
			for _, e := range entries {
				s.Add(entryHit(c, p.books.Numbered(e)))
			}
		}
	}
	return nil
}

func yearsSought(s desk.SearchSlot, thisYear int) (years []int) {
	if m := yearInNumber.FindStringSubmatch(s.Words); m != nil {
		year, _ := strconv.Atoi(m[1]) // four digits
		return []int{year}
	}
	for back := range searchedYears {
		if back < quickYears || !s.Quick {
			years = append(years, thisYear-back)
		}
	}
	return years
}

func entryHit(c *site.Request, e certentry.Entry) desk.PaperHit {
	l, at := c.Lang, withOffice(entryURL(c, e.Ref), e.From)
	book := l.T("certify.book." + string(e.Ref.Book))
	where := l.T("certify.hit", book, certentry.Digits(e.Ref.Number), l.Date(e.Time()))
	return desk.PaperHit{
		Name: e.Names(), About: i18n.Address(append([]string{e.Paper}, remarks(l, e)...)...), URL: at,
		Page: ui.Link{URL: at, Label: where},
	}
}
