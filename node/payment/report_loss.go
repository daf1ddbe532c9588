package payment

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/taxoffice"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/replication"
)

// After a loss of data the node does not know what it has reported since its backup. It cannot learn that: the gateway
// answers no questions, and people deliver files offline too. So a summary of anything older than the loss is held
// until a cashier has asked the tax office.

// The statuses that a loss gives a [Report].
const (
	statusHeld    = "held"    // a lost summary may have had its lines
	statusCovered = "covered" // other summaries had its lines, so it is never sent
)

// IsHeld tells whether the summary waits for a cashier after a loss of data: see [Reporter.SettleExcept].
func (r Report) IsHeld() bool { return r.Status == statusHeld }

// IsSettled tells whether nothing is left to do about the summary.
func (r Report) IsSettled() bool { return r.Status == taxoffice.Accepted || r.Status == statusCovered }

// isStandIn tells whether the report takes the place of a lost one, and has not left the office itself.
func (r Report) isStandIn() bool { return r.Status == statusHeld || r.Status == statusCovered }

// certainSince returns the time from which the books have lost nothing, in Unix milliseconds; 0 without a loss, and
// for books that another office reports. An earlier keeper may have reported anything until its key was revoked.
func (b Books) certainSince(t *store.Tx) (int64, error) {
	loss, err := ledger.LastLoss(t)
	if !b.AreOwn() {
		for _, office := range custody.Of(b.till.Env, b.Office()).Offices {
			node, _ := b.till.Directory.Resolve(replication.Name(office))
			loss = max(loss, node.Revoked.UnixMilli())
		}
	}

	if err != nil || loss == 0 || !b.AreWritable() {
		return 0, err
	}
	return loss + time.Second.Milliseconds(), nil // a loss is noted in whole seconds
}

// heldBefore returns the report as held if it was waiting at a loss, because it may have been delivered since. This
// is not stored, so that a later version can still come back from a former successor.
func (r Report) heldBefore(certain int64) Report {
	waits := r.Status == "" || r.Status == taxoffice.Refused
	if waits && r.Summary.At < certain {
		r.Status = statusHeld
	}
	return r
}

// markHeld applies [Report.heldBefore] to reports that were read from these books.
func (b Books) markHeld(all []Report) error {
	return b.View(func(t *store.Tx) error {
		certain, err := b.certainSince(t)
		for i, r := range all {
			all[i] = r.heldBefore(certain)
		}
		return err
	})
}

// status is that of the summary that gets this news: held if a lost summary may have had it.
func (n news) status(t *store.Tx, certain int64) (string, error) {
	r, _, err := receipts.Get(t, n.Ref.String())
	err = ledger.UnlessDamaged(err)

	// A lost refund or replacement is entered again with a later time. So the old receipt's time decides for both.
	at := cmp.Or(r.At, n.Day.Time().UnixMilli())
	if r.Replaces.Number > 0 {
		old, _, errOld := receipts.Get(t, r.Replaces.String())
		err = errors.Join(err, ledger.UnlessDamaged(errOld))
		at = min(at, old.At)
	}

	if at < certain {
		return statusHeld, err
	}
	return "", err
}

