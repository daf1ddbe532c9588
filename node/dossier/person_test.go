package dossier

import "testing"

func TestASpellingOrADigitIsTheSamePerson(t *testing.T) {
	const number = "056185000123"
	first := Applicant{Name: "Nguyễn Văn Hải", Identity: number}
	for _, c := range []struct {
		name, identity string
		want           bool
	}{
		{"NGUYEN VAN HAI", number, true},
		{"Nguyễn Văn Hảo", number, true},
		{"Nguyễn Hải", number, true},
		{"Hải Nguyễn Văn", number, true},
		{"Nguyễn Văn Hải", "056185000132", true},
		{"Nguyễn Văn Hải", "", true},
		{"Trần Thị Sáu", number, false},
		{"Hải", number, false},
		{"Nguyễn Văn Hải", "056191000777", false},
		{"Nguyễn Văn Hảo", "056185000124", false},
		{"Trần Thị Sáu", "", false},
	} {
		other := Applicant{Name: c.name, Identity: c.identity}
		if IsSamePerson(first, other) != c.want || IsSamePerson(other, first) != c.want {
			t.Errorf("%s, %s: the same person = %v, want %v", c.name, c.identity, !c.want, c.want)
		}
	}
}
