package api

import (
	"fmt"
	"testing"

	"motcua/node/store"
)

func TestAPausedOfficeHasItsOwnProblem(t *testing.T) {
	p := problemOf(fmt.Errorf("%w: %w", store.ErrUnsure, store.ErrFenced), "en")
	if p == nil || p.Status != 503 || p.Code != "paused" {
		t.Errorf("problem = %+v, want 503 paused", p)
	}
}
