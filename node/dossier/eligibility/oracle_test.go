package eligibility_test

import (
	"fmt"
	"math/rand/v2"
	"time"
)

// This file has made-up lives, and says who of them is due. It is written from the law's conditions and the manual,
// and uses nothing of the package: it knows each person whole, where the package has only scattered records to match.

// life is all that is true of one person, and what the office has on paper of it. A zero time is "never".
type life struct {
	name, number     string
	born             time.Time
	yearAlone        bool // the papers have only the year of birth
	inList           bool
	visited          time.Time // was granted a certificate of marital status, as a resident
	poor, insured    bool
	foreign, moved   bool
	listedPension    bool
	listedAllowance  bool
	pension          paper
	pensionEnded     time.Time
	died             time.Time
	listedDeath      bool
	death            paper
	deathLacksNumber bool
	funeral, stop    paper // asked for funeral money; the pension was ended after the death
	birth            paper
	permit           paper
	extensions       []paper
	relative         *life // who registers the birth or the death
}

// paper is a dossier: "approved", "rejected", "waiting", "withdrawn", or "" for none.
type paper struct {
	state string
	day   time.Time
}

func (p paper) approved() bool { return p.state == "approved" }
func (p paper) counts() bool   { return p.state != "" && p.state != "withdrawn" }

func day(y, m, d int) time.Time { return time.Date(y, time.Month(m), d, 0, 0, 0, 0, time.UTC) }

// yearsAfter is the same day some years later; 29 February becomes the 28th.
func yearsAfter(t time.Time, years int) time.Time {
	y, m, d := t.Date()
	if y += years; m == 2 && d == 29 && y%4 != 0 {
		d = 28
	}
	return day(y, int(m), d)
}

func daysFrom(from, to time.Time) int { return int(to.Sub(from).Hours() / 24) }

func (p *life) birthday(age int) time.Time {
	if p.yearAlone {
		return day(p.born.Year()+age, 12, 31)
	}
	return yearsAfter(p.born, age)
}

// surelyDead needs the list, or a registered death that cannot be another's.
func (p *life) surelyDead() bool {
	return p.listedDeath || p.death.approved() && (!p.deathLacksNumber || !p.yearAlone)
}

// town is people, with the names and years of birth of the deaths on record: all, and those without a number.
type town struct {
	people             []*life
	deaths, numberless map[string]bool
}

func (t town) mayBeDead(p *life) bool {
	return p.listedDeath || p.death.state != "" || t.numberless[fmt.Sprint(p.name, p.born.Year())]
}

// due lists "rule name-of-subject year addressee's-number", with " doubt" where nothing may be sent.
func (t town) due(today time.Time) (out []string) {
	for _, p := range t.people {
		add := func(rule string, to *life, doubt bool) {
			line := fmt.Sprint(rule, " ", p.name, " ", p.born.Year(), " ")
			if to != nil {
				line += to.number
			}
			if doubt {
				line += " doubt"
			}
			out = append(out, line)
		}
		if rule := p.pensionRule(today); rule != "" {
			add(rule, p, t.mayBeDead(p))
		}
		t.afterDeath(p, today, add)
		if p.birth.approved() && daysFrom(p.born, today) <= 120 && !p.surelyDead() {
			// The form of a birth has no number, so any namesake of that year may be the child.
			add("after_birth", p.relative, t.deaths[fmt.Sprint(p.name, p.born.Year())] || t.mayBeDead(p.relative))
		}
		if p.permitRunsOut(today) && !p.surelyDead() {
			add("permit_extension", p, t.mayBeDead(p))
		}
	}
	return out
}

// pensionRule follows art. 21 of Law 41/2024.
func (p *life) pensionRule(today time.Time) string {
	known := p.inList || !p.visited.IsZero() && !today.After(yearsAfter(p.visited, 1))
	if !known || p.surelyDead() || p.insured || p.foreign || p.moved || p.listedPension || p.listedAllowance {
		return ""
	}
	rule, since := "pension_75", p.birthday(75)
	if today.Before(since) {
		rule, since = "pension_70", p.birthday(70)
	}
	switch {
	case today.Before(since), rule == "pension_70" && !p.poor:
		return ""
	case p.pension.approved(), p.pension.state == "waiting",
		p.pension.state == "rejected" && !p.pension.day.Before(since):
		return ""
	}
	return rule
}

func (t town) afterDeath(p *life, today time.Time, add func(string, *life, bool)) {
	if !p.surelyDead() || daysFrom(p.died, today) > 365 {
		return
	}
	var to *life // a family, where only the list tells of the death
	if p.death.approved() && (!p.deathLacksNumber || !p.yearAlone) {
		to = p.relative
	}
	hadPension := (p.listedPension || p.pension.approved()) && p.pensionEnded.IsZero()
	switch doubt := to != nil && t.mayBeDead(to); {
	case p.funeral.counts():
	case hadPension:
		add("funeral_pension", to, doubt)
	case p.listedAllowance:
		add("funeral_allowance", to, doubt)
	}
	if hadPension && !p.stop.counts() {
		add("pension_end", nil, false)
	}
	if p.listedAllowance {
		add("allowance_end", nil, false)
	}
}

