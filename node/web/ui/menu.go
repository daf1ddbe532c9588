package ui

import "motcua/node/base/i18n"

// Pages lists pages of the desk, each with what it is for: those of all work, or the settings.
type Pages struct {
	Form
	Settings bool
	Groups   []RailGroup
	Folded   []RailGroup // the queues of the work list, and what the office does not use
}

func (Pages) PageFile() string { return "menu" }

func (p Pages) PageTitle(l i18n.Lang) string {
	if p.Settings {
		return l.T("menu.settings")
	}
	return l.T("menu.title")
}

// Sizes are the sizes of text that the settings offer.
func (Pages) Sizes() []string { return TextSizes }

// Menu is the list of pages as a release had it, without icons. It is shown as [Pages] is.
type Menu []MenuGroup

// MenuGroup is a headed part of a [Menu].
type MenuGroup struct {
	Title string
	Links []Link
}

func (Menu) PageFile() string             { return "menu" }
func (Menu) PageTitle(l i18n.Lang) string { return l.T("menu.title") }
func (Menu) Settings() bool               { return false }
func (Menu) Folded() []RailGroup          { return nil }

func (m Menu) Groups() (out []RailGroup) {
	for _, g := range m {
		group := RailGroup{Title: g.Title}
		for _, l := range g.Links {
			group.Links = append(group.Links, RailLink{Label: l.Label, URL: l.URL})
		}
		out = append(out, group)
	}
	return out
}
