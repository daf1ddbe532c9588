//go:build e2e && long

package casework_test

import (
	"fmt"
	"testing"

	"motcua/crypto/testenv"
)

func TestMessagesArriveOnceAndInOrderWithMoreSeeds(t *testing.T) {
	for seed := range testenv.MoreSeeds(8) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { storm(t, seed) })
	}
}
