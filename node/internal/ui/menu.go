package ui

import "motcua/node/text"

// Menu lists the pages of the desk that the header does not.
type Menu []MenuGroup

// MenuGroup is a headed part of the menu.
type MenuGroup struct {
	Title string
	Links []Link
}

func (Menu) PageFile() string             { return "menu" }
func (Menu) PageTitle(l text.Lang) string { return l.T("menu.title") }
