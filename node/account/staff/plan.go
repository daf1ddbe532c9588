package staff

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/normalize"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
)

// Maker makes accounts. It is safe for concurrent use.
type Maker struct{ Staff *account.Staff }

// Allowance is what the province allows this office today.
type Allowance struct {
	Roles []directory.Role
	Room  int
	staff []directory.Account
}

// Allowance is for the office's admin.
func (m Maker) Allowance(actor directory.Account) (Allowance, error) {
	s := m.Staff
	staff, err := s.Members(actor)
	rules := directory.StaffingOf(s.Catalogue.Annex(directory.StaffingAnnex, s.Today()))
	return Allowance{rules.Roles, rules.Room(s.Code, staff, s.Today()), staff}, err
}

// Entry is one colleague, and what became of the account.
type Entry struct {
	Account  directory.Account
	Known    bool   // the office has it already
	Password string // once it is made
	Err      error  // why it was not
}

// Plan reads rows as accounts, and lists all that is wrong with them.
func (m Maker) Plan(may Allowance, rows []Row) (all []Entry, faults []Fault) {
	return plan(m.Staff.Code, m.Staff.Catalogue.Fields(m.Staff.Today()), may, rows)
}

// PlanForProvince is [Maker.Plan] for the province's operator, who gives every role of an office without a limit.
func PlanForProvince(
	office directory.OfficeCode, fields []directory.Field, staff []directory.Account, rows []Row,
) ([]Entry, []Fault) {
	return plan(office, fields, Allowance{sorting.Keys(roleWords), len(rows), staff}, rows)
}

func plan(
	office directory.OfficeCode, fields []directory.Field, may Allowance, rows []Row,
) (all []Entry, faults []Fault) {
	byLogin, fresh, everybody := map[string]int{}, 0, slices.Clone(may.staff)
	for _, row := range rows {
		r := rowReader{Row: row, office: office, fields: fields}
		e := Entry{Account: r.person()}
		if row.Cells["login"] == "" {
			e.Account.Login = freeLogin(e.Account, everybody)
		}
		if e.Account, e.Known = r.among(may.staff, e.Account); !e.Known {
			everybody = append(everybody, e.Account)
			e.Account.Grants = r.grants(may.Roles)
			fresh++
		}
		if first, twice := byLogin[e.Account.Login]; !twice {
			byLogin[e.Account.Login] = len(all)
		} else if sameName(all[first].Account, e.Account) {
			r.fault("name", "colleague.same_person", rows[first].Place)
		} else {
			r.fault("login", "colleague.twice", rows[first].Place)
		}
		all, faults = append(all, e), append(faults, r.faults...)
	}
	faults = append(faults, doubtfulNamesakes(all, rows, may.staff)...)
	if fresh > may.Room {
		faults = append(faults, Fault{Key: "colleague.no_room", Detail: strconv.Itoa(may.Room)})
	}
	return all, faults
}

// doubtfulNamesakes checks a list that is given again. A newcomer with the name of a colleague who is not in the list
// may be that colleague, with another phone or e-mail.
func doubtfulNamesakes(all []Entry, rows []Row, staff []directory.Account) (faults []Fault) {
	if !slices.ContainsFunc(all, func(e Entry) bool { return e.Known }) {
		return nil
	}
	unlisted := slices.DeleteFunc(slices.Clone(staff), func(x directory.Account) bool {
		return slices.ContainsFunc(all, func(e Entry) bool { return e.Account.Login == x.Login })
	})
	for i, e := range all {
		j := slices.IndexFunc(unlisted, func(x directory.Account) bool { return sameName(x, e.Account) })
		if j >= 0 && !e.Known && rows[i].Cells["login"] == "" {
			faults = append(faults, Fault{rows[i].Place, "login", "colleague.namesake", unlisted[j].Login})
		}
	}
	return faults
}

