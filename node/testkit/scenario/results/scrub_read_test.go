package results_test

import (
	"context"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/backup/scrub"
	"motcua/node/store"
)

// A machine that runs for an hour a day reads its data once a week, not once a start.
// keyless is an office that knows no key, and is asked nothing else.
type keyless struct{ scrub.Office }

func (keyless) Key(digest.Digest) (*signed.PublicKey, bool) { return nil, false }

func TestDataAreReadOnceAWeek(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, err := store.Open(t.TempDir(), store.Options{NoMerging: true})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		readings := map[time.Time]bool{}
		for day := range 16 {
			now := func() time.Time { return time.Now().AddDate(0, 0, day) }
			k, err := scrub.New(t.Context(), scrub.Config{Store: s, Office: keyless{}, Now: now, Log: slog.Default()})
			if err != nil {
				t.Fatal(err)
			}
			ctx, stop := context.WithTimeout(t.Context(), time.Hour)
			runKeeper(ctx, k, s)
			stop()
			r, err := scrub.ReportOf(s, now())
			if err != nil || now().Sub(r.Read) > scrub.ReadEvery || !r.Reading.IsZero() {
				t.Fatalf("day %d: %+v %v", day, r, err)
			}
			readings[r.Read] = true
		}
		if len(readings) != 3 {
			t.Errorf("readings in 16 days: %v", readings)
		}
	})
}
