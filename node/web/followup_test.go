package web

import (
	"net/http"
	"testing"
	"time"

	"motcua/node/session"
)

func TestOnlyThePageBehindAFormIsAFollowUp(t *testing.T) {
	var f followUps
	now, mine, other := time.Now(), session.Session{Nonce: [8]byte{1}}, session.Session{Nonce: [8]byte{2}}
	for i, step := range []struct {
		method string
		s      session.Session
		after  time.Duration
		want   bool
	}{
		{"GET", mine, 0, false}, {"POST", mine, 0, false}, {"POST", mine, 0, false}, {"GET", other, 0, false},
		{"GET", mine, 0, true}, {"GET", mine, 0, false}, {"POST", mine, 0, false}, {"GET", mine, followUpTime, false},
	} {
		now = now.Add(step.after)
		c := &call{r: &http.Request{Method: step.method}, now: func() time.Time { return now }}
		if got := f.is(c, step.s); got != step.want {
			t.Errorf("step %d: %v", i, got)
		}
	}
}
