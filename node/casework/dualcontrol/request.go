package dualcontrol

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/peer/vouched"
)

// The bounds of requests.
const (
	requestLife = 30 * time.Minute
	maxRequests = 20 // of one officer
)

// Request is an action that waits for its confirmation.
type Request struct {
	Action
	ID      string
	Officer directory.Account
	At      time.Time

	holder directory.Account // of the identity number
	ticket string            // of the code that was sent
	nonce  string            // tells its record from others
	byCode bool
	alone  bool
	second directory.Account

	recorded bool // see [Service.Allows]
}

// ErrUnconfirmed says that an action was not done, because nobody has confirmed it.
var ErrUnconfirmed = errors.New("the action needs the person's code or a second officer")

const op = "confirm an action"

func (r Request) isConfirmed() bool { return r.byCode || r.alone || r.second.ID != "" }

// CodeSent tells whether the person has a code to give.
func (r Request) CodeSent() bool { return r.ticket != "" }

// Ask returns an officer's request for an action. The same action has one request, until it is done or too old.
func (s *Service) Ask(ctx context.Context, officer directory.Account, a Action) (Request, error) {
	terms := fmt.Appendf(nil, "%q%q%q%q%q%q", officer.ID, a.Kind, a.Name, a.Identity, a.Account.ID, a.Detail)
	id := digest.Of(terms).String()
	own := s.list(func(r Request) bool { return r.Officer.ID == officer.ID })
	if i := slices.IndexFunc(own, func(r Request) bool { return r.ID == id }); i >= 0 {
		return own[i], nil
	}
	if len(slices.DeleteFunc(own, Request.isConfirmed)) >= maxRequests {
		return Request{}, directory.Errorf(op, directory.Exhausted, "too many of your requests wait: try again later")
	}
	r := s.newRequest(ctx, officer, a)
	r.ID = id
	s.put(r)
	return r, nil
}

func (s *Service) newRequest(ctx context.Context, officer directory.Account, a Action) Request {
	r := Request{Action: a, Officer: officer, At: s.Now(), nonce: rand.Text()}
	if a.Identity != "" {
		ctx = vouched.Naming(ctx, a.Name, a.Identity)
		r.holder, _ = s.Proofs.Holder(ctx, a.Identity) // offline it may be unknown: then a second officer confirms
	}
	if r.Account.ID == "" {
		r.Account = r.holder
	}
	r.Name = cmp.Or(r.Name, r.Account.Name)
	return r
}

// CodeWays lists the ways by which a code reaches the person and nobody else. An account that only claims a number
// has none: the officer could have registered it.
func (r Request) CodeWays() (ways []directory.Way) {
	if r.Kind == ResumeWork { // province IT can change the contacts too
		return nil
	}
	if r.Kind == WorkOffline { // whoever was dismissed still has the phone
		return nil
	}
	a := r.Account
	for _, w := range []directory.Way{directory.ByPhone, directory.ByEmail} {
		_, confirmed := a.Contact(w)
		isTheirs := r.Identity == "" || a.Proved() && a.Identity == r.Identity
		reachable := a.Masked != nil || account.Reaches(a, w)
		if isTheirs && (confirmed || a.Kind == directory.Staff) && !a.Disabled && reachable {
			ways = append(ways, w)
		}
	}
	return ways
}

// SendCode sends the person a code that names the action. The errors are those of [account.Codes].
func (s *Service) SendCode(ctx context.Context, r Request) error {
	ticket, err := s.Codes.AskToAllow(ctx, i18n.VI, r.Account, r.CodeWays(), r.Kind.In(i18n.VI))
	if err == nil {
		s.change(r.ID, func(r *Request) { r.ticket = ticket })
	}
	return err
}

// TakeCode confirms a request by the person's code.
func (s *Service) TakeCode(r Request, code string) error {
	err := s.Codes.Allow(r.ticket, code)
	if err == nil {
		s.change(r.ID, func(r *Request) { r.byCode = true })
	}
	return err
}

// Waiting lists the requests that an officer may confirm, the oldest first.
func (s *Service) Waiting(second directory.Account) []Request {
	return s.list(func(r Request) bool { return !r.isConfirmed() && s.maySecond(r, second) })
}

