package eligibility

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/lazy"
	"motcua/node/base/sorting"
	"motcua/node/dossier/form"
)

// The bounds of a body.
const (
	maxLines  = 50 // sources, and rules
	maxAge    = 120
	maxMonths = 600
	maxDays   = 730
	maxTimes  = 5
)

// word is the form of ids, and of the answers that a source may ask for. No name or number has it, so a trial cannot
// ask an office about one person.
var word = lazy.Regexp(`^[a-z][a-z0-9_]{0,39}$`)

type findings []catalogue.Finding

func (all *findings) add(when bool, code catalogue.Fault, path string, args ...string) {
	if when {
		*all = append(*all, catalogue.Finding{Code: code, Path: path, Args: args})
	}
}

// Lint checks the body of the annex that an editor has written.
func Lint(body []byte, t catalogue.Tables) []catalogue.Finding {
	var b Body
	if err := catalogue.DecodeStrictly(body, &b); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	own, _ := Read(nil) // it also serves catalogues that lack its procedures
	found := append(b.errors(), b.unknown(t.Newest(), own)...)
	for i, r := range b.Rules {
		found.add(r.Unconfirmed != "", catalogue.Unconfirmed, rulePath(i), r.Unconfirmed)
	}
	return found
}

func rulePath(i int) string   { return fmt.Sprintf("rules[%d]", i) }
func sourcePath(i int) string { return fmt.Sprintf("sources[%d]", i) }

// errors are the faults that need no tables. A body with one of them is not used.
func (b Body) errors() (found findings) {
	const bad = catalogue.BadAnnex
	tooMany := max(len(b.Sources), len(b.Rules)) > maxLines
	found.add(tooMany, bad, "", fmt.Sprintf("at most %d sources, and as many rules", maxLines))
	facts := listedFacts()
	for i, s := range b.Sources {
		facts = append(facts, s.Fact)
		found.add(!word().MatchString(s.Fact), catalogue.AnnexID, sourcePath(i)+".fact", s.Fact)
		found.add(s.Person == "" || len(s.Procedures) == 0, bad, sourcePath(i), "give procedures and person")
		for _, answer := range slices.Concat(slices.Collect(maps.Values(s.When))...) {
			found.add(answer != "" && !word().MatchString(answer), bad, sourcePath(i)+".when", answer+" is no id of an option")
		}
	}
	known := func(path string, named ...string) {
		for _, fact := range named {
			found.add(fact != "" && !slices.Contains(facts, fact), bad, path, "no source or list gives the fact "+fact)
		}
	}
	for i, s := range b.Sources {
		known(sourcePath(i)+".ends", s.Ends)
	}
	for i, r := range b.Rules {
		path, again := rulePath(i), slices.ContainsFunc(b.Rules[:i], func(o Rule) bool { return o.ID == r.ID })
		found.add(again || !word().MatchString(r.ID), catalogue.AnnexID, path+".id", r.ID)
		found.add(!word().MatchString(r.Matter), catalogue.AnnexID, path+".matter", r.Matter)
		found.add(r.Name.VI == "", catalogue.AnnexText, path+".name")
		found.add(r.Text.VI == "", catalogue.AnnexText, path+".text")
		found.add(r.Basis == "", catalogue.AnnexText, path+".basis")
		found.add(r.fault() != "", bad, path, r.fault())
		known(path, slices.Concat(r.Needs, r.Unless, []string{r.Fact, r.Done})...)
	}
	return found
}

// fault says what is wrong with a rule's own members, "" for nothing.
func (r Rule) fault() string {
	within := func(n, most int) bool { return n >= 0 && n <= most }
	switch {
	case r.Valid.From == "" || r.Valid.Validate() != nil:
		return "valid needs from, and perhaps a later to, as yyyy-mm-dd"
	case r.Action != Prepare && r.Action != Remind && r.Action != Task:
		return "action is prepare, remind or task"
	case r.Procedure == "":
		return "give the procedure"
	case (r.Age == 0) == (r.Fact == "") || r.Fact == Resides:
		return "give either an age or a fact, which is not " + Resides
	case !within(r.Age, maxAge) || !within(r.Months, maxMonths) || !within(r.Times, maxTimes):
		return fmt.Sprintf("age is at most %d, months %d and times %d", maxAge, maxMonths, maxTimes)
	case !within(r.DaysBefore, maxDays) || !within(r.DaysAfter, maxDays):
		return fmt.Sprintf("days_before and days_after are 0 to %d", maxDays)
	case r.Age > 0 && r.Months+r.Times+r.DaysAfter > 0:
		return "months, times and days_after go with a fact, not with an age"
	case r.Fact != "" && r.DaysBefore+r.DaysAfter == 0:
		return "give days_before or days_after, or the case is open for one day"
	case r.Times > 0 && (r.Months == 0 || slices.Contains(listedFacts(), r.Fact)):
		return "times needs months, and a fact that only dossiers give"
	case r.Done == "" && (r.Action == Prepare || r.Times > 1):
		return "give done, or those who have applied are asked too"
	}
	return ""
}

// unknown finds the procedures, questions and papers that the catalogue lacks. It passes over the lines of own.
func (b Body) unknown(procedures map[string]directory.Procedure, own Body) (found findings) {
	questions := func(path, code string, ids ...string) {
		p, known := procedures[code]
		found.add(!known, catalogue.NotInCatalogue, path, code)
		f, err := form.Compile(p.Form)
		for _, id := range ids {
			found.add(err == nil && id != "" && !asks(f, id), catalogue.NotInCatalogue, path, code+": "+id)
		}
	}
	for i, s := range b.Sources {
		ids := slices.Concat(sorting.Keys(s.When), s.Thing, []string{s.Person + ".name", s.Day})
		for _, code := range s.Procedures {
			if !has(own.Sources, s) {
				questions(sourcePath(i), code, ids...)
			}
		}
	}
	for i, r := range b.Rules {
		if has(own.Rules, r) || r.Action == Remind { // what another body handles may be a listed entry
			continue
		}
		d := r.Draft
		questions(rulePath(i), r.Procedure, slices.Concat(
			sorting.Keys(d.Fixed), sorting.Keys(d.Copies), d.Asks, []string{d.Applicant})...)
		papers := procedures[r.Procedure].Requirements
		asked := slices.ContainsFunc(papers, func(q directory.Requirement) bool { return q.ID == d.Result })
		found.add(d.Result != "" && !asked, catalogue.NotInCatalogue, rulePath(i), r.Procedure+": "+d.Result)
	}
	return found
}

func has[T any](all []T, one T) bool {
	return slices.ContainsFunc(all, func(x T) bool { return reflect.DeepEqual(x, one) })
}

// asks tells whether a form has a question, or a group, with an id.
func asks(f *form.Form, id string) bool {
	return slices.ContainsFunc(f.Fields(), func(q form.Field) bool { return q.Under(id) })
}
