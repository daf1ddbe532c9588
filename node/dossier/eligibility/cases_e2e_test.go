//go:build e2e && long

package eligibility_test

import (
	"testing"
	"time"
)

func TestAHundredThousandPeopleAgainstTheOracle(t *testing.T) {
	for i, today := range []time.Time{day(2026, 12, 31), day(2027, 2, 28), day(2028, 2, 29)} {
		againstTheOracle(t, uint64(10+i), 100_000, today)
	}
}
