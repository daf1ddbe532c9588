package checkout

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"time"

	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/base/sorting"
	"motcua/node/integration/national/paygate"
)

// Call is how the last exchange of one kind went.
type Call struct {
	At    time.Time `json:"at"`
	Fault string    `json:"fault,omitempty"`
}

// Contact has the last exchanges since the node's start, under "INIT", "QUERY" and "result".
type Contact map[string]Call

func (s *Service) noteCall(kind string, err error) {
	call := Call{At: s.Now()}
	if err != nil {
		call.Fault = err.Error()
	}
	for {
		before, after := atom.Load(&s.contact), Contact{}
		if before != nil {
			maps.Copy(after, *before)
		}
		if after[kind] = call; atom.CompareAndSwap(&s.contact, before, &after) {
			return
		}
	}
}

// Status is how online payment stands. The counts are of the attempts that are kept.
type Status struct {
	Connected bool    `json:"connected"`
	Bridge    string  `json:"bridge"` // the office whose node may be connected
	Offered   bool    `json:"offered"`
	Calls     Contact `json:"calls,omitempty"`
	Open      int     `json:"open"`
	Paid      int     `json:"paid"`
	Unpaid    int     `json:"unpaid"` // failed, or no longer asked about
	// Doubtful are the newest attempts that were paid with another amount than was asked, or whose last answer was a
	// fault. More counts those that are left out.
	Doubtful []Attempt `json:"doubtful,omitempty"`
	More     int       `json:"more,omitempty"`
}

const maxDoubtful = 50

// Status reads all attempts.
func (s *Service) Status() (Status, error) {
	out := Status{Connected: s.Client() != nil, Bridge: s.bridge(), Offered: s.Offered()}
	if c := atom.Load(&s.contact); c != nil {
		out.Calls = *c
	}
	all, err := s.list("", func(a Attempt) bool {
		switch {
		case a.State == paygate.Paid:
			out.Paid++
			return a.Asked > 0 && a.Paid != a.Asked
		case a.State == paygate.Failed || a.Due == 0:
			out.Unpaid++
		default:
			out.Open++
		}
		return a.Fault != ""
	})
	// Money comes first: a platform may refuse every question about a page that nobody opened.
	sorting.SortFunc(all, func(a, b Attempt) int {
		return cmp.Or(cmp.Compare(min(b.Paid, 1), min(a.Paid, 1)), cmp.Compare(b.Begun, a.Begun))
	})
	out.Doubtful, out.More = all[:min(len(all), maxDoubtful)], max(0, len(all)-maxDoubtful)
	return out, err
}

// Receipt fetches the platform's own receipt for the last paid attempt of a dossier, as a PDF.
func (s *Service) Receipt(ctx context.Context, code string) ([]byte, error) {
	c := s.Client()
	if c == nil {
		return nil, errors.New("this node has no connection to the payment platform")
	}
	paid, err := s.list("", func(a Attempt) bool { return a.Code == code && a.State == paygate.Paid })
	if err != nil || len(paid) == 0 {
		return nil, cmp.Or[error](err, directory.Errorf("receipt", directory.NotFound,
			"no payment of the last 45 days has this dossier's code"))
	}
	last := paid[len(paid)-1]
	return c.Bill(ctx, last.Reference, time.UnixMilli(last.Begun))
}
