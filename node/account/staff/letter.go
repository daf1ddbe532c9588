package staff

import (
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier/letter"
)

// Letters prints one page for each account that was made. Desk is the address at which staff sign in.
func (m Maker) Letters(admin directory.Account, all []Entry, desk string) ([]byte, error) {
	var sheets []layout.Sheet
	for _, e := range all {
		if e.Password != "" {
			sheets = append(sheets, m.letter(admin, e, desk))
		}
	}
	return layout.MailMerge(sheets)
}

func (m Maker) letter(admin directory.Account, e Entry, desk string) layout.Sheet {
	l, now := i18n.VI, m.Staff.Now().In(directory.Zone)
	head := letter.HeadAt(m.Staff.Code, now, m.Staff.Directory.Office)
	var roles []string
	for _, g := range e.Account.Grants {
		roles = append(roles, l.Role(g.Role))
	}
	return layout.Sheet{
		Issuer: strings.ToUpper(head.Name), Nation: strings.ToUpper(l.T("sheet.nation")), Motto: l.T("sheet.motto"),
		Place: i18n.Upper(l.T("sheet.place", head.Place, now.Day(), int(now.Month()), now.Year())),
		Title: strings.ToUpper(l.T("colleague.letter")), At: now.Unix(),
		Blocks: []layout.Block{
			{Label: l.T("colleague.to"), Text: e.Account.Name, Bold: true},
			{Label: l.T("colleague.column.role"), Text: strings.Join(roles, ", ")},
			{Text: l.T("colleague.letter_text")},
			{Label: l.T("colleague.address"), Text: desk},
			{Label: l.T("colleague.column.login"), Text: e.Account.Login, Bold: true},
			{Label: l.T("colleague.password"), Text: e.Password, Bold: true},
		},
		Signs: []layout.Sign{{Role: strings.ToUpper(l.Role(directory.Admin)), Name: admin.Name}},
	}
}
