package page

import (
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/text"
)

func colleaguesURL(l text.Lang, below string) string {
	return "/" + string(l) + "/desk/colleagues" + below
}

func staffPage(l text.Lang, heading, lead string) TillPage {
	return TillPage{Heading: l.T(heading), Back: "/" + string(l) + "/desk/staff", Text: lead}
}

// AddColleague asks for one colleague. Room is how many more accounts the office may make.
func AddColleague(l text.Lang, v url.Values, roles []directory.Role, fields []Option, room int) TillPage {
	ask := func(name string, kind FieldKind, hint string, options ...Option) Field {
		return Field{
			Name: name, Label: l.T("colleague.column." + name), Hint: hint, Kind: kind, Value: v.Get(name),
			Options: options, Optional: name != "name" && name != "role", Auto: "off",
		}
	}
	var choices []Option
	for _, r := range roles {
		id := string(r)
		choices = append(choices, Option{
			Value: id, Label: l.Role(r), Hint: l.T("colleague.does." + id), Chosen: v.Get("role") == id,
		})
	}
	if both := "desk,specialist"; len(roles) > 1 {
		choices = append(choices, Option{Value: both, Label: l.T("colleague.both"), Chosen: v.Get("role") == both})
	}
	p := staffPage(l, "colleague.title", l.N("colleague.lead", room))
	p.Links = []Link{{colleaguesURL(l, "/workbook"), l.T("colleague.workbook")}}
	p.Ask = &TillForm{Action: colleaguesURL(l, ""), Button: l.T("colleague.title"), Fields: []Field{
		ask("name", TextField, ""), ask("login", TextField, l.T("colleague.login_how")),
		ask("role", RadioField, "", choices...), ask("field", SelectField, l.T("colleague.field_how"), fields...),
		ask("phone", TelField, ""), ask("email", EmailField, ""),
	}}
	return p
}

// AddColleagues asks for a workbook, and says what may stand in it.
func AddColleagues(l text.Lang, roles []directory.Role, fields []Option, room int) TillPage {
	var roleNames, fieldNames []string
	for _, r := range roles {
		roleNames = append(roleNames, l.Role(r))
	}
	for _, f := range fields {
		fieldNames = append(fieldNames, f.Label)
	}
	p := staffPage(l, "colleague.workbook", l.N("colleague.lead", room))
	p.Rows = []Row{
		{l.T("colleague.column.login"), l.T("colleague.login_how")},
		{l.T("colleague.column.role"), strings.Join(roleNames, "; ")},
		{l.T("colleague.column.field"), l.T("colleague.field_how") + "\n" + strings.Join(fieldNames, "; ")},
	}
	p.Buttons = []Link{{colleaguesURL(l, "/workbook/blank"), l.T("colleague.blank")}}
	p.Ask = &TillForm{
		Title: l.T("colleague.title"), Action: colleaguesURL(l, "/workbook"), Button: l.T("colleague.title"),
		Fields: []Field{{Name: "file", Label: l.T("colleague.file"), Hint: l.T("colleague.file_how"), Kind: FileField}},
	}
	return p
}

// AddedColleagues says what became of each account, and offers the letters.
func AddedColleagues(l text.Lang, rows [][]TillCell, made, failed int) TillPage {
	p := staffPage(l, "colleague.done", l.T("colleague.done_text"))
	p.Links = []Link{{colleaguesURL(l, ""), l.T("colleague.title")}}
	p.Lists = []TillList{{
		Title: l.T("nav.staff"), Empty: l.T("colleague.none"), Rows: rows,
		Heads: []string{l.T("colleague.column.name"), l.T("colleague.column.role"), l.T("col.state")},
	}}
	if made > 0 {
		p.Buttons = []Link{{colleaguesURL(l, "/letters/pdf"), l.N("colleague.print", made)}}
		p.Ask = &TillForm{
			Title: l.T("colleague.printed"), Action: colleaguesURL(l, "/letters"), Button: l.T("colleague.forget"),
		}
	}
	if failed > 0 {
		p.Warnings = []string{l.N("colleague.failed", failed)}
	}
	return p
}

// NarrowRoles offers to limit the role of the desk, for those who are ticked.
func NarrowRoles(l text.Lang, ticks []Field) TillPage {
	p := staffPage(l, "colleague.roles", l.T("colleague.roles_kept"))
	for _, r := range []directory.Role{directory.DeskOfficer, directory.Specialist, directory.Signatory} {
		p.Rows = append(p.Rows, Row{l.Role(r), l.T("colleague.does." + string(r))})
	}
	if len(ticks) > 0 {
		p.Text, p.Ask = "", &TillForm{
			Text: l.T("colleague.roles_wide"), Action: colleaguesURL(l, "/roles"), Button: l.T("colleague.roles_do"),
			Fields: ticks,
		}
	}
	return p
}
