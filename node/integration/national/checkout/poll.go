package checkout

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"motcua/node/base/sorting"
	"motcua/node/integration/national/paygate"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

const (
	firstWait = 15 * time.Second
	// askedFor is how long an attempt without an end is asked about. No source says when the platform's page expires.
	askedFor = 31 * day
	// failedFor is the same for one that has failed: the payer may try another bank on the same page.
	failedFor = time.Hour
	keptFor   = 45 * day
)

// Poll asks about each attempt that is due, the newest first, and returns when it is due again. It stops when the
// platform is silent.
func (s *Service) Poll(ctx context.Context) (time.Duration, error) {
	c := s.Client()
	if c == nil {
		return time.Hour, nil
	}
	all, wait, err := s.dueAttempts()
	for _, a := range all {
		if err := s.query(ctx, c, a); err != nil {
			return firstWait, err
		}
	}
	if len(all) > 0 {
		wait = min(wait, firstWait)
	}
	return wait, err
}

// dueAttempts also returns the wait for the next one.
func (s *Service) dueAttempts() (out []Attempt, wait time.Duration, err error) {
	now, wait := s.Now(), time.Hour
	err = lifecycle.Each(s.Store, due, "", func(_ string, a Attempt) (bool, error) {
		if left := time.UnixMilli(a.Due).Sub(now); left > 0 {
			wait = min(wait, max(left, time.Second))
		} else {
			out = append(out, a)
		}
		return true, nil
	})
	sorting.SortFunc(out, func(a, b Attempt) int { return cmp.Compare(b.Begun, a.Begun) })
	return out, wait, err
}

// query asks about one attempt, and sets when it is asked about again. A refusal or an unreadable answer is noted on
// the attempt, and is no error.
func (s *Service) query(ctx context.Context, c *paygate.Client, a Attempt) error {
	r, fault := c.Query(ctx, a.Reference, time.UnixMilli(a.Begun))
	s.noteCall("QUERY", fault)
	_, refused := errors.AsType[paygate.Refusal](fault)
	answered := fault == nil || refused || errors.Is(fault, paygate.ErrFormat)
	var err error
	if fault == nil {
		err = s.take(ctx, r)
	} else if !answered {
		err = fault
	}
	// An attempt that is not answered is put off too, so that it cannot hold up the others.
	return cmp.Or(err, s.putOff(ctx, a.Reference, fault, answered && err == nil))
}

// putOff sets the next QUERY after a quarter of the attempt's age. Only an answer ends the asking.
func (s *Service) putOff(ctx context.Context, reference string, fault error, answered bool) error {
	s.changing.Lock()
	defer s.changing.Unlock()
	a, err := lifecycle.Get(s.Store, attempts, reference)
	if err != nil || a.Due == 0 {
		return err
	}
	now := s.Now()
	age := now.Sub(time.UnixMilli(a.Begun))
	wait := min(max(age/4, firstWait), day)
	if a.Fault = ""; fault != nil {
		a.Fault = fault.Error()
	}
	a.Changed, a.Due = now.UnixMilli(), now.Add(wait).UnixMilli()
	switch {
	case !answered:
		a.Due = now.Add(min(wait, 5*time.Minute)).UnixMilli()
	case age > askedFor || a.State == paygate.Failed && age > failedFor:
		a.Due = 0
	}
	return s.Store.Update(ctx, a.put)
}

// Prune deletes the attempts that have ended long ago.
func (s *Service) Prune(ctx context.Context) error {
	old, err := s.list("", func(a Attempt) bool { return a.Due == 0 && s.Now().Sub(time.UnixMilli(a.Changed)) > keptFor })
	for some := range slices.Chunk(old, 500) {
		err = errors.Join(err, s.Store.Update(ctx, func(t *store.Tx) (err error) {
			for _, a := range some {
				err = cmp.Or(err, attempts.Delete(t, a.Reference))
			}
			return err
		}))
	}
	return err
}
