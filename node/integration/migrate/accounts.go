package migrate

import (
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/account/staff"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
)

// Registry is the directory as it is asked about accounts.
type Registry struct {
	Staff func(directory.OfficeCode) ([]directory.Account, error)
	Taken func(login string) bool
}

// maxStaff bounds the rows of one office.
const maxStaff = 1000

// Accounts returns the accounts of a book that do not exist yet, without id and password. Rows are read as an office's
// admin has them read, but they may give every role of an office.
func Accounts(b *Book, t catalogue.Tables, registry Registry) (out []directory.Account, _ error) {
	offices, byOffice := chartOf(openOffices(t), t.On), map[directory.OfficeCode][]staff.Row{}
	for _, r := range b.mainRows() {
		if office := findOffice(offices, r.spot, "office", r.line("office")); office != "" {
			r.cells["phone"] = r.digits("phone", 10)
			person := staff.Row{Place: r.place, Cells: r.cells}
			person.ExplainRoles(b.Meanings)
			byOffice[office] = append(byOffice[office], person)
		}
	}
	officeOf := map[string]directory.OfficeCode{} // by login
	for _, office := range sorting.Keys(byOffice) {
		if !b.atMost(maxStaff, len(byOffice[office]), string(office)) {
			continue
		}
		accounts, err := registry.Staff(office)
		if err != nil {
			return nil, err
		}
		entries, faults := staff.PlanForProvince(office, t.Fields, accounts, byOffice[office])
		b.addFaults(faults)
		for i, e := range entries {
			switch login := e.Account.Login; {
			case e.Known:
				b.Unchanged++
			case officeOf[login] != "" && officeOf[login] != office, registry.Taken(login):
				spot{&b.Report, byOffice[office][i].Place}.fail("login", "movein.login_taken", login)
			default:
				what := directory.Text{VI: accountWords(i18n.VI, e.Account), EN: accountWords(i18n.EN, e.Account)}
				officeOf[login], out = office, append(out, e.Account)
				b.Changes = append(b.Changes, Change{login, true, what})
			}
		}
	}
	return out, nil
}

func (b *Book) addFaults(faults []staff.Fault) {
	for _, f := range faults {
		switch at := (spot{&b.Report, f.Place}); {
		case f.Key == "colleague.damaged": // reading has told it
		case f.Detail == "":
			at.fail(f.Column, f.Key)
		case f.Column == "role":
			at.fail(f.Column, "movein.no_role", f.Detail)
		default:
			at.fail(f.Column, f.Key, f.Detail)
		}
	}
}

func accountWords(l i18n.Lang, a directory.Account) string {
	parts := []string{a.Name, a.Phone, a.Email}
	for _, g := range a.Grants {
		parts = append(parts, strings.Join(append([]string{l.Role(g.Role), string(g.Office)}, g.Fields...), " "))
	}
	return joined(parts...)
}
