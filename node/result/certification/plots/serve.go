package plots

import (
	"context"
	"errors"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/casework/reuse"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/replication/ratelimit"
)

// The topics of questions between offices.
const (
	totalsTopic   = "plots/totals"   // whether to tell of all offices → []total
	partsTopic    = "plots/parts"    // span → the sums of its parts
	pageTopic     = "plots/page"     // pageQuestion → page
	announceTopic = "plots/announce" // pointer → nothing
)

// total is what a node has of an office.
type total struct {
	Office directory.OfficeCode `cbor:"1,keyasint"`
	Sum    sum                  `cbor:"2,keyasint"`
	// Age says how many milliseconds ago that was all, so that clocks need not agree. It is negative if it never was.
	Age int64 `cbor:"3,keyasint"`
}

type pageQuestion struct {
	Span span   `cbor:"1,keyasint"`
	From string `cbor:"2,keyasint,omitempty"` // the name of the first pointer
}

type page struct {
	Pointers []pointer `cbor:"1,keyasint,omitempty"`
	Next     string    `cbor:"2,keyasint,omitempty"` // "" on the last page
}

// pageWeight bounds a page, so that it fits into one commit.
const pageWeight = 2000

// weight is about the hundreds of bytes that a pointer adds to a commit.
func (p pointer) weight() int {
	if p.End != nil {
		return 50
	}
	return 10 + len(p.Tags)
}

var questions = &ratelimit.Rate{Burst: 3000, Every: 50 * time.Millisecond} // of one office

// server answers other offices from the index.
type server struct {
	*Register
	asked ratelimit.Limiter
}

// topics are the questions about plots that an office answers.
func topics(r *Register) peer.Topics {
	s := &server{Register: r}
	return peer.Topics{
		totalsTopic: serving(s, s.totals), partsTopic: serving(s, s.parts), pageTopic: serving(s, s.page),
		announceTopic: serving(s, s.take),
	}
}

// serving answers offices alone, each within its share.
func serving[Q, A any](s *server, answer func(context.Context, Q) (A, error)) peer.Server {
	return peer.Serving(func(ctx context.Context, from string, q Q) (none A, _ error) {
		if err := reuse.RequireOffice(s.Env, from); err != nil {
			return none, err
		}
		if !s.asked.Allow(s.Now(), questions.Of(from)) {
			return none, directory.Errorf("plots", directory.Exhausted, "office %s asks too often; try later", from)
		}
		return answer(ctx, q)
	})
}

func (s *server) totals(_ context.Context, all bool) (out []total, err error) {
	recent := s.recent()
	err = s.Store.View(func(t *store.Tx) (err error) {
		offices := []directory.OfficeCode{s.Code}
		if all {
			offices, err = indexed(t, s.Code)
		}
		for _, office := range offices {
			has, _, errSum := sums.Get(t, span{Office: office}.key())
			heard, errHeard := recent.of(t, office)
			err = errors.Join(err, errSum, errHeard)
			next := total{office, has, -1}
			if office == s.Code {
				next.Age = 0
			} else if heard.AsOf > 0 {
				next.Age = s.Now().UnixMilli() - heard.AsOf
			}
			out = append(out, next)
		}
		return err
	})
	return out, err
}

func (s *server) parts(_ context.Context, of span) (out map[string]sum, err error) {
	if _, divisible := finer[len(of.Period)]; !divisible {
		return nil, directory.Errorf("plots", directory.Invalid, "the period has no parts")
	}
	return lifecycle.View(s.Store, of.parts)
}

func (s *server) page(_ context.Context, q pageQuestion) (out page, err error) {
	if q.From != "" && !strings.HasPrefix(q.From, q.Span.prefix()) {
		return out, directory.Errorf("plots", directory.Invalid, "the page begins outside its period")
	}
	weight := 0
	err = s.Store.View(func(t *store.Tx) error {
		return pointers.Each(t, q.Span.prefix(), q.From, func(name string, p pointer) (bool, error) {
			if weight += p.weight(); weight > pageWeight {
				out.Next = name
				return false, nil
			}
			out.Pointers = append(out.Pointers, p)
			return true, nil
		})
	})
	return out, err
}

func (s *server) take(ctx context.Context, p pointer) (struct{}, error) {
	if err := p.verify(s.Env); err != nil {
		return struct{}{}, directory.Errorf("plots", directory.Invalid, "%v", err)
	}
	return struct{}{}, s.Store.Update(ctx, func(t *store.Tx) error { return keep(t, p) })
}
