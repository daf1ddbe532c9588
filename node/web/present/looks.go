package present

import (
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/web/site"
)

// WhoLooked names staff with their role, applicants by their name alone.
func WhoLooked(c *site.Request, l query.Look) string {
	if l.SignedInAt.Code != "" {
		return l.Name
	}
	return i18n.Address(l.Name, c.Lang.Role(directory.Role(l.Role)))
}

// WhyLooked is the purpose of a look, and where its session was signed if not at the office that showed it: a session
// made up by another office's node betrays itself here.
func WhyLooked(c *site.Request, l query.Look) string {
	if l.SignedInAt.Code == "" || l.SignedInAt.Code == l.ShownBy.Code {
		return purposeWords(c.Lang, l.Purpose)
	}
	return purposeWords(c.Lang, l.Purpose) + " · " + c.Lang.T("look.signed_in", c.OfficeName(l.SignedInAt))
}

func purposeWords(l i18n.Lang, p string) string {
	switch p {
	case "intake", "work", "file", "evidence", "applicant", "counter", "offer", "reuse", "list", "rights", "breach":
		return l.T("look." + p)
	case "national", "events", "export_statistics", "export_register", "export_survey", "archive", "outreach":
		return l.T("look." + p)
	}
	return l.T("look.other")
}
