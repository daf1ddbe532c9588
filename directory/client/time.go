package client

import (
	"context"
	"time"

	"motcua/replication"
	"motcua/replication/transport"
)

// TimeProtocol is how a node asks a server of the directory, or another node, what time it is. The question is empty.
// The answer is Unix milliseconds, 0 from one that is not sure.
const TimeProtocol = "time/1"

const maxTimeMessage = 16 // bytes

// ServeTime answers the questions for the time on a link. Now returns the zero time while it is not sure.
func ServeTime(l *transport.Transport, now func() time.Time) {
	l.Handle(TimeProtocol, transport.Known, func(_ context.Context, _ transport.Caller, s *transport.Stream) {
		s.SetStall(patience)
		if s.Send(max(0, now().UnixMilli())) != nil {
			s.Cancel()
		}
	})
}

// AskTime returns the time of a server or node, the zero time if it is not sure.
func AskTime(ctx context.Context, l *transport.Transport, of replication.Name) (time.Time, error) {
	s, err := l.Dial(ctx, of, TimeProtocol)
	if err != nil {
		return time.Time{}, err
	}
	defer s.Cancel()
	defer context.AfterFunc(ctx, s.Cancel)()
	var millis int64
	if err := s.Receive(&millis, maxTimeMessage); err != nil || millis <= 0 {
		return time.Time{}, err
	}
	return time.UnixMilli(millis), nil
}
