package builtin

import (
	"reflect"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
)

const someDay directory.Date = "2026-11-25"

func published(s khanhhoa.State) catalogue.Tables {
	p := TablesOf(s)
	return catalogue.Tables{
		Levels: p.Levels, Offices: p.Offices, Fields: p.Fields, Procedures: p.Procedures, Annexes: p.Annexes,
	}
}

func TestOneStateIsNeverLaidOverTheOther(t *testing.T) {
	three, two := published(khanhhoa.ThreeTiers), published(khanhhoa.TwoTiers)
	if _, err := ToPublish(khanhhoa.TwoTiers, three, someDay); err == nil {
		t.Error("two tiers were published over districts")
	}
	if _, err := ToPublish("", two, someDay); err == nil {
		t.Error("districts were published over two tiers")
	}
	if p, err := ToPublish(khanhhoa.TwoTiers, two, someDay); err != nil || len(p.Offices)+len(p.Annexes) > 0 {
		t.Errorf("a repeat replaces %d offices and %d annexes: %v", len(p.Offices), len(p.Annexes), err)
	}
	three.Offices = two.Offices // after the reform
	p, err := ToPublish(khanhhoa.TwoTiers, three, someDay)
	if err != nil || len(p.Procedures) != len(two.Procedures) {
		t.Fatalf("%d procedures after the reform: %v", len(p.Procedures), err)
	}
	old := three.Newest()
	for _, v := range p.Procedures {
		if v.Version != old[v.Code].Version+1 {
			t.Errorf("%s comes as version %d after %d", v.Code, v.Version, old[v.Code].Version)
		}
	}
}

func TestContactsAreKeptAndNoneIsMadeUp(t *testing.T) {
	have := catalogue.Tables{Offices: khanhhoa.Offices()}
	have.Offices[0].Phone, have.Offices[0].Address = "0258 000 0001", directory.Text{VI: "Trụ sở"}
	p, err := ToPublish(khanhhoa.ThreeTiers, have, someDay)
	if err != nil || !reflect.DeepEqual(p.Offices, have.Offices) {
		t.Errorf("the offices change: %v", err)
	}
}
