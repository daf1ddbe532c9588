package queue

import (
	"context"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/casework/appointment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const planPath = "/desk/hall/appointments"

// deskBookings let staff list and change the appointments of their office.
type deskBookings struct {
	service *appointment.Service
	rights  site.Admins
}

func (p *deskBookings) booker(r *site.Request, a directory.Account) *booker {
	return &booker{
		Request: r, service: p.service, path: deskBookingsPath,
		book: func(ctx context.Context, w appointment.Wish) (appointment.Appointment, error) {
			return p.service.BookAtDesk(ctx, a, w)
		},
		change: func(ctx context.Context, c appointment.Change) (appointment.Appointment, error) {
			return p.service.ChangeAtDesk(ctx, a, c)
		},
	}
}

func (p *deskBookings) serve(page func(*booker) error) site.DeskHandler {
	return func(r *site.Request, a directory.Account) error { return page(p.booker(r, a)) }
}

func bookAtDesk(c *booker) error {
	p := Times{Heading: c.Lang.T("booking.title"), Back: c.Base() + deskBookingsPath}
	return c.newBooking(p, string(c.Here), deskBookingsPath+"/new?")
}

// list shows the bookings of a day, those whose people must be called, or those that a posted search finds on any day.
func (p *deskBookings) list(r *site.Request, a directory.Account) error {
	c, l, at := p.booker(r, a), r.Lang, r.Base()+deskBookingsPath
	all, err := p.service.List(a)
	if err != nil {
		return err
	}

	var sought string
	if r.R.Method == http.MethodPost {
		v, err := r.Query()
		if err != nil {
			return err
		}
		sought = site.Typed(v, "q")
		r.LogSearch(sought)
	}

	out := ui.Docket{
		Form: site.NewForm(), Heading: l.T("booking.list"), Links: dayLinks(r, all),
		Buttons: []ui.Link{{URL: at + "/new", Label: l.T("booking.book")}},
		Ask: &ui.TillForm{Action: at, Button: l.T("search.do"), Fields: []ui.Field{
			{Name: "q", Label: l.T("booking.search"), Value: sought, Auto: "off"},
		}},
		List: &ui.TillList{Empty: l.T("booking.empty"), Heads: ui.Heads(l,
			"booking.time", "register.name", "register.phone", "booking.matter", "booking.state")},
	}
	if p.rights.IsAdmin(a) {
		out.Buttons = append(out.Buttons, r.Link(planPath, "booking.plan"))
	}
	if slices.ContainsFunc(all, func(b appointment.Appointment) bool { return b.NeedsCall(r.Date()) }) {
		out.Warnings = []string{l.T("booking.call_them")}
		out.Links = append(out.Links, ui.Link{URL: at + "?day=clashes", Label: l.T("booking.to_call")})
	}

	title, isListed := filterOf(r, sought)
	out.List.Title = title
	for _, b := range all {
		if isListed(&b) {
			out.List.Rows = append(out.List.Rows, []ui.Cell{
				{Text: l.Time(b.Time())}, {Text: b.Name, URL: at + "/" + b.Code}, {Text: b.Phone}, {Text: b.Matter},
				{Text: c.stateOf(&b).Label, Late: b.NeedsCall(r.Date())},
			})
		}
	}
	return r.Show(out)
}

// filterOf returns the title of the list that a request asks for, and the test of its rows.
func filterOf(c *site.Request, sought string) (string, func(*appointment.Appointment) bool) {
	if sought != "" {
		name, phone, code := normalize.Name(sought), directory.NormalPhone(sought), input.Code(sought)
		return c.Lang.T("booking.found"), func(b *appointment.Appointment) bool {
			byName := name != "" && strings.Contains(normalize.Name(b.Name), name)
			byPhone := phone != "" && strings.HasSuffix(b.Phone, phone)
			return byName || byPhone || strings.HasSuffix(b.Code, code)
		}
	}

	day := directory.Date(c.Param("day"))
	if day == "clashes" {
		return c.Lang.T("booking.to_call"), func(b *appointment.Appointment) bool { return b.NeedsCall(c.Date()) }
	}
	if day.Time().IsZero() {
		day = c.Date()
	}
	return i18n.Upper(c.Lang.Weekday(day.Time())), func(b *appointment.Appointment) bool { return b.Day() == day }
}

// dayLinks lead to today, and to each later day that has bookings.
func dayLinks(c *site.Request, all []appointment.Appointment) []ui.Link {
	at := c.Base() + deskBookingsPath
	links := []ui.Link{{URL: at, Label: c.Lang.T("booking.today")}}
	for _, b := range all {
		if day := b.Day(); day > c.Date() {
			links = append(links, ui.Link{URL: at + "?day=" + string(day), Label: c.Lang.Day(day)})
		}
	}
	return slices.Compact(links)
}

// show shows a booking. A post says that its person has arrived.
func (p *deskBookings) show(r *site.Request, a directory.Account) error {
	return found(func(c *booker, b *appointment.Appointment) error {
		v, err := site.PostedForm(r)
		if err != nil {
			return err
		}

		l, own, out := c.Lang, c.path+"/"+b.Code, c.docket(b)
		out.Once = site.NewOnce()
		if v != nil {
			if _, err = p.service.Arrive(c.R.Context(), a, b.Code); err == nil {
				return c.Redirect(own)
			}
			if out.Problems, err = c.faultsOf(err, string(c.Here)); err != nil {
				return err
			}
		}

		switch today := b.Day() == c.Date(); {
		case b.Cancelled && b.NeedsCall(c.Date()):
			out.Ask = &ui.TillForm{
				Action: c.Base() + own + "/cancel", Text: l.T("booking.tell", b.Name, b.Phone), Button: l.T("booking.told"),
				Hidden: ui.Hidden("told", "yes"),
			}
		case today && b.IsOpen(c.Date()):
			out.Ask = &ui.TillForm{Action: c.Base() + own, Button: l.T("booking.arrive")}
		case today && b.Ticket != "":
			out.Buttons = []ui.Link{c.Link("/hall/numbers/"+b.Ticket, "hall.number", b.Ticket)}
		}
		return c.Show(out)
	})(p.booker(r, a))
}

// plan lets an admin turn appointments on, and say which times are offered.
func (p *deskBookings) plan(c *site.Request, a directory.Account) error {
	if err := p.service.Lobby.Rights.RequireAdmin("plan appointments", a); err != nil {
		return err
	}
	plan, err := p.service.Plan()
	if err != nil {
		return err
	}
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}

	l := c.Lang
	ask := ui.Ask{Heading: l.T("booking.plan"), Text: l.T("booking.plan_text"), Button: l.T("profile.do")}
	if v != nil {
		plan.On = v.Get("on") == "yes"
	}
	ask.Fields = []ui.Field{{Name: "on", Label: l.T("booking.offer"), Kind: ui.RadioField, Options: []ui.Option{
		{Value: "yes", Label: l.T("booking.on"), Chosen: plan.On},
		{Value: "no", Label: l.T("booking.off"), Chosen: !plan.On},
	}}}

	var faults []ui.Problem
	for _, n := range []planNumber{
		{"minutes", "booking.minutes", &plan.Minutes, appointment.MinMinutes, appointment.MaxMinutes},
		{"places", "booking.places", &plan.Places, 1, appointment.MaxPlaces},
		{"days", "booking.days", &plan.Days, 1, appointment.MaxDays},
	} {
		field, fault := n.read(l, v)
		ask.Fields = append(ask.Fields, field)
		faults = append(faults, fault...)
	}

	closed, fault := readClosed(c, v, &plan)
	ask.Fields = append(ask.Fields, closed)
	faults = append(faults, fault...)
	if v == nil || faults != nil {
		return c.AskForm(ask, faults)
	}

	if err := p.service.SetPlan(c.R.Context(), a, plan); err != nil {
		return err
	}
	return c.RedirectDone(deskBookingsPath, "saved")
}

