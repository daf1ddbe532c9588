package site

import (
	"motcua/node/catalogue/formfile"
	"motcua/node/web/ui"
)

// FormFiles link to today's prescribed forms of a procedure, by the id of the required document. One that has not
// reached this office has no address, and its label says so.
func (c *Request) FormFiles(code string) map[string]ui.Link {
	links, files := map[string]ui.Link{}, c.Lookup.Files
	for id, f := range formfile.Attached(c.Lookup.Edition.Annex, code, c.Date()) {
		isHere := files.Has(f.ID)
		c.ValidWhile(func() bool { return files.Has(f.ID) == isHere })

		link := ui.Link{Label: c.Lang.T("problem.formfile")}
		if isHere {
			link.Label = c.Lang.T("formfile.download", f.Format(), c.Lang.Size(f.Size))
			link.URL = c.Base() + "/procedures/" + code + "/files/" + id
		}
		links[id] = link
	}
	return links
}
