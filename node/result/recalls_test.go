package result_test

import (
	"fmt"
	"testing"
	"time"

	"motcua/node/result"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/replication"
)

func TestALargerProvinceIsNotAskedMoreOften(t *testing.T) {
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()

	for offices, want := range map[int]time.Duration{11: 30 * time.Minute, 100: 4 * time.Minute, 172: 4 * time.Minute} {
		recalls := result.Recalls{Env: &env.Env{Store: s}}
		recalls.Offices = func() (all []replication.Name) {
			for i := range offices {
				all = append(all, replication.Name(fmt.Sprint("H32.", i)))
			}
			return all
		}

		if gap, err := recalls.Jobs()[0].Step(t.Context()); gap != want || err != nil {
			t.Errorf("with %d offices, one is asked every %v (%v), want %v", offices, gap, err, want)
		}
	}
}
