package main

import (
	"testing"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/node/signing"
)

func TestWhatKeepsAnOfficeFromSigningIsNamed(t *testing.T) {
	at := time.Unix(1_800_000_000, 0)
	for i, c := range []struct {
		edit func(*signing.Status)
		want doctor.Grade
	}{
		{func(*signing.Status) {}, doctor.Fine},
		{func(s *signing.Status) { s.Problem = "no socket" }, doctor.Wrong},
		{func(s *signing.Status) { s.Keys[0].Holder = "an" }, doctor.Wrong},
		{func(s *signing.Status) { s.Keys[0].Problem = "not plugged in" }, doctor.Wrong},
		{func(s *signing.Status) { s.Keys[0].Until = at.AddDate(0, 1, 0) }, doctor.Doubt},
		{func(s *signing.Status) { s.Keys[0].Trusted = false }, doctor.Doubt},
		{func(s *signing.Status) { s.Keys[0].SHA1 = true }, doctor.Doubt},
		{func(s *signing.Status) { s.Keys[0].Missing.Name = "CA" }, doctor.Doubt},
		{func(s *signing.Status) { s.RootProblems = []string{"ran out"} }, doctor.Doubt},
	} {
		key := signing.KeyStatus{Holder: "office", Until: at.AddDate(1, 0, 0), Trusted: true}
		s := signing.Status{SetUp: true, Keys: []signing.KeyStatus{key}}
		if c.edit(&s); doctor.Worst(doctor.Signing(s, at)) != c.want {
			t.Errorf("case %d: %v, want %s", i, doctor.Signing(s, at), c.want)
		}
	}
}