// readClosed sets the closed days from a post that has their field, and returns that field. Days that are over are
// forgotten.
func readClosed(c *site.Request, v url.Values, plan *appointment.Plan) (ui.Field, []ui.Problem) {
	l := c.Lang
	f := ui.Field{Name: "closed", Label: l.T("booking.closed"), Hint: l.T("booking.closed_hint"), Optional: true}
	if !v.Has(f.Name) {
		var days []string
		for _, day := range plan.Closed {
			if day >= c.Date() {
				days = append(days, i18n.VI.Day(day))
			}
		}
		f.Value = strings.Join(days, ", ")
		return f, nil
	}

	f.Value = site.Typed(v, f.Name)
	plan.Closed = nil
	for typed := range strings.FieldsFuncSeq(f.Value, func(r rune) bool { return strings.ContainsRune(",; ", r) }) {
		day, ok := input.Date(typed)
		if !ok || directory.Date(day) < c.Date() || len(plan.Closed) == appointment.MaxClosed {
			return f, ui.FaultAt(l, f.Name, "booking.closed_wrong", typed, appointment.MaxClosed)
		}
		plan.Closed = append(plan.Closed, directory.Date(day))
	}
	return f, nil
}

// planNumber is one number of a plan, with its bounds.
type planNumber struct {
	name, label string
	value       *int
	least, most int
}

// read sets the number from a post, if there is one, and returns its field.
func (n planNumber) read(l i18n.Lang, v url.Values) (ui.Field, []ui.Problem) {
	bounds := l.T("booking.bounds", n.least, n.most)
	f := ui.Field{
		Name: n.name, Label: l.T(n.label), Hint: bounds, Kind: ui.NumberField, Value: strconv.Itoa(*n.value), Width: "s",
	}
	if v == nil {
		return f, nil
	}

	f.Value = site.Typed(v, n.name)
	*n.value, _ = strconv.Atoi(f.Value) // 0 is out of bounds
	return f, site.FaultIf(*n.value < n.least || *n.value > n.most, n.name, f.Label+": "+i18n.Lower(bounds))
}

func (p *deskBookings) count(*site.Request, directory.Account) (ui.Count, error) {
	n, err := p.service.Calls()
	return ui.Count{N: n, Alarm: true}, err
}
