package api

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/netip"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/integration/events"
	"motcua/node/integration/events/cloudevent"
	"motcua/node/store"
)

type eventQuery struct {
	After string `query:"after" doc:"A number, a cursor, or now. Absent: from the first event."`
	Limit int    `query:"limit" min:"1" max:"100"`
}

type eventPage struct {
	Items []cloudevent.Event `json:"items"`
	Next  string             `json:"next" doc:"Go on after this cursor."`
	More  bool               `json:"more" doc:"The end was not reached, even if the page is empty."`
}

type streamQuery struct {
	After  string `query:"after" doc:"A number, a cursor, or now. Absent: from the first event."`
	LastID string `header:"Last-Event-ID" doc:"A cursor. It counts instead of after."`
}

type webhookTerms struct {
	URL   string `json:"url" doc:"https, or http inside a private network. A user and password in it are sent along."`
	After string `json:"after,omitempty" doc:"A number, a cursor, or now. Absent: where the key's webhook was."`
	Batch int    `json:"batch,omitempty" min:"0" max:"100" doc:"Send lists of at most so many. Absent: single events."`
}

type webhookState struct {
	Origin       string    `json:"origin" doc:"Scheme and host of its address."`
	Batch        int       `json:"batch,omitempty"`
	Taken        string    `json:"taken" doc:"The cursor of the last event that the receiver has taken."`
	FailingSince time.Time `json:"failing_since,omitzero"`
	Failure      string    `json:"failure,omitempty" doc:"Why the last attempt failed."`
}

func (s *service) addEvents() {
	add(s, operation{
		ID: "listEvents", Route: "GET /events", Summary: "Signed CloudEvents, from any number on",
		Doc: "At least once, with an id that never changes, and in order for each dossier.",
	}, s.listEvents)
	add(s, operation{
		ID: "streamEvents", Route: "GET /events/stream", Summary: "The same events as they happen",
		Doc: "Server-sent events: the id is the cursor, and the data is one Event.", Gives: "text/event-stream",
	}, s.streamEvents)
	add(s, operation{ID: "getSigners", Route: "GET /events/signers", Summary: "What proofs are checked by"},
		func(*call, none) (cloudevent.Signers, error) { return s.office.Feed.Signers() })
	add(s, operation{
		ID: "setWebhook", Route: "PUT /events/webhook", Summary: "Have this key's events sent to an address",
		Doc: "The node posts each Event until the answer is 2xx, and only then the next.",
	}, s.setWebhook)
	add(s, operation{ID: "getWebhook", Route: "GET /events/webhook", Summary: "How far the webhook has come"},
		s.getWebhook)
	add(s, operation{
		ID: "removeWebhook", Route: "DELETE /events/webhook", Summary: "End the webhook", Status: http.StatusNoContent,
	}, func(c *call, _ none) (none, error) { return none{}, s.office.Webhooks.Remove(c.ctx, c.key.ID) })
}

func (s *service) listEvents(c *call, in eventQuery) (eventPage, error) {
	r, err := s.office.Feed.Open(c.key.ID, in.After)
	if err != nil {
		return eventPage{}, err
	}
	events, more, err := r.Read(c.ctx, cmp.Or(in.Limit, events.MaxPage))
	return eventPage{orEmpty(events), r.Cursor(), more}, err
}

// streamPatience is how long a stream waits for a program that does not read.
const streamPatience = time.Minute

func (s *service) streamEvents(c *call, in streamQuery) (none, error) {
	r, err := s.office.Feed.Open(c.key.ID, cmp.Or(in.LastID, in.After))
	if err != nil {
		return none{}, err
	}
	line, start, begun := http.NewResponseController(c.w), r.Cursor(), false
	_ = line.SetReadDeadline(time.Time{}) // without deadlines, the server ends the stream and the program comes again
	c.w.Header().Set("Content-Type", "text/event-stream")
	c.w.Header().Set("X-Accel-Buffering", "no") // for nginx
	err = r.Follow(c.ctx, func(events []cloudevent.Event) error {
		_ = line.SetWriteDeadline(time.Now().Add(streamPatience))
		if !begun && in.After == "now" { // so that nothing is missed if the line breaks before the first event
			fmt.Fprintf(c.w, "id: %s\n\n", start)
		}
		begun = true
		for _, e := range events {
			data, _ := json.Marshal(e) // it was encoded to be signed
			fmt.Fprintf(c.w, "id: %s\ndata: %s\n\n", e.Cursor, data)
		}
		if len(events) == 0 {
			fmt.Fprint(c.w, ":\n\n")
		}
		return line.Flush()
	})
	if begun { // the program learns the cause when it connects again
		err = nil
	}
	return none{}, err
}

func (s *service) setWebhook(c *call, in struct{ Body webhookTerms }) (webhookState, error) {
	w := store.Webhook{
		Key: c.key.ID, URL: strings.TrimSpace(in.Body.URL), Batch: in.Body.Batch, Loopback: fromThisMachine(c.r),
	}
	if err := s.office.Webhooks.Set(c.ctx, w, in.Body.After); err != nil {
		return webhookState{}, err
	}
	return s.getWebhook(c, none{})
}

// fromThisMachine tells whether a request has come over loopback, and not through a proxy.
func fromThisMachine(r *http.Request) bool {
	from, err := netip.ParseAddrPort(r.RemoteAddr)
	return err == nil && from.Addr().IsLoopback() && r.Header.Get("X-Forwarded-For") == ""
}

func (s *service) getWebhook(c *call, _ none) (webhookState, error) {
	w, failure, err := s.office.Webhooks.Get(c.key.ID)
	if err == nil && w.URL == "" {
		err = directory.Errorf("webhook", directory.NotFound, "this key has no webhook; set one with PUT")
	}
	return webhookState{events.Origin(w), w.Batch, events.Cursor(w.Taken), failure.Since, failure.Cause}, err
}
