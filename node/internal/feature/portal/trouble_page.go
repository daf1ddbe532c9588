package portal

import (
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// Submitted is the page for a draft that was sent already (status 409); it links to the confirmation.
func Submitted(l text.Lang, code string) ui.Trouble {
	t := ui.Worded(l, "submitted", code)
	t.Link = ui.Link{URL: "/" + string(l) + "/submissions/" + code, Label: l.T("problem.submitted.link")}
	return t
}
