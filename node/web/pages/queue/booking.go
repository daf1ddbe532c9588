package queue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/appointment"
	"motcua/node/casework/queue"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const (
	bookingsPath     = "/appointments"
	deskBookingsPath = "/desk/appointments"
)

// booker serves the pages of appointments that portal and desk share, for one request.
type booker struct {
	*site.Request
	service *appointment.Service
	path    string            // bookingsPath or deskBookingsPath
	person  directory.Account // the citizen who is signed in, or zero
	book    func(context.Context, appointment.Wish) (appointment.Appointment, error)
	change  func(context.Context, appointment.Change) (appointment.Appointment, error)
}

// errTooMany refuses an address that has asked or booked too often.
var errTooMany = errors.New("too many requests for appointments")

// refusal puts an error into words and sets the page's status. It returns the error if people can do nothing about it.
func (c *booker) refusal(err error, office string) (string, error) {
	keys := map[appointment.Refusal]string{
		appointment.ErrOff: "booking.no.off", appointment.ErrTaken: "booking.no.taken",
		appointment.ErrLine:   "booking.no.line",
		appointment.ErrPerson: "booking.no.person", appointment.ErrShare: "booking.no.share",
		appointment.ErrUnknown: "booking.no.unknown", appointment.ErrChanged: "booking.no.changed",
		appointment.ErrNotToday: "booking.no.not_today",
	}
	refusal, refused := errors.AsType[appointment.Refusal](err)
	closed := site.ClosedOffice(c.Lookup.Offices, c.Lang, directory.OfficeCode(office), c.Date())

	switch {
	case refused && closed != nil:
		return c.Lang.T("booking.no.closed", closed.Name), nil
	case refused:
		return c.Lang.T(cmp.Or(keys[refusal], "booking.no.other")), nil
	case errors.Is(err, queue.ErrFull):
		return c.Lang.T("fault.hall_full"), nil
	case errors.Is(err, errTooMany):
		c.Status = http.StatusTooManyRequests
		return c.Lang.T("booking.no.too_many"), nil
	case directory.CodeOf(err) == directory.NoLeader:
		c.Status = http.StatusServiceUnavailable
		return c.Lang.T("booking.no.unreachable"), nil
	}
	return "", err
}

func when(l i18n.Lang, at time.Time) string { return l.Clock(at) + ", " + l.Weekday(at) }

// contact is an office's name, address and telephone number.
func (c *booker) contact(office string) string {
	code := directory.OfficeCode(office)
	o := c.Lookup.Contact(c.Request, code)
	return i18n.Address(c.Lookup.OfficeName(c.Request, code), c.In(o.Address), o.Phone)
}

// offerTimes fills a page with the free days of an office, and begins its form with the times of one day. The page
// has no form where nothing can be booked. Address is its own, and ends where a parameter may follow.
func (c *booker) offerTimes(p *Times, office, moving, address string, v url.Values) (o appointment.Offer, err error) {
	o, err = c.service.Offer(c.R.Context(), office, moving)
	if err == nil && len(o.Times) == 0 {
		p.Notice = c.Lang.T("booking.none_free")
		return o, nil
	}
	if err != nil {
		p.Notice, err = c.refusal(err, office)
		return o, err
	}

	var days []directory.Date
	for _, at := range o.Times {
		days = append(days, directory.DateOf(time.UnixMilli(at)))
	}
	day := directory.Date(c.Param("day"))
	if !slices.Contains(days, day) {
		day = days[0]
	}

	times := ui.Field{Name: "at", Label: c.Lang.T("booking.time_on", c.Lang.Weekday(day.Time())), Kind: ui.SelectField}
	for i, at := range o.Times {
		if value := strconv.FormatInt(at, 10); days[i] == day {
			label := c.Lang.Clock(time.UnixMilli(at))
			ui.Offer(&times, value, label, v.Get("at"))
		}
	}

	link := func(d directory.Date) string { return c.Base() + address + "day=" + string(d) }
	for _, d := range slices.Compact(days) {
		p.Days = append(p.Days, ui.View{Label: c.Lang.Weekday(d.Time()), URL: link(d), Here: d == day})
	}
	p.Ask = &ui.TillForm{Action: link(day), Fields: []ui.Field{times}}
	return o, nil
}

func (c *booker) showTimes(p Times, faults []ui.Problem) error {
	p.Form = site.NewForm(faults...)
	if p.Ask != nil {
		p.Ask.Fields = ui.Beside(p.Ask.Fields, faults)
	}
	return c.Show(p)
}

func postedTime(v url.Values, name string) int64 {
	at, _ := strconv.ParseInt(v.Get(name), 10, 64) // 0 is no time
	return at
}

