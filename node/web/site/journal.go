package site

import (
	"strings"

	"motcua/directory/securitylog"
)

// Journal logs a security event of whoever is signed in. It names the route's pattern, never the address.
func (c *Request) Journal(event, outcome string) {
	securitylog.Write(c.R.Context(), c.Log, event, outcome, c.Session.Account, "route", c.R.Pattern)
}

// LogSearch logs that staff search for a person, unless nothing was typed. The words stay out of the log.
func (c *Request) LogSearch(typed string) {
	if typed != "" {
		c.Journal("search", securitylog.OK)
	}
}

// logView logs what the desk has answered, so that no list or export can be left out. Redirects and errors show
// nothing, and pictures belong to a page.
func (c *Request) logView() {
	h := c.W.Header()
	kind := h.Get("Content-Type")
	shows := kind != "" && !strings.HasPrefix(kind, "image/") && h.Get("Location") == ""
	answersPost := strings.Contains(h.Get("Location"), shownParam+"=")
	if shows || answersPost {
		c.Journal("view", securitylog.OK)
	}
}
