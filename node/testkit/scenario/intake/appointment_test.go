package intake_test

import (
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/base/clock"
	"motcua/node/casework/appointment"
	"motcua/node/testkit/officetest"
)

func bookingsOf(n *officetest.Node) *appointment.Service {
	return &appointment.Service{Env: n.Env, Lobby: &n.Lobby, Asker: &n.Asker}
}

// withBookings has the commune offer one place every half hour. It is 09:00 on a Wednesday.
func withBookings(t *testing.T) (p *officetest.Province, own, portal *appointment.Service) {
	p = officetest.NewProvince(t)
	own, portal = bookingsOf(p.Offices[xa]), bookingsOf(p.Offices[bien])
	must(t, own.SetPlan(t.Context(), p.Admin(xa), appointment.Plan{On: true, Minutes: 30, Places: 1, Days: 7}))
	return p, own, portal
}

// wishFor is the wish of the nth person for some hours after 09:00 on that Wednesday.
func wishFor(person, hours int) appointment.Wish {
	return appointment.Wish{
		Code: appointment.CodeFor(string(xa), fmt.Sprint(person, " ", hours)), Name: "Nguyễn Thị Ánh",
		At:    time.Date(2026, 11, 25, 9+hours, 0, 0, 0, directory.Zone).UnixMilli(),
		Phone: fmt.Sprintf("09010000%02d", person),
	}
}

