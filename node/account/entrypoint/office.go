package entrypoint

import (
	"context"
	"net/http"
	"net/url"
	"time"

	"motcua/node/account/session"
)

// TripLife bounds a trip over the slowest line.
const TripLife = 5 * time.Minute

// Node is what the door learns from a node, and has it do.
type Node interface {
	Health() Health
	Portals() []Portal
	// Ended tells whether the owner has ended a citizen's session here; End ends one.
	Ended(token string) bool
	End(ctx context.Context, token string) error
}

// Trip says where a browser goes when it is back: to In with a session, else to Out. Both are paths.
type Trip struct {
	In, Out string
	// Leave has the door end its session at every office.
	Leave bool
}

// Office is a node's side of the door. It is safe for concurrent use.
type Office struct {
	node   Node
	pulse  pulse
	trips  *session.Shelf[Trip]
	lent   *session.Shelf[lent]
	offers *session.Shelf[offer]
}

type lent struct{ trip, token string }

// NewOffice makes a node's side, on a clock.
func NewOffice(n Node, now func() time.Time) *Office {
	return &Office{
		node: n, pulse: pulse{now: now}, trips: session.NewShelf[Trip](now, TripLife),
		lent: session.NewShelf[lent](now, TripLife), offers: session.NewShelf[offer](now, TripLife),
	}
}

// Mount serves what doors ask. None of it reads a cookie, or gives a session to whoever has none.
func (o *Office) Mount(mux *http.ServeMux) {
	mux.Handle("GET /front/health", answering(func(*http.Request) Health { return o.node.Health() }))
	mux.Handle("GET /front/offices", answering(func(*http.Request) []Portal { return o.node.Portals() }))
	mux.Handle("POST /front/lend", answering(o.lend))
	mux.Handle("POST /front/collect", answering(o.collect))
	mux.Handle("POST /front/end", answering(func(r *http.Request) loan {
		return loan{Ended: o.node.End(r.Context(), r.PostFormValue("token")) == nil}
	}))
}

// lend takes a session for a trip. Without a trip it only tells whether the session was ended here.
func (o *Office) lend(r *http.Request) loan {
	in := lent{r.PostFormValue("trip"), r.PostFormValue("token")}
	trip, ok := o.trips.Get(in.trip)
	if ended := trip.Leave || o.node.Ended(in.token); ended || !ok {
		return loan{Ended: ended}
	}
	return loan{Code: o.lent.Put(in)}
}

func (o *Office) collect(r *http.Request) offer {
	v, _ := o.offers.Take(r.PostFormValue("code"))
	if v.challenge != challengeOf(r.PostFormValue("secret")) {
		return offer{Next: v.Next}
	}
	return v
}

// Begin returns the name of a trip, for a cookie, and where to send the browser. It is false if the door is down.
func (o *Office) Begin(ctx context.Context, door string, t Trip) (name, to string, ok bool) {
	if !o.pulse.of(ctx, door).Open {
		return "", "", false
	}
	name = o.trips.Put(t)
	query := url.Values{"office": {string(o.node.Health().Office)}, "trip": {name}}
	return name, door + "/front/ask?" + query.Encode(), true
}

// Back ends the trip that a browser's cookie names. The token is what the door has lent, not verified; "" for none.
func (o *Office) Back(name string, query url.Values) (t Trip, token string, ok bool) {
	in, _ := o.lent.Take(query.Get("code"))
	if query.Get("trip") != name {
		return t, "", false
	}
	if t, ok = o.trips.Take(name); ok && in.trip == name {
		token = in.token
	}
	return t, token, ok
}

// Offer returns where to send a browser that is back, so that the door keeps its session.
func (o *Office) Offer(door string, query url.Values, token, next string) string {
	code := o.offers.Put(offer{token, next, query.Get("challenge")})
	return door + "/front/keep?" + url.Values{"office": {string(o.node.Health().Office)}, "code": {code}}.Encode()
}
