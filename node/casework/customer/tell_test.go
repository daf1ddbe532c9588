//go:build e2e

// These tests are quick to run but slow to build: for a test inside this package, Go compiles office again.

package customer

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"motcua/replication/job"
)

func TestOfficesAreTriedEverLessOftenUntilThereIsNews(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		begun, wake, minutes := time.Now(), new(job.Signal), make(chan float64, 100)
		go job.Run(t.Context(), nil, slowing("persons/tell", wake, func(context.Context) error {
			minutes <- time.Since(begun).Minutes()
			return nil
		}))
		time.AfterFunc(200*time.Minute, wake.Send)
		var got []float64
		want := []float64{5, 15, 35, 75, 135, 195, 200, 205}
		for range want {
			got = append(got, <-minutes)
		}
		if !slices.Equal(got, want) {
			t.Errorf("tried after %v minutes, want %v", got, want)
		}
	})
}
