package privacy

import (
	"motcua/directory"
	"motcua/node/records/privacy/inventory"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// showInventory shows the head of the office which personal data it holds.
func (p *pages) showInventory(c *site.Request, a directory.Account) error {
	if !p.accounts.Rights.Leads(a) {
		return directory.Errorf("inventory", directory.Denied, "only who leads the office may")
	}
	v, err := inventory.Take(c.R.Context(), p.service.Env, c.Lang)
	if err != nil {
		return err
	}
	page := ui.Ways{Heading: c.Lang.T("inventory.title"), Text: v.Lead(c.Lang)}
	for _, section := range v.Sections(c.Lang) {
		part := ui.Way{Title: section.Title}
		for _, line := range section.Lines {
			part.Rows = append(part.Rows, ui.Row{Label: line.Label, Value: line.Value})
		}
		page.Parts = append(page.Parts, part)
	}
	return c.Show(page)
}
