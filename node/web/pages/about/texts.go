package about

import (
	"motcua/directory/catalogue/search"
	"motcua/node/base/i18n"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Help says how to file, and answers the questions about the portal that the search answers too.
type Help struct{ Answers []catalogue.PortalAnswer }

func (Help) PageFile() string             { return "about-help" }
func (Help) PageTitle(l i18n.Lang) string { return l.T("help.title") }

func help(c *site.Request) ui.Page {
	return Help{catalogue.PortalAnswers(c, []search.Topic{
		"filing", "track", "pay", "dossiers", "mandate", "register", "sign_in", "password", "account", "queue", "verify",
		"complaint",
	})}
}

// Privacy says what the program does with personal data. Change it when the program changes.
type Privacy struct{}

func (Privacy) PageFile() string             { return "about-privacy" }
func (Privacy) PageTitle(l i18n.Lang) string { return l.T("privacy.title") }

func privacy(*site.Request) ui.Page { return Privacy{} }

// Accessibility says what the tests of the pages check, and what nobody has checked.
type Accessibility struct{}

func (Accessibility) PageFile() string             { return "about-accessibility" }
func (Accessibility) PageTitle(l i18n.Lang) string { return l.T("access.title") }

func accessibility(*site.Request) ui.Page { return Accessibility{} }
