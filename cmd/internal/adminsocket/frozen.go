package adminsocket

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"motcua/replication/job"
)

// ErrFrozen is returned when the server's process is there, and does not answer.
var ErrFrozen = errors.New("the server does not answer")

// probePath is answered by a server once it has shown that it works. The 404 of a server without it counts too.
const probePath = "/probe"

// patience is how a client tells long work from a frozen server.
type patience struct {
	pause  time.Duration // before each probe
	answer time.Duration // for a probe, and for /status
}

// guard returns the context of one request. While the request lasts, the server is probed on another connection. The
// context ends with ErrFrozen when a probe gets no answer. So work may take any time at a server that works.
func (c *Client) guard(ctx context.Context, path string) (_ context.Context, release func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	if c.Remote { // its protocol has its own deadlines
		return ctx, func() { cancel(nil) }
	}
	wait, then := c.patience.answer, func() { cancel(ErrFrozen) }
	if path != "/status" { // which is never long work
		wait, then = c.patience.pause, func() {
			job.Run(ctx, nil, job.Every("admin/probe", c.patience.pause, func(ctx context.Context) error {
				if c.frozen(ctx) {
					cancel(ErrFrozen)
				}
				return nil
			}))
		}
	}
	timer := time.AfterFunc(wait, then)
	return ctx, func() { timer.Stop(); cancel(nil) }
}

func (c *Client) frozen(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, c.patience.answer)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://admin"+probePath, nil)
	if err != nil {
		return false
	}
	resp, err := c.http.Do(req)
	if err == nil {
		resp.Body.Close()
	}
	return errors.Is(err, context.DeadlineExceeded)
}

// explain replaces the error of a request that guard has ended.
func (c *Client) explain(ctx context.Context, method string, err error) error {
	if !errors.Is(context.Cause(ctx), ErrFrozen) {
		return err
	}
	todo := "look at its disk and its journal, and restart it"
	if method != http.MethodGet {
		todo += "; then check whether this was done before you repeat it"
	}
	return fmt.Errorf("folder %s: %w for %.0f seconds, so it hangs; %s", c.dir, ErrFrozen, c.patience.answer.Seconds(),
		todo)
}

// guardedBody is an answer that stays under guard until it is closed.
type guardedBody struct {
	io.ReadCloser
	explain func(error) error
	release func()
}

func (b guardedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if err != nil && err != io.EOF {
		err = b.explain(err)
	}
	return n, err
}

func (b guardedBody) Close() error {
	defer b.release()
	return b.ReadCloser.Close()
}
