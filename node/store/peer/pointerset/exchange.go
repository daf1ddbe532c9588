package pointerset

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/replication/job"
	"motcua/replication/ratelimit"
)

// The pace of the exchange.
const (
	compareEvery   = 5 * time.Minute
	comparedAtOnce = 2               // offices in a pass
	compareTime    = 2 * time.Minute // with one office; the next comparison goes on where this one ended
	maxUnannounced = 200
)

// Exchange keeps one kind of pointers equal at all offices. It is safe for concurrent use.
type Exchange struct {
	*env.Env
	Asker *peer.Asker
	Index Tables
	Topic string // begins the topics of its questions, and the names of its jobs
	// Offices lists those that are open and have a node.
	Offices func() []directory.OfficeCode
	// Complete adds what this office's set still lacks, and tells whether that is all. It is nil where a pointer is
	// added in the commit of its cause.
	Complete func(context.Context) bool

	news  job.Signal
	asked ratelimit.Limiter

	mu          sync.Mutex
	unannounced []string // names of pointers
	turn        int      // how many offices were compared with
	regained    int64    // the last ledger.LastLoss after which a lookup has fetched the own pointers
	asOf        recentHearings
}

// Add keeps a pointer of this office, and has it announced. A crash before that leaves it to the comparisons.
func (x *Exchange) Add(t *store.Tx, p Pointer) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	if len(x.unannounced) < maxUnannounced {
		x.unannounced = append(x.unannounced, Name(p))
	}
	x.news.Send()
	return x.Index.Keep(t, p)
}

// Jobs announce this office's pointers, and fetch those that it lacks.
func (x *Exchange) Jobs() []job.Job {
	stop := func() {
		if err := x.storeHearings(context.Background()); err != nil {
			x.Log.Debug("the last comparisons are not stored", "op", x.Topic, "err", err)
		}
	}
	return []job.Job{
		{Name: x.Topic + "/announce", Do: x.Announce, Wake: x.news.Sent, Gather: time.Second, Quiet: true},
		{
			Name: x.Topic + "/compare", Do: x.Compare, Stop: stop, Delay: time.Minute, Every: compareEvery,
			Jitter: 0.2, Quiet: true,
		},
	}
}

// others lists the offices to talk to, beginning after this one: those that are open, and those that have closed and
// whose last pointers may be missing.
func (x *Exchange) others() (out []directory.OfficeCode, err error) {
	recent := x.recent()
	err = x.Store.View(func(t *store.Tx) error {
		all, err := x.Index.offices(t, append(x.Offices(), x.Code)...)
		at := slices.Index(all, x.Code)
		for _, office := range slices.Concat(all[at+1:], all[:at]) {
			heard, errRead := recent.of(t, x.Index.hearings(), office)
			if err = errors.Join(err, errRead); !x.Routes.IsGone(string(office)) && !x.isFinal(office, heard) {
				out = append(out, office)
			}
		}
		return err
	})
	return out, err
}

// isFinal tells whether an office was heard after its last day.
func (x *Exchange) isFinal(office directory.OfficeCode, heard hearing) bool {
	f, _ := x.Directory.Office(office)
	return x.IsClosed(office) && directory.DateOf(time.UnixMilli(heard.AsOf)) > f.Valid.To
}

// Announce sends the latest pointers of this office to all others, once. Whoever misses one gets it by a comparison.
func (x *Exchange) Announce(ctx context.Context) error {
	x.mu.Lock()
	names := x.unannounced
	x.unannounced = nil
	x.mu.Unlock()
	if len(names) == 0 {
		return nil
	}
	var news []Pointer
	err := x.Store.Update(ctx, func(t *store.Tx) error { // unlike View, it waits for the transactions that made them
		for _, name := range names {
			p, committed, err := x.Index.get(t, name)
			if err != nil {
				return err
			}
			if committed {
				news = append(news, p)
			}
		}
		return nil
	})
	offices, errList := x.others()
	if err = errors.Join(err, errList); err != nil {
		return err
	}
	peer.EachOffice(offices, func(_ int, office directory.OfficeCode) {
		for _, p := range news {
			if _, err := ask[struct{}](ctx, x.sourceAt(office, false).callee, announceTopic, p); err != nil {
				x.Log.Debug("pointer not announced", "op", x.Topic, "peer", office, "err", err)
				return
			}
		}
	})
	return nil
}

