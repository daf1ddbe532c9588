// Package clonecheck detects cloned machines: it finds two that run with one key, and tells the second to stop.
//
// Each machine keeps one stream open to each of some arbiters. That stream is its seat. When a second stream comes
// with the same key, the arbiter asks both machines to answer. If both do, it tells the one that started later to
// stop. A machine that does not answer has crashed or moved, and the other gets the seat. A seat causes no traffic
// until a second machine asks for it. Nothing is stored.
//
// The arbiter compares how long each machine has run, because a copy often starts with a wrong clock. If those times
// differ by only a few seconds, the clocks decide. If the clocks agree too, as with clones of a running machine, the
// newcomer stops.
//
// # Limits
//
// A machine needs no seat to work. Two machines that reach no common arbiter both run until they reach one.
package clonecheck

import "time"

// Protocol is that of a seat: the machine sends a Machine, then receives notices and answers each roll call with its
// Machine again.
const Protocol = "seat/1"

const (
	maxMessage = 512             // bytes
	answerTime = 3 * time.Second // for any message that is due
)

// Machine is one run of a program.
type Machine struct {
	Started int64  `cbor:"1,keyasint"`           // Unix milliseconds
	Addr    string `cbor:"2,keyasint,omitempty"` // as the arbiter sees it
	Age     int64  `cbor:"3,keyasint,omitempty"` // milliseconds that it has run, whatever its clock was set to

	heard time.Time // when the arbiter was told that age
}

// before tells whether m started before other. Delays on the line blur ages, and all arbiters must judge alike: so the
// machines' clocks decide between ages that are close.
func (m Machine) before(other Machine) bool {
	if lead := other.heard.Sub(m.heard) + time.Duration(m.Age-other.Age)*time.Millisecond; lead.Abs() > answerTime {
		return lead > 0
	}
	return m.Started < other.Started
}

// Since is when it started.
func (m Machine) Since() time.Time { return time.UnixMilli(m.Started) }

// notice is what an arbiter says.
type notice struct {
	Kind  kind    `cbor:"1,keyasint"`
	Other Machine `cbor:"2,keyasint,omitzero"`
}

// kind is that of a notice. Append only.
type kind uint8

const (
	seated   kind = 1
	rollCall kind = 2
	stop     kind = 3 // Other started first
	stopped  kind = 4 // Other started later and was told to stop
)
