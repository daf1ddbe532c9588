package below

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/statistics"
	"motcua/node/store/env"
	"motcua/node/store/peer"
)

// Service asks the offices below, and answers those above. Its caller checks who may see the answers.
type Service struct {
	*env.Env
	Figures *statistics.Counter
	Asker   *peer.Asker

	mu   sync.Mutex
	last cache.LRU[string, Office]
}

// maxRemembered bounds the last answers.
const maxRemembered = 1024

// Office is what is known of one office.
type Office struct {
	Answer
	Code  directory.OfficeCode
	AsOf  time.Time // zero: nothing is known
	Fresh bool      // it has just answered
}

// Ask puts a question to some offices at once. This one may be among them.
func (s *Service) Ask(ctx context.Context, offices []directory.OfficeCode, q Question) []Office {
	out := make([]Office, len(offices))
	var asking sync.WaitGroup
	for i, code := range offices {
		asking.Go(func() { out[i] = s.askOne(ctx, code, q) })
	}
	asking.Wait()
	return out
}

func (s *Service) askOne(ctx context.Context, code directory.OfficeCode, q Question) Office {
	key := fmt.Sprintln(topic, code, q)
	if code == s.Code {
		a, err := s.answer(ctx, string(code), q)
		return s.latest(key, Office{a, code, s.Now(), err == nil})
	}

	o, fresh, err := env.Glance(ctx, s.Reach, key, func(ctx context.Context) (Office, error) {
		a, err := peer.Call[Answer](ctx, s.Asker, string(code), topic, q)
		return s.latest(key, Office{a, code, s.Now(), err == nil}), err
	})
	if err != nil || !fresh {
		return s.latest(key, Office{Code: code})
	}
	return o
}

// latest remembers a fresh answer, and replaces any other by the one that it remembers.
func (s *Service) latest(key string, o Office) Office {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.last == nil {
		s.last = cache.NewLRU[string, Office](maxRemembered)
	}

	if o.Fresh {
		s.last.Add(key, o)
		return o
	}
	last, _ := s.last.Get(key)
	last.Code, last.Fresh = o.Code, false
	return last
}

// OfTerm is [Service.Ask] for the numbers of a statutory period. It adds what the directory knows, also of offices
// that have closed.
func (s *Service) OfTerm(
	ctx context.Context, actor directory.Account, offices []directory.OfficeCode, term indicator.Term,
) []Office {
	var out []Office
	var asking sync.WaitGroup
	asking.Go(func() { out = s.Ask(ctx, offices, Question{From: term.From, To: term.To}) })
	read := func(ctx context.Context) ([]statistics.OfficeLine, error) {
		lines, _, err := s.Figures.Beneath(ctx, actor, term)
		return lines, err
	}
	told, _, _ := env.Glance(ctx, s.Reach, fmt.Sprintln(topic, term), read) // without it, the answers stand alone
	asking.Wait()

	for _, line := range told {
		o := Office{Numbers: line.Count.Numbers(), Code: line.Code, AsOf: line.At}
		switch i := slices.IndexFunc(out, func(x Office) bool { return x.Code == o.Code }); {
		case i < 0:
			out = append(out, o)
		case !out[i].Fresh && out[i].AsOf.Before(o.AsOf):
			out[i] = o
		}
	}
	return out
}

// CountOf reads the cells in some numbers.
func CountOf(n indicator.Numbers) (out indicator.Count) {
	for cell := range out {
		out[cell] = n[indicator.Cell(cell).String()]
	}
	return out
}
