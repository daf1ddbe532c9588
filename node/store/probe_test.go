package store

import (
	"context"
	"errors"
	"testing"
	"time"
)

func TestAProbeWaitsWhileAnUpdateHangs(t *testing.T) {
	s, err := Open(t.TempDir(), Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	begun, free := make(chan struct{}), make(chan struct{})
	go s.Update(t.Context(), func(*Tx) error { close(begun); <-free; return nil })
	<-begun
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if err := s.Probe(ctx); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("behind an update that hangs: %v", err)
	}
	close(free)
	if err := s.Probe(t.Context()); err != nil {
		t.Error(err)
	}
}
