package cli

import (
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"
)

func TestACommandMayWaitForItsServers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exited := make(chan int)
		ctx, interrupt := context.WithCancel(t.Context())
		ctx = EnforceStop(ctx, CommandGrace, io.Discard, func(code int) { exited <- code })

		began := time.Now()
		interrupt()
		ExtendGrace(ctx)
		<-exited

		if waited := time.Since(began).Truncate(time.Second); waited != ServerGrace {
			t.Errorf("it was ended after %v, want %v", waited, ServerGrace)
		}
	})
}
