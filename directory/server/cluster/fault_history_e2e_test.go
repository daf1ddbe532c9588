//go:build e2e && long

package cluster_test

import (
	"fmt"
	"testing"

	"motcua/crypto/testenv"
)

func TestNoFaultIsSeenWithMoreSeeds(t *testing.T) {
	for seed := range testenv.MoreSeeds(2) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { checkHistory(t, seed) })
	}
}
