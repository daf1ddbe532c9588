package api

import (
	"cmp"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/codelist"
)

func (s *service) addSharedLists() {
	add(s, operation{
		ID: "listSharedLists", Route: "GET /lists", Summary: "Name the lists that forms share",
		Doc: "A question with x-list is answered by an entry of that list.",
	}, s.listSharedLists)
	add(s, operation{
		ID: "listEntries", Route: "GET /lists/{name}", Summary: "Read or search a shared list, as it holds today",
		Doc: "The search needs no accents, and knows former names. It gives the best matches first, on one page. " +
			"A commune that was split gives all its successors.",
	}, s.listEntries)
}

type sharedLists struct {
	Items []sharedList `json:"items"`
}

type sharedList struct {
	Name  string `json:"name"`
	Total int    `json:"total" doc:"Its entries."`
}

func (s *service) listSharedLists(*call, none) (out sharedLists, _ error) {
	for _, name := range codelist.Names() {
		l, _ := s.office.Routes.SharedLists().Named(name)
		out.Items = append(out.Items, sharedList{name, len(l.All())})
	}
	return out, nil
}

type entryQuery struct {
	Name   string `path:"name" max:"64"`
	Search string `query:"q" max:"100" doc:"A name, a part of one, or a code."`
	paging
}

type entryPage struct {
	Items []listEntry `json:"items"`
	Next  string      `json:"next_cursor,omitempty" doc:"Left out on the last page."`
}

type listEntry struct {
	Code   string         `json:"code"`
	Name   directory.Text `json:"name" doc:"That of a commune includes its province."`
	Former string         `json:"former,omitempty" doc:"The former or other name by which the search found it."`
	Exact  bool           `json:"exact,omitempty" doc:"As an answer, the words of the search would mean this entry."`
}

// listEntries takes the code of a page's last entry as its cursor.
func (s *service) listEntries(_ *call, q entryQuery) (out entryPage, _ error) {
	l, ok := s.office.Routes.SharedLists().Named(q.Name)
	if !ok {
		return out, notFound("no such list; there are %v", codelist.Names())
	}
	if words := input.Line(q.Search); words != "" {
		if q.Cursor != "" {
			return out, errCursor
		}
		meant, _ := l.Resolve(words)
		out.Items = each(l.Search(words, cmp.Or(q.Limit, 50)), func(m codelist.Match) listEntry {
			return listEntry{m.Code, m.Name, m.Former, m.Entry == meant}
		})
		return out, nil
	}
	shown, next, err := pageOf(l.All(), q.paging, func(e codelist.Entry) string { return e.Code })
	items := each(shown, func(e codelist.Entry) listEntry { return listEntry{Code: e.Code, Name: e.Name} })
	return entryPage{Items: items, Next: next}, err
}
