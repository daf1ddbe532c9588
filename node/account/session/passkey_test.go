package session

import "testing"

func TestPasskeysAreForTheDomainSharedWithTheProvince(t *testing.T) {
	for _, c := range [][3]string{
		{"xa.motcua.example.vn", "motcua.example.vn", "motcua.example.vn"},
		{"xa.example.vn", "motcua.example.vn", "example.vn"},
		{"notexample.vn", "example.vn", "notexample.vn"},
		{"xa.gov.vn", "tinh.gov.vn", "xa.gov.vn"},
		{"xa.example.vn", "", "xa.example.vn"},
	} {
		if got := (Site{Host: c[0], Origin: "https://" + c[0]}).ForPasskeys(c[1]).Host; got != c[2] {
			t.Errorf("%s beside %q: %s, want %s", c[0], c[1], got, c[2])
		}
	}
}
