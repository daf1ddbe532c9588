package workday

import (
	"net/url"
	"strings"

	"motcua/cmd/internal/htmlpage"
)

// formOn returns what a browser would send of the form that posts to an address. The address may add a query to the
// form's own, as a button does.
func formOn(page, action string) (values url.Values, found bool) {
	bare, _, _ := strings.Cut(action, "?")
	for _, form := range htmlpage.Parse(page).Forms() {
		if form.Action == action || form.Action == bare {
			return form.Values, true
		}
	}
	return url.Values{}, false
}

func addresses(page, tag, attribute, part string) []string {
	return htmlpage.Parse(page).Addresses(tag, attribute, part)
}
