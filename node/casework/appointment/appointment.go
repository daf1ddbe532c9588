// Package appointment handles appointments: an office offers times from its working calendar, and people book them.
//
// Only the office's own node gives a time, in one transaction, so no place is given twice. A portal stores nothing of
// another office's bookings. It asks that office, and gets an error while it is unreachable.
//
// A booking's secret code shows, moves and cancels it. The sender chooses the code, so a repeat has no second effect.
// No change of the plan or the calendar removes a booking. On arrival it becomes a ticket of package queue.
package appointment

import (
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
)

// Appointment is one appointment. Times are Unix milliseconds.
type Appointment struct {
	Code    string `cbor:"1,keyasint"`
	At      int64  `cbor:"2,keyasint"`
	Minutes int    `cbor:"3,keyasint"`
	Line    uint8  `cbor:"4,keyasint,omitempty"` // of the hall
	Matter  string `cbor:"5,keyasint,omitempty"` // the name that the line had

	Name    string              `cbor:"6,keyasint"`
	Phone   string              `cbor:"7,keyasint,omitempty"`
	Account directory.AccountID `cbor:"8,keyasint,omitempty"`
	Portal  string              `cbor:"9,keyasint,omitempty"` // the office at whose portal it was made; "" for the desk
	Made    int64               `cbor:"10,keyasint"`

	Cancelled bool   `cbor:"11,keyasint,omitempty"`
	Ticket    string `cbor:"12,keyasint,omitempty"` // given on arrival
	// Clashes says that the booking is open, and the office does not work at its time. It is set on reading.
	Clashes bool `cbor:"13,keyasint,omitempty"`
	// AtDesk is zero unless an officer has cancelled the booking. It is set on reading.
	AtDesk Cancellation `cbor:"14,keyasint,omitzero"`
}

// Cancellation names the officer who has cancelled a booking.
type Cancellation struct {
	By   string `cbor:"1,keyasint"`
	Told bool   `cbor:"2,keyasint,omitempty"` // the person knows of it
}

// Time is when the appointment begins.
func (b *Appointment) Time() time.Time { return time.UnixMilli(b.At) }

// Day is the date of the appointment.
func (b *Appointment) Day() directory.Date { return directory.DateOf(b.Time()) }

// IsOpen tells whether the office still expects the person. That lasts until the end of the appointment's day.
func (b *Appointment) IsOpen(today directory.Date) bool {
	return !b.Cancelled && b.Ticket == "" && b.Day() >= today
}

// NeedsCall tells whether the person would come in vain, unless the office telephones.
func (b *Appointment) NeedsCall(today directory.Date) bool {
	untold := b.AtDesk.By != "" && !b.AtDesk.Told
	return b.Clashes || untold && b.Day() >= today
}

// Refusal is why an office says no. It crosses the wire, so its values never change.
type Refusal string

func (r Refusal) Error() string { return "appointment refused: " + string(r) }

// The refusals.
const (
	ErrOff      Refusal = "off"       // the office offers no times
	ErrTaken    Refusal = "taken"     // the time is not free, or not offered
	ErrLine     Refusal = "line"      // the hall has no such line
	ErrPerson   Refusal = "person"    // the person has maxOpen bookings
	ErrShare    Refusal = "share"     // the portal has used its share of the day
	ErrUnknown  Refusal = "unknown"   // no booking has the code
	ErrChanged  Refusal = "changed"   // it was moved or cancelled meanwhile, or is over
	ErrNotToday Refusal = "not_today" // nobody arrives on another day
)

// alphabet is Crockford's base 32: it lacks the letters that are taken for digits.
const alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

var codeForm = lazy.Regexp(`^LH([0-9A-Z.]+)([0-9A-Z]{12})$`)

// CodeFor derives a code of 60 bits from a text that nobody can guess.
func CodeFor(office, seed string) string {
	sum := digest.Of([]byte("motcua booking v1\n" + office + "\n" + seed))
	secret := slices.Clone(sum[:12])
	for i, b := range secret {
		secret[i] = alphabet[int(b)%len(alphabet)]
	}
	return writeCode(office, string(secret))
}

func writeCode(office, secret string) string {
	return strings.Join([]string{"LH", office, secret[:4], secret[4:8], secret[8:]}, "-")
}

// ParseCode reads a code as people type it. It returns the code as it is written, and the office that it names.
func ParseCode(typed string) (code, office string, ok bool) {
	m := codeForm().FindStringSubmatch(strings.ReplaceAll(input.Code(typed), "-", ""))
	if m == nil || directory.OfficeCode(m[1]).Validate() != nil {
		return "", "", false
	}
	return writeCode(m[1], strings.NewReplacer("O", "0", "I", "1", "L", "1").Replace(m[2])), m[1], true
}
