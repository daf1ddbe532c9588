package destruction

import (
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier"
	"motcua/node/oversight/complaint"
	"motcua/node/payment/reconcile"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/retention"
)

// Reason is why a record is not destroyed. It is stored, and names its words.
type Reason string

// The reasons. The first four are holds. A table may declare another: see [lifecycle.Hold].
const (
	Ordered  Reason = "ordered"  // an [Order] is in force, here or at another office
	Disputed Reason = "disputed" // an open complaint names the dossier, here or at another office
	Open     Reason = "open"     // it was opened again, or something is still to be done with it
	NotDue   Reason = "not_due"  // its class or its last act has changed, and its term is not over
	Gone     Reason = "gone"     // it was handed over, or destroyed by another list
	TakenOut Reason = "taken_out"
	Stopped  Reason = "stopped" // the list was called off half way
	// Unanswered records stay on their list until an office that had a part in them tells its holds.
	Unanswered Reason = "unanswered"
	CashOpen          = Reason(lifecycle.CashOpen)
	Unpaid            = Reason(lifecycle.Unpaid)
)

// judge says what keeps records, by what one transaction has read.
type judge struct {
	schedule retention.Schedule
	today    directory.Date
	service  *Service
	orders   []Order // of all offices
	own      int     // how many of them are this office's
	tables   []tableHold
	disputed map[string]bool    // codes
	credits  []reconcile.Credit // with the texts as [plain] gives them
}

func (s *Service) judge(t *store.Tx) (*judge, error) {
	j := &judge{schedule: s.schedule(), today: s.Today(), service: s, disputed: map[string]bool{}}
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
	var errOrders, errTables, errCredits error
	j.orders, errOrders = inForce(t)
	j.own = len(j.orders)
	others, errOthers := s.heardOrders(t)
	j.orders = append(j.orders, others...)
	j.tables, errTables = s.tableHolds(t)
	j.credits, errCredits = reconcile.Unsettled(t)
	for i := range j.credits {
		j.credits[i].Notice.Text = plain(j.credits[i].Notice.Text)
	}
	return j, errors.Join(errHeard, errCases, errOrders, errOthers, errTables, errCredits)
}

// plain is the text of a transfer without what banks drop or add between its letters.
func plain(s string) string {
	return strings.NewReplacer("-", "", ".", "", " ", "").Replace(input.Code(s))
}

// tableHold is the hold that a table declares, ready for one transaction.
type tableHold struct {
	reason Reason
	held   lifecycle.Held
}

func (s *Service) tableHolds(t *store.Tx) (all []tableHold, _ error) {
	for _, table := range s.LifeCycles.All() {
		if hold := table.Kept.Hold; hold.Read != nil {
			held, err := hold.Read(t)
			if err != nil {
				return nil, err
			}
			all = append(all, tableHold{Reason(hold.Reason), held})
		}
	}
	return all, nil
}

// hold is the hold on a dossier, "" for none.
func (j *judge) hold(t *store.Tx, r store.Row) (Reason, error) {
	_, ordered, err := j.service.firstHolding(t, j.orders, r)
	switch {
	case ordered || err != nil:
		return Ordered, err
	case j.disputed[r.Code] || j.disputed[r.Alias]:
		return Disputed, nil
	case !dossier.Status(r.Status).Ended(), ledger.ClockRuns(&r): // a certification may still be unsigned
		return Open, nil
	case j.unpaid(r):
		return Unpaid, nil
	}
	for _, table := range j.tables {
		if held, err := table.held(r); held || err != nil {
			return table.reason, err
		}
	}
	return "", nil
}

func (j *judge) unpaid(r store.Row) bool {
	b, err := ledger.RowBill(r)
	if err != nil || b != nil && (b.Owed() > 0 || b.Received() > b.Total()) {
		return true
	}
	return slices.ContainsFunc(j.credits, func(c reconcile.Credit) bool {
		reference := dossier.Reference(r.Code)
		return reference != "" && strings.Contains(c.Notice.Text, reference) ||
			r.Alias != "" && c.Notice.Submission == r.Alias ||
			slices.ContainsFunc(c.Uses, func(u reconcile.Use) bool { return u.Chain == r.Chain })
	})
}

// dossier is why a listed dossier must stay, "" if it may be destroyed. One that was changed since it was listed
// stays, for its approvers have not seen that. Silent are the offices that its list has not heard.
func (j *judge) dossier(t *store.Tx, item Item, silent []directory.OfficeCode) (Reason, error) {
	r, err := t.Rows().Get(item.Chain)
	if err != nil || !j.service.Ledger.AnswersFor(r) {
		return Gone, ledger.UnlessNotFound(err)
	}
	if hold, err := j.hold(t, r); hold != "" {
		return hold, err
	}
	if r.Updated != item.Ended || !j.schedule.Dossier(r).Over(j.today) {
		return NotDue, nil
	}
	if awaited, err := j.service.concerned(t, r.Chain, silent); len(awaited) > 0 || err != nil {
		return Unanswered, err
	}
	return "", nil
}

// keeps tells whether a record of a book or log must stay. It does while a dossier that it belongs to is held. From is
// the office whose book it was, "" for this one.
func (j *judge) keeps(
	t *store.Tx, a store.Aged, from directory.OfficeCode, held map[digest.Digest]bool,
) (bool, error) {
	covers := func(o Order) bool { return o.Year == yearOf(a.At) && (o.Scope() == "" || o.Scope() == from) }
	if a.Unsettled || slices.ContainsFunc(j.orders, covers) {
		return true, nil
	}
	for _, chain := range a.About {
		if _, known := held[chain]; !known {
			var hold Reason
			r, err := t.Rows().Get(chain)
			if err == nil {
				hold, err = j.hold(t, r)
			}
			if ledger.UnlessNotFound(err) != nil {
				return true, err
			}
			held[chain] = hold != ""
		}
		if held[chain] {
			return true, nil
		}
	}
	return false, nil
}
