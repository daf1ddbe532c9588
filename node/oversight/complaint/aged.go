package complaint

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// counted has what [Register.Count] needs of destroyed cases, by day and id: no person, no words and no code.
const counted store.Book[Case] = "complaint/counted"

// Aged walks the cases, for the end of their retention. A case stays while it is open, but for the copy of one that
// was passed on: that hears of no end.
func (r *Register) Aged() store.Walk {
	return cases.Walk(func(t *store.Tx, id string, c Case) (store.Aged, error) {
		follows := t.InheritedFrom() == "" && (r.holds(c) || c.Entries[0].Office == string(r.Code))
		a := store.Aged{
			At: c.Entries[len(c.Entries)-1].At, Unsettled: c.Open() && follows,
			Delete: func() error { return r.destroy(t, id, c) },
		}
		if c.Dossier == "" {
			return a, nil
		}
		row, err := t.Rows().ByCode(c.Dossier)
		if err == nil {
			a.About = append(a.About, row.Chain)
		}
		return a, ledger.UnlessNotFound(err)
	})
}

func (r *Register) destroy(t *store.Tx, id string, c Case) (err error) {
	if err := dropLetters(t, c); err != nil {
		return err
	}
	bare := Case{Kind: c.Kind, Dossier: c.Dossier}
	if c.Earlier != "" {
		bare.Earlier = "-"
	}
	for _, e := range c.Entries {
		e.By, e.Text = "", ""
		bare.Entries = append(bare.Entries, e)
	}
	if r.holds(c) && t.InheritedFrom() == "" {
		err = counted.Put(t, string(dayOf(c.Arrival()))+id, bare)
	}
	return errors.Join(err, lostForwards.Delete(t, id), lifecycle.Book(cases).Withdraw(t, id), cases.Delete(t, id))
}

func accountKey(c Case, id string) string {
	return fmt.Sprintf("%s/%015d%s", c.Sender.Account, c.Entries[0].At, id)
}

// destroyed returns what is left of the cases that came from one day to another.
func (r *Register) destroyed(from, to directory.Date) (out []Case, err error) {
	err = r.Store.View(func(t *store.Tx) error {
		return counted.Each(t, "", string(from), func(_ string, c Case) (bool, error) {
			within := dayOf(c.Arrival()) <= to
			if within {
				out = append(out, c)
			}
			return within, nil
		})
	})
	return out, err
}

// Disputed returns the codes of the dossiers that open cases name, as far as this node has the cases. A copy of a case
// that another office holds is left out where that office has told more since: told is when, in Unix milliseconds.
func Disputed(t *store.Tx, told func(office string) int64) (codes []string, err error) {
	err = cases.Each(t, "", "", func(_ string, c Case) (bool, error) {
		if c.Dossier != "" && c.Open() && told(c.Holder()) <= c.Arrival().At+onTheWay {
			codes = append(codes, c.Dossier)
		}
		return true, nil
	})
	return codes, err
}

// onTheWay is how long a case may take to reach the office that holds it: 30 days, in milliseconds.
const onTheWay = 30 * 24 * 60 * 60 * 1000

// DisputedTopic asks an office which dossiers of the asking office its open cases name.
const DisputedTopic = "complaint/disputed"

// ServeDisputed answers an office that is about to destroy dossiers. It tells codes, and nothing of the cases. A code
// whose dossier may be that office's is told too: one of a submission, or of an office that has closed.
func (r *Register) ServeDisputed(_ context.Context, from string, _ bool) (codes []string, err error) {
	if _, ok := r.Directory.Office(directory.OfficeCode(from)); !ok {
		return nil, directory.Errorf("complaint", directory.Denied, "only an office may ask")
	}
	all, err := r.waiting()
	for _, c := range all {
		code, notDossier := dossier.ParseCode(c.Dossier)
		mayHold := notDossier != nil || r.Routes.MayHold(from, string(code.Office), c.Dossier)
		if c.Dossier != "" && (mayHold || r.IsClosed(code.Office)) {
			codes = append(codes, c.Dossier)
		}
	}
	return slices.Compact(sorting.Sorted(codes)), err
}
