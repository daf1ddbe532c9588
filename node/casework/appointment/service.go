package appointment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/atom"
	"motcua/node/base/sorting"
	"motcua/node/casework/queue"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
)

const (
	bookings store.Book[Appointment] = "booking/bookings" // by code
	plans    store.Book[Plan]        = "booking/plan"     // one row
	planRow                          = "plan"

	// These stand beside plan and bookings, because release 0.6 reads those and refuses unknown keys.
	closedDays    store.Book[[]directory.Date] = "booking/closed"        // one row
	cancellations store.Book[Cancellation]     = "booking/cancellations" // by code

	maxRows = 20_000 // nearly twice what the largest plan gives
	// MaxName bounds a person's name, in characters.
	MaxName = 100
)

// Service stores the appointments of one office, and asks other offices about theirs.
type Service struct {
	*env.Env
	Lobby *queue.Service
	Asker *peer.Asker

	noCallUnder atom.Pointer[string] // see Calls
}

// Wish asks for a booking.
type Wish struct {
	Code    string              `cbor:"1,keyasint"` // see CodeFor
	At      int64               `cbor:"2,keyasint"`
	Line    uint8               `cbor:"3,keyasint,omitempty"`
	Name    string              `cbor:"4,keyasint"`
	Phone   string              `cbor:"5,keyasint"`
	Account directory.AccountID `cbor:"6,keyasint,omitempty"`
}

// About demands the voucher of the account, if the wish names one.
func (w Wish) About() vouched.Subject {
	if w.Account == "" {
		return vouched.Subject{Exempt: true}
	}
	return vouched.Account(w.Account, nil)
}

func (w Wish) isWellFormed() bool {
	const maxAccount = 64
	named := w.Name != "" && w.Name == input.Line(w.Name) && utf8.RuneCountInString(w.Name) <= MaxName
	return named && directory.ValidPhone(w.Phone) && len(w.Account) <= maxAccount
}

// Change moves or cancels a booking. With the code alone, it only reads it.
type Change struct {
	Code   string `cbor:"1,keyasint"`
	From   int64  `cbor:"2,keyasint,omitempty"` // the time that the sender saw: a late repeat undoes no later move
	To     int64  `cbor:"3,keyasint,omitempty"`
	Cancel bool   `cbor:"4,keyasint,omitempty"`
	Told   bool   `cbor:"-"` // a clerk says that the person knows of the cancellation
}

// Plan returns what the office offers. It is off until an admin has set it.
func (s *Service) Plan() (p Plan, err error) {
	return lifecycle.View(s.Store, readPlan)
}

func readPlan(t *store.Tx) (Plan, error) {
	p, set, err := plans.Get(t, planRow)
	if err != nil || !set {
		return Plan{Minutes: 30, Places: 1, Days: 14}, err
	}

	p.Closed, _, err = closedDays.Get(t, planRow)
	return p, err
}

// SetPlan stores the plan, as an admin. Bookings that were given stay.
func (s *Service) SetPlan(ctx context.Context, actor directory.Account, p Plan) error {
	const op = "plan appointments"
	if err := s.Lobby.Rights.RequireAdmin(op, actor); err != nil {
		return err
	}
	if !p.isValid() {
		return directory.Errorf(op, directory.Invalid, "minutes, places, days or closed days are out of bounds")
	}

	defer atom.Store(&s.noCallUnder, nil)
	return s.Store.Update(ctx, func(t *store.Tx) error {
		return errors.Join(plans.Put(t, planRow, p), closedDays.Put(t, planRow, p.Closed))
	})
}

// emptyDiary has the working time, without plan and bookings. An office has none after its closing day.
func (s *Service) emptyDiary() (*diary, error) {
	days, err := s.Days()
	if err != nil {
		return nil, err
	}

	published, _ := s.Catalogue.Calendar()
	office, _ := s.Directory.Office(s.Code)
	working := func(day directory.Date) bool { return days.Working(day) && office.Valid.Contains(day) }
	return &diary{office: string(s.Code), now: s.Now(), sessions: published.Sessions, working: working}, nil
}

// load reads the plan, and all bookings in the order of their times.
func (d *diary) load(t *store.Tx) (err error) {
	if d.Plan, err = readPlan(t); err != nil {
		return fmt.Errorf("read the plan of appointments: %w", err)
	}
	if d.all, err = bookings.List(t, "", maxRows); err != nil {
		return fmt.Errorf("read appointments: %w", err)
	}

	sorting.SortFunc(d.all, func(a, b Appointment) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Made, b.Made))
	})
	return nil
}

