package s3

import (
	"context"
	"errors"
	"io/fs"
	"net/http"
	"time"

	"motcua/replication/backupserver"
)

// writePause is the least time between two writes of one object. Cloudflare R2 and Google Cloud Storage refuse an
// earlier one with status 429.
const writePause = time.Second

// errOvertaken is the error of an upload that is given up, because a repeat could undo another server's write.
var errOvertaken = errors.New("the store refuses to replace the object so soon: another server may have written it")

// pausing delays the failure of an upload, because the library repeats one sooner than a store may take it.
type pausing struct{ http.RoundTripper }

// onRefusal is the context key of a func() that is called after the pause that follows a status 429.
type onRefusal struct{}

func (p pausing) RoundTrip(r *http.Request) (*http.Response, error) {
	answer, err := p.RoundTripper.RoundTrip(r)
	failed := err != nil || answer.StatusCode >= http.StatusBadRequest
	if !failed || r.Method != http.MethodPut {
		return answer, err
	}

	pause(r.Context())
	refused := err == nil && answer.StatusCode == http.StatusTooManyRequests
	if call, ok := r.Context().Value(onRefusal{}).(func()); ok && refused {
		call()
	}
	return answer, err
}

// pause waits for writePause, or until ctx ends.
func pause(ctx context.Context) {
	select {
	case <-time.After(writePause):
	case <-ctx.Done():
	}
}

// yielding returns the context of an upload. After a refusal that context ends, with a cause, unless the object is
// missing. So the library repeats only an upload that replaces nothing.
func (b *Bucket) yielding(ctx context.Context, key string) (context.Context, context.CancelCauseFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	return context.WithValue(ctx, onRefusal{}, func() {
		_, err := b.Size(ctx, key)
		if err == nil {
			cancel(errOvertaken)
		} else if !errors.Is(err, fs.ErrNotExist) {
			cancel(err)
		}
	}), cancel
}

// writeOnce calls write unless the object is there. It is for an object that any server may write for all.
func writeOnce(ctx context.Context, store backupserver.Bucket, key string, write func() error) error {
	_, err := store.Size(ctx, key)
	if errors.Is(err, fs.ErrNotExist) {
		err = write()
	}
	if errors.Is(err, errOvertaken) {
		return nil
	}
	return err
}
