package pointerset

import (
	"context"
	"errors"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/replication/ratelimit"
)

// The ends of the topics of questions between offices.
const (
	totalsTopic   = "/totals"   // whether to tell of all offices → []total
	partsTopic    = "/parts"    // span → the sums of its parts
	pageTopic     = "/page"     // pageQuestion → page
	announceTopic = "/announce" // pointer → nothing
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

type page[P any] struct {
	Pointers []P    `cbor:"1,keyasint,omitempty"`
	Next     string `cbor:"2,keyasint,omitempty"` // "" on the last page
}

// pageWeight bounds a page, so that it fits into one commit.
const pageWeight = 2000

var questions = &ratelimit.Rate{Burst: 3000, Every: 50 * time.Millisecond} // of one office

// Questions are those that an office answers from its index.
func (x *Exchange) Questions() peer.Topics {
	return peer.Topics{
		x.Topic + totalsTopic: serving(x.admit, x.totals), x.Topic + partsTopic: serving(x.admit, x.parts),
		x.Topic + pageTopic: serving(x.admit, x.page), x.Topic + announceTopic: serving(x.admit, x.take),
	}
}

// admit lets offices alone ask, each within its share.
func (x *Exchange) admit(from string) error {
	if err := peer.RequireOffice(x.Env, from); err != nil {
		return err
	}
	if !x.asked.Allow(x.Now(), questions.Of(from)) {
		return directory.Errorf(x.Topic, directory.Exhausted, "office %s asks too often; try later", from)
	}
	return nil
}

func serving[Q, A any](admit func(from string) error, answer func(context.Context, Q) (A, error)) peer.Server {
	return peer.Serving(func(ctx context.Context, from string, q Q) (none A, _ error) {
		if err := admit(from); err != nil {
			return none, err
		}
		return answer(ctx, q)
	})
}

func (x *Exchange) totals(ctx context.Context, all bool) (out []total, err error) {
	isComplete := x.Complete == nil || x.Complete(ctx)
	recent := x.recent()
	err = x.Store.View(func(t *store.Tx) (err error) {
		offices := []directory.OfficeCode{x.Code}
		if all {
			offices, err = x.Index.offices(t, x.Code)
		}
		for _, office := range offices {
			has, _, errSum := x.Index.sums().Get(t, span{Office: office}.key())
			heard, errHeard := recent.of(t, x.Index.hearings(), office)
			err = errors.Join(err, errSum, errHeard)
			next := total{office, has, -1}
			if office == x.Code && isComplete {
				next.Age = 0
			} else if heard.AsOf > 0 {
				next.Age = x.Now().UnixMilli() - heard.AsOf
			}
			out = append(out, next)
		}
		return err
	})
	return out, err
}

func (x *Exchange) parts(_ context.Context, of span) (out map[string]sum, err error) {
	if _, divisible := finer[len(of.Period)]; !divisible {
		return nil, directory.Errorf(x.Topic, directory.Invalid, "the period has no parts")
	}
	return lifecycle.View(x.Store, func(t *store.Tx) (map[string]sum, error) { return of.parts(t, x.Index.sums()) })
}

func (x *Exchange) page(_ context.Context, q pageQuestion) (out page[Pointer], err error) {
	if q.From != "" && !strings.HasPrefix(q.From, q.Span.prefix()) {
		return out, directory.Errorf(x.Topic, directory.Invalid, "the page begins outside its period")
	}
	weight := 0
	err = x.Store.View(func(t *store.Tx) error {
		return x.Index.each(t, q.Span.prefix(), q.From, func(name string, p Pointer) (bool, error) {
			weight += p.Weight()
			if p.head().End != nil {
				weight += endWeight
			}
			if weight > pageWeight {
				out.Next = name
				return false, nil
			}
			out.Pointers = append(out.Pointers, p)
			return true, nil
		})
	})
	return out, err
}

func (x *Exchange) take(ctx context.Context, raw cbor.Raw) (struct{}, error) {
	p, err := x.read(raw)
	if err != nil {
		return struct{}{}, directory.Errorf(x.Topic, directory.Invalid, "%v", err)
	}
	return struct{}{}, x.Store.Update(ctx, func(t *store.Tx) error { return x.Index.Keep(t, p) })
}

// read decodes and verifies a pointer that another office has sent.
func (x *Exchange) read(raw cbor.Raw) (Pointer, error) {
	p, err := x.Index.decode(raw)
	if err != nil {
		return nil, err
	}
	return p, Verify(x.Env, p)
}
