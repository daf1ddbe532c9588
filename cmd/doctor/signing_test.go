package doctor

import (
	"testing"
	"time"

	"motcua/node/signing"
)

func TestWhatKeepsAnOfficeFromSigningIsNamed(t *testing.T) {
	at := time.Unix(1_800_000_000, 0)
	for i, c := range []struct {
		edit func(*signing.Status)
		want Grade
	}{
		{func(*signing.Status) {}, Fine},
		{func(s *signing.Status) { s.Problem = "no socket" }, Wrong},
		{func(s *signing.Status) { s.Keys[0].Holder = "an" }, Wrong},
		{func(s *signing.Status) { s.Keys[0].Problem = "not plugged in" }, Wrong},
		{func(s *signing.Status) { s.Keys[0].Until = at.AddDate(0, 1, 0) }, Doubt},
		{func(s *signing.Status) { s.Keys[0].Trusted = false }, Doubt},
		{func(s *signing.Status) { s.Keys[0].SHA1 = true }, Doubt},
		{func(s *signing.Status) { s.Keys[0].Missing.Name = "CA" }, Doubt},
		{func(s *signing.Status) { s.RootProblems = []string{"ran out"} }, Doubt},
	} {
		key := signing.KeyStatus{Holder: "office", Until: at.AddDate(1, 0, 0), Trusted: true}
		s := signing.Status{SetUp: true, Keys: []signing.KeyStatus{key}}
		if c.edit(&s); Worst(Signing(s, at)) != c.want {
			t.Errorf("case %d: %v, want %s", i, Signing(s, at), c.want)
		}
	}
}
