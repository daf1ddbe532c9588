package account

import (
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/account/staff"
	"motcua/node/base/i18n"
	"motcua/node/base/officematch"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func staffImporter() *site.Importer {
	choices := func(l i18n.Lang, column string) []ui.Option {
		if column == "" {
			return site.Choices(l, "movein.column.", append(staff.Columns(), "office")...)
		}
		if column == officematch.Column {
			return site.Choices(l, "movein.status.", officematch.Ours, officematch.Theirs)
		}
		return site.Choices(l, "role.", directory.DeskOfficer, directory.Specialist, directory.Signatory)
	}
	return &site.Importer{
		Kind: "staff", Path: ColleaguesPath + "/workbook/preview", MaxBytes: staff.MaxFile, Choices: choices,
	}
}

// upload reads a list, and leads to its preview.
func (h *colleaguePages) upload(c *site.Request, a directory.Account) error {
	return h.withList(c, a, func(_ url.Values, file []byte, list staff.List) error {
		return c.Redirect(ColleaguesPath + "/workbook/preview/" + h.previews.Keep(c, a, file, list))
	})
}

// preview shows the accounts that a list would make. A post makes them.
func (h *colleaguePages) preview(c *site.Request, a directory.Account) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	list, ok := h.previews.Get(c, a)
	if !ok {
		return c.RedirectDone(ColleaguesPath+"/workbook", "preview_gone")
	}
	if v != nil {
		return h.add(c, a, v, list)
	}
	may, err := h.maker.Allowance(a)
	if err != nil {
		return err
	}
	all, faults := h.maker.Plan(may, list.Rows)
	if len(faults) > 0 {
		return h.showForm(c, a, nil, colleagueFaults(c, append(faults, list.Hidden...)...))
	}
	var rows [][]ui.Cell
	for _, e := range all {
		state := c.Lang.T("colleague.to_make")
		if e.Known {
			state = c.Lang.T("colleague.known")
		}
		rows = append(rows, h.accountRow(c, e, ui.Cell{Text: state}))
	}

	page := previewColleagues(c.Lang, list, rows)
	page.Meanings = h.importer.Questions(c, a)
	return site.ShowTill(c, page, nil)
}

func (h *colleaguePages) accountRow(c *site.Request, e staff.Entry, state ui.Cell) []ui.Cell {
	return []ui.Cell{
		{Text: e.Account.Name, Small: e.Account.Login}, {Text: c.Lookup.Grants(c, grantsHere(c, e.Account))}, state,
	}
}

func previewColleagues(l i18n.Lang, list staff.List, rows [][]ui.Cell) ui.TillPage {
	p := staffPage(l, "import.preview", l.T("import.not_stored"))
	p.Back = colleaguesURL(l, "/workbook")
	var harmless []string
	for _, o := range list.LeftOut {
		if words := o.Words().In(string(l)); o.Why.LosesRecords() {
			p.Warnings = append(p.Warnings, l.T("import.not_read", words))
		} else {
			harmless = append(harmless, words)
		}
	}
	p.Rows = present.FilledRows(l,
		"import.unread", strings.Join(list.Unread, "; "), "import.left_out", strings.Join(harmless, " "))
	p.Ask = &ui.TillForm{Button: l.T("colleague.do")}
	p.Lists = []ui.TillList{{
		Title: l.T("nav.staff"), Rows: rows,
		Heads: ui.Heads(l, "colleague.column.name", "colleague.column.role", "col.state"),
	}}
	return p
}
