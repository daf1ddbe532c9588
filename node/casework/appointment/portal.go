package appointment

import (
	"context"
	"errors"
	"fmt"

	"motcua/directory"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// What a portal asks. No topic lists the bookings of others, and no answer has a telephone number or an account.
const (
	timesTopic  = "booking/times"
	bookTopic   = "booking/book"
	changeTopic = "booking/change"
	mineTopic   = "booking/mine"
)

// Offer is what can be booked at an office.
type Offer struct {
	On    bool     `cbor:"1,keyasint,omitempty"`
	Lines []string `cbor:"2,keyasint,omitempty"` // as in a [motcua/node/casework/queue.Hall]
	Times []int64  `cbor:"3,keyasint,omitempty"` // the free ones, in order
}

// answer has a booking or a refusal.
type answer struct {
	Booking Appointment `cbor:"1,keyasint,omitzero"`
	Refusal Refusal     `cbor:"2,keyasint,omitempty"`
}

func answerOf(b Appointment, err error) (answer, error) {
	if refusal, ok := errors.AsType[Refusal](err); ok {
		return answer{Refusal: refusal}, nil
	}
	return answer{Booking: forPortal(b)}, err
}

func forPortal(b Appointment) Appointment {
	b.Phone, b.Account, b.Portal = "", "", ""
	return b
}

func (a answer) unpack(err error) (Appointment, error) {
	if a.Refusal != "" {
		return Appointment{}, a.Refusal
	}
	return a.Booking, err
}

// ask puts a question to an office, which may be this one. An office without a node offers nothing, and neither does
// a node that does not know the topic. Where no answer comes, the error has the code NoLeader.
func ask[Q, A any](
	ctx context.Context, s *Service, office, topic string, q Q, serve func(context.Context, string, Q) (A, error),
) (a A, err error) {
	if office == string(s.Code) {
		return serve(ctx, office, q)
	}
	if !s.Routes.Receives(office) {
		return a, ErrOff
	}

	a, err = peer.Call[A](ctx, s.Asker, office, topic, q)
	switch directory.CodeOf(err) {
	case directory.NotFound:
		return a, ErrOff
	case directory.Internal, directory.Exhausted:
		return a, directory.Errorf("ask about appointments", directory.NoLeader, "office %s: %v", office, err)
	}
	return a, err
}

// Offer returns the free times of an office, or ErrOff. Moving is the code of a booking that would move, or "".
func (s *Service) Offer(ctx context.Context, office, moving string) (Offer, error) {
	o, err := ask(ctx, s, office, timesTopic, moving, s.serveTimes)
	if err == nil && !o.On {
		return o, ErrOff
	}
	return o, err
}

func (s *Service) serveTimes(_ context.Context, _, moving string) (Offer, error) {
	d, err := s.read()
	if err != nil || !d.On || s.HasClosed() {
		return Offer{}, err
	}
	h, err := s.Lobby.Hall()
	if err != nil {
		return Offer{}, fmt.Errorf("offer times: %w", err)
	}

	out := Offer{On: true, Lines: h.Lines}
	for n := range d.Days + 1 {
		out.Times = append(out.Times, d.free(directory.DateOf(d.now).AddDays(n), moving)...)
	}
	return out, nil
}

// Book asks the office that the code names for a time. After an error of the connection, send the same wish again.
func (s *Service) Book(ctx context.Context, w Wish) (Appointment, error) {
	_, office, _ := ParseCode(w.Code)
	if office != string(s.Code) && w.Account != "" {
		if err := lifecycle.Put(ctx, s.Store, elsewhere, string(w.Account), office); err != nil {
			return Appointment{}, err
		}
	}

	a, err := ask(ctx, s, office, bookTopic, w, s.serveBook)
	return a.unpack(err)
}

func (s *Service) serveBook(ctx context.Context, from string, w Wish) (answer, error) {
	if _, isOffice := s.Directory.Office(directory.OfficeCode(from)); !isOffice {
		return answer{}, directory.Errorf("book", directory.Denied, "only the portal of an office books")
	}
	return answerOf(s.book(ctx, from, w))
}

// Change reads, moves or cancels a booking for whoever has its code.
func (s *Service) Change(ctx context.Context, c Change) (Appointment, error) {
	_, office, _ := ParseCode(c.Code)
	a, err := ask(ctx, s, office, changeTopic, c, s.serveChange)
	if errors.Is(err, ErrOff) {
		return Appointment{}, ErrUnknown
	}
	return a.unpack(err)
}

func (s *Service) serveChange(ctx context.Context, _ string, c Change) (answer, error) {
	return answerOf(s.change(ctx, c, nil))
}

// Mine returns the bookings that an account has made at an office, and still counts on.
func (s *Service) Mine(ctx context.Context, office string, id directory.AccountID) ([]Appointment, error) {
	return ask(ctx, s, office, mineTopic, id, s.serveMine)
}

func (s *Service) serveMine(_ context.Context, _ string, id directory.AccountID) (out []Appointment, _ error) {
	d, err := s.read()
	if err != nil || id == "" {
		return nil, err
	}

	for _, b := range d.all {
		if b.Account == id && (b.IsOpen(s.Today()) || b.NeedsCall(s.Today())) {
			out = append(out, forPortal(b))
		}
	}
	return out, nil
}
