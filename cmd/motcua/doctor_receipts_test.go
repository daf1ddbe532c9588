package main

import (
	"strings"
	"testing"

	"motcua/cmd/internal/doctor"
	"motcua/directory/health"
	"motcua/node/payment"
)

func TestAnOfficeIsToldWhatItsReceiptsLack(t *testing.T) {
	for words, c := range map[string]struct {
		payment.Standing
		want health.Grade
	}{
		"1 January 2027":   {payment.Standing{TakesFees: true}, health.Doubt},
		"no fee":           {payment.Standing{Mandatory: true}, health.Fine},
		"at once":          {payment.Standing{Mandatory: true, TakesFees: true}, health.Doubt},
		"cannot be signed": {payment.Standing{SetUp: true, Left: 900, Unsigned: 1}, health.Wrong},
		"left: 0":          {payment.Standing{SetUp: true, Signer: true}, health.Wrong},
		"electronic; the":  {payment.Standing{SetUp: true, Signer: true, Left: 900}, health.Fine},
	} {
		s := healthyNode()
		s.Receipts = &c.Standing
		if f := findingOf(t, "receipts", doctor.Node(s, checkedAt)); f.Grade != c.want || !strings.Contains(f.Words, words) {
			t.Errorf("%s: %+v", words, f)
		}
	}
}
