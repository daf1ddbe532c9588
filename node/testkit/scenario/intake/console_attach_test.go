package intake_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/office/console"
	"motcua/node/testkit/officetest"
)

func TestAVersionThatRenamesADocumentWarnsOfItsFile(t *testing.T) {
	version := func(document string) directory.Procedure {
		required := []directory.Requirement{{ID: "form", Name: directory.Text{VI: document}}}
		return directory.Procedure{Code: "1.001193", Version: 1, Requirements: required}
	}
	attaching := func(file string) []directory.Annex {
		return []directory.Annex{officetest.Attaching("1.001193", "form", []byte(file))}
	}
	tables := catalogue.Tables{Procedures: []directory.Procedure{version("Mẫu 1")}, Annexes: attaching("a")}
	for _, c := range []struct {
		document, file string
		want           int
	}{{"Mẫu 1", "a", 0}, {"Mẫu 2", "a", 1}, {"Mẫu 2", "b", 0}} {
		next := catalogue.Catalogue{Entries: []catalogue.Entry{{Procedure: version(c.document)}}}
		if got := console.KeptFileFindings(next, attaching(c.file), tables); len(got) != c.want {
			t.Errorf("%+v: %v", c, got)
		}
	}
}
