package bridge

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/base/atom"
	"motcua/node/base/sorting"
	"motcua/node/integration/national"
	"motcua/replication/job"
)

// shelf holds the nation's catalogue, as of the last day. It is fetched again after a start.
type shelf struct {
	*Bridge
	*shelfState
}

func shelfOf(b *Bridge) *shelf { return &shelf{b, &b.shelf} }

type shelfState struct {
	refusal atom.Pointer[string] // why the nation does not give it
	wake    job.Signal           // of the weekly fetch

	mu      sync.Mutex
	next    time.Time
	list    []national.Procedure
	entries map[string]national.Procedure // by code
}

// Mismatch is a procedure that one side lacks or names otherwise.
type Mismatch struct {
	Code   string `cbor:"1,keyasint,omitzero" json:"code"`
	Ours   string `cbor:"2,keyasint,omitzero" json:"ours"`
	Theirs string `cbor:"3,keyasint,omitzero" json:"theirs"`
}

func (s *shelf) refreshAt(at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.next = at
}

func (s *shelf) refresh(ctx context.Context, n *Nation) {
	s.mu.Lock()
	next := s.next
	s.mu.Unlock()
	if s.Now().Before(next) || healthOf(s.Bridge).failing() {
		return
	}
	list, err := n.Catalogue.Procedures(ctx)
	if national.IsRefusal(err) {
		atom.Store(&s.refusal, new(input.Short(err.Error())))
	}
	if !errors.Is(err, national.ErrNoCatalogue) && healthOf(s.Bridge).note(err) != nil {
		s.refreshAt(s.Now().Add(time.Minute))
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.list, s.next = list, s.Now().Add(day)
	atom.Store(&s.refusal, nil)
	clear(s.entries)
	s.wake.Send()
}

// entryOf is the nation's entry of a procedure, zero if it gives none.
func (s *shelf) entryOf(ctx context.Context, n *Nation, code string) (national.Procedure, error) {
	s.mu.Lock()
	p, known := s.entries[code]
	s.mu.Unlock()
	if known {
		return p, nil
	}
	p, err := n.Catalogue.Procedure(ctx, code)
	if !errors.Is(err, national.ErrNoCatalogue) && healthOf(s.Bridge).note(err) != nil && !national.IsRefusal(err) {
		return p, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.entries == nil {
		s.entries = map[string]national.Procedure{}
	}
	s.entries[code] = p
	return p, nil
}

// mismatches compares the two catalogues. It is false while the nation's has not come.
func (s *shelf) mismatches() (out []Mismatch, compared bool) {
	s.mu.Lock()
	list := s.list
	s.mu.Unlock()
	if len(list) == 0 {
		return nil, false
	}
	theirs := map[string]string{}
	for _, p := range list {
		theirs[p.Code] = p.Name
	}
	for _, p := range s.Procedures(s.Today()) {
		if name := theirs[p.Code]; name != p.Name.VI && normalize.Fold(name) != normalize.Fold(p.Name.VI) {
			out = append(out, Mismatch{p.Code, input.Short(p.Name.VI), input.Short(name)})
		}
		delete(theirs, p.Code)
	}
	for _, code := range sorting.Keys(theirs) {
		out = append(out, Mismatch{Code: input.Short(code), Theirs: input.Short(theirs[code])})
	}
	return out, true
}

// Lacking fetches the nation's entries of the procedures that the province lacks or names otherwise.
func (b *Bridge) Lacking(ctx context.Context) ([]national.Procedure, error) {
	n, err := b.connected()
	if err != nil {
		return nil, err
	}
	shelfOf(b).refreshAt(time.Time{})
	shelfOf(b).refresh(ctx, n)
	all, compared := shelfOf(b).mismatches()
	if !compared {
		return nil, errors.New("the nation has not given its catalogue; motcua node bridge shows whether it answers")
	}
	all = slices.DeleteFunc(all, func(m Mismatch) bool { return m.Theirs == "" })
	out, c := make([]national.Procedure, len(all)), newCrew(national.AtOnce)
	for i, m := range all {
		c.run(func() (err error) {
			for range 4 {
				if out[i], err = n.Catalogue.Procedure(ctx, m.Code); !errors.Is(err, national.ErrSilent) {
					break
				}
			}
			out[i].Code = m.Code
			return err
		})
	}
	return out, c.wait()
}
