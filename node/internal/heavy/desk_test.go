package heavy

import (
	"testing"
	"time"
)

func TestWorkGivesWayToTheDeskForSomeTime(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		waits := func(calm, want time.Duration) {
			t.Helper()
			begun := time.Now()
			if b.GiveWay(t.Context(), calm, time.Minute); time.Since(begun).Round(time.Second) != want {
				t.Errorf("waited %v, want %v", time.Since(begun), want)
			}
		}
		waits(time.Second, 0)
		done := b.Attend()
		waits(0, time.Minute)
		time.AfterFunc(3*time.Second, done)
		waits(0, 3*time.Second)
		waits(2*time.Second, 2*time.Second)
		waits(time.Second, 0)
	})
}
