package middleware

import (
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// pacedSite is a site with one lane, in virtual time. A request's path says how long its handler takes.
type pacedSite struct {
	priority *DeskPriority
	requests sync.WaitGroup
}

const staffHost, publicHost = "staff", "public"

func withPacedSite(t *testing.T, test func(*testing.T, *pacedSite)) {
	synctest.Test(t, func(t *testing.T) {
		work := http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			d, _ := time.ParseDuration(r.URL.Path[1:])
			time.Sleep(d)
		})
		isStaff := func(r *http.Request) bool { return r.Host == staffHost }

		s := &pacedSite{priority: NewDeskPriority(work, isStaff, 1)}
		defer s.requests.Wait()
		test(t, s)
	})
}

// serve returns for how long a request was held up.
func (s *pacedSite) serve(who string, takes time.Duration) time.Duration {
	began := time.Now()
	s.priority.ServeHTTP(nil, httptest.NewRequest(http.MethodGet, "http://"+who+"/"+takes.String(), nil))
	return time.Since(began) - takes
}

// begin starts n requests, and returns when each runs or waits.
func (s *pacedSite) begin(n int, who string, takes time.Duration) {
	for range n {
		s.requests.Go(func() { s.serve(who, takes) })
	}
	synctest.Wait()
}

func (s *pacedSite) wantWait(t *testing.T, who string, want time.Duration) {
	t.Helper()
	if got := s.serve(who, 0); got != want {
		t.Errorf("%s waited %v, want %v", who, got, want)
	}
}

func TestThePublicIsPacedOnlyWhileTheDeskIsInUse(t *testing.T) {
	withPacedSite(t, func(t *testing.T, s *pacedSite) {
		s.begin(10, publicHost, timeSlice)
		s.wantWait(t, publicHost, 0)

		s.serve(staffHost, 0)
		s.begin(10, publicHost, timeSlice)
		s.wantWait(t, staffHost, 0)
		s.wantWait(t, publicHost, 10*(timeSlice+minPause))

		time.Sleep(deskIdleAfter)
		s.begin(10, publicHost, timeSlice)
		s.wantWait(t, publicHost, 0)
	})
}

func TestThePublicPausesForAPageOfTheDesk(t *testing.T) {
	withPacedSite(t, func(t *testing.T, s *pacedSite) {
		s.begin(1, staffHost, timeSlice+5*minPause-1)
		s.serve(publicHost, timeSlice)
		s.wantWait(t, publicHost, 5*minPause)
	})
}

func TestABusyDeskDoesNotStarveThePublic(t *testing.T) {
	withPacedSite(t, func(t *testing.T, s *pacedSite) {
		for range 10 {
			s.begin(1, staffHost, staffLease)
			s.serve(publicHost, timeSlice)
			s.wantWait(t, publicHost, maxPause)
		}
	})
}

func TestSlowRequestsHoldNobodyUp(t *testing.T) {
	withPacedSite(t, func(t *testing.T, s *pacedSite) {
		s.begin(3, staffHost, time.Hour)
		s.begin(3, publicHost, time.Hour)
		time.Sleep(2 * staffLease)
		s.wantWait(t, publicHost, 0)

		s.serve(publicHost, timeSlice)
		s.wantWait(t, publicHost, minPause)
	})
}

func TestTheWaitForALaneIsBounded(t *testing.T) {
	withPacedSite(t, func(t *testing.T, s *pacedSite) {
		s.serve(staffHost, 0)
		s.begin(int(2*maxQueueTime/publicLease), publicHost, time.Hour)
		s.wantWait(t, publicHost, maxQueueTime)
	})
}
