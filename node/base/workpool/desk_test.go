package workpool

import (
	"bytes"
	"context"
	"io"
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

func TestOnlyAVisitorsUploadGivesWay(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		defer b.Attend()()
		for ctx, want := range map[context.Context]time.Duration{
			t.Context(): 0, visitor(t.Context(), "a", "s"): 4 * stepPause,
		} {
			begun, body := time.Now(), io.NopCloser(bytes.NewReader(make([]byte, 4*streamStep)))
			if n, _ := io.Copy(io.Discard, b.Upload(ctx, body)); n != 4*streamStep || time.Since(begun) != want {
				t.Errorf("%d bytes in %v, want %v", n, time.Since(begun), want)
			}
		}
	})
}
