package eligibility

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
)

// The facts that a list of residents can give. Sources may state these too, and name further ones.
const (
	Resides   = "resident" // lives in the office's commune; rules with an age run on it
	Death     = "death"
	Moved     = "moved"   // has left the commune
	Foreign   = "foreign" // is no citizen of Viet Nam
	Poor      = "poor"    // is of a poor or near-poor household
	Insured   = "insured" // gets a pension or a monthly allowance of the social insurance
	Pension   = "pension" // gets the social pension
	Allowance = "allowance"
)

// Unexplained is the only fact of a person whose row has a remark that nobody has explained. It may tell of a death.
const Unexplained = "unexplained"

func listedFacts() []string {
	return []string{Resides, Death, Moved, Foreign, Poor, Insured, Pension, Allowance}
}

// Standing is how far the office has accepted a fact.
type Standing uint8

// The standings.
const (
	Pending  Standing = 1 // its dossier is not decided, or another office decides it
	Granted  Standing = 2 // its dossier is approved, or the list has it
	Rejected Standing = 3
	Dropped  Standing = 4 // its dossier has ended without a decision
)

// Fact is one thing that a dossier or the list of residents says of somebody.
type Fact struct {
	Kind     string
	Person   Person
	Day      directory.Date // "" where the list gives none
	Standing Standing

	// Of a dossier.
	Chain           digest.Digest
	Code, Procedure string
	Contact         *Person // who has applied

	decided            directory.Date
	group, thing, ends string
}

// Listed tells whether the fact is from the list of residents.
func (f Fact) Listed() bool { return f.Chain.IsZero() }

// Resident is a line of a list of residents. It is stored.
type Resident struct {
	Person
	Facts []string       `json:"facts,omitempty"`
	Died  directory.Date `json:"died,omitempty"`
	// Dropped is set for a death that only an earlier list had. It is the day of the first list without it.
	Dropped directory.Date `json:"dropped,omitempty"`
}

// Dead tells whether the list has the person as dead.
func (r Resident) Dead() bool { return slices.Contains(r.Facts, Death) }

// Held tells whether the list leaves open what is so of the person: see [Unexplained].
func (r Resident) Held() bool { return slices.Contains(r.Facts, Unexplained) }

// Listed returns the facts of a list. That somebody resides is left out where no rule can ask for it on that day.
func (b Body) Listed(all []Resident, on directory.Date) (out []Fact) {
	latest := "" // year of birth of those who may be due
	for _, r := range b.Rules {
		if r.Age > 0 {
			latest = max(latest, string(addMonths(on.AddDays(r.DaysBefore), -12*r.Age))[:4])
		}
		if slices.Contains(r.Needs, Resides) || slices.Contains(r.Unless, Resides) || r.Done == Resides {
			latest = "9999"
		}
	}
	for _, r := range all {
		if !r.Dead() && !r.Held() && r.year() <= latest {
			out = append(out, Fact{Kind: Resides, Person: r.Person, Standing: Granted})
		}
		for _, kind := range r.Facts {
			f := Fact{Kind: kind, Person: r.Person, Standing: Granted}
			if kind == Death {
				f.Day = r.Died
			}
			out = append(out, f)
		}
	}
	return out
}

// Dossier is what rules read of one.
type Dossier struct {
	Chain            digest.Digest
	Code, Procedure  string
	Answers          Answers
	Applicant, Filer Person // Filer is zero where the applicant has handed it in
	Standing         Standing
	Day              directory.Date // of the decision, or else of the filing
}

// Facts returns what a dossier states. Unit is the code of the office's commune. A fact whose subject has no name
// matches nobody, and is returned all the same: see [Unnamed].
func (b Body) Facts(d Dossier, unit string) (out []Fact) {
	for _, s := range b.Sources {
		if s.takes(d) && (s.Fact != Resides || unit != "" && d.Answers.At(s.Person+".residence.commune") == unit) {
			out = append(out, s.fact(d))
		}
	}
	return out
}

func (s Source) takes(d Dossier) bool {
	for id, wanted := range s.When {
		if !slices.Contains(wanted, d.Answers.At(id)) {
			return false
		}
	}
	return slices.Contains(s.Procedures, d.Procedure)
}

func (s Source) fact(d Dossier) Fact {
	applicant, filer := d.Applicant, d.Filer // a pointer into d would keep all its answers in memory
	f := Fact{
		Kind: s.Fact, Person: PersonIn(d.Answers, s.Person), Day: d.Day, Standing: d.Standing,
		Chain: d.Chain, Code: d.Code, Procedure: d.Procedure, Contact: &applicant,
		decided: d.Day, group: s.Person, ends: s.Ends,
	}
	if a := d.Applicant; s.Applicant && (f.Person.Name == "" || f.Person.mayBe(a)) {
		if a.Born = f.Person.Born; a.Identity == "" || !a.numbered() && f.Person.numbered() {
			a.Identity = f.Person.Identity
		}
		f.Person, f.Contact = a, &a
	} else if d.Filer.Name != "" && f.Person.mayBe(a) { // it is in the name of a child, or of the dead
		f.Contact = &filer
	}
	if s.Day != "" {
		if f.Day = directory.Date(d.Answers.At(s.Day)); f.Day.Validate() != nil {
			f.Day = ""
		}
	}
	for _, id := range s.Thing {
		if answer := normalize.Fold(d.Answers.At(id)); answer != "" {
			f.thing += answer + "/"
		}
	}
	return f
}

// Unnamed lists the codes of the dossiers of a death that do not say who has died, from a day on.
func Unnamed(facts []Fact, since directory.Date) (codes []string) {
	for _, f := range facts {
		if f.Kind == Death && f.Person.Name == "" && f.Standing != Dropped && f.decided >= since {
			codes = append(codes, f.Code)
		}
	}
	sorting.Sort(codes)
	return slices.Compact(codes)
}
