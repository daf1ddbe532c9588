package queue

import (
	"errors"
	"net/http"
	"strconv"

	"motcua/node/base/i18n"
	"motcua/node/casework/appointment"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// found finds the booking whose code is in the address.
func found(next func(*booker, *appointment.Appointment) error) func(*booker) error {
	return func(c *booker) error {
		code, office, ok := appointment.ParseCode(c.R.PathValue("code"))
		if !ok {
			return site.ErrNotFound
		}

		b, err := c.change(c.R.Context(), appointment.Change{Code: code})
		if err == nil {
			b.Code = code // links are made of it, so it is not taken from another node
			return next(c, &b)
		}
		if errors.Is(err, appointment.ErrUnknown) {
			c.Status = http.StatusNotFound
		}

		words, err := c.refusal(err, office)
		if err != nil {
			return err
		}
		return c.Show(ui.Docket{
			Heading: c.Lang.T("booking.one"), Code: code, Back: c.Base() + c.path, Warnings: []string{words},
			Rows: ui.Rows(c.Lang, "booking.where", c.contact(office)),
		})
	}
}

func officeOf(b *appointment.Appointment) string {
	_, office, _ := appointment.ParseCode(b.Code)
	return office
}

func (c *booker) stateOf(b *appointment.Appointment) ui.Tag {
	switch {
	case b.Cancelled:
		return site.Tag(c.Lang, "booking.cancelled", i18n.Quiet)
	case b.Ticket != "":
		return site.Tag(c.Lang, "booking.arrived", i18n.Good, b.Ticket)
	case b.Clashes:
		return site.Tag(c.Lang, "booking.clashes", i18n.Bad)
	case !b.IsOpen(c.Date()):
		return site.Tag(c.Lang, "booking.over", i18n.Quiet)
	}
	return site.Tag(c.Lang, "booking.booked", i18n.Info)
}

// docket is what the person and the clerk both see of a booking.
func (c *booker) docket(b *appointment.Appointment) ui.Docket {
	l, at := c.Lang, c.Base()+c.path+"/"+b.Code
	out := ui.Docket{Heading: l.T("booking.one"), Code: b.Code, Tag: c.stateOf(b), Back: c.Base() + c.path}
	out.Rows = present.FilledRows(l,
		"booking.time", when(l, b.Time()), "booking.where", c.contact(officeOf(b)), "booking.matter", b.Matter,
		"register.name", b.Name, "register.phone", b.Phone, "booking.cancelled_by", b.AtDesk.By,
	)

	if b.Clashes {
		out.Warnings = []string{l.T("booking.clash_text")}
	}
	if b.IsOpen(c.Date()) {
		out.Buttons = []ui.Link{
			{URL: at + "/move", Label: l.T("booking.move")}, {URL: at + "/cancel", Label: l.T("booking.cancel")},
		}
	}
	return out
}

// seenTime tells the office which time the page has shown.
func seenTime(b *appointment.Appointment) []ui.Row {
	return ui.Hidden("from", strconv.FormatInt(b.At, 10))
}

func (c *booker) move(b *appointment.Appointment) error {
	v, err := site.PostedForm(c.Request)
	if err != nil {
		return err
	}

	l, own := c.Lang, c.path+"/"+b.Code
	to := postedTime(v, "at")
	faults := site.FaultIf(v != nil && to == 0, "at", l.T("booking.choose_time"))
	if to != 0 {
		_, err := c.change(c.R.Context(), appointment.Change{Code: b.Code, From: postedTime(v, "from"), To: to})
		if err == nil {
			return c.RedirectDone(own, "saved")
		}
		if faults, err = c.faultsOf(err, officeOf(b)); err != nil {
			return err
		}
	}

	p := Times{Heading: l.T("booking.move"), Text: l.T("booking.move_text", when(l, b.Time())), Back: c.Base() + own}
	if !b.IsOpen(c.Date()) {
		p.Text, p.Notice = "", l.T("booking.no.changed")
		return c.showTimes(p, nil)
	}
	if _, err := c.offerTimes(&p, officeOf(b), b.Code, own+"/move?", v); err != nil {
		return err
	}
	if p.Ask != nil {
		p.Ask.Button, p.Ask.Hidden = l.T("booking.move"), seenTime(b)
	}
	return c.showTimes(p, faults)
}

func (c *booker) cancel(b *appointment.Appointment) error {
	v, err := site.PostedForm(c.Request)
	if err != nil {
		return err
	}

	own := c.path + "/" + b.Code
	var faults []ui.Problem
	if v != nil {
		change := appointment.Change{Code: b.Code, From: postedTime(v, "from"), Cancel: true}
		change.Told = c.Site == ui.Desk && v.Get("told") == "yes"
		_, err := c.change(c.R.Context(), change)
		if err == nil {
			return c.Redirect(own)
		}
		if faults, err = c.faultsOf(err, officeOf(b)); err != nil {
			return err
		}
	}

	l := c.Lang
	ask := ui.Ask{
		Heading: l.T("booking.cancel"), Text: b.Name + ": " + when(l, b.Time()), Back: c.Base() + own,
		Button: l.T("booking.cancel"), Danger: true, Hidden: seenTime(b),
	}
	if c.Site == ui.Desk {
		ask.Fields = []ui.Field{{
			Name: "told", Label: l.T("booking.tell", b.Name, b.Phone), Kind: ui.RadioField, Options: []ui.Option{
				{Value: "yes", Label: l.T("booking.knows")}, {Value: "no", Label: l.T("booking.call_later")},
			},
		}}
	}
	return c.AskForm(ask, faults)
}
