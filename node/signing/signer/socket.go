package signer

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"motcua/node/base/atom"
	"motcua/node/base/httpclient"
)

// Bounds of a call. A signing service may wait for its holder to confirm on a phone.
const (
	maxRequest = 8 << 10
	maxAnswer  = 32 << 20
	signTime   = 50 * time.Second
	askTime    = 5 * time.Second
)

// answer is what every call returns.
type answer[T any] struct {
	Value   T       `json:"value,omitempty"`
	Refusal Refusal `json:"refusal,omitempty"`
	Detail  string  `json:"detail,omitempty"`
}

// Listen opens the socket for its owner and group. It replaces a socket that a crash has left.
func Listen(path string) (net.Listener, error) {
	if info, err := os.Lstat(path); err == nil && info.Mode()&fs.ModeSocket != 0 {
		if c, err := net.Dial("unix", path); err == nil {
			c.Close()
			return nil, fmt.Errorf("listen on %s: another signing program runs there", path)
		}
		os.Remove(path)
	}
	l, err := net.Listen("unix", path)
	if err != nil {
		return nil, err
	}
	if err := os.Chmod(path, 0o660); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

// Serve answers until ctx ends, and closes l.
func (p *Program) Serve(ctx context.Context, l net.Listener) error {
	mux := http.NewServeMux()
	handle(mux, "keys", func(ctx context.Context, _ struct{}) ([]Key, error) { return p.Keys(ctx) })
	handle(mux, "ready", func(ctx context.Context, holder string) (bool, error) { return true, p.Ready(ctx, holder) })
	handle(mux, "sign", p.Sign)
	handle(mux, "stamp", p.Stamp)
	srv := &http.Server{Handler: mux, ReadHeaderTimeout: askTime}
	defer context.AfterFunc(ctx, func() { srv.Close() })()
	if err := srv.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

func handle[In, Out any](mux *http.ServeMux, name string, do func(context.Context, In) (Out, error)) {
	mux.HandleFunc("POST /v1/"+name, func(w http.ResponseWriter, r *http.Request) {
		var in In
		var a answer[Out]
		err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxRequest)).Decode(&in)
		if err == nil {
			a.Value, err = do(r.Context(), in)
		}
		if err != nil {
			why := RefusalOf(err)
			detail := strings.TrimLeft(strings.TrimPrefix(err.Error(), why.Error()), ": ")
			a = answer[Out]{Refusal: why, Detail: detail}
		}
		json.NewEncoder(w).Encode(a)
	})
}

// Client calls the program at a socket. Its methods are those of [Program]; every error wraps a [Refusal].
type Client struct {
	http *http.Client
	last atom.Pointer[listing]
}

// listing is an answer with keys. It has all pictures and seldom changes, so the same one is decoded only once.
type listing struct {
	body []byte
	keys []Key
}

// NewClient connects anew for each call, so the program may start later than the node.
func NewClient(socket string) *Client {
	conns := httpclient.Connections{Socket: socket, SingleUse: true}
	return &Client{http: httpclient.Options{MaxAnswer: maxAnswer, Connections: conns}.Client()}
}

// Keys is [Program.Keys]. Calls share the bytes of the keys, as they do there.
func (c *Client) Keys(ctx context.Context) ([]Key, error) {
	body, err := c.ask(ctx, "keys", askTime, struct{}{})
	if err != nil {
		return nil, err
	}
	last := atom.Load(&c.last)
	if last == nil || !bytes.Equal(last.body, body) {
		last = &listing{body: body}
		if last.keys, err = valueOf[[]Key](body); err != nil {
			return nil, err
		}
		atom.Store(&c.last, last)
	}
	return slices.Clone(last.keys), nil
}

// Ready is [Program.Ready].
func (c *Client) Ready(ctx context.Context, holder string) error {
	_, err := call[bool](ctx, c, "ready", askTime, holder)
	return err
}

// Sign is [Program.Sign].
func (c *Client) Sign(ctx context.Context, r Request) ([]byte, error) {
	return call[[]byte](ctx, c, "sign", signTime, r)
}

// Stamp is [Program.Stamp].
func (c *Client) Stamp(ctx context.Context, request []byte) ([]byte, error) {
	return call[[]byte](ctx, c, "stamp", askTime, request)
}

func call[Out any](ctx context.Context, c *Client, name string, limit time.Duration, in any) (out Out, _ error) {
	body, err := c.ask(ctx, name, limit, in)
	if err != nil {
		return out, err
	}
	return valueOf[Out](body)
}

func (c *Client) ask(ctx context.Context, name string, limit time.Duration, in any) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	_, body, err := postJSON(ctx, c.http, "http://signer/v1/"+name, "", in)
	if err != nil {
		return nil, fmt.Errorf("%w: %v", ErrUnavailable, err)
	}
	return body, nil
}

func valueOf[Out any](body []byte) (Out, error) {
	var a answer[Out]
	switch err := json.Unmarshal(body, &a); {
	case err != nil:
		return a.Value, fmt.Errorf("%w: the answer is not the expected JSON", ErrUnavailable)
	case a.Refusal == "":
		return a.Value, nil
	case a.Detail == "":
		return a.Value, a.Refusal
	}
	return a.Value, fmt.Errorf("%w: %s", a.Refusal, a.Detail)
}

// postJSON returns the answer, whatever its status is.
func postJSON(ctx context.Context, c *http.Client, url, bearer string, in any) (status int, _ []byte, _ error) {
	body, err := json.Marshal(in)
	if err != nil {
		return 0, nil, err
	}
	header := http.Header{"Content-Type": {"application/json"}}
	if bearer != "" {
		header.Set("Authorization", "Bearer "+bearer)
	}
	return post(ctx, c, url, header, body)
}

func post(ctx context.Context, c *http.Client, url string, h http.Header, body []byte) (int, []byte, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	r.Header = h
	resp, err := c.Do(r)
	if err != nil {
		return 0, nil, err
	}
	defer resp.Body.Close()
	body, err = io.ReadAll(resp.Body)
	return resp.StatusCode, body, err
}
