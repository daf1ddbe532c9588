package casework_test

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

func TestYearOfBirthOfANumber(t *testing.T) {
	l := ledger.Ledger{Env: &env.Env{}}
	for id, want := range map[string]int{"056190000001": 1990, "056085000001": 1985, "056201000001": 2001,
		"056315000001": 2015, "4200123456": 0, "05619000000x": 0, "": 0} {
		s := dossier.Submission{Applicant: dossier.Applicant{Identity: id}}
		if got := l.SubmissionRow(digest.Digest{}, s).Born; got != want {
			t.Errorf("%s: %d, want %d", id, got, want)
		}
	}
}
