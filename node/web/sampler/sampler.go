// Package sampler is the fixtures that the samples of several features share, and the list that they add to.
package sampler

import (
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Sample is one page in one state.
type Sample struct {
	Name  string // language and state: "vi-search-none"
	Frame ui.Frame
	Page  ui.Page
}

// Sampler makes the samples of one language.
type Sampler struct {
	Lang i18n.Lang
	Now  time.Time
	All  []Sample
}

// Frame returns the frame of the sample office; user may be empty.
func (s *Sampler) Frame(site ui.Site, user string) ui.Frame {
	f := ui.Frame{
		Lang: s.Lang, Site: site, Path: "/sample", Province: s.Say("tỉnh Khánh Hòa", "Khánh Hòa Province"),
		User: user, Now: s.Now,
		Office: ui.Office{
			Code: "H32.22327", Name: s.Say("Ủy ban nhân dân xã Vĩnh Lương", "People’s Committee of Vĩnh Lương Commune"),
			Place: s.Say("xã Vĩnh Lương", "Vĩnh Lương Commune"), Phone: "0258 372 7001",
			Address: "Thôn Văn Đăng, xã Vĩnh Lương, Nha Trang", Hours: "07:00–11:30, 13:30–17:00",
		},
		Fresh: ui.Fresh{Synced: s.Now.Add(-3 * time.Minute), Waiting: 3},
		CSS:   ui.CSS(site).Path,
	}
	if site == ui.Desk && user != "" {
		f.Shell = s.shell()
	}
	return f
}

func (s *Sampler) shell() ui.Shell {
	link := func(label, icon string, n int) ui.RailLink {
		return ui.RailLink{Label: s.Lang.T(label), URL: "/x/" + label, N: n, Icon: icon}
	}
	links := []ui.RailLink{link("nav.counter", "in", 0), link("today.title", "person", 16), link("nav.list", "list", 0)}
	links[1].Here = true
	return ui.Shell{
		Rail: []ui.RailGroup{{Links: links}}, Foot: []ui.RailLink{link("menu.settings", "settings", 0)},
		Finds: true, TextSize: ui.TextSizes[0],
	}
}

// Say picks the words of the sample's language.
func (s *Sampler) Say(vi, en string) string { return directory.Text{VI: vi, EN: en}.In(string(s.Lang)) }

// Add keeps a page of the portal; who is signed in may be empty.
func (s *Sampler) Add(name, user string, p ui.Page) { s.Put(name, s.Frame(ui.Portal, user), p) }

// AddDesk keeps a page of the desk.
func (s *Sampler) AddDesk(name string, p ui.Page) {
	s.Put(name, s.Frame(ui.Desk, "Trần Thị Bích Ngọc"), p)
}

// HoursAgo returns a moment before that of the samples.
func (s *Sampler) HoursAgo(n int) time.Time { return s.Now.Add(-time.Duration(n) * time.Hour) }

// Cut keeps a page as it is while the line is down.
func (s *Sampler) Cut(name string, site ui.Site, p ui.Page) {
	f := s.Frame(site, "Nguyễn Văn Hải")
	f.Fresh = ui.Fresh{Synced: s.HoursAgo(26), Waiting: 12, Cut: true, Since: s.HoursAgo(25)}
	s.Put(name, f, p)
}

// Revoked keeps a page as it is on a machine that the province has shut out.
func (s *Sampler) Revoked(name string, p ui.Page) {
	f := s.Frame(ui.Portal, "Nguyễn Văn Hải")
	f.Fresh = ui.Fresh{Synced: s.HoursAgo(26), Waiting: 12, Cut: true, Revoked: true}
	s.Put(name, f, p)
}

// Put keeps a page with its own frame.
func (s *Sampler) Put(name string, f ui.Frame, p ui.Page) {
	s.All = append(s.All, Sample{string(s.Lang) + "-" + name, f, p})
}

// Mute keeps a page of an office that has no telephone.
func (s *Sampler) Mute(name string, p ui.Page) {
	f := s.Frame(ui.Portal, "")
	f.Office.Phone = ""
	s.Put(name+"-mute", f, p)
}

// Long repeats words, to show how a long text wraps.
func (s *Sampler) Long(words string) string { return strings.TrimSpace(strings.Repeat(words+" ", 12)) }
