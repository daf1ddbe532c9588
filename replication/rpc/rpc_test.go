package rpc

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// recorder is a stream that keeps what it is sent, and gives it back.
type recorder struct {
	frames    [][]int
	err       error // of Send
	deadline  time.Time
	cancelled bool
}

func (r *recorder) Send(frame any) error               { r.frames = append(r.frames, frame.([]int)); return r.err }
func (r *recorder) SetWriteDeadline(t time.Time) error { r.deadline = t; return nil }
func (r *recorder) Cancel()                            { r.cancelled = true }

func (r *recorder) Receive(frame any, _ int) error {
	if len(r.frames) == 0 {
		return io.EOF
	}
	*frame.(*[]int), r.frames = r.frames[0], r.frames[1:]
	return nil
}

// filled is a sender of numbers, each as many bytes long as it says.
func filled(items ...int) *Sender[int] {
	l := Limits{Items: 3, Bytes: 10, Timeout: time.Second}
	s := NewSender(l, func(n int) int { return n }, func(items []int) any { return items })
	for _, n := range items {
		s.Put(n)
	}
	return s
}

func TestFramesKeepOrderAndBounds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, st := filled(1, 2, 7, 3, 4, 6, 50, 9, 8, 1), &recorder{}
		s.Withdraw(func(n int) bool { return n == 7 })
		go s.Run(t.Context().Done(), st, nil)
		synctest.Wait()
		s.Put(5)
		synctest.Wait()
		if got := fmt.Sprint(st.frames); got != "[[1 2 3] [4 6] [50] [9 8] [1] [5]]" {
			t.Error(got)
		}
		if left := time.Until(st.deadline); left != time.Second || st.cancelled {
			t.Errorf("a write may take %v; cancelled: %v", left, st.cancelled)
		}
	})
}

func TestAFailedWriteEndsTheStream(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		st := &recorder{err: io.ErrClosedPipe}
		if filled(10, 10).Run(nil, st, nil); len(st.frames) != 1 || !st.cancelled {
			t.Errorf("%+v", st)
		}
	})
}

func TestAWatchIsCalledWhenItAsksOrIsWoken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, st, start := filled(), &recorder{}, time.Now()
		time.AfterFunc(time.Hour, func() { s.Put(1) })
		var seen []string
		s.Run(nil, st, func(sent bool) (time.Duration, bool) {
			if seen = append(seen, fmt.Sprint(time.Since(start), sent)); len(seen) == 1 {
				return time.Minute, s.Beat(st) == nil
			}
			return Never, !sent
		})
		if got := fmt.Sprint(seen, st.frames); got != "[0s false 1m0s false 1h0m0s true] [[] [1]]" || !st.cancelled {
			t.Errorf("%s; cancelled: %v", got, st.cancelled)
		}
	})
}

func TestARefusedFrameEndsTheStream(t *testing.T) {
	st, refused := &recorder{frames: [][]int{{1}, {}, {3}}}, errors.New("empty")
	err := Receive(st, 10, func(frame []int) error {
		if len(frame) == 0 {
			return refused
		}
		return nil
	})
	if err != refused || len(st.frames) != 1 || !st.cancelled {
		t.Errorf("%v, %+v", err, st)
	}
}

func TestALateAnswerFindsNoOtherCall(t *testing.T) {
	var p Pending[string]
	first := p.Add("first")
	if v, ok := p.Take(first); !ok || v != "first" {
		t.Fatal(v, ok)
	}
	p.Add("second")
	if v, ok := p.Take(first); ok || p.Len() != 1 || slices.Collect(p.All())[0] != "second" {
		t.Error(v, ok, p.Len())
	}
}
