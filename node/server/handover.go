package server

import (
	"fmt"
	"net/http"

	"motcua/directory"
	"motcua/node/records/handover"
)

// HandOver tells how the hand-over of an office that closes stands.
type HandOver struct {
	Closed     string   `json:"closed"` // its last day, "2027-06-30"
	Decision   string   `json:"decision"`
	Past       bool     `json:"past"`       // that day is over
	Successors []string `json:"successors"` // who may take over
	To         string   `json:"to"`         // who does, "" before it was ordered
	Left       int      `json:"left"`       // unfinished here
	UnderWay   int      `json:"under_way"`  // handed over and not acknowledged
	Taken      int      `json:"taken"`      // acknowledged
	// Submissions are those of Left that nobody has accepted or refused yet: who takes over will.
	Submissions int `json:"submissions"`
	Ended       int `json:"ended"`       // here, and not acknowledged by who takes over; counted up to some 10,000
	EndedTaken  int `json:"ended_taken"` // acknowledged
	// Planned tells that a reform has closed the office, which hands over without an order.
	Planned bool `json:"planned,omitempty"`
	// Hindrance is why some of it could not be handed over when that was last tried.
	Hindrance string `json:"hindrance,omitempty"`
	// Keeper is the successor that keeps the books.
	Keeper string `json:"keeper,omitempty"`
	handover.Remainder
}

// Done tells whether everything has been acknowledged. Some work may still be unsettled.
func (h HandOver) Done() bool {
	return (h.To != "" || h.Planned && h.Past) && h.Left+h.UnderWay+h.Ended == 0 && !h.BooksLeft
}

// adminHandOver tells how it stands.
func (tl *tools) adminHandOver(w http.ResponseWriter, _ *http.Request) {
	c, closes, err := tl.office.Giver.Closure()
	if err == nil && !closes {
		err = fmt.Errorf("hand over: edition %d of the directory does not say that office %s closes; "+
			"only an office that does hands over", tl.replica.Number(), tl.enrolment.Office)
	}
	h := handOverOf(c)
	if err == nil {
		h.Remainder, err = tl.office.Giver.Remainder()
	}
	answer(w, h, err)
}

func handOverOf(c handover.Closure) HandOver {
	h := HandOver{
		Closed: string(c.Closed), Decision: c.Decision, Past: c.Past, Successors: []string{}, To: string(c.Ordered.Code),
		Planned: c.Planned, Keeper: string(c.Keeper.Code),
		Left: c.Left, UnderWay: c.UnderWay, Taken: c.Taken, Submissions: c.Submissions, Ended: c.Ended,
		EndedTaken: c.EndedTaken, Hindrance: c.Hindrance,
	}
	for _, to := range c.To {
		h.Successors = append(h.Successors, string(to.Code))
	}
	return h
}

// maxHandOverRequest bounds a request to hand over, in bytes.
const maxHandOverRequest = 64 << 10

// adminOrderHandOver has everything handed over, or the dossiers with some codes: {"to": "H32.22333", "codes": []}.
func (tl *tools) adminOrderHandOver(w http.ResponseWriter, r *http.Request) {
	var in struct {
		To    directory.OfficeCode
		Codes []string
	}
	if !readRequest(w, r, "hand over", maxHandOverRequest, &in) {
		return
	}
	var err error
	if len(in.Codes) > 0 {
		err = tl.office.Giver.GiveHere(r.Context(), in.To, in.Codes)
	} else {
		err = tl.office.Giver.OrderHere(r.Context(), in.To)
	}
	if err != nil {
		answer(w, nil, err)
		return
	}
	tl.adminHandOver(w, r)
}
