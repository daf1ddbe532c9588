package lifecycle

import (
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/store"
)

func TestATableAnswersEveryQuestion(t *testing.T) {
	for want, spoil := range map[string]func(*Table){
		"Place is missing":           func(t *Table) { t.Place = store.Place{} },
		"Title needs both":           func(t *Table) { t.Title.EN = "" },
		"Owner has no answer":        func(t *Table) { t.Owner = Owner{} },
		"Persons has no answer":      func(t *Table) { t.Persons = Persons{} },
		"Kept has no answer":         func(t *Table) { t.Kept = Retention{} },
		"Merger has no answer":       func(t *Table) { t.Merger = Merger{} },
		"Loss has no answer":         func(t *Table) { t.Loss = Loss{} },
		"Owner needs a reference":    func(t *Table) { t.Owner = Dossier(nil) },
		"OfDossier needs a dossier":  func(t *Table) { t.Persons = OfDossier },
		"WithOwner needs a dossier":  func(t *Table) { t.Kept = WithOwner },
		"Merger needs both":          func(t *Table) { t.Merger = Stays(directory.Text{}) },
		"Loss needs both":            func(t *Table) { t.Loss = Lost(directory.Text{}) },
		"only books can be ReadOnly": func(t *Table) { t.Merger = ReadOnly },
	} {
		table := Cache(store.SettingPlace("trial"))
		spoil(&table)
		if err := table.Validate(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error = %v, want %q", err, want)
		}
	}
}

func TestNoRowHasTwoLifeCycles(t *testing.T) {
	var r Registry
	for _, step := range []struct {
		service string
		place   store.Place
		taken   bool
	}{
		{"a", store.SettingPlace("sent/one/"), true},
		{"a", store.SettingPlace("sent/one/"), true}, // it replaces itself
		{"b", store.SettingPlace("sent/one/1"), false},
		{"b", store.SettingPlace("sent/"), false},
		{"b", store.SettingPlace("sent"), true},
		{"c", store.BookPlace("sent/one/"), true},
	} {
		if err := r.Declare(step.service, []Table{Cache(step.place)}); (err == nil) != step.taken {
			t.Errorf("%s declares %s: error = %v", step.service, step.place, err)
		}
	}
	if got := len(r.All()); got != 3 {
		t.Errorf("tables = %d, want 3", got)
	}
}

func TestARefusedDeclarationChangesNothing(t *testing.T) {
	var r Registry
	first, second, third := store.BookPlace("first"), store.BookPlace("second"), store.BookPlace("third")
	for service, place := range map[string]store.Place{"a": first, "b": second} {
		if err := r.Declare(service, []Table{Cache(place)}); err != nil {
			t.Fatal(err)
		}
	}

	for _, service := range []string{"a", "c"} {
		if r.Declare(service, []Table{Cache(third), Cache(second)}) == nil {
			t.Fatalf("%s takes the table of b", service)
		}
	}

	for place, want := range map[store.Place]bool{first: true, second: true, third: false} {
		if _, got := r.Find(place); got != want {
			t.Errorf("%s is declared: %v, want %v", place, got, want)
		}
	}
}
