package account

import (
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

func colleaguesURL(l i18n.Lang, below string) string {
	return "/" + string(l) + ColleaguesPath + below
}

func staffPage(l i18n.Lang, heading, lead string) ui.TillPage {
	return ui.TillPage{Heading: l.T(heading), Back: "/" + string(l) + "/desk/staff", Text: lead}
}

// AddColleague asks for one colleague. Room is how many more accounts the office may make.
func AddColleague(l i18n.Lang, v url.Values, roles []directory.Role, fields []ui.Option, room int) ui.TillPage {
	ask := func(name string, kind ui.FieldKind, hint string, options ...ui.Option) ui.Field {
		return ui.Field{
			Name: name, Label: l.T("colleague.column." + name), Hint: hint, Kind: kind, Value: v.Get(name),
			Options: options, Optional: name != "name" && name != "role", Auto: "off",
			Focus: name == "name" && len(v) == 0,
		}
	}
	var choices []ui.Option
	for _, r := range roles {
		id := string(r)
		choices = append(choices, ui.Option{
			Value: id, Label: l.Role(r), Hint: l.T("colleague.does." + id), Chosen: v.Get("role") == id,
		})
	}
	if both := "desk,specialist"; len(roles) > 1 {
		choices = append(choices, ui.Option{Value: both, Label: l.T("colleague.both"), Chosen: v.Get("role") == both})
	}
	p := staffPage(l, "colleague.title", l.N("colleague.lead", room))
	p.Links = []ui.Link{{URL: colleaguesURL(l, "/workbook"), Label: l.T("colleague.workbook")}}
	p.Ask = &ui.TillForm{Action: colleaguesURL(l, ""), Button: l.T("colleague.do"), Fields: []ui.Field{
		ask("name", ui.TextField, ""), ask("login", ui.TextField, l.T("colleague.login_how")),
		ask("role", ui.RadioField, "", choices...), ask("field", ui.TicksField, l.T("colleague.field_how"), fields...),
		ask("phone", ui.TelField, ""), ask("email", ui.EmailField, ""),
	}}
	return p
}

// AddColleagues asks for a workbook, and says what may stand in it.
func AddColleagues(l i18n.Lang, roles []directory.Role, fields []ui.Option, room int) ui.TillPage {
	var roleNames, fieldNames []string
	for _, r := range roles {
		roleNames = append(roleNames, l.Role(r))
	}
	for _, f := range fields {
		fieldNames = append(fieldNames, f.Label)
	}
	p := staffPage(l, "colleague.workbook", l.N("colleague.lead", room))
	p.Rows = ui.Rows(l,
		"colleague.column.login", l.T("colleague.login_how"),
		"colleague.column.role", strings.Join(roleNames, "; "),
		"colleague.column.field", l.T("colleague.field_how"))
	p.Lists = []ui.TillList{{Title: l.T("colleague.column.field"), Empty: strings.Join(fieldNames, "; ")}}
	p.Buttons = []ui.Link{{URL: colleaguesURL(l, "/workbook/blank"), Label: l.T("colleague.blank")}}
	p.Ask = &ui.TillForm{
		Title: l.T("colleague.do"), Action: colleaguesURL(l, "/workbook/preview"), Button: l.T("import.preview_do"),
		Fields: []ui.Field{
			{Name: "file", Label: l.T("colleague.file"), Hint: l.T("colleague.file_how"), Kind: ui.FileField},
		},
	}
	return p
}

// AddedColleagues says what became of each account, and offers the letters.
func AddedColleagues(l i18n.Lang, rows [][]ui.Cell, made, failed int) ui.TillPage {
	p := staffPage(l, "colleague.done", l.T("colleague.done_text"))
	p.Links = []ui.Link{{URL: colleaguesURL(l, ""), Label: l.T("colleague.title")}}
	p.Lists = []ui.TillList{{
		Title: l.T("nav.staff"), Empty: l.T("colleague.none"), Rows: rows,
		Heads: ui.Heads(l, "colleague.column.name", "colleague.column.role", "col.state"),
	}}
	if made > 0 {
		p.Buttons = []ui.Link{{URL: colleaguesURL(l, "/letters/pdf"), Label: l.N("colleague.print", made)}}
		p.Ask = &ui.TillForm{
			Title: l.T("colleague.printed"), Action: colleaguesURL(l, "/letters"), Button: l.T("colleague.forget"),
		}
	}
	if failed > 0 {
		p.Warnings = []string{l.N("colleague.failed", failed)}
	}
	return p
}

// NarrowRoles offers to limit the role of the desk, for those who are ticked.
func NarrowRoles(l i18n.Lang, ticks []ui.Field) ui.TillPage {
	p := staffPage(l, "colleague.roles", l.T("colleague.roles_kept"))
	for _, r := range []directory.Role{directory.DeskOfficer, directory.Specialist, directory.Signatory} {
		p.Rows = append(p.Rows, ui.Row{Label: l.Role(r), Value: l.T("colleague.does." + string(r))})
	}
	if len(ticks) > 0 {
		p.Text, p.Ask = "", &ui.TillForm{
			Text: l.T("colleague.roles_wide"), Action: colleaguesURL(l, "/roles"), Button: l.T("colleague.roles_do"),
			Fields: ticks,
		}
	}
	return p
}
