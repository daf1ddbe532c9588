package events

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"motcua/node/base/httpclient"
	"motcua/node/integration/events/cloudevent"
	"motcua/node/store"
)

// The bounds of a request to a webhook.
const (
	maxURL        = 1000 // bytes
	postTime      = 30 * time.Second
	maxAnswer     = 16 << 10 // bytes of its head, and of its body
	maxRetryAfter = 3600     // seconds
)

// checkURL judges what can be judged without the network. A name is judged by its address, at each connection.
func checkURL(w store.Webhook) error {
	u, err := url.Parse(w.URL)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" || len(w.URL) > maxURL {
		return fmt.Errorf("give an address that begins with http:// or https://, of at most %d bytes", maxURL)
	}
	if addr, err := netip.ParseAddr(u.Hostname()); err == nil {
		return checkAddress(w, addr)
	}
	return nil
}

// checkAddress keeps a key from reaching what only the node can reach, and personal data off the open internet.
func checkAddress(w store.Webhook, addr netip.Addr) error {
	switch addr = addr.Unmap(); {
	case addr.IsLoopback() && w.Loopback:
		return nil
	case addr.IsLoopback():
		return errors.New("only a program on the node's own machine may have events sent to that machine")
	case !addr.IsGlobalUnicast():
		return errors.New("events are not sent to link-local, multicast or unspecified addresses")
	case !addr.IsPrivate() && !strings.HasPrefix(strings.ToLower(w.URL), "https:"):
		return errors.New("outside a private network, events are sent by https only")
	}
	return nil
}

// client follows no redirect and uses no proxy, so that every address is checked.
func (ws *Webhooks) client(w store.Webhook) *http.Client {
	return httpclient.Options{
		Timeout: postTime, MaxAnswer: maxAnswer, Transport: ws.Transport,
		Connections: httpclient.Connections{
			CheckAddress: func(addr netip.Addr) error { return checkAddress(w, addr) }, MaxHeader: maxAnswer,
		},
	}.Client()
}

// refusal is an answer other than 2xx.
type refusal struct {
	status     int
	retryAfter time.Duration
}

func (r *refusal) Error() string {
	return fmt.Sprintf("the receiver answered with status %d", r.status)
}

func (d *delivery) post(ctx context.Context, events []cloudevent.Event) error {
	content, mediaType := any(events), cloudevent.BatchMediaType
	if d.hook.Batch == 0 {
		content, mediaType = events[0], cloudevent.MediaType
	}
	body, err := json.Marshal(content)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, d.hook.URL, bytes.NewReader(body))
	if err != nil {
		return withoutURL(err)
	}
	req.Header.Set("Content-Type", mediaType)
	resp, err := d.client.Do(req)
	if err != nil {
		return withoutURL(err)
	}
	defer resp.Body.Close()
	_, _ = io.Copy(io.Discard, resp.Body) // so that the connection serves again
	if resp.StatusCode/100 == 2 {
		return nil
	}
	pause := httpclient.RetryAfter(resp.Header.Get("Retry-After"), time.Now())
	return &refusal{resp.StatusCode, min(pause, maxRetryAfter*time.Second)}
}

// withoutURL drops the address from an error: it may hold a password or a token.
func withoutURL(err error) error {
	if e, ok := errors.AsType[*url.Error](err); ok {
		return e.Err
	}
	return err
}

// Origin is the scheme and host of a webhook, which may be shown.
func Origin(w store.Webhook) string {
	u, err := url.Parse(w.URL)
	if err != nil || u.Host == "" {
		return ""
	}
	return u.Scheme + "://" + u.Host
}