// Compare fetches all that the next few offices have and this one lacks.
func (x *Exchange) Compare(ctx context.Context) error {
	offices, err := x.others()
	for range min(comparedAtOnce, len(offices)) {
		x.mu.Lock()
		office := offices[x.turn%len(offices)]
		x.turn++
		x.mu.Unlock()
		within, cancel := context.WithTimeout(ctx, compareTime)
		err = errors.Join(err, x.sourceAt(office, false).catchUp(within))
		cancel()
	}
	return err
}

// source is another office, from which pointers are fetched.
type source struct {
	exchange *Exchange
	callee
}

func (x *Exchange) sourceAt(office directory.OfficeCode, hurried bool) source {
	return source{x, callee{x.Asker, x.Topic, office, hurried}}
}

// callee is an office that is asked.
type callee struct {
	asker  *peer.Asker
	topic  string
	office directory.OfficeCode
	// hurried says that somebody waits. Then only the office's own pointers are fetched, and not from a silent one.
	hurried bool
}

func ask[A any](ctx context.Context, s callee, topic string, question any) (A, error) {
	if s.hurried {
		return peer.Call[A](ctx, s.asker, string(s.office), s.topic+topic, question)
	}
	ctx, cancel := context.WithTimeout(ctx, 3*env.CallTime)
	defer cancel()
	return peer.CallPatiently[A](ctx, s.asker, string(s.office), s.topic+topic, question)
}

// catchUp fetches what the source has more, and notes as of when each set is whole.
func (s source) catchUp(ctx context.Context) error {
	began := s.exchange.Now().UnixMilli()
	totals, err := ask[[]total](ctx, s.callee, totalsTopic, !s.hurried)
	whole := map[directory.OfficeCode]int64{}
	for _, has := range totals {
		if _, known := s.exchange.Directory.Office(has.Office); !known {
			continue // until this node has the edition that names it
		}
		errFetch := s.fetch(ctx, span{Office: has.Office}, has.Sum)
		if errFetch == nil && has.Age >= 0 && has.Office != s.exchange.Code {
			whole[has.Office] = began - has.Age
		}
		err = errors.Join(err, errFetch)
	}
	return errors.Join(err, s.exchange.noteWhole(context.WithoutCancel(ctx), whole))
}

// fetch gets the pointers of a span, of which the source has a sum. It descends to the days that differ.
func (s source) fetch(ctx context.Context, of span, theirs sum) error {
	ours, err := lifecycle.Get(s.exchange.Store, s.exchange.Index.sums(), of.key())
	length, divisible := finer[len(of.Period)]
	if err != nil || ours == theirs || theirs.Count == 0 {
		return err
	}
	if ours.Count == 0 || !divisible {
		return s.fetchAll(ctx, of)
	}
	parts, err := ask[map[string]sum](ctx, s.callee, partsTopic, of)
	for _, period := range slices.Backward(sorting.Keys(parts)) { // the latest matter most
		if len(period) != length || !strings.HasPrefix(period, of.Period) {
			return fmt.Errorf("office %s names a part outside the period %q", s.office, of.Period)
		}
		err = errors.Join(err, s.fetch(ctx, span{of.Office, period}, parts[period]))
		if ctx.Err() != nil {
			return errors.Join(err, ctx.Err())
		}
	}
	return err
}

// fetchAll gets a span page by page. A pointer that is refused costs no other.
func (s source) fetchAll(ctx context.Context, of span) (refused error) {
	for q := (pageQuestion{Span: of}); ; {
		got, err := ask[page[cbor.Raw]](ctx, s.callee, pageTopic, q)
		if err != nil {
			return err
		}

		var verified []Pointer
		for _, raw := range got.Pointers {
			p, err := s.exchange.read(raw)
			if err != nil {
				refused = fmt.Errorf("a pointer from office %s is refused: %w", s.office, err)
				continue
			}
			verified = append(verified, p)
		}

		// A crash after this commit leaves a part of the span. Its sums show the next comparison what is missing.
		err = s.exchange.Store.Update(ctx, func(t *store.Tx) error {
			for _, p := range verified {
				if err := s.exchange.Index.Keep(t, p); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil || got.Next == "" {
			return errors.Join(err, refused)
		}
		if got.Next <= q.From {
			return fmt.Errorf("the pages of office %s do not advance", s.office)
		}
		q.From = got.Next
	}
}