// permitRunsOut: work must begin within 12 months, and a permit is extended twice at most.
func (p *life) permitRunsOut(today time.Time) bool {
	granted := 0
	for _, e := range p.extensions {
		if e.approved() {
			granted++
		} else if e.counts() {
			return false
		}
	}
	left := daysFrom(today, yearsAfter(p.permit.day, granted+1))
	return p.permit.approved() && granted < 2 && left >= 0 && left <= 60
}

// makeTown makes up n people. Many are at the edges of the rules, and many share a name.
func makeTown(seed uint64, n int, today time.Time) town {
	r := dice{rand.New(rand.NewPCG(seed, 45)), today}
	t, seen := town{deaths: map[string]bool{}, numberless: map[string]bool{}}, map[string]bool{}
	for len(t.people) < n {
		p := r.person(len(t.people))
		if key := fmt.Sprint(p.name, p.born); !seen[key] { // nothing could tell two such apart
			seen[key] = true
			t.people = append(t.people, p)
		}
	}
	for _, p := range t.people {
		for p.relative == nil || p.relative.name == p.name || p.relative.born.Year() > today.Year()-20 {
			p.relative = t.people[r.IntN(n)]
		}
		if r.live(p); p.deathLacksNumber {
			t.numberless[fmt.Sprint(p.name, p.born.Year())] = true
		}
		if p.listedDeath || p.death.state != "" {
			t.deaths[fmt.Sprint(p.name, p.born.Year())] = true
		}
	}
	return t
}

type dice struct {
	*rand.Rand
	today time.Time
}

func (r dice) percent(n int) bool { return r.IntN(100) < n }

func (r dice) ago(days int) time.Time { return r.today.AddDate(0, 0, -r.IntN(days+1)) }

func (r dice) one(of ...string) string { return of[r.IntN(len(of))] }

func (r dice) paper(on time.Time) paper {
	return paper{r.one("approved", "approved", "approved", "approved", "rejected", "waiting", "withdrawn"), on}
}

func (r dice) person(serial int) *life {
	p := &life{born: r.ago(98 * 365), inList: r.percent(90)}
	p.name = r.one("Nguyễn", "Trần", "Lê", "Phạm", "Huỳnh", "Võ", "Đặng", "Hồ", "Ngô", "Bùi", "Đỗ", "Cao") + " " +
		r.one("Văn", "Thị", "Minh", "Ngọc", "Hữu", "Thanh", "Xuân", "Kim") + " " +
		r.one("An", "Bình", "Cúc", "Dũng", "Đào", "Hoa", "Huệ", "Khánh", "Lan", "Mai", "Nở", "Phú", "Sen", "Thúy", "Vinh")
	switch {
	case r.percent(4):
		p.born = yearsAfter(r.today, -70-5*r.IntN(2)).AddDate(0, 0, r.IntN(5)-2)
	case r.percent(2):
		p.born = r.ago(130)
	case r.percent(1):
		p.born = day(1944+4*r.IntN(4), 2, 29)
	}
	p.yearAlone = p.born.Year() < 1960 && r.percent(10)
	p.number = fmt.Sprintf("056%d%02d%06d", 2*(p.born.Year()/100-19)+r.IntN(2), p.born.Year()%100, serial)
	return p
}

func (r dice) live(p *life) {
	age := daysFrom(p.born, r.today) / 365
	if p.inList {
		p.poor, p.foreign, p.moved = r.percent(15), r.percent(1), r.percent(2)
		p.insured, p.listedPension = age > 60 && r.percent(20), age > 75 && r.percent(40)
		p.listedAllowance = r.percent(4)
	}
	if age == 0 {
		p.birth = r.paper(p.born)
	}
	if age > 20 && r.percent(5) {
		p.visited = r.ago(500)
	}
	if age > 20 && r.percent(3) {
		r.build(p)
	}
	if age >= 70 && r.percent(20) {
		if p.pension = r.paper(r.ago(900).AddDate(0, 0, -420)); p.pension.approved() && r.percent(10) {
			p.pensionEnded = r.today.AddDate(0, 0, -410)
		}
	}
	if r.percent(1 + age/10) {
		r.die(p, age)
	}
}

func (r dice) build(p *life) {
	p.permit = r.paper(r.ago(3*365 + 10))
	for len(p.extensions) < 2 && r.percent(50) {
		on := yearsAfter(p.permit.day, len(p.extensions)+1).AddDate(0, 0, -40)
		if on.After(r.today) {
			return
		}
		e := r.paper(on)
		if p.extensions = append(p.extensions, e); !e.approved() {
			return
		}
	}
}

func (r dice) die(p *life, age int) {
	if p.died = r.ago(400); age < 2 {
		p.died = r.today
	}
	if p.listedDeath = p.inList && r.percent(50); p.listedDeath && r.percent(50) {
		return
	}
	p.death, p.deathLacksNumber = r.paper(p.died), r.percent(10)
	if !p.surelyDead() {
		return
	}
	if r.percent(20) {
		p.funeral = r.paper(p.died)
	}
	if r.percent(20) {
		p.stop = r.paper(p.died)
	}
}
