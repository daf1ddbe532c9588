package account

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/entrypoint"
	"motcua/node/account/session"
	"motcua/node/account/signinlog"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const tripCookie = "motcua-trip"

// frontPages share a citizen's session with the province's one address: see package entrypoint.
type frontPages struct {
	log      signinlog.Log
	edition  site.Edition
	auth     *site.Auth
	here     directory.OfficeCode
	office   *entrypoint.Office
	offices  site.OfficeTables
	sessions *account.Sessions
	signIns  *account.SignIns
	today    func() directory.Date
	premises *env.Env
	centre   func() directory.OfficeCode
}

// address is the province's, "" for none.
func (d *frontPages) address() string {
	a, _ := d.edition.Annex(entrypoint.Annex, d.today())
	return entrypoint.AddressIn(a)
}

// portal is this office's own address, "" for none.
func (d *frontPages) portal() string {
	n, _ := d.offices.Node(d.here)
	return strings.TrimSuffix(n.Portal, "/")
}

// Portals implements entrypoint.Node.
func (d *frontPages) Portals() (out []entrypoint.Portal) {
	centre := d.centre()
	for _, o := range d.offices.Offices(d.today()) {
		n, ok := d.offices.Node(o.Code)
		if origin, err := entrypoint.Origin(n.Portal); ok && err == nil && n.Revoked == 0 {
			out = append(out, entrypoint.Portal{
				Office: o.Code, Address: origin, Centre: o.Code == centre, Keeps: d.keptBy(o.Code),
			})
		}
	}
	return out
}

// keptBy is [entrypoint.Portal.Keeps].
func (d *frontPages) keptBy(office directory.OfficeCode) string {
	var codes []string
	for former := d.offices.Formerly(office); len(former) > 0; former = former[1:] {
		code := former[0].Code
		seen := code == office || slices.Contains(codes, string(code))
		if !seen && custody.Of(d.premises, code).Keeper() == office {
			codes = append(codes, string(code))
			former = append(former, d.offices.Formerly(code)...)
		}
	}
	return strings.Join(codes, " ")
}

// Health implements entrypoint.Node.
func (d *frontPages) Health() entrypoint.Health {
	o, _ := d.offices.Office(d.here)
	line := d.auth.Line
	return entrypoint.Health{
		Office: d.here, Open: o.Valid.Contains(d.today()) && !line.Revoked(),
		Joined: line.Line() && line.DirectoryInReach(),
	}
}

// beforeVoucher parts a session from its voucher in the one text that the door keeps.
const beforeVoucher = "."

// citizenSession verifies a token. One whose own time is over counts: use may have prolonged it.
func (d *frontPages) citizenSession(token string) (session.Session, bool) {
	token, _, _ = strings.Cut(token, beforeVoucher)
	s, _ := d.auth.Signer.Session(token)
	return s, s.Account != "" && s.Kind != directory.Staff
}

// Ended implements entrypoint.Node.
func (d *frontPages) Ended(token string) bool {
	s, ok := d.citizenSession(token)
	return ok && d.signIns.Ended(s)
}

// End implements entrypoint.Node.
func (d *frontPages) End(ctx context.Context, token string) error {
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
func (d *frontPages) shares(c *site.Request) bool {
	door := d.address()
	own, _ := entrypoint.Origin(d.portal())
	return c.Site == ui.Portal && door != "" && hostOf(door) != hostOf(own) && d.Health().Open &&
		strings.HasSuffix(own, "//"+strings.ToLower(c.R.Host)) &&
		strings.Contains(c.R.Header.Get("Accept"), "text/html")
}

// visit sends the browser to the door, and tells whether it has. One that has not come back from its last trip cannot
// reach the door, and stays.
func (d *frontPages) visit(c *site.Request, t entrypoint.Trip) bool {
	if !d.shares(c) || !d.auth.Line.Line() || c.Cookie(tripCookie) != "" {
		return false
	}
	name, to, ok := d.office.Begin(c.R.Context(), d.address(), t)
	if ok {
		remember(c, tripCookie, name, entrypoint.TripLife)
		goTo(c, to)
	}
	return ok
}

// passBy goes to a page, by way of the door if there is one.
func (d *frontPages) passBy(c *site.Request, next string) error {
	if d.visit(c, entrypoint.Trip{In: next, Out: next}) {
		return nil
	}
	return goTo(c, next)
}

// enter is where the door sends a browser whose session this office has not seen.
func (d *frontPages) enter(c *site.Request) error {
	return d.passBy(c, cmp.Or(site.EntranceOf(c).Next, c.Base()+"/"))
}

// ask fetches a session in the place of the sign-in page, and tells whether the browser was sent for it.
func (d *frontPages) ask(c *site.Request, next string) bool {
	if c.User != "" || c.HasParam("asked") || c.Notice() != "" {
		return false
	}
	form := c.Base() + "/sign-in?" + url.Values{"asked": {"1"}, "next": {next}}.Encode()
	return d.visit(c, entrypoint.Trip{In: cmp.Or(next, c.Base()+"/dossiers"), Out: form})
}

// leave ends a sign-out.
func (d *frontPages) leave(c *site.Request) error {
	if !d.shares(c) {
		return c.SignedOut("/", "sign_out")
	}
	home := c.Base() + "/"
	c.SetCookie("", -time.Second)
	c.SetNotice(home, "sign_out")
	if d.visit(c, entrypoint.Trip{In: home, Out: home, Leave: true}) {
		return nil
	}
	return c.RedirectDone("/", "sign_out_here")
}

func (d *frontPages) back(c *site.Request) error {
	query := c.R.URL.Query()
	trip, lent, ok := d.office.Back(c.Cookie(tripCookie), query)
	if !ok {
		return c.Redirect("/sign-in?asked=1")
	}
	remember(c, tripCookie, "", -time.Second)
	lent, voucher, _ := strings.Cut(lent, beforeVoucher)
	if _, in := d.auth.SignedIn(c); in {
		if own := c.Cookie(site.CitizenCookie); own != lent {
			own += beforeVoucher + c.Voucher()
			return goTo(c, d.office.Offer(d.address(), query, own, trip.In))
		}
		return goTo(c, trip.In)
	}
	var a directory.Account
	s, ok := d.citizenSession(lent)
	ok = ok && d.auth.Holds(c, s, voucher)
	if ok {
		c.UseVoucher(voucher)
		_, _ = d.auth.Accounts.Account(c.R.Context(), s.Account) // as Auth.SignedIn does
		a, ok = d.auth.Prolong(c, s)
	}
	if !ok {
		return goTo(c, trip.Out)
	}
	c.Stay(false)
	d.log.Succeeded(c.R.Context(), signinlog.OtherPortal, c.Origin(), a.ID)
	c.SetSession(lent, s)
	done, err := d.auth.ClaimVisit(c, a)
	if err != nil {
		return err
	}
	if done != "" {
		c.SetNotice(trip.In, done)
	}
	return goTo(c, trip.In)
}
