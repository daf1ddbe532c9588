package eligibility

import (
	"cmp"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier/form/meaning"
)

// Person is what one source says of somebody. It is stored with a list of residents.
type Person struct {
	Name      string `json:"name"`
	Identity  string `json:"identity,omitempty"`
	Born      string `json:"born,omitempty"` // yyyy-mm-dd, yyyy-mm or yyyy
	Sex       string `json:"sex,omitempty"`  // as forms have it
	Ethnicity string `json:"ethnicity,omitempty"`
	Address   string `json:"address,omitempty"`
	Phone     string `json:"phone,omitempty"`
	Email     string `json:"email,omitempty"`
}

// PersonIn reads a group of questions about somebody.
func PersonIn(a Answers, group string) Person {
	said := meaning.Read(a)
	return Person{
		Name: said.Fact(group, meaning.Name), Born: said.Fact(group, meaning.Born), Phone: a.At(group + ".phone"),
		Identity: directory.NormalIdentity(said.Fact(group, meaning.Identity)),
	}
}

// BirthYear reads the year in a personal number, whose fourth digit gives the century. It is "" for another identity.
func BirthYear(identity string) string {
	if len(identity) != 12 || strings.Trim(identity, "0123456789") != "" {
		return ""
	}
	return strconv.Itoa(19+int(identity[3]-'0')/2) + identity[4:6]
}

// numbered tells whether somebody has a number for life: a personal number or a tax code. That of an old card or a
// passport does not tell two people apart, for one person has several.
func (p Person) numbered() bool {
	return BirthYear(p.Identity) != "" || directory.KindOf(p.Identity) == directory.Business
}

// is tells whether two sources surely mean one person: by their numbers, or else by name and whole date of birth.
func (p Person) is(q Person) bool {
	if p.numbered() && q.numbered() {
		return p.Identity == q.Identity
	}
	return p.Identity != "" && p.Identity == q.Identity || p.twin(q)
}

// twin tells whether two sources have one name and one whole date of birth.
func (p Person) twin(q Person) bool {
	return len(p.Born) == len("2006-01-02") && p.Born == q.Born && normalize.Name(p.Name) == normalize.Name(q.Name)
}

// mayBe tells whether two sources can mean one person. Without both numbers, one name and one year of birth suffice.
func (p Person) mayBe(q Person) bool {
	if p.Identity != "" && p.Identity == q.Identity || p.numbered() && q.numbered() {
		return p.Identity == q.Identity
	}
	a, b := p.year(), q.year()
	return (a == "" || b == "" || a == b) && normalize.Name(p.Name) == normalize.Name(q.Name)
}

func (p Person) year() string {
	year, _, _ := strings.Cut(p.Born, "-")
	return cmp.Or(year, BirthYear(p.Identity))
}

// turns is the first day on which somebody surely has an age, "" without a date of birth. A date that lacks its day or
// month counts as the last that it can be.
func (p Person) turns(age int) directory.Date {
	born := directory.Date(p.Born)
	switch len(born) {
	case len("2006"):
		born += "-12-31"
	case len("2006-01"):
		if born += "-01"; born.Validate() == nil {
			return addMonths(born, 12*age+1).AddDays(-1)
		}
	}
	if born.Validate() != nil {
		return ""
	}
	return addMonths(born, 12*age)
}

// addMonths ends on the last day of a month that is too short.
func addMonths(day directory.Date, months int) directory.Date {
	from := day.Time()
	to := from.AddDate(0, months, 0)
	if to.Day() != from.Day() {
		to = to.AddDate(0, 0, -to.Day())
	}
	return directory.DateOf(to)
}
