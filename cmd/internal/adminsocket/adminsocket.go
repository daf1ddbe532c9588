// Package adminsocket is the admin socket: tools use it to talk to a running server. Only one process may open a data
// folder, so a tool never opens it. The tool asks the server over a Unix socket in that folder, which only the
// folder's owner may open. On Windows a port of 127.0.0.1 and a key in that folder do the same.
//
// The socket carries HTTP and JSON. Each server defines its own requests.
package adminsocket

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/remoteadmin"
	"motcua/node/base/httpclient"
	"motcua/node/server/https"
)

// onLoopback tells that a port and a key stand in for the socket.
const onLoopback = runtime.GOOS == "windows"

// socketName is the name of the socket in the data folder.
func socketName() string {
	if onLoopback {
		return "admin.port"
	}
	return "admin.sock"
}

// maxSocketPath is what the kernel takes in an address, less the final zero: 107 bytes on Linux, 103 on macOS.
const maxSocketPath = len(syscall.RawSockaddrUnix{}.Path) - 1

// maxAnswer bounds what a tool reads of a JSON answer.
const maxAnswer = 256 << 20

func socketPath(dir string) (string, error) {
	path := filepath.Join(dir, socketName())
	if len(path) > maxSocketPath && !onLoopback {
		return "", fmt.Errorf(
			"admin socket %s: the path has %d bytes, a socket takes %d; choose a shorter data folder", path, len(path),
			maxSocketPath)
	}
	return path, nil
}

// Serve answers requests on the data folder's socket until ctx ends. It is [Start], and then waits.
func Serve(ctx context.Context, dir string, h http.Handler) error {
	wait, err := Start(ctx, dir, h)
	if err != nil {
		return err
	}
	return wait()
}

// Start opens the data folder's socket, and answers on it until ctx ends. Tools can connect as soon as it returns. The
// caller owns the folder (holds its lock), so a socket found there was left by a crash and is replaced.
func Start(ctx context.Context, dir string, h http.Handler) (wait func() error, err error) {
	path, err := socketPath(dir)
	if err != nil {
		return nil, err
	}
	l, err := listen(path)
	if err != nil {
		return nil, fmt.Errorf("admin socket: %w", err)
	}
	srv := &http.Server{Handler: withShell(h), ConnContext: withConn, ReadHeaderTimeout: 10 * time.Second}
	ended := make(chan error, 1)
	done := context.AfterFunc(ctx, func() { srv.Close() })
	go func() { ended <- srv.Serve(l) }()
	return func() error {
		defer done()
		if err := <-ended; !errors.Is(err, http.ErrServerClosed) {
			return fmt.Errorf("admin socket: %w", err)
		}
		return nil
	}, nil
}

