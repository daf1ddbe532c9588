package casework_test

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/node/account/apikey"
	"motcua/node/integration/events/cloudevent"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
	"motcua/replication/job"
)

// program stands in for a webhook and the network before it. It answers as its script says, and then with 204.
type program struct {
	mu     sync.Mutex
	script []int // 0: the connection fails
	got    []cloudevent.Event
}

func (p *program) RoundTrip(r *http.Request) (*http.Response, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	status := http.StatusNoContent
	if len(p.script) > 0 {
		status, p.script = p.script[0], p.script[1:]
	}
	var e cloudevent.Event
	if status == 0 || r.Header.Get("Content-Type") != cloudevent.MediaType ||
		json.NewDecoder(r.Body).Decode(&e) != nil {
		return nil, errors.New("connection refused")
	}
	if status == http.StatusNoContent {
		p.got = append(p.got, e)
	}
	header := http.Header{"Location": {"/other"}, "Retry-After": {"100"}}
	return &http.Response{StatusCode: status, Header: header, Body: http.NoBody}, nil
}

// takes returns what comes within a time.
func (p *program) takes(within time.Duration) (got string) {
	time.Sleep(within)
	p.mu.Lock()
	defer p.mu.Unlock()
	got, p.got = types(p.got), nil
	return got
}

func deliver(n *officetest.Node, to *program) (stop func()) {
	ctx, cancel := context.WithCancel(n.Province.T.Context())
	var work sync.WaitGroup
	n.Webhooks.Transport = to
	work.Go(func() { job.Run(ctx, n.Log, n.Webhooks.Jobs()...) })
	return func() { cancel(); work.Wait() }
}

func TestAWebhookGetsEveryEventInOrderOverFailuresAndRestarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := officetest.NewProvince(t).WithFields()
		n, to := p.Offices[commune], &program{script: []int{204, 0, 0, 307, 204, 503}}
		p.Returned()
		key, _ := n.ReadingKey(apikey.PersonalNone)
		hook, stop := store.Webhook{Key: key, URL: "https://program.invalid/?token=SECRET"}, deliver(n, to)
		expect := func(within time.Duration, want string) {
			t.Helper()
			if got := to.takes(within); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		}
		must(t, n.Webhooks.Set(t.Context(), hook, ""))
		expect(time.Millisecond, "handed_in")
		if _, f, _ := n.Webhooks.Get(key); f.Cause != "connection refused" || f.Since.IsZero() {
			t.Errorf("failure: %+v", f)
		}
		expect(99*time.Second, "") // no redirect is followed, and Retry-After is kept
		expect(2*time.Minute, strings.TrimPrefix(wholeLife, "handed_in "))
		if w, f, _ := n.Webhooks.Get(key); f.Cause != "" || w.Taken.Number != 9 {
			t.Errorf("%+v %+v", w, f)
		}

		stop()
		n.Close()
		n.Open(commune)
		defer deliver(n, to)()
		expect(time.Second, "")
		n.ReceivesBirth()
		birth := types(read(n, key, "9"))
		expect(100*time.Millisecond, birth)

		must(t, n.Webhooks.Remove(t.Context(), key))
		synctest.Wait()
		n.ReceivesBirth()
		expect(time.Second, "")
		must(t, n.Webhooks.Set(t.Context(), hook, ""))
		expect(time.Second, birth)
		must(t, n.Webhooks.Set(t.Context(), hook, "8"))
		expect(time.Second, "returned "+birth+" "+birth)

		must(t, n.Keys.Revoke(t.Context(), p.Admin(commune), key))
		n.ReceivesBirth()
		expect(time.Minute, "")
	})
}
