package web

import (
	"cmp"
	"context"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/front"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/session"
)

const tripCookie = "motcua-trip"

// doorPages share a citizen's session with the province's one address: see package front.
type doorPages struct {
	edition  Edition
	gate     *gate
	here     directory.OfficeCode
	office   *front.Office
	offices  OfficeTables
	sessions *people.Sessions
	signIns  *people.SignIns
	today    func() directory.Date
}

// address is the province's, "" for none.
func (d *doorPages) address() string {
	a, _ := d.edition.Annex(front.Annex, d.today())
	return front.AddressIn(a)
}

// portal is this office's own address, "" for none.
func (d *doorPages) portal() string {
	n, _ := d.offices.Node(d.here)
	return strings.TrimSuffix(n.Portal, "/")
}

// Portals implements front.Node.
func (d *doorPages) Portals() (out []front.Portal) {
	for _, o := range d.offices.Offices(d.today()) {
		n, ok := d.offices.Node(o.Code)
		if origin, err := front.Origin(n.Portal); ok && err == nil && n.Revoked == 0 {
			out = append(out, front.Portal{Office: o.Code, Address: origin})
		}
	}
	return out
}

// Health implements front.Node.
func (d *doorPages) Health() front.Health {
	o, _ := d.offices.Office(d.here)
	line := d.gate.line
	return front.Health{
		Office: d.here, Open: o.Valid.Contains(d.today()) && !line.Revoked(),
		Joined: line.Line() && line.DirectoryInReach(),
	}
}

// citizenSession verifies a token. One whose own time is over counts: use may have prolonged it.
func (d *doorPages) citizenSession(token string) (session.Session, bool) {
	s, _ := d.gate.signer.Session(token)
	return s, s.Account != "" && s.Kind != directory.Staff
}

// Ended implements front.Node.
func (d *doorPages) Ended(token string) bool {
	s, ok := d.citizenSession(token)
	return ok && d.signIns.Ended(s)
}

// End implements front.Node.
func (d *doorPages) End(ctx context.Context, token string) error {
	if s, ok := d.citizenSession(token); ok {
		return d.sessions.End(ctx, s)
	}
	return nil
}

func hostOf(address string) string {
	if u, err := url.Parse(address); err == nil {
		return u.Hostname()
	}
	return ""
}

// shares tells whether a request is a browser's at this office's public address, which is not the door's host too.
func (d *doorPages) shares(c *call) bool {
	door := d.address()
	own, _ := front.Origin(d.portal())
	return c.door == page.Portal && door != "" && hostOf(door) != hostOf(own) && d.Health().Open &&
		strings.HasSuffix(own, "//"+strings.ToLower(c.r.Host)) &&
		strings.Contains(c.r.Header.Get("Accept"), "text/html")
}

// visit sends the browser to the door, and tells whether it has. One that has not come back from its last trip cannot
// reach the door, and stays.
func (d *doorPages) visit(c *call, t front.Trip) bool {
	if !d.shares(c) || !d.gate.line.Line() || remembered(c, tripCookie) != "" {
		return false
	}
	name, to, ok := d.office.Begin(c.r.Context(), d.address(), t)
	if ok {
		remember(c, tripCookie, name, front.TripLife)
		goTo(c, to)
	}
	return ok
}

// passBy goes to a page, by way of the door if there is one.
func (d *doorPages) passBy(c *call, next string) error {
	if d.visit(c, front.Trip{In: next, Out: next}) {
		return nil
	}
	return goTo(c, next)
}

// enter is where the door sends a browser whose session this office has not seen.
func (d *doorPages) enter(c *call) error {
	return d.passBy(c, cmp.Or(entranceOf(c).Next, c.base()+"/"))
}

// ask fetches a session in the place of the sign-in page, and tells whether the browser was sent for it.
func (d *doorPages) ask(c *call, next string) bool {
	if c.user != "" || c.r.URL.Query().Has("asked") || c.done() != "" {
		return false
	}
	form := c.base() + "/sign-in?" + url.Values{"asked": {"1"}, "next": {next}}.Encode()
	return d.visit(c, front.Trip{In: cmp.Or(next, c.base()+"/dossiers"), Out: form})
}

// leave ends a sign-out.
func (d *doorPages) leave(c *call) error {
	if !d.shares(c) {
		return c.signedOut("/", "sign_out")
	}
	home := c.base() + "/"
	c.setCookie("", -time.Second)
	c.tell(home, "sign_out")
	if d.visit(c, front.Trip{In: home, Out: home, Leave: true}) {
		return nil
	}
	return c.seeDone("/", "sign_out_here")
}

func (d *doorPages) back(c *call) error {
	query := c.r.URL.Query()
	trip, lent, ok := d.office.Back(remembered(c, tripCookie), query)
	if !ok {
		return c.see("/sign-in?asked=1")
	}
	remember(c, tripCookie, "", -time.Second)
	if _, in := d.gate.who(c); in {
		if own := remembered(c, citizenCookie); own != lent {
			return goTo(c, d.office.Offer(d.address(), query, own, trip.In))
		}
		return goTo(c, trip.In)
	}
	var a directory.Account
	s, ok := d.citizenSession(lent)
	if ok {
		_, _ = d.gate.accounts.Account(c.r.Context(), s.Account) // as gate.who does
		a, ok = d.gate.holds(c, s)
	}
	if !ok {
		return goTo(c, trip.Out)
	}
	c.setSession(lent, s)
	done, err := d.gate.claimVisit(c, a)
	if err != nil {
		return err
	}
	if done != "" {
		c.tell(trip.In, done)
	}
	return goTo(c, trip.In)
}
