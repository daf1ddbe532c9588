package eventconsumer

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/base/httpclient"
	"motcua/node/integration/events/cloudevent"
)

// Consumer takes the events of one key.
type Consumer struct {
	Node     string // its address, such as http://127.0.0.1:8080
	Key      string // the secret
	Province directory.Fingerprint
	Office   directory.OfficeCode
	Register *Register
	Applied  func(cloudevent.Event) // told of each event once it is on disk
	Failed   func(error)            // told of what is tried again

	mu       sync.Mutex // one delivery at a time
	verifier cloudevent.Verifier
	fetched  time.Time
}

const (
	retryPause = 250 * time.Millisecond
	silence    = time.Minute // the node gives a sign of life every 15 seconds
	signersAge = time.Hour   // how long a revoked key may still be believed
	maxEvent   = 4 << 20     // bytes
	maxBody    = 128 << 20   // bytes of a list of events, or of the signers
)

// errRefused ends the receiver: asking again would not help.
var errRefused = errors.New("the node refuses")

// take checks events and applies them.
func (r *Consumer) take(ctx context.Context, raw ...json.RawMessage) (err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	events := make([]cloudevent.Event, len(raw))
	for i := range raw {
		if events[i], err = r.verify(ctx, raw[i]); err != nil {
			return err
		}
		if !strings.Contains(r.Key, "_"+events[i].Audience+"_") {
			return fmt.Errorf("%w: it is for another key", cloudevent.ErrForged)
		}
	}
	fresh, err := r.Register.Apply(events)
	for _, e := range fresh {
		r.Applied(e)
	}
	return err
}

// verify asks for the signers again when they are old, or the office has renewed its key.
func (r *Consumer) verify(ctx context.Context, raw []byte) (cloudevent.Event, error) {
	e, err := r.verifier.Verify(raw)
	if age := time.Since(r.fetched); age > signersAge || age > time.Second && errors.Is(err, cloudevent.ErrSigner) {
		if err = r.fetchSigners(ctx); err == nil {
			return r.verifier.Verify(raw)
		}
	}
	return e, err
}

func (r *Consumer) fetchSigners(ctx context.Context) error {
	var s cloudevent.Signers
	if err := r.call(ctx, http.MethodGet, "/signers", nil, &s); err != nil {
		return err
	}
	v, err := s.Open(r.Province, r.Office)
	if err == nil {
		r.verifier, r.fetched = v, time.Now()
	}
	return err
}

// Stream follows the node's stream until ctx ends, and connects again when it breaks.
func (r *Consumer) Stream(ctx context.Context) error {
	return r.retry(ctx, func() error {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		watchdog := time.AfterFunc(silence, cancel)
		defer watchdog.Stop()
		body, err := r.ask(ctx, http.MethodGet, "/stream?after="+r.Register.last.Cursor, nil)
		if err != nil {
			return err
		}
		defer body.Close()
		for in := bufio.NewReaderSize(body, maxEvent); err == nil; watchdog.Reset(silence) {
			var events []json.RawMessage
			if events, err = arrived(in); err == nil {
				err = r.take(ctx, events...)
			}
		}
		return err
	})
}

// arrived waits for a line of the stream, and returns the events that have come by then: they share one sync.
func arrived(in *bufio.Reader) (events []json.RawMessage, err error) {
	for more := true; more; more = in.Buffered() > 0 && len(events) < 100 {
		line, err := in.ReadSlice('\n')
		if err != nil {
			return nil, fmt.Errorf("the stream broke off: %w", err)
		}
		if data, ok := bytes.CutPrefix(line, []byte("data:")); ok {
			events = append(events, bytes.Clone(data))
		}
	}
	return events, nil
}

// Listen makes l the key's webhook, and serves it until ctx ends.
func (r *Consumer) Listen(ctx context.Context, l net.Listener) error {
	defer l.Close()
	hook, _ := json.Marshal(map[string]any{
		"url": "http://" + l.Addr().String(), "after": r.Register.last.Cursor, "batch": 100,
	})
	set := func() error { return r.call(ctx, http.MethodPut, "/webhook", hook, new(any)) }
	if err := r.retry(ctx, set); err != nil {
		return err
	}
	serving, stop := context.WithCancelCause(ctx)
	srv := &http.Server{ReadTimeout: silence, Handler: http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		var events []json.RawMessage
		err := json.NewDecoder(http.MaxBytesReader(w, q.Body, maxBody)).Decode(&events)
		if err == nil {
			err = r.take(serving, events...)
		}
		if err != nil {
			r.Failed(err)
			http.Error(w, err.Error(), http.StatusUnprocessableEntity)
		}
		if final(err) {
			stop(err)
		}
	})}
	go func() { stop(srv.Serve(l)) }()
	<-serving.Done()
	if err := srv.Shutdown(context.WithoutCancel(ctx)); ctx.Err() != nil {
		return err
	}
	return context.Cause(serving)
}

func final(err error) bool {
	return errors.Is(err, errRefused) || errors.Is(err, errDisk) || errors.Is(err, cloudevent.ErrProvince)
}

// retry calls f until it succeeds, fails for good, or ctx ends.
func (r *Consumer) retry(ctx context.Context, f func() error) error {
	for said := ""; ; time.Sleep(retryPause) {
		switch err := f(); {
		case ctx.Err() != nil:
			return nil
		case err == nil || final(err):
			return err
		case err.Error() != said:
			said = err.Error()
			r.Failed(err)
		}
	}
}

// call is ask for an answer in JSON.
func (r *Consumer) call(ctx context.Context, method, path string, in []byte, out any) error {
	ctx, cancel := context.WithTimeout(ctx, silence)
	defer cancel()
	body, err := r.ask(ctx, method, path, in)
	if err != nil {
		return err
	}
	defer body.Close()
	return json.NewDecoder(io.LimitReader(body, maxBody)).Decode(out)
}

func (r *Consumer) ask(ctx context.Context, method, path string, body []byte) (io.ReadCloser, error) {
	req, err := http.NewRequestWithContext(ctx, method, r.Node+"/api/v1/events"+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Authorization", "Bearer "+r.Key)
	resp, err := httpclient.Options{Redirects: true}.Client().Do(req)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode == http.StatusOK {
		return resp.Body, nil
	}
	defer resp.Body.Close()
	problem := struct{ Detail, Rule string }{Detail: resp.Status}
	_ = json.NewDecoder(io.LimitReader(resp.Body, maxEvent)).Decode(&problem) // a proxy answers otherwise
	isBusy := resp.StatusCode >= 500 || resp.StatusCode == http.StatusTooManyRequests
	if isBusy || problem.Rule == "second_officer" { // a signatory has to confirm a webhook
		return nil, errors.New(problem.Detail)
	}
	return nil, fmt.Errorf("%w: %s", errRefused, problem.Detail)
}
