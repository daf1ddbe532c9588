package checkout

import (
	"cmp"
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/integration/national/paygate"
	"motcua/node/payment/reconcile"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Attempt is one try to pay. Times are Unix milliseconds, and amounts đồng.
type Attempt struct {
	Reference string        `cbor:"1,keyasint,omitzero" json:"reference"` // MaThamChieu
	Chain     digest.Digest `cbor:"2,keyasint,omitzero" json:"-"`         // zero if it began elsewhere
	Code      string        `cbor:"3,keyasint,omitzero" json:"code"`      // of the dossier, as its office knows it
	Office    string        `cbor:"4,keyasint,omitzero" json:"office"`
	Asked     uint64        `cbor:"5,keyasint,omitzero" json:"asked"` // 0 if it began elsewhere
	Payments  int           `cbor:"6,keyasint,omitzero" json:"-"`     // how many the dossier had
	Begun     int64         `cbor:"7,keyasint,omitzero" json:"begun"`
	Changed   int64         `cbor:"8,keyasint,omitzero" json:"-"`
	Due       int64         `cbor:"9,keyasint,omitzero" json:"-"` // of the next QUERY; 0 for none
	State     paygate.State `cbor:"10,keyasint,omitzero" json:"-"`
	Paid      uint64        `cbor:"11,keyasint,omitzero" json:"paid"`
	// Transactions were passed on to the office. One for which the platform gave no number has the reference.
	Transactions []string `cbor:"12,keyasint,omitzero" json:"transactions,omitempty"`
	Fault        string   `cbor:"13,keyasint,omitzero" json:"fault,omitempty"` // why its last answer was not understood
}

const (
	attempts store.Book[Attempt] = "checkout/attempts" // by reference
	due      store.Book[Attempt] = "checkout/due"      // the same, of those that are still asked about
)

func (a Attempt) put(t *store.Tx) error { return attempts.Put(t, a.Reference, a) }

func indexAttempt(_ *store.Tx, reference string, a Attempt) ([]lifecycle.Entry, error) {
	if a.Due == 0 {
		return nil, nil
	}
	return []lifecycle.Entry{lifecycle.EntryIn(due, reference, a)}, nil
}

// has tells whether a paid transaction was passed on already, perhaps without its number.
func (a Attempt) has(transaction string) bool {
	return len(a.Transactions) > 0 &&
		(transaction == "" || a.Transactions[0] == a.Reference || slices.Contains(a.Transactions, transaction))
}

func (s *Service) list(prefix string, wanted func(Attempt) bool) (out []Attempt, err error) {
	err = lifecycle.Each(s.Store, attempts, prefix, func(_ string, a Attempt) (bool, error) {
		if wanted(a) {
			out = append(out, a)
		}
		return true, nil
	})
	return out, err
}

// take stores a result that was posted or asked for, and passes its money on, unless that was done before.
func (s *Service) take(ctx context.Context, r paygate.Result) error {
	s.changing.Lock()
	defer s.changing.Unlock()
	a, err := lifecycle.Get(s.Store, attempts, r.Reference)
	now := s.Now().UnixMilli()
	switch {
	case err != nil:
		return err
	case r.State == paygate.Paid && !a.has(r.Transaction):
		return s.passOn(ctx, a, r, now)
	case r.State == paygate.Failed && a.Reference != "" && a.State == paygate.Pending:
		a.State, a.Changed = paygate.Failed, now
		return s.Store.Update(ctx, a.put)
	}
	return nil
}

func (s *Service) passOn(ctx context.Context, a Attempt, r paygate.Result, now int64) error {
	if a.Reference == "" { // it began at the Portal, or before this node was restored
		office, code, err := s.Locate(r.Code)
		if err != nil {
			return err
		}
		if !slices.Contains(s.Offices(), office) {
			office = s.Code
		}
		a = Attempt{Reference: r.Reference, Code: code, Office: string(office), Begun: now}
	}
	n := reconcile.Notice{
		Source: reconcile.Platform, ID: cmp.Or(r.Transaction, r.Reference), Amount: r.Amount, At: now, Text: a.Code,
	}
	if at := r.At.UnixMilli(); at > 0 && at < now {
		n.At = at
	}
	a.State, a.Paid, a.Transactions = paygate.Paid, a.Paid+r.Amount, append(a.Transactions, n.ID)
	a.Changed, a.Due, a.Fault = now, 0, ""
	change := ledger.Change{Extra: a.put}
	to := s.Routes.StandsFor(directory.OfficeCode(a.Office))
	if err := s.Post.Send(ctx, &change, string(to), topicPaid, n); err != nil {
		return err
	}
	// After a crash before this commit the attempt is still open, and the platform has no acknowledgement.
	_, err := s.Post.Commit(ctx, change)
	return err
}