// Confirm takes a second officer's word. It is false if no such request waits for that officer.
func (s *Service) Confirm(ctx context.Context, second directory.Account, id string) (bool, error) {
	waiting := s.Waiting(second)
	i := slices.IndexFunc(waiting, func(r Request) bool { return r.ID == id })
	if i < 0 {
		return false, nil
	}

	r := waiting[i]
	noted := PastEvent{At: s.Now().UnixMilli(), Words: "behalf.kind." + string(r.Kind), Colleague: r.Officer.Name}
	err := s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		return confirmations.Put(t, fmt.Sprint(second.ID, "/", r.Officer.ID, "/", r.Kind), noted)
	})
	if err != nil {
		return false, fmt.Errorf("note a confirmation: %w", err)
	}

	s.change(id, func(r *Request) { r.second = second })
	return true, nil
}

// Do records a confirmed request and calls act, or returns [ErrUnconfirmed]. A confirmation serves one success.
func (s *Service) Do(ctx context.Context, id string, act func() error) error {
	r, confirmed := s.takeConfirmed(id)
	if !confirmed {
		return ErrUnconfirmed
	}
	err := s.perform(ctx, r, act)
	if err != nil {
		s.put(r)
	}
	return err
}

// Allows is [Service.Do] for work that takes several posts. It records a confirmed request once. The confirmation then
// holds until the request is too old.
func (s *Service) Allows(ctx context.Context, id string) (bool, error) {
	found := s.list(func(r Request) bool { return r.ID == id && r.isConfirmed() })
	if len(found) == 0 {
		return false, nil
	}
	if found[0].recorded {
		return true, nil
	}

	if err := s.perform(ctx, found[0], func() error { return nil }); err != nil {
		return false, err
	}
	s.change(id, func(r *Request) { r.recorded = true })
	return true, nil
}

// DoAlone records an action that nobody confirms, calls act, and tells the person.
func (s *Service) DoAlone(ctx context.Context, actor directory.Account, a Action, act func() error) error {
	return s.perform(ctx, s.newRequest(ctx, actor, a), act)
}

func (s *Service) perform(ctx context.Context, r Request, act func() error) error {
	if r.Kind == WorkOffline {
		return s.performOffline(ctx, r, act)
	}
	if err := s.record(ctx, r); err != nil {
		return err
	}
	// A crash here leaves a record without its action, never an action without its record.
	err := act()
	if err == nil {
		s.queued.Send()
		return nil
	}
	if ctx.Err() != nil || directory.CodeOf(err) == directory.NoLeader || errors.Is(err, context.DeadlineExceeded) {
		return err // it may have been done
	}
	return errors.Join(err, s.withdraw(ctx, r))
}

func (s *Service) list(wanted func(Request) bool) (all []Request) {
	now := s.Now()
	s.mu.Lock()
	maps.DeleteFunc(s.requests, func(_ string, r *Request) bool { return now.Sub(r.At) > requestLife })
	for _, r := range s.requests {
		all = append(all, *r)
	}
	s.mu.Unlock()
	sorting.SortFunc(all, func(a, b Request) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.ID, b.ID)) })
	return slices.DeleteFunc(all, func(r Request) bool { return !wanted(r) })
}

func (s *Service) put(r Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.requests == nil {
		s.requests = map[string]*Request{}
	}
	s.requests[r.ID] = &r
}

func (s *Service) change(id string, edit func(*Request)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r := s.requests[id]; r != nil {
		edit(r)
	}
}

func (s *Service) takeConfirmed(id string) (Request, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.requests[id]
	if r == nil || !r.isConfirmed() {
		return Request{}, false
	}
	delete(s.requests, id)
	return *r, true
}

// Decline drops a request that waits for a second officer.
func (s *Service) Decline(second directory.Account, id string) {
	s.drop(func(r Request) bool { return r.ID == id && !r.isConfirmed() && s.maySecond(r, second) })
}

func (s *Service) drop(wanted func(Request) bool) {
	for _, r := range s.list(wanted) {
		s.mu.Lock()
		delete(s.requests, r.ID)
		s.mu.Unlock()
	}
}
