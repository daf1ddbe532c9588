package law

import (
	"cmp"
	"regexp"
	"strconv"

	"motcua/directory"
	"motcua/directory/lazy"
)

const (
	thisAct = `(?:` + kindPattern + `) nay`
	inForce = `co hieu luc(?: thi hanh| phap luat| thuc hien|(?: va)?(?: duoc)? ap dung)*`
)

var (
	// These end where an act names its first day: in a sentence of its own, in a longer one, or in other words.
	entersForce = lazy.Regexp(`^(?:` + kindPattern + `)(?: nay)?,? ` + inForce)
	alsoEnters  = lazy.Regexp(`(?:^|[;,.:] ?|thi hanh )` + thisAct + `(?:.*?(?: va|,|;))?? ` + inForce +
		`|^nghi quyet (?:da )?duoc .*? ` + inForce)
	applies = lazy.Regexp(`^` + thisAct + ` (?:duoc )?(?:ap dung|thuc hien)|` +
		`trach nhiem thi hanh (?:quyet dinh|nghi quyet)(?: nay)?|quyet dinh thi hanh`)

	onDay = lazy.Regexp(`^[,:]?(?: ke| bat dau)?(?: tu| vao)? ` + dayPattern)
	// afterSigning captures the number of days, in digits or as the word for ten, and the event.
	afterSigning = lazy.Regexp(`^,?(?: sau (?:(\d{1,2})|(muoi))(?: ?\([a-z\d ]+\))? ngay,?)?(?: ke)?(?: tu)? ` +
		`(?:ngay|khi) (?:duoc )?(?:(?:hoi dong|hdnd)[^.;]* )?(ky|ban hanh|thong qua)\b`)
	passedOn = lazy.Regexp(`^nghi quyet (?:nay )?(?:da )?duoc .*?thong qua,? (?:vao )?` + dayPattern)
)

// firstDayOf reads the day from which an act holds, "" if it names none.
func firstDayOf(clauses []clause, signed directory.Date) directory.Date {
	var passed directory.Date
	for _, c := range clauses {
		passed = cmp.Or(passed, dayIn(passedOn(), c.plain))
	}
	for _, wording := range []*regexp.Regexp{entersForce(), alsoEnters(), applies()} {
		for _, c := range clauses {
			m := wording.FindStringIndex(c.plain)
			if m == nil {
				continue
			}
			if day := dayNamed(c.plain[m[1]:], signed, passed); day != "" {
				return day
			}
		}
	}
	return ""
}

// dayNamed reads the day that some words begin with: a date, or a time from the signing or the vote.
func dayNamed(words string, signed, passed directory.Date) directory.Date {
	m := afterSigning().FindStringSubmatch(words)
	if m == nil {
		return dayIn(onDay(), words)
	}
	day := cmp.Or(signed, passed)
	if day == "" {
		return ""
	}
	if m[3] == "thong qua" {
		day = cmp.Or(passed, signed)
	}
	days, _ := strconv.Atoi(m[1])
	if m[2] != "" {
		days = 10
	}
	return day.AddDays(days)
}