// complete sets what a booking's row does not hold.
func (d *diary) complete(t *store.Tx, b *Appointment) (err error) {
	b.Clashes = d.clashes(b)
	if b.Cancelled {
		b.AtDesk, _, err = cancellations.Get(t, b.Code)
	}
	return err
}

// read returns the diary, with its bookings completed.
func (s *Service) read() (*diary, error) {
	d, err := s.emptyDiary()
	if err != nil {
		return nil, err
	}

	return d, s.Store.View(func(t *store.Tx) error {
		err := d.load(t)
		for i := range d.all {
			err = errors.Join(err, d.complete(t, &d.all[i]))
		}
		return err
	})
}

// update decides on the booking with a code and stores it, in one transaction. Decide gets a zero booking for a new
// code. Nothing is stored unless it changes the booking.
func (s *Service) update(
	ctx context.Context, code string, decide func(*store.Tx, *diary, *Appointment) error,
) (b Appointment, err error) {
	d, err := s.emptyDiary()
	if err != nil {
		return b, err
	}

	err = s.Store.Update(ctx, func(t *store.Tx) error {
		before, _, err := bookings.Get(t, code)
		if err != nil {
			return fmt.Errorf("read an appointment: %w", err)
		}
		if err := d.load(t); err != nil {
			return err
		}

		b = before
		err = decide(t, d, &b)
		if err == nil && b != before {
			err = bookings.Put(t, code, b)
		}
		if err != nil {
			return err
		}
		return d.complete(t, &b)
	})
	return b, err
}

// book gives a time. The portal is "" for a clerk.
func (s *Service) book(ctx context.Context, portal string, w Wish) (Appointment, error) {
	if code, office, _ := ParseCode(w.Code); code != w.Code || office != string(s.Code) {
		return Appointment{}, directory.Errorf("book", directory.Denied, "the code is not one of this office")
	}
	if !w.isWellFormed() {
		return Appointment{}, directory.Errorf("book", directory.Invalid, "malformed name, telephone number or account")
	}

	h, err := s.Lobby.Hall()
	if err != nil {
		return Appointment{}, fmt.Errorf("book: %w", err)
	}

	return s.update(ctx, w.Code, func(_ *store.Tx, d *diary, b *Appointment) error {
		if b.Code != "" { // a repeat
			return nil
		}
		*b = Appointment{
			Code: w.Code, At: w.At, Minutes: d.Minutes, Line: w.Line, Name: w.Name, Phone: w.Phone, Account: w.Account,
			Portal: portal, Made: d.now.UnixMilli(),
		}
		if int(w.Line) < len(h.Lines) {
			b.Matter = h.Lines[w.Line]
		}

		switch err := d.admit(b, portal == ""); {
		case err != nil:
			return err
		case !slices.Contains(h.Open(), w.Line):
			return ErrLine
		case portal != "" && d.hasEnough(b):
			return ErrPerson
		case len(d.all) >= maxRows:
			return ErrTaken
		}
		return nil
	})
}

// change moves or cancels a booking. After a refusal it keeps its time. The clerk is nil at a portal.
func (s *Service) change(ctx context.Context, c Change, clerk *directory.Account) (Appointment, error) {
	found, err := s.find(c.Code)
	if err != nil || c.To == 0 && !c.Cancel {
		return found, err
	}

	return s.update(ctx, c.Code, func(t *store.Tx, d *diary, b *Appointment) error {
		switch {
		case c.Cancel && b.Cancelled && c.Told && found.AtDesk.By != "":
			return cancellations.Put(t, b.Code, Cancellation{By: found.AtDesk.By, Told: true})
		case c.Cancel && b.Cancelled, !b.Cancelled && b.At == c.To: // a repeat
			return nil
		case !b.IsOpen(directory.DateOf(d.now)) || b.At != c.From:
			return ErrChanged
		case c.Cancel:
			b.Cancelled = true
			if clerk == nil {
				return nil
			}
			return cancellations.Put(t, b.Code, Cancellation{By: clerk.Name, Told: c.Told})
		}

		b.At = c.To
		b.Minutes = d.Minutes
		return d.admit(b, clerk != nil)
	})
}

func (s *Service) find(code string) (b Appointment, err error) {
	d, err := s.emptyDiary()
	if err != nil {
		return b, err
	}

	err = s.Store.View(func(t *store.Tx) (err error) {
		if d.Plan, err = readPlan(t); err != nil {
			return err
		}
		if b, _, err = bookings.Get(t, code); err != nil {
			return err
		}
		return d.complete(t, &b)
	})
	if err != nil {
		return b, fmt.Errorf("read an appointment: %w", err)
	}
	if b.Code == "" {
		return b, ErrUnknown
	}
	return b, nil
}
