package eligibility

import (
	"fmt"
	"strconv"

	"motcua/directory"
	"motcua/directory/normalize"
)

// This file lets an office read only the dossiers that a day's cases rest on. It indexes each under [Fact.Terms],
// reads those of [Body.CauseTerms], and then those of [Body.GroundTerms]. With these facts and the list's,
// [Body.Cases] is right for every case that has not lapsed before the day since.

// TermsVersion counts up when [Fact.Terms] changes.
const TermsVersion = 1

const (
	firstBirthYear = 1900 // stands for all earlier ones too
	anyYear        = "any"
	anyFact        = ""
)

// Terms are what a fact of a dossier is found by.
func (f *Fact) Terms() []string {
	name := normalize.Name(f.Person.Name)
	if name == "" && f.Kind == Death {
		return []string{unnamedTerm(yearOf(f.decided))}
	}
	if name == "" {
		return nil
	}

	terms := personTerms(anyFact, f.Person, f.Person.year(), anyYear)
	if f.Kind == Death {
		terms = append(terms, personTerms(Death, f.Person, f.Person.year(), anyYear)...)
	}

	born := f.Person.turns(0)
	switch {
	case f.Kind == Resides && born != "":
		terms = append(terms, residentTerm(yearOf(f.decided), max(yearOf(born), firstBirthYear)))
	case f.Kind != Resides && f.Day != "":
		terms = append(terms, eventTerm(f.Kind, f.Day))
	}
	return terms
}

// CauseTerms find the facts that can set a rule off, and those of [Unnamed].
func (b Body) CauseTerms(since, on directory.Date) (terms []string) {
	for year := yearOf(since); year <= yearOf(on); year++ {
		terms = append(terms, unnamedTerm(year))
	}

	for i := range b.Rules {
		r := &b.Rules[i]
		switch {
		case !r.Valid.Contains(on):
		case r.Age > 0:
			for born := firstBirthYear; born <= yearOf(on.AddDays(r.DaysBefore))-r.Age; born++ {
				for decided := yearOf(addMonths(on, -residenceMonths)); decided <= yearOf(on); decided++ {
					terms = append(terms, residentTerm(decided, born))
				}
			}
		default:
			first, last := r.months(since, on)
			for month := first; month <= last; month = addMonths(month, 1) {
				terms = append(terms, eventTerm(r.Fact, month))
			}
		}
	}
	return terms
}

// GroundTerms find all about the subject of a fact that sets a rule off, and the death of who has applied.
func (b Body) GroundTerms(f *Fact, since, on directory.Date) []string {
	for i := range b.Rules {
		if !b.Rules[i].mayHaveCase(f, since, on) {
			continue
		}

		terms := aboutTerms(anyFact, f.Person)
		if f.Contact != nil {
			terms = append(terms, aboutTerms(Death, *f.Contact)...)
		}
		return terms
	}
	return nil
}

func (r *Rule) mayHaveCase(f *Fact, since, on directory.Date) bool {
	if !r.Valid.Contains(on) || !r.setsOff(f, on) {
		return false
	}
	if r.Age > 0 {
		day := f.Person.turns(r.Age)
		return day != "" && day <= on.AddDays(r.DaysBefore)
	}

	first, last := r.months(since, on)
	return first <= monthOf(f.Day) && monthOf(f.Day) <= last
}

// months are the first and the last in which a fact has a case that is open between two days.
func (r *Rule) months(since, on directory.Date) (first, last directory.Date) {
	first = addMonths(since.AddDays(-r.DaysAfter), -max(r.Times, 1)*r.Months)
	last = addMonths(on.AddDays(r.DaysBefore), -r.Months)
	return monthOf(first), monthOf(last)
}

// aboutTerms leave out the namesakes who were born in another year: see [Person.mayBe].
func aboutTerms(kind string, p Person) []string {
	if p.year() == "" {
		return personTerms(kind, p, anyYear)
	}
	return personTerms(kind, p, p.year(), "")
}

func personTerms(kind string, p Person, years ...string) (terms []string) {
	if p.Identity != "" {
		terms = append(terms, "number/"+kind+"/"+p.Identity)
	}

	name := normalize.Name(p.Name)
	for _, year := range years {
		terms = append(terms, "name/"+kind+"/"+year+"/"+name)
	}
	return terms
}

func unnamedTerm(year int) string { return "unnamed/" + strconv.Itoa(year) }

func residentTerm(decided, born int) string { return fmt.Sprint("resident/", decided, "/", born) }

func eventTerm(kind string, day directory.Date) string {
	return "event/" + kind + "/" + string(monthOf(day))
}

func yearOf(day directory.Date) int { return day.Time().Year() }

// monthOf is the first day of a day's month.
func monthOf(day directory.Date) directory.Date { return day[:len("2006-01")] + "-01" }
