package publish

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/base/sorting"
	"motcua/node/dossier/indicator/published"
	"motcua/node/store/peer"
)

// newsQuestion has a checksum of the versions that the asker holds of each office.
type newsQuestion struct {
	Sums map[directory.OfficeCode]uint64 `cbor:"1,keyasint,omitempty"`
}

// news lists the months of the offices whose checksums differ.
type news struct {
	Board  Board   `cbor:"1,keyasint"`
	Offers []offer `cbor:"2,keyasint,omitempty"`
}

// offer is a month that an office holds. As a question it has no versions.
type offer struct {
	Office   directory.OfficeCode `cbor:"1,keyasint"`
	Month    published.Month      `cbor:"2,keyasint"`
	Versions []uint64             `cbor:"3,keyasint,omitempty"`
}

func shortID(v published.Version) uint64 { return binary.BigEndian.Uint64(v.ID[:]) }

// sum is the checksum of an office's versions from a month on.
func (o Office) sum(first published.Month) (sum uint64) {
	for m, all := range o.Months {
		for _, v := range all {
			if m >= first {
				sum += shortID(v)
			}
		}
	}
	return sum
}

// serveNews also learns from the question whether the asker has signed something.
func (s *Service) serveNews(_ context.Context, from string, q newsQuestion) (out news, err error) {
	held, err := s.Held()
	if err != nil {
		return out, err
	}
	first, asker := s.First(), directory.OfficeCode(from)
	if sum := q.Sums[asker]; sum != 0 && sum != held.Offices[asker].sum(first) {
		s.queue.addForSum(asker, newsTopic, sum)
	}
	for office, o := range held.Offices {
		if o.sum(first) == q.Sums[office] {
			continue
		}
		for m, all := range o.Months {
			x := offer{Office: office, Month: m}
			for _, v := range all {
				x.Versions = append(x.Versions, shortID(v))
			}
			out.Offers = append(out.Offers, x)
		}
	}
	out.Board, err = s.ownBoard()
	return out, err
}

func (s *Service) serveMonth(_ context.Context, _ string, q offer) ([]byte, error) {
	return s.File(q.Office, q.Month)
}

// The bounds of one visit to an office.
const (
	maxFetched = 50
	newsTime   = 20 * time.Second
	monthTime  = 5 * time.Minute // for the largest file on a slow line
)

// Ask asks an office for its board, and fetches the months that this node lacks, the latest first.
func (s *Service) Ask(ctx context.Context, office directory.OfficeCode) error {
	s.queue.try(office, s.Now())
	held, err := s.Held()
	if err != nil {
		return err
	}
	q, first := newsQuestion{Sums: map[directory.OfficeCode]uint64{}}, s.First()
	for code, o := range held.Offices {
		if len(o.Months) > 0 {
			q.Sums[code] = o.sum(first)
		}
	}
	n, err := call[news](ctx, s, newsTime, office, newsTopic, q)
	if err != nil {
		return err
	}
	lacking := slices.DeleteFunc(n.Offers, func(x offer) bool { return x.Month < first || held.has(x) })
	sorting.SortFunc(lacking, func(a, b offer) int {
		return cmp.Or(cmp.Compare(b.Month, a.Month), cmp.Compare(a.Office, b.Office))
	})
	return errors.Join(s.keepBoard(ctx, office, n.Board), s.fetch(ctx, office, lacking), s.askParts(ctx, office, held))
}

// has tells whether this node holds all versions of an offer.
func (h *Held) has(x offer) bool {
	known := h.Offices[x.Office].Months[x.Month]
	return !slices.ContainsFunc(x.Versions, func(id uint64) bool {
		return !slices.ContainsFunc(known, func(v published.Version) bool { return shortID(v) == id })
	})
}

// fetch goes on behind a file that is refused, and comes back for the rest only if it has gained something.
func (s *Service) fetch(ctx context.Context, from directory.OfficeCode, all []offer) (refused error) {
	gained := false
	for _, x := range all[:min(len(all), maxFetched)] {
		file, err := call[[]byte](ctx, s, monthTime, from, monthTopic, offer{Office: x.Office, Month: x.Month})
		if err != nil {
			return err
		}
		if err := s.Take(ctx, file); err != nil {
			refused = fmt.Errorf("month %s of %.40s, from %s: %w", x.Month, x.Office, from, err)
		}
		gained = gained || atom.Load(&s.shelf.held).has(x)
	}
	if gained && len(all) > maxFetched {
		s.queue.add(from)
	}
	return refused
}

func call[A any](
	ctx context.Context, s *Service, within time.Duration, office directory.OfficeCode, topic string, q any,
) (A, error) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	return peer.CallPatiently[A](ctx, s.Asker, string(office), topic, q)
}

// askNext asks the office that somebody waits for, or else the one that was asked longest ago. An office that does not
// answer, or does not know the question, is no failure of this node.
func (s *Service) askNext(ctx context.Context) (time.Duration, error) {
	others, err := s.longestUnasked()
	next := max(leastPause, round/time.Duration(max(1, len(others))))
	office, waiting := s.queue.pop()
	if office == "" && len(others) > 0 {
		office = others[0]
	}
	if waiting {
		next = hurried
	}
	if office != "" {
		if err := s.Ask(ctx, office); err != nil {
			s.Log.Debug("published months not gathered", "peer", office, "err", err)
		}
	}
	return next, err
}

// longestUnasked lists the other offices. Each node begins behind its own code, so that not all ask the same one.
func (s *Service) longestUnasked() ([]directory.OfficeCode, error) {
	held, err := s.Held()
	if err != nil {
		return nil, err
	}
	all := sorting.Sorted(s.Offices())
	i, _ := slices.BinarySearch(all, s.Code)
	all = slices.DeleteFunc(slices.Concat(all[i:], all[:i]), func(o directory.OfficeCode) bool { return o == s.Code })
	last := func(o directory.OfficeCode) time.Time { return cmp.Or(s.queue.lastTry(o), held.Offices[o].Heard) }
	sorting.SortStableFunc(all, func(a, b directory.OfficeCode) int { return last(a).Compare(last(b)) })
	return all, nil
}

// announced is how many offices are told of a month at once. The others get it from them.
const announced = 8

// announce has some offices asked soon. They learn from the question that there is something to fetch.
func (s *Service) announce() {
	others, _ := s.longestUnasked() // the caller has read the shelf
	for _, office := range others[:min(len(others), announced)] {
		s.queue.add(office)
	}
}
