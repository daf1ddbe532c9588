package complaint

import (
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// The forwarding of a case is deposited, without reason or officer. After a loss of data the case may be back in an
// earlier version. Then nobody can act on it here. It is forwarded again, for its transfer may be lost too.

// lostForwards has the forwardings that have come back from the directory, by the id of their case.
const lostForwards store.Book[Entry] = "complaint/forwarded"

func depositForward(t *store.Tx, c Case, e Entry) error {
	id := c.ID().String()
	e.Text, e.By = "", ""
	return errors.Join(lostForwards.Delete(t, id), lifecycle.Book(cases).Deposit(t, id, e.At, e))
}

// repeatedReason stands for the lost reason of a forwarding.
func repeatedReason() string { return i18n.VI.T("complaint.forwarded_again") }

// hasForward tells whether the case has a forwarding, with whatever reason.
func (c Case) hasForward(e Entry) bool {
	return slices.ContainsFunc(c.Entries, func(x Entry) bool {
		return x.Act == PassOn && x.At == e.At && x.Office == e.Office
	})
}

// lostForward returns the forwarding that a case lacks, if it lacks one.
func (r *Register) lostForward(c Case) (e Entry, lost bool, err error) {
	err = r.Store.View(func(t *store.Tx) (err error) {
		e, lost, err = lostForwards.Get(t, c.ID().String())
		return err
	})

	e.Text = repeatedReason()
	e.To = string(r.Routes.StandsFor(directory.OfficeCode(e.To)))
	isElsewhere := e.To != string(r.Code) && r.Routes.Receives(e.To)
	return e, lost && isElsewhere && r.holds(c) && c.Takes(PassOn) && !c.hasForward(e), err
}

// forwardAgain repeats the lost forwardings, with their dates.
func (r *Register) forwardAgain(ctx context.Context) error {
	var doubtful []Case
	err := r.Store.View(func(t *store.Tx) error {
		return lostForwards.Each(t, "", "", func(id string, _ Entry) (bool, error) {
			c, known, err := cases.Get(t, id)
			if known {
				doubtful = append(doubtful, c)
			}
			return true, err
		})
	})

	for _, c := range doubtful {
		e, lost, fault := r.lostForward(c)
		if lost {
			fault = r.commitEntry(ctx, c, e)
		}
		err = errors.Join(err, fault)
	}
	return err
}

func (r *Register) commitEntry(ctx context.Context, c Case, e Entry) error {
	ch, err := r.append(ctx, c, e)
	if err == nil {
		_, err = r.Post.Commit(ctx, ch)
	}
	return err
}
