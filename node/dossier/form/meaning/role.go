package meaning

import (
	"slices"

	"motcua/directory"
)

// Role is what somebody is in a form. It begins the ids of the questions about that person.
type Role string

// The roles that code tells apart. [Roles] has more.
const (
	Requester Role = "requester"
	Person    Role = "person" // the person concerned
	Wife      Role = "wife"
	Husband   Role = "husband"
	Child     Role = "child"
	Deceased  Role = "deceased"
	Mother    Role = "mother"
	Father    Role = "father"
)

type trait uint8

const (
	acts trait = 1 << iota
	concerned
	applies
)

type roleEntry struct {
	role   Role
	vi, en string
	traits trait
	also   []string // its other groups in released forms
}

var roles = []roleEntry{
	{Requester, "Người yêu cầu", "Requester", acts | applies, nil},
	{Person, "Người có việc", "Person concerned", acts | concerned | applies,
		[]string{"worker", "pupil", "holder", "citizen", "mediator"}},
	{"owner", "Chủ hộ, chủ đầu tư", "Owner", acts | applies, nil},
	{"user", "Người sử dụng đất", "Land user", acts | applies, []string{"mortgagor"}},
	{Wife, "Bên nữ", "Wife", acts | concerned, []string{"bride"}},
	{Husband, "Bên nam", "Husband", acts | concerned, []string{"groom"}},
	{"guardian", "Người giám hộ", "Guardian", acts, nil},
	{"ward", "Người được giám hộ", "Ward", acts | concerned, nil},
	{"representative", "Người đại diện", "Representative", acts, nil},
	{"adopter", "Người nhận con nuôi", "Adopter", acts, nil},
	{"heir", "Thân nhân được hưởng", "Entitled relative", acts, nil},
	{Child, "Người con", "Child", concerned, nil},
	{Mother, "Người mẹ", "Mother", 0, nil},
	{Father, "Người cha", "Father", 0, nil},
	{"parent", "Cha hoặc mẹ", "Parent", 0, nil},
	{"spouse", "Vợ hoặc chồng", "Spouse", 0, nil},
	{"partner", "Người dự định kết hôn", "Intended spouse", 0, []string{"foreigner"}},
	{Deceased, "Người chết", "Deceased", concerned, []string{"veteran", "martyr"}},
}

// facts are what a form asks of a person, with the ends of the questions' ids.
var facts = []struct {
	kind   Kind
	vi, en string
	ends   []string
}{
	{Name, "họ và tên", "name", []string{"name"}},
	{Identity, "số định danh", "identity number", []string{"identity", "paper_number", "number", "id"}},
	{Born, "ngày sinh", "date of birth", []string{"born"}},
	{Sex, "giới tính", "sex", []string{"sex"}},
}

// shortSpellings are the ids in released forms that lack the role or the fact.
var shortSpellings = map[string][]string{
	"person_name": {"worker"}, "person_born": {"born"}, "person_sex": {"sex"}, "spouse_name": {"spouse"},
}

func (r roleEntry) spellings(fact Kind) []string {
	all := spellingsIn(string(r.role), fact)
	for _, group := range r.also {
		all = append(all, spellingsIn(group, fact)...)
	}
	return append(all, shortSpellings[all[0]]...)
}

func spellingsIn(group string, fact Kind) (all []string) {
	for _, f := range facts {
		if f.kind != fact {
			continue
		}
		for _, end := range f.ends {
			all = append(all, flat(group)+"_"+end)
		}
	}
	return all
}

// Roles lists the roles, beginning with those who act.
func Roles() (all []Role) {
	for _, r := range roles {
		all = append(all, r.role)
	}
	return all
}

// RoleOf finds the role of a group of questions, or of the field of a result that holds a person's name.
func RoleOf(group string) (Role, bool) {
	m, ok := Of(Role(group).ID(Name))
	return m.Role, ok
}

// ID is that of the meaning of one fact about the person.
func (r Role) ID(fact Kind) string { return string(r) + "_" + string(fact) }

// Name is what pages call the role.
func (r Role) Name() directory.Text { return directory.Text{VI: r.entry().vi, EN: r.entry().en} }

// Acts tells that the person asks or benefits, and so must be alive.
func (r Role) Acts() bool { return r.entry().traits&acts != 0 }

// Concerned tells that a dossier is about the person, whoever its applicant is.
func (r Role) Concerned() bool { return r.entry().traits&concerned != 0 }

// Applies tells that the person is the applicant, unless the answers name another.
func (r Role) Applies() bool { return r.entry().traits&applies != 0 }

func (r Role) entry() roleEntry {
	i := slices.IndexFunc(roles, func(e roleEntry) bool { return e.role == r })
	if i < 0 {
		return roleEntry{}
	}
	return roles[i]
}
