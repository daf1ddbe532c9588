package plots

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/reuse"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// The pace of the exchange.
const (
	compareEvery   = 5 * time.Minute
	comparedAtOnce = 2               // offices in a pass
	compareTime    = 2 * time.Minute // with one office; the next comparison goes on where this one ended
	maxUnannounced = 200
)

// Jobs announce this office's pointers, and fetch those that it lacks.
func (r *Register) Jobs() []job.Job {
	stop := func() {
		if err := r.storeHearings(context.Background()); err != nil {
			r.Log.Debug("the last comparisons of plots are not stored", "err", err)
		}
	}
	return []job.Job{
		{Name: "plots/announce", Do: r.Announce, Wake: r.news.Sent, Gather: time.Second, Quiet: true},
		{
			Name: "plots/compare", Do: r.Compare, Stop: stop, Delay: time.Minute, Every: compareEvery, Jitter: 0.2,
			Quiet: true,
		},
	}
}

// others lists the offices to talk to, beginning after this one: those that are open, and those that have closed and
// whose last pointers may be missing.
func (r *Register) others() (out []directory.OfficeCode, err error) {
	recent := r.recent()
	err = r.Store.View(func(t *store.Tx) error {
		all, err := indexed(t, append(r.Offices(), r.Code)...)
		at := slices.Index(all, r.Code)
		for _, office := range slices.Concat(all[at+1:], all[:at]) {
			heard, errRead := recent.of(t, office)
			if err = errors.Join(err, errRead); !r.Routes.IsGone(string(office)) && !r.isFinal(office, heard) {
				out = append(out, office)
			}
		}
		return err
	})
	return out, err
}

// isFinal tells whether an office was heard after its last day.
func (r *Register) isFinal(office directory.OfficeCode, heard hearing) bool {
	f, _ := r.Directory.Office(office)
	return r.IsClosed(office) && directory.DateOf(time.UnixMilli(heard.AsOf)) > f.Valid.To
}

// Announce sends the latest pointers of this office to all others, once. Whoever misses one gets it by a comparison.
func (r *Register) Announce(ctx context.Context) error {
	r.mu.Lock()
	names := r.unannounced
	r.unannounced = nil
	r.mu.Unlock()
	if len(names) == 0 {
		return nil
	}
	var news []pointer
	err := r.Store.Update(ctx, func(t *store.Tx) error { // unlike View, it waits for the transactions that made them
		for _, name := range names {
			p, committed, err := pointers.Get(t, name)
			if err != nil {
				return err
			}
			if committed {
				news = append(news, p)
			}
		}
		return nil
	})
	offices, errList := r.others()
	if err = errors.Join(err, errList); err != nil {
		return err
	}
	reuse.EachOffice(offices, func(_ int, office directory.OfficeCode) {
		for _, p := range news {
			if _, err := ask[struct{}](ctx, source{r, office, false}, announceTopic, p); err != nil {
				r.Log.Debug("pointer to a plot not announced", "peer", office, "err", err)
				return
			}
		}
	})
	return nil
}

// Compare fetches all that the next few offices have and this one lacks.
func (r *Register) Compare(ctx context.Context) error {
	offices, err := r.others()
	for range min(comparedAtOnce, len(offices)) {
		r.mu.Lock()
		office := offices[r.turn%len(offices)]
		r.turn++
		r.mu.Unlock()
		within, cancel := context.WithTimeout(ctx, compareTime)
		err = errors.Join(err, source{r, office, false}.catchUp(within))
		cancel()
	}
	return err
}

// source is another office, from which pointers are fetched.
type source struct {
	register *Register
	office   directory.OfficeCode
	// hurried says that somebody waits. Then only the office's own pointers are fetched, and not from a silent one.
	hurried bool
}

func ask[A any](ctx context.Context, s source, topic string, question any) (A, error) {
	if s.hurried {
		return peer.Call[A](ctx, s.register.Asker, string(s.office), topic, question)
	}
	ctx, cancel := context.WithTimeout(ctx, 3*env.CallTime)
	defer cancel()
	return peer.CallPatiently[A](ctx, s.register.Asker, string(s.office), topic, question)
}

// catchUp fetches what the source has more, and notes as of when each set is whole.
func (s source) catchUp(ctx context.Context) error {
	began := s.register.Now().UnixMilli()
	totals, err := ask[[]total](ctx, s, totalsTopic, !s.hurried)
	whole := map[directory.OfficeCode]int64{}
	for _, has := range totals {
		if _, known := s.register.Directory.Office(has.Office); !known {
			continue // until this node has the edition that names it
		}
		errFetch := s.fetch(ctx, span{Office: has.Office}, has.Sum)
		if errFetch == nil && has.Age >= 0 && has.Office != s.register.Code {
			whole[has.Office] = began - has.Age
		}
		err = errors.Join(err, errFetch)
	}
	return errors.Join(err, s.register.noteWhole(context.WithoutCancel(ctx), whole))
}

// fetch gets the pointers of a span, of which the source has a sum. It descends to the days that differ.
func (s source) fetch(ctx context.Context, of span, theirs sum) error {
	ours, err := lifecycle.Get(s.register.Store, sums, of.key())
	length, divisible := finer[len(of.Period)]
	if err != nil || ours == theirs || theirs.Count == 0 {
		return err
	}
	if ours.Count == 0 || !divisible {
		return s.fetchAll(ctx, of)
	}
	parts, err := ask[map[string]sum](ctx, s, partsTopic, of)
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
		got, err := ask[page](ctx, s, pageTopic, q)
		if err != nil {
			return err
		}
		got.Pointers = slices.DeleteFunc(got.Pointers, func(p pointer) bool {
			err := p.verify(s.register.Env)
			if err != nil {
				refused = fmt.Errorf("a pointer from office %s is refused: %w", s.office, err)
			}
			return err != nil
		})
		// A crash after this commit leaves a part of the span. Its sums show the next comparison what is missing.
		err = s.register.Store.Update(ctx, func(t *store.Tx) error {
			for _, p := range got.Pointers {
				if err := keep(t, p); err != nil {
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
