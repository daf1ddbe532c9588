package dossier

import (
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/golden"
	"motcua/directory"
)

func TestAFilerKeepsItsFormAndIsToldUnlessThereIsAMandate(t *testing.T) {
	s := Submission{
		Applicant: Applicant{Name: "Sáu", Phone: "0905000001"}, Reused: []Reused{{digest.Of(nil), "A", "H32.1", true}},
		Filer: &Filer{
			Person: Applicant{Name: "Hải", Phone: "0905000002"}, Authority: Authority{Kind: Authorised, Mandate: true},
			Relation: "authorised", As: directory.Text{VI: "Cháu"}, Papers: []directory.Requirement{{ID: "by_kinship"}},
			Waived: []string{"agent"}, Proved: true, GiverProved: true,
		},
	}
	b, err := cbor.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "submission-for-another", b)
	for mandate, want := range map[bool]Applicant{true: s.Applicant, false: s.Filer.Person} {
		s.Filer.Authority.Mandate = mandate
		if Contact(s.Applicant, s.Handing()) != want || TrackNumbers(s.Applicant, s.Handing())[0] != want.Phone {
			t.Errorf("mandate %v: %s is not who is told and tracks", mandate, want.Name)
		}
	}
}
