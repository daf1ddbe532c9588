//go:build e2e && long

package transfer_test

import (
	"fmt"
	"testing"

	"motcua/crypto/testenv"
)

func TestParcelsSurviveMoreSchedules(t *testing.T) {
	for seed := range testenv.MoreSeeds(39) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { surviveSchedule(t, seed) })
	}
}