// newBooking shows the form of a new booking at an office, or takes its post.
func (c *booker) newBooking(p Times, office, address string) error {
	v, err := site.PostedForm(c.Request)
	if err != nil {
		return err
	}

	var faults []ui.Problem
	if v == nil {
		v = url.Values{"id": {site.NewOnce()}, "name": {c.person.Name}, "phone": {c.person.Phone}}
	} else {
		var b appointment.Appointment
		if b, faults, err = c.takeWish(office, v); err != nil {
			return err
		}
		if faults == nil {
			return c.Redirect(c.path + "/" + b.Code)
		}
	}

	unanswered := c.Status == http.StatusServiceUnavailable
	offer, err := c.offerTimes(&p, office, "", address, v)
	if err != nil {
		return err
	}
	switch {
	case p.Ask != nil:
		p.Ask.Button = c.Lang.T("booking.book")
		if p.Offices != nil { // the list above may show another office, which was chosen and not sent
			p.Ask.Button = c.Lang.T("booking.book_at", c.Lookup.OfficeName(c.Request, directory.OfficeCode(office)))
		}
		p.Ask.Hidden = ui.Hidden("id", v.Get("id"))
		if len(offer.Lines) > 0 {
			p.Ask.Hidden = append(p.Ask.Hidden, ui.Row{Label: "asks_line", Value: "1"})
		}
		p.Ask.Fields = append(p.Ask.Fields, c.wishFields(offer, v)...)
	case unanswered:
		p.Notice, faults = c.Lang.T("booking.unsure"), nil
		p.Ask = &ui.TillForm{Action: c.R.URL.RequestURI(), Button: c.Lang.T("booking.again")}
		for _, name := range []string{"id", "at", "line", "name", "phone"} {
			p.Ask.Hidden = append(p.Ask.Hidden, ui.Row{Label: name, Value: v.Get(name)})
		}
	}
	return c.showTimes(p, faults)
}

func (c *booker) wishFields(o appointment.Offer, v url.Values) (out []ui.Field) {
	if len(o.Lines) > 0 {
		open := queue.Hall{Lines: o.Lines[:min(len(o.Lines), queue.MaxLines)]}.Open()
		line := ui.Field{Name: "line", Label: c.Lang.T("booking.matter"), Kind: ui.RadioField}
		for _, n := range open {
			value := strconv.Itoa(int(n))
			chosen := value == v.Get("line") || len(open) == 1
			line.Options = append(line.Options, ui.Option{Value: value, Label: o.Lines[n], Chosen: chosen})
		}
		out = append(out, line)
	}

	name := ui.Field{
		Name: "name", Label: c.Lang.T("register.name"), Value: v.Get("name"), Max: appointment.MaxName, Auto: "name",
	}
	phone := phoneField(c.Lang, v.Get("phone"))
	if c.Site == ui.Desk {
		name.Auto = "off"
	} else {
		phone.Auto, phone.Hint = "tel", c.Lang.T("booking.phone_hint")
	}
	return append(out, name, phone)
}

func phoneField(l i18n.Lang, typed string) ui.Field {
	return ui.Field{Name: "phone", Label: l.T("register.phone"), Kind: ui.TelField, Value: typed, Auto: "off", Width: "m"}
}

// takeWish books what a form asks for. The code follows from the form's id and values. The id stays when the form is
// shown again, so a wish whose answer was lost finds its booking.
func (c *booker) takeWish(office string, v url.Values) (b appointment.Appointment, faults []ui.Problem, err error) {
	if len(v.Get("id")) != len(site.NewOnce()) {
		return b, nil, site.ErrMalformed
	}

	l := c.Lang
	w := appointment.Wish{
		At: postedTime(v, "at"), Name: site.Typed(v, "name"), Phone: directory.NormalPhone(v.Get("phone")),
		Account: c.person.ID,
	}
	if n, err := strconv.ParseUint(v.Get("line"), 10, 8); err == nil {
		w.Line = uint8(n)
	}
	w.Code = appointment.CodeFor(office, fmt.Sprintln(v.Get("id"), w.At, w.Line, w.Name, w.Phone))

	faults = slices.Concat(
		site.FaultIf(w.At == 0, "at", l.T("booking.choose_time")),
		site.FaultIf(v.Has("asks_line") && v.Get("line") == "", "line", l.T("booking.no.line")),
		site.FaultIf(w.Name == "", "name", l.T("fault.name")),
		ui.Overlong(l, ui.Field{Name: "name", Label: l.T("register.name"), Value: w.Name, Max: appointment.MaxName}),
		site.FaultIf(!directory.ValidPhone(w.Phone), "phone", l.T("fault.phone")),
	)
	if faults != nil {
		return b, faults, nil
	}

	if b, err = c.book(c.R.Context(), w); err != nil {
		faults, err = c.faultsOf(err, office)
	}
	return b, faults, err
}

func (c *booker) faultsOf(err error, office string) ([]ui.Problem, error) {
	p := ui.Problem{}
	if errors.Is(err, appointment.ErrTaken) {
		p.Field = "at"
	}
	p.Text, err = c.refusal(err, office)
	return []ui.Problem{p}, err
}
