package rpc

import (
	"math"
	"runtime"
	"slices"
	"sync"
	"time"

	"motcua/replication/job"
)

// Stream carries frames; a *transport.Stream is one.
type Stream interface {
	Send(frame any) error
	Receive(frame any, maxBytes int) error
	SetWriteDeadline(time.Time) error
	Cancel()
}

// Receive hands each frame to f, until the stream or f fails. It then cancels the stream and returns that error.
func Receive[F any](st Stream, maxBytes int, f func(frame F) error) error {
	defer st.Cancel()
	for {
		var frame F
		if err := st.Receive(&frame, maxBytes); err != nil {
			return err
		}
		if err := f(frame); err != nil {
			return err
		}
	}
}

// Limits bound one frame. All must be positive.
type Limits struct {
	Items   int           // at most
	Bytes   int           // a frame takes no further item once it holds so many
	Timeout time.Duration // for writing it
}

// Sender sends calls or answers in the order in which they were put. Put never blocks, so the owner must bound how
// many items wait. It is safe for concurrent use.
type Sender[T any] struct {
	limits Limits
	size   func(T) int
	frame  func([]T) any
	wake   job.Signal

	mu    sync.Mutex
	queue []T
}

// NewSender returns a sender. size returns the bytes of an item; frame makes the message that carries some items.
func NewSender[T any](l Limits, size func(T) int, frame func([]T) any) *Sender[T] {
	return &Sender[T]{limits: l, size: size, frame: frame}
}

// Put queues an item. It may be called before Run.
func (s *Sender[T]) Put(item T) {
	s.mu.Lock()
	s.queue = append(s.queue, item)
	s.mu.Unlock()
	s.Wake()
}

// Withdraw removes the items that match and are not sent yet.
func (s *Sender[T]) Withdraw(match func(T) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.queue = slices.DeleteFunc(s.queue, match)
}

// Wake makes Run call its Watch.
func (s *Sender[T]) Wake() { s.wake.Send() }

// Watch is called whenever a sender has emptied its queue; sent tells whether the queue held anything. It returns
// after how long to call it again at the latest, or false to end the stream.
type Watch func(sent bool) (again time.Duration, ok bool)

// Never is what a Watch returns that has nothing to wait for.
const Never time.Duration = math.MaxInt64

// Run sends until done is closed, a write fails or watch says so. It then cancels the stream. watch may be nil.
func (s *Sender[T]) Run(done <-chan struct{}, st Stream, watch Watch) {
	defer st.Cancel()
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-s.wake.Sent():
			runtime.Gosched() // goroutines that are about to put an item join the frame
		case <-timer.C:
		case <-done:
			return
		}
		sent, err := s.flush(st)
		if err != nil {
			return
		}
		if watch == nil {
			continue
		}
		switch again, ok := watch(sent); {
		case !ok:
			return
		case again == Never:
			timer.Stop()
		default:
			timer.Reset(again)
		}
	}
}

// Beat sends a frame without items, as a sign of life. Only a Watch may call it.
func (s *Sender[T]) Beat(st Stream) error { return s.send(st, nil) }

func (s *Sender[T]) flush(st Stream) (sent bool, err error) {
	for items := s.take(); len(items) > 0; items = s.take() {
		if err := s.send(st, items); err != nil {
			return sent, err
		}
		sent = true
	}
	return sent, nil
}

func (s *Sender[T]) send(st Stream, items []T) error {
	st.SetWriteDeadline(time.Now().Add(s.limits.Timeout))
	return st.Send(s.frame(items))
}

// take removes the items of one frame from the queue.
func (s *Sender[T]) take() []T {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := 0
	for bytes := 0; n < min(len(s.queue), s.limits.Items) && bytes < s.limits.Bytes; n++ {
		bytes += s.size(s.queue[n])
	}
	items := s.queue[:n:n]
	if s.queue = s.queue[n:]; len(s.queue) == 0 {
		s.queue = nil
	}
	return items
}
