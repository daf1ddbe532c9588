package queue

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"time"

	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/casework/appointment"
	"motcua/node/web/pages/portal"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/replication/ratelimit"
)

// perAddress bounds the bookings from one network address. Nobody checks a telephone number, so the bound of a person
// does not stop one who invents them.
var perAddress = &ratelimit.Quota{Most: 6, Per: 24 * time.Hour}

// portalBookings let anybody book at any office, with or without an account.
type portalBookings struct {
	service *appointment.Service
	auth    *site.Auth
	limiter *session.Limiter
	booked  ratelimit.Limiter
}

func (p *portalBookings) serve(page func(*booker) error) site.Handler {
	return func(r *site.Request) error {
		c := &booker{Request: r, service: p.service, path: bookingsPath, change: p.service.Change}
		if who, ok := p.auth.SignedIn(r); ok {
			c.person = who.Account
			if who.Local { // other offices would refuse its account, so it books as a guest
				c.person.ID = ""
			}
		}
		c.book = func(ctx context.Context, w appointment.Wish) (appointment.Appointment, error) {
			return p.book(ctx, r, w)
		}

		if wait := p.limiter.Ask(r.Address()); wait > 0 {
			return r.ShowAs(http.StatusTooManyRequests, ui.TooMany(r.Lang, wait))
		}
		return page(c)
	}
}

func (p *portalBookings) book(
	ctx context.Context, c *site.Request, w appointment.Wish,
) (appointment.Appointment, error) {
	if b, err := p.service.Change(ctx, appointment.Change{Code: w.Code}); err == nil { // a repeat is not counted
		b.Code = w.Code
		return b, nil
	}

	use := perAddress.Of(session.Place(c.Address()))
	if !p.booked.Allow(c.Now(), use) {
		return appointment.Appointment{}, errTooMany
	}
	b, err := p.service.Book(ctx, w)
	if err != nil {
		p.booked.Undo(c.Now(), use)
	}
	b.Code = w.Code
	return b, err
}

// bookAtPortal shows the times of this office, or of the one that the address names.
func bookAtPortal(c *booker) error {
	l, office := c.Lang, cmp.Or(c.Param("office"), string(c.Here))
	if _, known := c.Lookup.Offices.Office(directory.OfficeCode(office)); !known {
		return site.ErrNotFound
	}

	p := Times{
		Heading: l.T("booking.title"), Text: l.T("booking.lead"), Where: c.contact(office),
		Links: []ui.Link{c.Link(bookingsPath+"/find", "booking.find")},
		Offices: []ui.Field{{
			Name: "office", Label: l.T("booking.where"), Kind: ui.SelectField,
			Options: site.DeskOptions(c.Request, "", office),
		}},
	}
	if c.person.ID != "" {
		mine, _ := c.service.Mine(c.R.Context(), office, c.person.ID) // the offer tells of an office that is silent
		for _, b := range mine {
			at := c.Base() + bookingsPath + "/" + url.PathEscape(b.Code)
			label := l.T("booking.yours", when(l, b.Time()))
			if b.NeedsCall(c.Date()) {
				label += " – " + c.stateOf(&b).Label
			}
			p.Links = append(p.Links, ui.Link{URL: at, Label: label})
		}
	}
	return c.newBooking(p, office, bookingsPath+"?office="+url.QueryEscape(office)+"&")
}

func findAtPortal(c *booker) error {
	v, err := site.PostedForm(c.Request)
	if err != nil {
		return err
	}
	if code, _, ok := appointment.ParseCode(v.Get("code")); ok {
		return c.Redirect(bookingsPath + "/" + code)
	}

	l := c.Lang
	return c.AskForm(ui.Ask{
		Heading: l.T("booking.find"), Button: l.T("takings.show"), Back: c.Base() + bookingsPath,
		Help: l.T("booking.lost"),
		Fields: []ui.Field{
			{Name: "code", Label: l.T("booking.code"), Hint: l.T("booking.code_hint"), Value: v.Get("code"), Auto: "off"},
		},
	}, site.FaultIf(v != nil, "code", l.T("booking.no.unknown")))
}

func showAtPortal(c *booker, b *appointment.Appointment) error {
	out := c.docket(b)
	out.Back += "?office=" + url.QueryEscape(officeOf(b))
	if b.IsOpen(c.Date()) && !b.Clashes {
		out.Text = c.Lang.T("booking.keep", int(appointment.Grace/time.Minute))
	}
	if b.AtDesk.By != "" {
		out.Text = c.Lang.T("booking.cancelled_text")
		out.Buttons = []ui.Link{{URL: out.Back, Label: c.Lang.T("booking.book")}}
	}
	return c.Show(out)
}

// addNeeds lists a citizen's appointments among what waits for her.
func (p *portalBookings) addNeeds(c *site.Request, s portal.NeedsSlot) error {
	if s.Mandated {
		return nil
	}

	mine, err := p.service.Ahead(c.R.Context(), s.Who.ID)
	for _, b := range mine {
		need := portal.Need{
			Text: c.Lang.T("booking.yours", when(c.Lang, b.Time())), Detail: (&booker{Request: c}).contact(officeOf(&b)),
			Page: c.Base() + bookingsPath + "/" + url.PathEscape(b.Code), Button: c.Lang.T("takings.show"),
		}
		if b.NeedsCall(c.Date()) {
			need.About = (&booker{Request: c}).stateOf(&b).Label
		}
		*s.Needs = append(*s.Needs, need)
	}
	return err
}
