package backup_test

import (
	"bytes"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/replication/transport"
)

// TestAFileComesBackBeforeWhatIsStreamed: what the guardian keeps is fetched while a large file is on its way there,
// which then goes on.
func TestAFileComesBackBeforeWhatIsStreamed(t *testing.T) {
	in(t, func(t *testing.T, w *world) {
		w.keeper("G", 0)
		o := w.office("O")
		var got bytes.Buffer
		if err := o.stream.File(t.Context(), o.attach(noise(10)), 26, &got); err == nil {
			t.Error("fetched before anything was streamed")
		}
		sealed, err := o.blobs.Put(t.Context(), bytes.NewReader(noise(100_000)), 1<<20)
		w.fatal(err)
		w.fatal(o.round(time.Minute))
		o.attach(noise(12 << 20))
		o.link.SetCeilings(transport.Ceilings{All: 16 << 10}) // thirteen minutes
		done := make(chan error, 1)
		go func() { done <- o.round(time.Hour) }()
		time.Sleep(10 * time.Second)
		begun := time.Now()
		w.fatal(o.stream.File(t.Context(), sealed.Blob, sealed.Sealed, &got))
		if time.Since(begun) > 30*time.Second || digest.Of(got.Bytes()) != sealed.Blob {
			t.Errorf("%d bytes after %v", got.Len(), time.Since(begun))
		}
		w.fatal(<-done)
	})
}
