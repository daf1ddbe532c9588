package main

import (
	"strings"
	"testing"

	"motcua/cmd/doctor"
	"motcua/node/till"
)

func TestAnOfficeIsToldWhatItsReceiptsLack(t *testing.T) {
	for words, c := range map[string]struct {
		till.Standing
		want doctor.Grade
	}{
		"1 January 2027":   {till.Standing{TakesFees: true}, doctor.Doubt},
		"no fee":           {till.Standing{Mandatory: true}, doctor.Fine},
		"at once":          {till.Standing{Mandatory: true, TakesFees: true}, doctor.Doubt},
		"cannot be signed": {till.Standing{SetUp: true, Left: 900, Unsigned: 1}, doctor.Wrong},
		"left: 0":          {till.Standing{SetUp: true, Signer: true}, doctor.Wrong},
		"electronic; the":  {till.Standing{SetUp: true, Signer: true, Left: 900}, doctor.Fine},
	} {
		s := healthyNode()
		s.Receipts = &c.Standing
		if f := findingOf(t, "receipts", doctor.Node(s, checkedAt)); f.Grade != c.want || !strings.Contains(f.Words, words) {
			t.Errorf("%s: %+v", words, f)
		}
	}
}
