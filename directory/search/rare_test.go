package search_test

import (
	"slices"
	"sync"
	"testing"

	"motcua/crypto/testdata/testenv"
	"motcua/directory/card"
	"motcua/directory/search"
)

// rareCodes are those of the entries that only the province's list has.
func rareCodes() map[string]bool {
	rare := map[string]bool{}
	for _, l := range source2025().Listed {
		rare[l.Code] = l.FromList
	}
	return rare
}

// Several entries may have one name, at different levels or in long names that differ only at their ends.
func TestEveryNameOfTheListFindsItsEntry(t *testing.T) {
	for i, l := range source2025().Listed {
		if !l.FromList {
			continue
		}
		if got := offered(province2025().Search(l.Code, "")); !slices.Equal(got, []string{l.Code}) {
			t.Errorf("%s finds %v", l.Code, got)
		}
		if i%5 != 0 && !testenv.Long() {
			continue
		}

		r := province2025().Search(l.Name.VI, "")
		if r.Near || !slices.ContainsFunc(r.Hits, func(h search.Hit) bool { return h.Code() == l.Code }) {
			t.Errorf("%s %q finds %v (near: %t)", l.Code, l.Name.VI, offered(r), r.Near)
		}
	}
}

var withoutList = sync.OnceValue(func() *search.Index {
	s := source2025()
	s.Listed = slices.DeleteFunc(s.Listed, func(l card.Listed) bool { return l.FromList })
	return search.New(s)
})

func TestTheListHidesNoProcedureThatWasFoundFirst(t *testing.T) {
	for _, q := range readQuestions(t, "testdata/questions-2025.tsv") {
		before := withoutList().Search(q.text, "")
		if before.Near || !slices.Contains(q.answers, before.Hits[0].Code()) {
			continue
		}
		if got := offered(province2025().Search(q.text, "")); !slices.Contains(got, before.Hits[0].Code()) {
			t.Errorf("%q finds %v, want %s among them", q.text, got, before.Hits[0].Code())
		}
	}
}

func TestAFieldListsWhatCanBeFiledFirst(t *testing.T) {
	r := province2025().Search("", "education")
	firstListed := slices.IndexFunc(r.Hits, func(h search.Hit) bool { return h.Listed != nil })
	if firstListed != len(r.Procedures) {
		t.Errorf("the first listed entry is hit %d, want it after the %d procedures", firstListed, len(r.Procedures))
	}
	if last := r.Hits[len(r.Hits)-1].Listed; !last.FromList {
		t.Errorf("the last hit is %s, want one that only the list has", last.Code)
	}
}

func TestAnotherCodeOfAProcedureFindsIt(t *testing.T) {
	if got := offered(province2025().Search("1.012929", "")); !slices.Equal(got, []string{"2.001481"}) {
		t.Errorf("the national code of founding an association finds %v, want 2.001481", got)
	}
}

func TestEverySayingOfTheListFindsItsEntry(t *testing.T) {
	rare := rareCodes()
	for _, s := range source2025().Words.Procedures {
		for _, said := range s.Said {
			if !rare[s.Code] {
				break
			}
			if got := offered(province2025().Search(said, "")); !slices.Contains(got, s.Code) {
				t.Errorf("%q finds %v, want %s", said, got, s.Code)
			}
		}
	}
}