// Make makes the accounts of a plan, in place. A login that is taken stops only its own account.
func (m Maker) Make(ctx context.Context, actor directory.Account, all []Entry) {
	var stopped error
	for i := range all {
		e := &all[i]
		if e.Known {
			continue
		}
		if e.Err = stopped; stopped == nil {
			e.Password, e.Err = m.Staff.Add(ctx, actor, e.Account)
		}
		if e.Err != nil {
			if e.Password = ""; directory.CodeOf(e.Err) != directory.Conflict {
				stopped = e.Err
			}
		}
	}
}

type rowReader struct {
	Row
	office directory.OfficeCode
	fields []directory.Field
	faults []Fault
}

func (r *rowReader) fault(column, key, detail string) {
	r.faults = append(r.faults, Fault{r.Place, column, key, fmt.Sprintf("%.80s", detail)})
}

func (r *rowReader) person() directory.Account {
	a := directory.Account{
		Name: strings.Join(strings.Fields(r.Cells["name"]), " "), Login: directory.NormalLogin(r.Cells["login"]),
		Phone: directory.NormalPhone(r.Cells["phone"]), Email: directory.NormalEmail(r.Cells["email"]),
	}
	a.Login = cmp.Or(a.Login, loginFor(a.Name, r.office))
	if i := slices.IndexFunc(Columns(), func(c string) bool { return catalogue.Damaged(r.Cells[c]) }); i >= 0 {
		r.fault(Columns()[i], "colleague.damaged", r.Cells[Columns()[i]])
	} else if !strings.ContainsFunc(a.Name, unicode.IsLetter) || len(a.Name) > directory.MaxAccountName {
		r.fault("name", "colleague.need_name", "")
	} else if !directory.ValidLogin(a.Login) {
		r.fault("login", "fault.login", "")
	}
	if r.Cells["phone"] != "" && !directory.ValidPhone(a.Phone) {
		r.fault("phone", "fault.phone", "")
	}
	if a.Email != "" && !directory.Mailable(a.Email) {
		r.fault("email", "fault.email", "")
	}
	return a
}

// loginFor makes a login as offices do: Nguyễn Thị Hoa of H32.22693 is hoant.22693.
func loginFor(name string, office directory.OfficeCode) string {
	words := normalize.Words(normalize.Respell(name))
	if len(words) == 0 {
		return ""
	}
	var login strings.Builder
	login.WriteString(words[len(words)-1])
	for _, w := range words[:len(words)-1] {
		login.WriteString(string([]rune(w)[0]))
	}
	return strings.ToLower(login.String() + "." + string(office)[strings.IndexByte(string(office), '.')+1:])
}

// samePerson tells whether two have one name, and neither phone nor e-mail tells them apart.
func samePerson(a, b directory.Account) bool {
	differ := func(x, y string) bool { return x != "" && y != "" && x != y }
	return sameName(a, b) && !differ(a.Phone, b.Phone) && !differ(a.Email, b.Email)
}

func sameName(a, b directory.Account) bool { return normalize.Key(a.Name) == normalize.Key(b.Name) }

// freeLogin is the login that a person has among others. For a newcomer it gets a number if it is taken: hoant2.22693.
func freeLogin(a directory.Account, others []directory.Account) string {
	if i := slices.IndexFunc(others, func(x directory.Account) bool { return samePerson(x, a) }); i >= 0 {
		return others[i].Login
	}
	name, office, _ := strings.Cut(a.Login, ".")
	for n := 2; slices.ContainsFunc(others, func(x directory.Account) bool { return x.Login == a.Login }); n++ {
		a.Login = name + strconv.Itoa(n) + "." + office
	}
	return a.Login
}

// among finds a colleague who has an account, by name and login.
func (r *rowReader) among(staff []directory.Account, a directory.Account) (directory.Account, bool) {
	for _, x := range staff {
		if sameName(x, a) && x.Login == a.Login {
			return x, true
		}
	}
	if i := slices.IndexFunc(staff, func(x directory.Account) bool { return x.Login == a.Login }); i >= 0 {
		r.fault("login", "colleague.login_of", staff[i].Name)
	}
	return a, false
}

