//go:build e2e && long

package courier_test

import (
	"fmt"
	"testing"

	"motcua/crypto/testdata/testenv"
)

func TestParcelsSurviveMoreSchedules(t *testing.T) {
	for seed := range testenv.MoreSeeds(39) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { surviveSchedule(t, seed) })
	}
}
