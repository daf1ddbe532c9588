package disposal

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/complaint"
	"motcua/node/credit"
	"motcua/node/dossier"
	"motcua/node/internal/records/retention"
	"motcua/node/ledger"
	"motcua/node/peer"
	"motcua/node/store"
)

// Reason is why a record is not destroyed. It is stored, and names its words.
type Reason string

// The reasons. The first four are holds.
const (
	Ordered  Reason = "ordered"  // an [Order] is in force
	Disputed Reason = "disputed" // an open complaint names the dossier, here or at another office
	Unpaid   Reason = "unpaid"   // a fee is owed, too much was paid, or an open credit names it
	Open     Reason = "open"     // it was opened again, or something is still to be done with it
	NotDue   Reason = "not_due"  // its class or its last act has changed, and its term is not over
	Gone     Reason = "gone"     // it was handed over, or destroyed by another list
	TakenOut Reason = "taken_out"
	Stopped  Reason = "stopped" // the list was called off half way
)

// judge says what keeps records, by what one transaction has read.
type judge struct {
	schedule retention.Schedule
	today    directory.Date
	ledger   *ledger.Ledger
	orders   []Order
	disputed map[string]bool // codes
	credits  []credit.Credit // with the texts as [plain] gives them
}

func (s *Service) judge(t *store.Tx) (*judge, error) {
	j := &judge{schedule: s.schedule(), today: s.Today(), ledger: s.Ledger, disputed: map[string]bool{}}
	heardAt := map[string]int64{}
	dispute := func(codes []string) {
		for _, typed := range codes {
			if code := cleanCode(typed); code != "" {
				j.disputed[code] = true
			}
		}
	}
	errHeard := hearings.Each(t, "", "", func(office string, h hearing) (bool, error) {
		if heardAt[office] = h.At; !s.IsClosed(directory.OfficeCode(office)) { // else its successor has its cases
			dispute(h.Codes)
		}
		return true, nil
	})
	codes, errCases := complaint.Disputed(t, func(office string) int64 { return heardAt[office] })
	dispute(codes)
	var errOrders, errCredits error
	j.orders, errOrders = inForce(t)
	j.credits, errCredits = credit.Unsettled(t)
	for i := range j.credits {
		j.credits[i].Notice.Text = plain(j.credits[i].Notice.Text)
	}
	return j, errors.Join(errHeard, errCases, errOrders, errCredits)
}

// plain is the text of a transfer without what banks drop or add between its letters.
func plain(s string) string {
	return strings.NewReplacer("-", "", ".", "", " ", "").Replace(input.Code(s))
}

// order is the first order that holds a dossier.
func (j *judge) order(r store.Row) (Order, bool) {
	i := slices.IndexFunc(j.orders, func(o Order) bool {
		return o.names(r) || o.spans(r) || o.Year == yearOf(r.Updated)
	})
	if i < 0 {
		return Order{}, false
	}
	return j.orders[i], true
}

// hold is the hold on a dossier, "" for none.
func (j *judge) hold(r store.Row) Reason {
	_, ordered := j.order(r)
	switch {
	case ordered:
		return Ordered
	case j.disputed[r.Code] || j.disputed[r.Alias]:
		return Disputed
	case !dossier.Status(r.Status).Ended():
		return Open
	case j.unpaid(r):
		return Unpaid
	}
	return ""
}

func (j *judge) unpaid(r store.Row) bool {
	b, err := ledger.RowBill(r)
	if err != nil || b != nil && (b.Owed() > 0 || b.Received() > b.Total()) {
		return true
	}
	return slices.ContainsFunc(j.credits, func(c credit.Credit) bool {
		reference := dossier.Reference(r.Code)
		return reference != "" && strings.Contains(c.Notice.Text, reference) ||
			r.Alias != "" && c.Notice.Submission == r.Alias ||
			slices.ContainsFunc(c.Uses, func(u credit.Use) bool { return u.Chain == r.Chain })
	})
}

// dossier is why a listed dossier must stay, "" if it may be destroyed. One that was changed since it was listed
// stays, for its approvers have not seen that.
func (j *judge) dossier(t *store.Tx, item Item) (Reason, error) {
	r, err := t.Rows().Get(item.Chain)
	if err != nil || !j.ledger.AnswersFor(r) {
		return Gone, ledger.UnlessNotFound(err)
	}
	if hold := j.hold(r); hold != "" {
		return hold, nil
	}
	if r.Updated != item.Ended || !j.schedule.Dossier(r).Over(j.today) {
		return NotDue, nil
	}
	return "", nil
}

// keeps tells whether a record of a book or log must stay. It does while a dossier that it belongs to is held.
func (j *judge) keeps(t *store.Tx, a store.Aged, held map[digest.Digest]bool) (bool, error) {
	if a.Unsettled || slices.ContainsFunc(j.orders, func(o Order) bool { return o.Year == yearOf(a.At) }) {
		return true, nil
	}
	for _, chain := range a.About {
		if _, known := held[chain]; !known {
			r, err := t.Rows().Get(chain)
			if ledger.UnlessNotFound(err) != nil {
				return true, err
			}
			held[chain] = err == nil && j.hold(r) != ""
		}
		if held[chain] {
			return true, nil
		}
	}
	return false, nil
}

// hearing is what another office has last said of the complaints that it holds. Keys are append only.
type hearing struct {
	At    int64    `cbor:"1,keyasint"` // Unix milliseconds
	Codes []string `cbor:"2,keyasint,omitempty"`
}

const hearings store.Book[hearing] = "records/heard" // by office

// hear asks all other offices which dossiers their open complaints name, and returns how many gave no answer. What
// those have said before stands.
func (s *Service) hear(ctx context.Context) (silent int, err error) {
	offices := slices.DeleteFunc(s.Offices(), func(o directory.OfficeCode) bool { return o == s.Code })
	heard := make([]hearing, len(offices))
	var asking sync.WaitGroup
	for i, office := range offices {
		asking.Go(func() {
			if codes, err := peer.Call[[]string](ctx, s.Asker, string(office), complaint.DisputedTopic, true); err == nil {
				heard[i] = hearing{s.Now().UnixMilli(), codes}
			}
		})
	}
	asking.Wait()
	defer s.surveys.forget()
	err = s.Store.Update(ctx, func(t *store.Tx) (err error) {
		for i, h := range heard {
			if h.At == 0 {
				silent++
			} else {
				err = errors.Join(err, hearings.Put(t, string(offices[i]), h))
			}
		}
		return err
	})
	return silent, err
}
