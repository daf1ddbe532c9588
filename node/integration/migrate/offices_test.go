package migrate_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/command"
	"motcua/node/integration/migrate"
)

// changesOf reads one row of offices. Its code H32.22693 is that of xã Diên An, with an address in both languages.
func changesOf(t *testing.T, row string) ([]command.OfficeChange, *migrate.Book) {
	t.Helper()
	tables := catalogue.Tables{Levels: khanhhoa.Levels(), Offices: khanhhoa.Offices(), On: directory.DateOf(today)}
	for i := range tables.Offices {
		tables.Offices[i].Address = directory.Text{VI: "Thôn 1", EN: "Hamlet 1"}
	}
	b := &migrate.Book{Kind: migrate.OfOffices}
	if err := b.Read("a", []byte("code,name,level,parent,place,phone,address\n"+row)); err != nil {
		t.Fatal(err)
	}
	return migrate.Offices(b, tables), b
}

func TestCellsThatSayNothingNewEraseNothing(t *testing.T) {
	got, b := changesOf(t, "H32.22693,UBND xã Diên An,commune,,thị trấn Diên An,0258 372 7001,Thôn 1")
	name := directory.Text{VI: "Ủy ban nhân dân xã Diên An", EN: "People’s Committee of Diên An Commune"}
	if len(got) != 2 || got[0].Name != name || got[1].Address != (directory.Text{}) {
		t.Errorf("%+v %+v", got, b.Findings)
	}
}

func TestACommitteesNameGivesItsPlace(t *testing.T) {
	got, b := changesOf(t, "H32.22693,UBND phường Diên An,commune\nH32.90,Ủy ban nhân dân xã Mới,commune,H32")
	if len(got) != 2 || got[0].Place.VI != "phường Diên An" || got[1].Opened.Place.VI != "xã Mới" {
		t.Errorf("%+v %+v", got, b.Findings)
	}
}

func TestAnOfficesTelephoneCanBeDialled(t *testing.T) {
	for typed, want := range map[string]string{
		"2583727001": "02583727001", "905000111": "0905000111", "1900123456": "1900123456", "1022": "1022",
		"0258 372 7001": "0258 372 7001", "3727001": "",
	} {
		got, b := changesOf(t, "H32.90,Ban thử,department,H32,,"+typed)
		if (b.Errors() > 0) != (want == "") || want != "" && got[0].Opened.Phone != want {
			t.Errorf("%s is read as %s: %+v", typed, got[0].Opened.Phone, b.Findings)
		}
	}
}
