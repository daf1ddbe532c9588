//go:build e2e && long

package web

import (
	"testing"

	"motcua/crypto/testenv"
)

func TestTheHeadsNumbersAreTheirListsInMoreHistories(t *testing.T) {
	for seed := range testenv.MoreSeeds(6) {
		headsNumbersAreTheirLists(t, seed)
	}
}

func TestEveryCountEqualsItsListInLongerHistories(t *testing.T) {
	for seed := range testenv.MoreSeeds(2) {
		countsEqualLists(t, seed, 60, 2, 5)
	}
}
