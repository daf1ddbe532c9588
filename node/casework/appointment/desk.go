package appointment

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/casework/queue"
	"motcua/node/store"
)

// Grace is how late somebody may come and keep their turn. After it they get an ordinary ticket.
const Grace = 15 * time.Minute

// InUse tells whether the office offers times or still has bookings. It is true if that cannot be read.
func (s *Service) InUse() (used bool) {
	err := s.Store.View(func(t *store.Tx) error {
		p, err := readPlan(t)
		if err != nil {
			return err
		}

		some, err := bookings.List(t, "", 1)
		used = p.On || len(some) > 0
		return err
	})
	return used || err != nil
}

// List returns all bookings to staff, in the order of their times.
func (s *Service) List(actor directory.Account) ([]Appointment, error) {
	if err := s.RequireStaff("list appointments", actor); err != nil {
		return nil, err
	}

	d, err := s.read()
	if err != nil {
		return nil, err
	}
	return d.all, nil
}

// Calls counts the bookings whose people must be telephoned. While there are none, the table is read again only under
// another calendar or closing day, or after a change at the desk.
func (s *Service) Calls() (n int, _ error) {
	published, known := s.Catalogue.Calendar()
	office, _ := s.Directory.Office(s.Code)
	under := fmt.Sprint(published.Version, " ", office.Valid.To)
	if last := atom.Load(&s.noCallUnder); !known || last != nil && *last == under {
		return 0, nil
	}

	d, err := s.read()
	if err != nil {
		return 0, err
	}
	for _, b := range d.all {
		if b.NeedsCall(s.Today()) {
			n++
		}
	}

	if n == 0 {
		atom.Store(&s.noCallUnder, &under)
	}
	return n, nil
}

// BookAtDesk is [Service.Book] for a clerk, at this office.
func (s *Service) BookAtDesk(ctx context.Context, actor directory.Account, w Wish) (Appointment, error) {
	if err := s.RequireStaff("book", actor); err != nil {
		return Appointment{}, err
	}
	return s.book(ctx, "", w)
}

// ChangeAtDesk is [Service.Change] for a clerk, at this office.
func (s *Service) ChangeAtDesk(ctx context.Context, actor directory.Account, c Change) (Appointment, error) {
	if err := s.RequireStaff("change an appointment", actor); err != nil {
		return Appointment{}, err
	}

	if c.Cancel {
		defer atom.Store(&s.noCallUnder, nil)
	}
	return s.change(ctx, c, &actor)
}

// Arrive gives a booking of today its ticket, as a clerk. A repeat gets the same ticket. The error may be
// queue.ErrFull.
func (s *Service) Arrive(ctx context.Context, actor directory.Account, code string) (Appointment, error) {
	if err := s.RequireStaff("note an arrival", actor); err != nil {
		return Appointment{}, err
	}
	return s.arrive(ctx, code)
}

// ArriveAtKiosk is Arrive for a telephone number that is typed at a kiosk. Of that number's bookings of today it takes
// the nearest to now that has no ticket. Once all have one, it gives the nearest again. The caller has checked the
// device.
func (s *Service) ArriveAtKiosk(ctx context.Context, phone string) (ticket string, _ error) {
	d, err := s.read()
	if err != nil {
		return "", err
	}

	own := slices.DeleteFunc(d.on(s.Today(), ""), func(b Appointment) bool { return b.Phone != phone || b.Cancelled })
	if len(own) == 0 {
		return "", ErrNotToday
	}

	wait := func(b Appointment) time.Duration {
		if b.Ticket != "" {
			return 24*time.Hour + d.now.Sub(b.Time()).Abs()
		}
		return d.now.Sub(b.Time()).Abs()
	}
	nearest := slices.MinFunc(own, func(a, b Appointment) int { return cmp.Compare(wait(a), wait(b)) })

	b, err := s.arrive(ctx, nearest.Code)
	return b.Ticket, err
}

func (s *Service) arrive(ctx context.Context, code string) (Appointment, error) {
	h, err := s.Lobby.Hall()
	if err != nil {
		return Appointment{}, fmt.Errorf("note an arrival: %w", err)
	}

	return s.update(ctx, code, func(t *store.Tx, d *diary, b *Appointment) error {
		switch {
		case b.Code == "":
			return ErrUnknown
		case b.Ticket != "":
			return nil
		case b.Cancelled:
			return ErrChanged
		case b.Day() != directory.DateOf(d.now):
			return ErrNotToday
		}

		tickets, err := queue.Tickets(t, string(b.Day()))
		if err != nil {
			return fmt.Errorf("read today's tickets: %w", err)
		}
		ticket, err := ticketFor(b, tickets, h.Open(), d.now)
		if err != nil {
			return err
		}

		// The ticket and the booking are stored in one commit, so a crash leaves both or neither.
		b.Ticket = ticket.Name()
		return queue.PutTicket(t, string(b.Day()), ticket)
	})
}

// ticketFor takes the next number of the booking's line, or of the first open one if that has been closed.
func ticketFor(b *Appointment, queue queue.Queue, open []uint8, now time.Time) (queue.Ticket, error) {
	line := b.Line
	if !slices.Contains(open, line) {
		line = open[0]
	}

	ticket, err := queue.Take(line, false, now.UnixMilli())
	if now.Sub(b.Time()) <= Grace {
		ticket.Booked = b.At
	}
	return ticket, err
}