func listen(path string) (net.Listener, error) {
	if onLoopback {
		return https.ListenLoopback(path)
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	l, err := net.Listen("unix", path) // the folder is 0700 already
	if err != nil {
		return nil, err
	}
	if err := os.Chmod(path, 0o600); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

// Client asks the server of one data folder. It gives up a frozen server within a minute, with [ErrFrozen].
type Client struct {
	dir      string
	http     *http.Client
	patience patience
	// Remote tells that the folder is an engineer's: the directory is asked over the network, in that person's name.
	Remote bool
}

// NewClient returns a client of the server of dir. It does not connect yet.
func NewClient(dir string) (*Client, error) {
	if f := remoteadmin.Folder(dir); f.Exists() {
		return &Client{dir: dir, http: httpclient.Options{Transport: f}.Client(), Remote: true}, nil
	}
	path, err := socketPath(dir)
	if err != nil {
		return nil, err
	}
	client := httpclient.Options{Connections: httpclient.Connections{Socket: path, SingleUse: onLoopback}}.Client()
	return &Client{dir: dir, http: client, patience: patience{pause: 5 * time.Second, answer: 45 * time.Second}}, nil
}

// ErrNotRunning is returned when nothing answers in the data folder.
var ErrNotRunning = errors.New("no server is running there")

// Get asks path and decodes the JSON answer into out (nil: none wanted).
func (c *Client) Get(ctx context.Context, path string, out any) error {
	return c.call(ctx, http.MethodGet, path, "", nil, out)
}

// Post sends in as JSON and decodes the answer into out. Either may be nil.
func (c *Client) Post(ctx context.Context, path string, in, out any) error {
	body, err := json.Marshal(in)
	if err != nil {
		return fmt.Errorf("ask %s: %w", path, err)
	}
	return c.call(ctx, http.MethodPost, path, "application/json", bytes.NewReader(body), out)
}

// Send sends bytes as they are and decodes the JSON answer into out.
func (c *Client) Send(ctx context.Context, path string, body io.Reader, out any) error {
	return c.call(ctx, http.MethodPost, path, "application/octet-stream", body, out)
}

func (c *Client) call(ctx context.Context, method, path, mediaType string, body io.Reader, out any) error {
	resp, _, err := c.Stream(ctx, method, path, mediaType, body)
	if err != nil {
		return err
	}
	defer resp.Close()
	if out == nil {
		return nil
	}
	if err := json.NewDecoder(io.LimitReader(resp, maxAnswer)).Decode(out); err != nil {
		return fmt.Errorf("ask %s: read the answer: %w", path, err)
	}
	return nil
}

// Stream sends a body and returns the answer's body as it is, to be closed, and its size in bytes, -1 where that is
// not known.
func (c *Client) Stream(
	ctx context.Context, method, path, mediaType string, body io.Reader,
) (answer io.ReadCloser, size int64, err error) {
	ctx, release := c.guard(ctx, path)
	explain := func(err error) error { return c.explain(ctx, method, err) }
	if answer, size, err = c.request(ctx, method, path, mediaType, body); err != nil {
		defer release()
		return nil, 0, explain(err)
	}
	return guardedBody{answer, explain, release}, size, nil
}

func (c *Client) request(
	ctx context.Context, method, path, mediaType string, body io.Reader,
) (answer io.ReadCloser, size int64, err error) {
	req, err := http.NewRequestWithContext(ctx, method, "http://admin"+path, body)
	if err != nil {
		return nil, 0, err
	}
	req.Header.Set("Content-Type", mediaType)
	if method != http.MethodGet {
		req.Header.Set(loginHeader, url.QueryEscape(ownLogin()))
	}
	resp, err := c.http.Do(req)
	if err != nil {
		return nil, 0, c.unreachable(err)
	}
	if resp.StatusCode >= 300 {
		defer resp.Body.Close()
		text, _ := io.ReadAll(io.LimitReader(resp.Body, 4096))
		return nil, 0, refusal(strings.TrimSpace(string(text)))
	}
	return resp.Body, resp.ContentLength, nil
}

// refusal is the error of a server's answer. It explains the words of net/http for a route that the server lacks.
func refusal(text string) error {
	if text == "404 page not found" {
		return cli.Errorf("the running server does not know this command; check --data, or upgrade that server")
	}
	return errors.New(text)
}

// unreachable explains why a request got no answer.
func (c *Client) unreachable(cause error) error {
	if errors.Is(cause, io.EOF) || errors.Is(cause, syscall.ECONNRESET) {
		return cli.Errorf("the server of %s stopped before it answered; "+
			"once it runs, check whether this was done before you repeat it", c.dir)
	}
	if !errors.Is(cause, os.ErrNotExist) && !errors.Is(cause, syscall.ECONNREFUSED) {
		return cli.Errorf("ask the server of %s: %w", c.dir, cause)
	}
	if _, err := os.Stat(c.dir); errors.Is(err, os.ErrNotExist) {
		return cli.Errorf("folder %s does not exist, so %w; check the path of --data", c.dir, ErrNotRunning)
	}
	return cli.Errorf("folder %s: %w; start it first, or name its data folder with --data", c.dir, ErrNotRunning)
}