func split(s, marks string) (out []string) {
	for part := range strings.FieldsFuncSeq(s, func(r rune) bool { return strings.ContainsRune(marks, r) }) {
		if part = strings.TrimSpace(part); part != "" {
			out = append(out, part)
		}
	}
	return out
}

// roleWords are what people call the roles, beside their names on the pages.
var roleWords = map[directory.Role][]string{
	directory.DeskOfficer: {"mot cua", "can bo mot cua", "cong chuc mot cua", "bo phan mot cua", "tiep nhan"},
	directory.Specialist:  {"chuyen vien", "cong chuc xu ly", "can bo xu ly"},
	directory.Signatory:   {"ky duyet", "nguoi ky", "lanh dao"},
	directory.Admin:       {"quan tri", "quan tri vien"},
}

// roleMarks part the roles of one cell.
const roleMarks = ",;+/\n"

func namesRole(word string, role directory.Role) bool {
	return isOneOf(word, string(role), i18n.VI.Role(role), i18n.EN.Role(role)) || isOneOf(word, roleWords[role]...)
}

func isOneOf(typed string, names ...string) bool {
	return slices.ContainsFunc(names, func(n string) bool {
		return n != "" && normalize.Fold(n) == normalize.Fold(typed)
	})
}

func (r *rowReader) grants(allowed []directory.Role) (out []directory.Grant) {
	typed, fields := split(r.Cells["role"], roleMarks), r.fieldIDs()
	if len(typed) == 0 {
		r.fault("role", "colleague.need_role", "")
	}
	for _, role := range allowed {
		before := len(typed)
		typed = slices.DeleteFunc(typed, func(s string) bool { return namesRole(s, role) })
		g := directory.Grant{Office: r.office, Role: role, Fields: fields}
		if role == directory.DeskOfficer {
			g.Steps = account.DeskSteps()
		}
		if len(typed) < before {
			out = append(out, g)
		}
	}
	for _, s := range typed {
		r.fault("role", "colleague.bad_role", s)
	}
	return out
}

// fieldIDs reads fields of work. A comma parts them unless it is part of a name.
func (r *rowReader) fieldIDs() (out []string) {
	if isOneOf(r.Cells["field"], "tat ca", "all") {
		return nil
	}
	take := func(s string) bool {
		i := slices.IndexFunc(r.fields, func(f directory.Field) bool { return isOneOf(s, f.ID, f.Name.VI, f.Name.EN) })
		if i >= 0 && !slices.Contains(out, r.fields[i].ID) {
			out = append(out, r.fields[i].ID)
		}
		return i >= 0
	}
	for _, whole := range slices.DeleteFunc(split(r.Cells["field"], ";\n"), take) {
		for _, part := range slices.DeleteFunc(split(whole, ","), take) {
			r.fault("field", "colleague.bad_field", part)
		}
	}
	return out
}

// Lint checks the body of the annex [directory.StaffingAnnex].
func Lint(body []byte, t catalogue.Tables) (out []catalogue.Finding) {
	bad := func(path, why string) {
		out = append(out, catalogue.Finding{Code: catalogue.BadAnnex, Path: path, Args: []string{why}})
	}
	var s directory.Staffing
	if err := catalogue.DecodeStrictly(body, &s); err != nil {
		bad("", err.Error())
	}
	other := func(r directory.Role) bool { return r != directory.DeskOfficer && r != directory.Specialist }
	if slices.ContainsFunc(s.Roles, other) {
		bad("roles", "an admin gives only desk and specialist")
	}
	if s.Most < 0 {
		bad("most", "want 0 or more")
	}
	for _, code := range sorting.Keys(s.Offices) {
		if s.Offices[code] < 0 ||
			!slices.ContainsFunc(t.Offices, func(o directory.Office) bool { return o.Code == code }) {
			bad("offices."+string(code), "want the code of an office, and 0 or more")
		}
	}
	return out
}