// SettleExcept records what the tax office has said of a held summary: it has all receipts but the missing ones, under
// that reference. The missing ones get a summary of their own. Without a reference all are missing.
func (rp *Reporter) SettleExcept(
	ctx context.Context, actor directory.Account, name, reference string, missing func(receipt.Line) bool,
) error {
	if err := rp.requireCashier("deliver summary", actor); err != nil {
		return err
	}

	defer rp.work.Send()
	return rp.books().update(ctx, func(t *store.Tx) error {
		r, kept, err := reports.Get(t, name)
		if err != nil {
			return err
		}
		if !kept {
			return errNotKept()
		}

		certain, err := rp.books().certainSince(t)
		if err != nil || !r.heldBefore(certain).IsHeld() {
			return err
		}

		now := rp.Now().UnixMilli()
		rest := r.Summary
		rest.At = max(now, certain)
		arrived := slices.DeleteFunc(slices.Clone(rest.Lines), missing)
		if reference == "" || len(arrived) == 0 {
			// A signed file stays the same, so that the gateway knows it if the cashier is wrong.
			return Report{Summary: rest, Signed: r.Signed && r.Status != taxoffice.Refused}.put(t)
		}

		settled := Report{Summary: r.Summary, Status: statusCovered, Text: reference, At: now, By: actor.Name}
		settled.Summary.Lines = arrived
		rest.Lines = slices.DeleteFunc(rest.Lines, func(l receipt.Line) bool { return !missing(l) })
		if len(rest.Lines) > 0 {
			rest.Number, err = nextSummary(t, rest.Day)
			return errors.Join(err, settled.put(t), Report{Summary: rest}.put(t))
		}

		if !r.isStandIn() { // this very summary was delivered
			settled.Status = taxoffice.Accepted
			settled.Signed = r.Signed
		}
		return settled.put(t)
	})
}

// summaryArrived handles a row that another office has sent. A former successor can give back a lost summary.
func summaryArrived(t *store.Tx, book store.Place, name string) error {
	switch book {
	case lifecycle.Book(reports), lifecycle.Book(unreported):
		return ledger.UnlessDamaged(dropRepeats(t, dayOfName(name)))
	}
	return nil
}

// dayOfName is the day with which the name of a summary, its news or a closing begins.
func dayOfName(name string) directory.Date {
	return directory.Date(name[:min(len(name), len(time.DateOnly))])
}

// dropRepeats takes what a summary of a day already has out of that day's held summaries and news. It leaves
// inherited summaries alone, because a change there would hide the cashier's answer.
func dropRepeats(t *store.Tx, day directory.Date) error {
	all, err := reports.List(t, string(day), maxListed)
	if err != nil {
		return err
	}
	sorting.SortFunc(all, oldestFirst)

	told := lineSet{}
	for _, r := range all {
		if !r.IsHeld() {
			told.add(r.Summary.Lines)
		}
	}

	for _, r := range all {
		if r.isStandIn() && t.InheritedFrom() == "" {
			r = r.without(told)
			told.add(r.Summary.Lines)
			err = errors.Join(err, r.put(t))
		}
	}
	if err != nil || len(told) == 0 {
		return err
	}
	return dropNews(t, day, told)
}

// without removes lines from a held report. One that has none left is settled.
func (r Report) without(told lineSet) Report {
	if r.IsHeld() {
		r.Summary.Lines = slices.DeleteFunc(r.Summary.Lines, told.has)
	}
	if len(r.Summary.Lines) == 0 {
		r.Status = statusCovered
	}
	return r
}

func dropNews(t *store.Tx, day directory.Date, told lineSet) error {
	waiting, err := unreported.List(t, string(day), maxListed)
	for _, n := range waiting {
		r, kept, errNews := receipts.Get(t, n.Ref.String())
		if kept && told[lineKey{n.Ref, r.Amount, n.Cancelled}] {
			errNews = unreported.Delete(t, n.name())
		}
		err = errors.Join(err, errNews)
	}
	return err
}

// lineSet knows lines of summaries by what they report. Their wording can differ after a loss.
type lineSet map[lineKey]bool

type lineKey struct {
	ref    receipt.Ref
	amount uint64
	refund bool
}

func keyOfLine(l receipt.Line) lineKey {
	return lineKey{l.Ref, l.Amount, l.Status == receipt.Explained || l.Status == receipt.Cancelled}
}

func (s lineSet) has(l receipt.Line) bool { return s[keyOfLine(l)] }

func (s lineSet) add(lines []receipt.Line) {
	for _, l := range lines {
		s[keyOfLine(l)] = true
	}
}
