//go:build e2e && long

package office_test

import (
	"fmt"
	"testing"

	"motcua/crypto/testenv"
)

func TestOfficesSurviveMoreSchedules(t *testing.T) {
	for seed := range testenv.MoreSeeds(2) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { surviveSchedule(t, seed) })
	}
}
