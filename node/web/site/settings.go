package site

import (
	"net/http"
	"slices"

	"motcua/directory"
	"motcua/node/web/ui"
)

// mount mounts the page of all pages, and that of the settings.
func (m *Menu) mount(h *Host) {
	h.Desk("GET "+morePath, m.showPages)
	h.Desk("GET "+settingsPath, m.showSettings)
	h.Desk("POST "+settingsPath, setTextSize)
}

// showPages lists the pages that the sidebar lacks. It folds the queues, which the work list shows once they have
// work, and what the office does not use.
func (m *Menu) showPages(c *Request, a directory.Account) error {
	open := m.Open(c, a)
	daily := m.sidebar(c, a, open)

	var shown, folded []Entry
	for _, e := range open {
		switch {
		case indexOf(daily, e.Path) >= 0:
		case e.Group == MenuWork || !e.isUsed(a):
			folded = append(folded, e)
		default:
			shown = append(shown, e)
		}
	}
	return c.Show(ui.Pages{Groups: grouped(c, workGroups, shown), Folded: grouped(c, workGroups, folded)})
}

// grouped puts entries under their headings.
func grouped(c *Request, groups []Group, entries []Entry) (out []ui.RailGroup) {
	for _, g := range groups {
		group := ui.RailGroup{Title: c.Lang.T(string(g))}
		for _, e := range entries {
			if e.Group == g {
				group.Links = append(group.Links, e.Link(c))
			}
		}
		if len(group.Links) > 0 {
			out = append(out, group)
		}
	}
	return out
}

func (m *Menu) showSettings(c *Request, a directory.Account) error {
	all := grouped(c, settingGroups, m.Open(c, a))
	return c.Show(ui.Pages{Form: NewForm(), Settings: true, Groups: all})
}

// The size of text belongs to a screen rather than to an account, so the browser keeps it.
const (
	sizeCookie = "motcua-size"
	sizeLife   = 400 * 24 * 60 * 60 // seconds: the longest that browsers allow
)

func textSize(c *Request) string {
	if size := c.Cookie(sizeCookie); slices.Contains(ui.TextSizes, size) {
		return size
	}
	return ui.TextSizes[0]
}

func setTextSize(c *Request, _ directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if size := v.Get("size"); slices.Contains(ui.TextSizes, size) {
		http.SetCookie(c.W, c.NewCookie(sizeCookie, size, sizeLife))
	}
	return c.Redirect(settingsPath)
}
