package main

import (
	"testing"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/directory/health"
	"motcua/node/signing"
)

func TestWhatKeepsAnOfficeFromSigningIsNamed(t *testing.T) {
	at := time.Unix(1_800_000_000, 0)
	for i, c := range []struct {
		edit func(*signing.Status)
		want health.Grade
	}{
		{func(*signing.Status) {}, health.Fine},
		{func(s *signing.Status) { s.Problem = "no socket" }, health.Wrong},
		{func(s *signing.Status) { s.Keys[0].Holder = "an" }, health.Wrong},
		{func(s *signing.Status) { s.Keys[0].Problem = "not plugged in" }, health.Wrong},
		{func(s *signing.Status) { s.Keys[0].Until = at.AddDate(0, 1, 0) }, health.Doubt},
		{func(s *signing.Status) { s.Keys[0].Trusted = false }, health.Doubt},
		{func(s *signing.Status) { s.Keys[0].SHA1 = true }, health.Doubt},
		{func(s *signing.Status) { s.Keys[0].Missing.Name = "CA" }, health.Doubt},
		{func(s *signing.Status) { s.RootProblems = []string{"ran out"} }, health.Doubt},
	} {
		key := signing.KeyStatus{Holder: "office", Until: at.AddDate(1, 0, 0), Trusted: true}
		s := signing.Status{SetUp: true, Keys: []signing.KeyStatus{key}}
		if c.edit(&s); doctor.Worst(doctor.Signing(s, at)) != c.want {
			t.Errorf("case %d: %v, want %s", i, doctor.Signing(s, at), c.want)
		}
	}
}
