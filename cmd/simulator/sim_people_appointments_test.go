package simulator_test

import (
	"fmt"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
)

const deskAppointments = "/desk/appointments"

// The states of an appointment, as pages name them. An open one may also be marked as outside working time.
const cancelledWords, arrivedWords = "Đã hủy", "Đã đến"

// A toldAppointment is a time at an office, as its person was last told.
type toldAppointment struct {
	told               // at the office that has it
	code, name, phone  string
	begins             time.Time
	cancelled, arrived bool
	unanswered         bool // a change was sent, and nobody knows whether it was made
}

func (a *toldAppointment) day() directory.Date { return directory.DateOf(a.begins) }

func (a *toldAppointment) isOpen() bool { return !a.cancelled && !a.arrived && a.day() >= today() }

func (a *toldAppointment) String() string {
	return fmt.Sprintf("%s at %s", a.code, i18n.VI.Time(a.begins))
}

func (s *simulation) isSureOf(a *toldAppointment) bool { return !a.unanswered && !s.mayBeLost(a.told) }

// placesAt is how many people an office expects at one time.
func placesAt(code directory.OfficeCode) int {
	if code == wardCommune {
		return 2
	}
	return 1
}

// offerAppointments has the head turn appointments on, unless they are.
func (t *turn) offerAppointments(code directory.OfficeCode) {
	b := t.desk(code, head).get("/desk/hall/appointments")
	if f := b.form("/appointments"); f.Values.Get("on") != "yes" {
		b.send(f, nil, "on", "yes", "places", fmt.Sprint(placesAt(code))).ok()
	}
}

// bookAppointments has more people open an office's times than it has places. Then all ask for the same time.
func (t *turn) bookAppointments() {
	code := t.someCommune()
	t.offerAppointments(code)

	var rivals []*browser
	for range placesAt(code) + 1 {
		rivals = append(rivals, t.openTimes(code))
	}
	free := rivals[0].form("day=").Choices["at"]
	at := oneOf(t, free[:min(len(free), 2)]...)

	booked := 0
	for _, b := range rivals {
		if t.try(func() { b.book(code, at) }) {
			booked++
		}
	}

	first := rivals[0]
	connected := t.isOnline(code) && t.isOnline(first.office)
	if booked == 0 && connected && !first.says("đã có hai lịch hẹn") {
		t.fail("%s offers a time, and gives it to nobody: %v", code, first)
	}
}

// openTimes opens the free times of an office: at its desk, or at some portal with or without an account.
func (t *turn) openTimes(code directory.OfficeCode) *browser {
	page := "/appointments?office=" + string(code)
	switch t.IntN(3) {
	case 0:
		return t.desk(code, clerk).get(deskAppointments + "/new").ok()
	case 1:
		return t.portal(t.someCommune(), t.somebody()).get(page).ok()
	}
	return t.guest(t.someCommune()).get(page).ok()
}

// book asks for a time under a name and a telephone number that nobody else has.
func (b *browser) book(code directory.OfficeCode, at string) {
	t := b.t
	serial := fmt.Sprintf("%06d", t.IntN(1_000_000))
	a := &toldAppointment{name: "Võ Thị Hẹn " + serial, phone: "0907" + serial, begins: t.timeOfChoice(at)}

	if b.fill("day=", "at", at, "name", a.name, "phone", a.phone).says("Giờ này không còn trống") {
		t.pass("the time is taken")
	}
	b.ok().shows(a.name, i18n.VI.Clock(a.begins))

	a.told = t.toldAt(code)
	a.code = path.Base(b.url.Path)
	t.lives.appointments = append(t.lives.appointments, a)
	t.say("%v", a)
	t.checkPlaces(a)
}

func (t *turn) timeOfChoice(value string) time.Time {
	millis, err := strconv.ParseInt(value, 10, 64)
	t.fatal(err)
	return time.UnixMilli(millis)
}

// checkPlaces fails the story if the time of an appointment is given to more people than there are places.
func (t *turn) checkPlaces(given *toldAppointment) {
	var holders []*toldAppointment
	for _, a := range t.lives.appointments {
		sameTime := a.office == given.office && a.begins.Equal(given.begins)
		if sameTime && !a.cancelled && t.isSureOf(a) {
			holders = append(holders, a)
		}
	}

	if len(holders) > placesAt(given.office) {
		t.fail("%s has %d places, and has given %v", given.office, placesAt(given.office), holders)
	}
}

// changeAppointment has somebody come on the day, or else move or cancel at some portal.
func (t *turn) changeAppointment() {
	a := pick(t, t.lives.appointments, func(a *toldAppointment) bool { return a.isOpen() && t.isSureOf(a) })
	page := "/appointments/" + a.code

	switch {
	case a.day() == today() && t.oneIn(2):
		t.desk(a.office, clerk).get("/desk" + page).fill(a.code).ok().shows(arrivedWords)
		a.arrived = true
	case t.dice%4 == 0:
		t.desk(a.office, clerk).get("/desk"+page+"/cancel").sendChange(a, "/cancel").shows(cancelledWords)
		a.cancelled = true
	case t.oneIn(3):
		t.guest(t.someCommune()).get(page+"/cancel").sendChange(a, "/cancel").shows(cancelledWords)
		a.cancelled = true
	default:
		b := t.guest(t.someCommune()).get(page + "/move?day=" + string(today().AddDays(t.IntN(8))))
		at := oneOf(t, b.form("day=").Choices["at"]...)
		b.sendChange(a, "day=", "at", at)
		a.begins = t.timeOfChoice(at)
		b.shows(i18n.VI.Clock(a.begins))
	}

	a.at = time.Now()
	t.say("%v, cancelled: %t, arrived: %t", a, a.cancelled, a.arrived)
	t.checkPlaces(a)
}

// sendChange sends a form that changes an appointment. It passes unless the change is confirmed.
func (b *browser) sendChange(a *toldAppointment, action string, typed ...string) *browser {
	b.fill(action, typed...)
	a.unanswered = b.status == http.StatusServiceUnavailable
	return b.ok()
}

// checkAppointments finds each appointment of today or later once in the list of its desk, as it was last told.
func (t *turn) checkAppointments() {
	for _, a := range t.lives.appointments {
		if a.day() < today() {
			continue
		}

		known := t.isSureOf(a) && t.hasCounter(a.office)
		t.reach.noteAnswer("appointments", known)
		if known {
			t.whereReadable(func() { t.checkAppointment(a) })
		}
	}
}

func (t *turn) checkAppointment(a *toldAppointment) {
	const timeColumn, stateColumn = 0, 4
	all := t.desk(a.office, head).get(deskAppointments + "?day=" + string(a.day())).ok().tableRows()
	rows := slices.DeleteFunc(slices.Clone(all), func(row []string) bool { return !slices.Contains(row, a.phone) })
	if len(rows) != 1 {
		t.fail("the desk has %v %d times, want once: %v", a, len(rows), all)
	}

	switch row := rows[0]; {
	case row[timeColumn] != i18n.VI.Time(a.begins):
		t.fail("the desk has %v at another time: %v", a, row)
	case strings.Contains(row[stateColumn], cancelledWords) != a.cancelled:
		t.fail("%v (cancelled: %t) reads %v", a, a.cancelled, row)
	case strings.Contains(row[stateColumn], arrivedWords) != a.arrived:
		t.fail("%v (arrived: %t) reads %v", a, a.arrived, row)
	}
}
