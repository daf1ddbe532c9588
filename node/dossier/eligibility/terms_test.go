package eligibility_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"motcua/directory"
	. "motcua/node/dossier/eligibility"
)

// byTerms picks facts as an office with an index does.
func (w *records) byTerms(since, on directory.Date) []Fact {
	index := map[string][]int{}
	for i := range w.facts {
		for _, term := range w.facts[i].Terms() {
			index[term] = append(index[term], i)
		}
	}

	picked, seen := w.rules.Listed(w.list, on), map[int]bool{}
	pick := func(terms []string) {
		for _, term := range terms {
			for _, i := range index[term] {
				if !seen[i] {
					seen[i] = true
					picked = append(picked, w.facts[i])
				}
			}
		}
	}
	pick(w.rules.CauseTerms(since, on))
	for _, f := range slices.Clone(picked) {
		pick(w.rules.GroundTerms(&f, since, on))
	}
	return picked
}

func (w *records) casesSince(facts []Fact, since, on directory.Date) (lines []string) {
	for _, c := range w.rules.Cases(facts, on) {
		if c.Until != "" && c.Until < since {
			continue
		}

		var filed string
		if c.Filed != nil {
			filed = c.Filed.Code
		}
		lines = append(lines, fmt.Sprintln(c.Rule.ID, c.Keys, c.Cause.Code, len(c.Grounds), c.To, c.Day, filed, c.Doubt))
	}
	return lines
}

func TestTheFactsOfTheTermsGiveTheCasesOfAllFacts(t *testing.T) {
	today := day(2027, 2, 28)
	w := &records{Rand: rand.New(rand.NewPCG(2, 1)), rules: builtin(t)}
	for i, p := range makeTown(2, 4000, today).people {
		w.write(p)
		if p.relative != nil && i%10 == 0 { // whoever applies may bear the name of somebody who died long ago
			death := map[string]any{"deceased": w.group(p.relative, false), "death": map[string]any{"day": "2015-03-01"}}
			w.file("1.000656", paper{"approved", day(2015, 3, 5)}, p, death)
		}
	}

	for _, on := range []directory.Date{dateOf(today), "2028-01-31", "2032-06-30"} {
		for _, since := range []directory.Date{on, on.AddDays(-730)} {
			all := append(w.rules.Listed(w.list, on), w.facts...)
			picked := w.byTerms(since, on)
			if len(picked) >= len(all) {
				t.Errorf("on %s: all %d facts are picked", on, len(all))
			}

			got, want := w.casesSince(picked, since, on), w.casesSince(all, since, on)
			if len(want) == 0 || !slices.Equal(got, want) {
				t.Errorf("from %s to %s: %d cases, want the same %d as of all facts", since, on, len(got), len(want))
			}
		}
	}
}
