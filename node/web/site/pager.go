package site

import (
	"strconv"

	"motcua/node/web/ui"
)

// pageRows is how many rows of a list one page shows.
const pageRows = 50

// Paged returns the page of a list that the address asks for. Path is that of the page, behind the language. Name is
// the list's parameter in the query and its id on the page. A number beyond either end gives the nearest page, because
// lists shrink while people read them.
func Paged[T any](c *Request, path, name string, all []T) ([]T, ui.Pager) {
	q := c.R.URL.Query()
	pages := (len(all) + pageRows - 1) / pageRows
	n, _ := strconv.Atoi(q.Get(name))
	n = max(1, min(n, pages))
	link := func(to int) string {
		if to < 1 || to > pages {
			return ""
		}
		q.Set(name, strconv.Itoa(to))
		return c.Base() + path + "?" + q.Encode() + "#" + name
	}
	from, to := (n-1)*pageRows, min(n*pageRows, len(all))
	return all[from:to], ui.Pager{First: from + 1, Last: to, Total: len(all), Before: link(n - 1), After: link(n + 1)}
}