func refusedAs(t *testing.T, want error) func(appointment.Appointment, error) {
	return func(_ appointment.Appointment, err error) {
		t.Helper()
		if !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
}

func TestATimeIsGivenOnce(t *testing.T) {
	p, own, portal := withBookings(t)
	var all sync.WaitGroup
	for person := range 12 {
		at := []*appointment.Service{own, portal}[person%2]
		all.Go(func() {
			_, first := at.Book(t.Context(), wishFor(person, 1))
			_, repeat := at.Book(t.Context(), wishFor(person, 1))
			if first != repeat || first != nil && first != appointment.ErrTaken {
				t.Errorf("person %d gets %v, then %v", person, first, repeat)
			}
		})
	}
	all.Wait()

	if given := officetest.MustOf(own.List(p.Officer(xa))); len(given) != 1 {
		t.Errorf("bookings = %d, want 1", len(given))
	}
}

func TestAMoveKeepsTheOldTimeUntilTheNewOneIsGiven(t *testing.T) {
	_, _, portal := withBookings(t)
	ctx, ten, eleven, later := t.Context(), wishFor(1, 1), wishFor(2, 2), wishFor(3, 5)
	officetest.MustOf(portal.Book(ctx, ten))
	officetest.MustOf(portal.Book(ctx, eleven))
	refusedAs(t, appointment.ErrTaken)(portal.Change(ctx,
		appointment.Change{Code: ten.Code, From: ten.At, To: eleven.At}))
	refusedAs(t, appointment.ErrTaken)(portal.Book(ctx, wishFor(4, 1)))

	move := appointment.Change{Code: ten.Code, From: ten.At, To: later.At}
	officetest.MustOf(portal.Change(ctx, move))
	officetest.MustOf(portal.Change(ctx, move))
	officetest.MustOf(portal.Book(ctx, wishFor(4, 1)))

	cancel := appointment.Change{Code: ten.Code, From: later.At, Cancel: true}
	officetest.MustOf(portal.Change(ctx, cancel))
	officetest.MustOf(portal.Change(ctx, cancel))
	refusedAs(t, appointment.ErrChanged)(portal.Change(ctx, move))
	if b := officetest.MustOf(portal.Book(ctx, ten)); !b.Cancelled || b.Phone != "" {
		t.Errorf("a late repeat gets %+v, want it cancelled and without a telephone number", b)
	}
	officetest.MustOf(portal.Book(ctx, later))
}

func TestWhatAnOfficeDoesNotBook(t *testing.T) {
	p, own, portal := withBookings(t)
	ctx, officer := t.Context(), p.Officer(xa)
	officetest.MustOf(portal.Book(ctx, wishFor(1, 1)))
	officetest.MustOf(portal.Book(ctx, wishFor(1, 2)))
	refusedAs(t, appointment.ErrPerson)(portal.Book(ctx, wishFor(1, 5)))
	officetest.MustOf(own.BookAtDesk(ctx, officer, wishFor(1, 5)))
	refusedAs(t, appointment.ErrTaken)(portal.Book(ctx, wishFor(2, 3)))    // lunch
	refusedAs(t, appointment.ErrTaken)(portal.Book(ctx, wishFor(2, 3*24))) // Saturday
	refusedAs(t, appointment.ErrUnknown)(portal.Change(ctx, appointment.Change{Code: wishFor(9, 9).Code}))

	noLine := wishFor(2, 6)
	noLine.Line = 3
	refusedAs(t, appointment.ErrLine)(portal.Book(ctx, noLine))
	if mine, _ := portal.Mine(ctx, string(xa), ""); len(mine) > 0 {
		t.Errorf("an empty account id lists %d bookings of guests", len(mine))
	}

	stranger := p.Officer(huyen)
	_, errList := own.List(stranger)
	_, errBook := own.BookAtDesk(ctx, stranger, wishFor(2, 6))
	_, errChange := own.ChangeAtDesk(ctx, stranger, appointment.Change{Code: wishFor(1, 1).Code})
	_, errArrive := own.Arrive(ctx, stranger, wishFor(1, 1).Code)
	for i, err := range []error{errList, errBook, errChange, errArrive, own.SetPlan(ctx, officer, appointment.Plan{})} {
		if directory.CodeOf(err) != directory.Denied {
			t.Errorf("action %d without the role: %v", i, err)
		}
	}
}

func TestAnOfficeThatOffersNoTimes(t *testing.T) {
	p, own, portal := withBookings(t)
	ctx, ten := t.Context(), wishFor(1, 1)
	if _, err := portal.Offer(ctx, string(huyen), ""); err != appointment.ErrOff {
		t.Errorf("an office that has set nothing: %v", err)
	}

	officetest.MustOf(portal.Book(ctx, ten))
	must(t, own.SetPlan(ctx, p.Admin(xa), appointment.Plan{Minutes: 30, Places: 1, Days: 7}))
	refusedAs(t, appointment.ErrOff)(portal.Book(ctx, wishFor(2, 2)))
	officetest.MustOf(portal.Change(ctx, appointment.Change{Code: ten.Code}))
	officetest.MustOf(own.Arrive(ctx, p.Officer(xa), ten.Code))

	p.Cut[xa] = true
	if _, err := portal.Offer(ctx, string(xa), ""); directory.CodeOf(err) != directory.NoLeader {
		t.Errorf("an office that is unreachable: %v", err)
	}
}

func TestAnArrivalGivesOneTicket(t *testing.T) {
	p, own, _ := withBookings(t)
	ctx, officer := t.Context(), p.Officer(xa)
	ten, eleven, tomorrow := wishFor(1, 1), wishFor(2, 2), wishFor(3, 24)
	for _, w := range []appointment.Wish{ten, eleven, tomorrow} {
		officetest.MustOf(own.BookAtDesk(ctx, officer, w))
	}

	p.Now = time.UnixMilli(eleven.At).Add(appointment.Grace)
	refusedAs(t, appointment.ErrNotToday)(own.Arrive(ctx, officer, tomorrow.Code))
	for range 2 {
		officetest.MustOf(own.Arrive(ctx, officer, ten.Code))
		officetest.MustOf(own.ArriveAtKiosk(ctx, eleven.Phone))
	}

	waiting := officetest.MustOf(own.Lobby.Hall()).Queue.Waiting(0)
	if len(waiting) != 2 || waiting[0].Booked != eleven.At || waiting[1].Booked != 0 {
		t.Errorf("waiting = %+v, want the one in time before the late one", waiting)
	}
}

func TestBookingsAfterAClosingAreCountedAndAllExpire(t *testing.T) {
	p, own, _ := withBookings(t)
	ctx, officer := t.Context(), p.Officer(xa)
	officetest.MustOf(own.BookAtDesk(ctx, officer, wishFor(1, 1)))
	officetest.MustOf(own.BookAtDesk(ctx, officer, wishFor(2, 7*24)))
	if n := officetest.MustOf(own.Calls()); n != 0 {
		t.Errorf("clashes = %d, want 0", n)
	}

	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{xa: officetest.Successor})
	if n := officetest.MustOf(own.Calls()); n != 1 {
		t.Errorf("clashes after the closing = %d, want 1", n)
	}

	for _, left := range []int{2, 1} { // on 2 and 3 December
		p.Now = p.Now.AddDate(0, 0, 1)
		must(t, own.Expire(ctx))
		if got := len(officetest.MustOf(own.List(officer))); got != left {
			t.Errorf("bookings on %s = %d, want %d", own.Today(), got, left)
		}
	}
	if !officetest.MustOf(p.Offices[xa].Eraser.Standing()).Rewritten {
		t.Error("an expired booking asks for a rewrite")
	}
}

func TestAClockThatIsAheadExpiresNoBooking(t *testing.T) {
	p, own, _ := withBookings(t)
	officer := p.Officer(xa)
	officetest.MustOf(own.BookAtDesk(t.Context(), officer, wishFor(1, 24)))

	// The node starts offline, so it believes its clock.
	stopped := p.Now
	p.Now = stopped.AddDate(0, 1, 0)
	own.Clock = clock.Open(clock.Config{
		Path: filepath.Join(t.TempDir(), "clock"), LastRecord: stopped, Log: slog.New(slog.DiscardHandler),
		Machine: func() time.Time { return p.Now },
	})
	must(t, own.Expire(t.Context()))

	if got := len(officetest.MustOf(own.List(officer))); got != 1 {
		t.Errorf("bookings = %d, want 1", got)
	}
}
