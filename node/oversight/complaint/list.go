package complaint

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

func (r *Register) requireLeader(a directory.Account) error {
	if r.Rights.Leads(a) {
		return nil
	}
	return directory.Errorf("complaint", directory.Denied, "only who leads office %s may read complaints", r.Code)
}

// AtDesk shows a case that is or was this office's. One that only passed through its portal is not found.
func (r *Register) AtDesk(a directory.Account, code string) (Case, error) {
	if err := r.requireLeader(a); err != nil {
		return Case{}, err
	}
	c, err := r.load(idOf(code))
	switch {
	case err == nil && c.wasSentTo(string(r.Code)):
		return c, nil
	case err != nil && directory.CodeOf(err) != directory.NotFound:
		return Case{}, err
	}
	return r.loadInherited(code)
}

func (c Case) wasSentTo(office string) bool {
	return slices.ContainsFunc(c.Entries, func(e Entry) bool { return e.To == office })
}

// listed reads the cases of an index whose names lie between two prefixes.
func listed(r *Register, index store.Book[string], first, last string) (out []Case, err error) {
	err = r.Store.View(func(t *store.Tx) error {
		return index.Each(t, "", first, func(name, code string) (bool, error) {
			if name > last && !strings.HasPrefix(name, last) {
				return false, nil
			}
			c, known, err := cases.Get(t, idOf(code).String())
			if known {
				out = append(out, c)
			}
			return true, err
		})
	})
	return out, err
}

// Waiting lists the cases that wait for this office, the earliest due first.
func (r *Register) Waiting(a directory.Account) ([]Case, error) {
	if err := r.requireLeader(a); err != nil {
		return nil, err
	}
	return r.waiting()
}

func (r *Register) waiting() ([]Case, error) {
	all, err := listed(r, open, "", "")
	sorting.SortFunc(all, func(a, b Case) int { return a.Due().Compare(b.Due()) })
	return all, err
}

// Overdue lists the cases with which this office is late. The caller shows their contents to nobody.
func (r *Register) Overdue() ([]Case, error) {
	all, err := listed(r, open, "", "")
	return slices.DeleteFunc(all, func(c Case) bool { return !c.Overdue(r.Now()) }), err
}

// Received lists the cases that [Register.Count] counts and the inherited ones, the latest first.
func (r *Register) Received(a directory.Account, from, to directory.Date) ([]Case, error) {
	if err := r.requireLeader(a); err != nil {
		return nil, err
	}
	all, err := r.received(from, to)
	inherited, errInherited := r.inherited(from, to)
	all = append(all, inherited...)
	sorting.SortFunc(all, func(a, b Case) int { return cmp.Compare(b.Arrival().At, a.Arrival().At) })
	return all, errors.Join(err, errInherited)
}

func (r *Register) received(from, to directory.Date) ([]Case, error) {
	all, err := listed(r, byArrival, string(from), string(to))
	return slices.DeleteFunc(all, func(c Case) bool { return !r.holds(c) }), err
}

// Mine lists the cases of an account that this node knows, the latest first.
func (r *Register) Mine(id directory.AccountID) ([]Case, error) {
	var all []Case
	err := r.Store.View(func(t *store.Tx) error {
		books, err := t.WithInherited()
		for _, t := range books {
			some, errList := casesOf(t, id, math.MaxInt)
			all = append(all, some...)
			err = errors.Join(err, errList)
		}
		return err
	})
	sorting.SortStableFunc(all, func(a, b Case) int { return cmp.Compare(b.Entries[0].At, a.Entries[0].At) })
	return all, err
}

// casesOf lists the last n cases of an account in one office's books, unless others have a later version.
func casesOf(t *store.Tx, id directory.AccountID, n int) (all []Case, _ error) {
	codes, err := byAccount.List(t, string(id)+"/", lifecycle.MaxScanned)
	slices.Reverse(codes)
	for _, code := range codes[:min(len(codes), n)] {
		c, in, err := latest(t, code)
		if err != nil {
			return nil, err
		}
		if in != nil && in.InheritedFrom() == t.InheritedFrom() {
			all = append(all, c)
		}
	}
	return all, err
}

// All returns every case that this node has. The caller shows their contents to nobody.
func (r *Register) All() (all []Case, err error) {
	return lifecycle.List(r.Store, cases, "", math.MaxInt)
}

// Count is what the index of service quality needs.
type Count struct {
	Received int
	Settled  int      // answered, declined or withdrawn
	InTime   int      // settled, and no act of this office was late
	Overdue  int      // open and late
	Good     int      // in time, not disliked, and not a second case about the same matter
	Dossiers []string // the codes that the cases name, each once
}

// Count counts the cases that came from one day to another and that this office holds, as they stand now.
func (r *Register) Count(from, to directory.Date) (n Count, err error) {
	all, err := r.received(from, to)
	gone, errGone := r.destroyed(from, to)
	all, err = append(all, gone...), cmp.Or(err, errGone)
	count := func(to *int, is bool) {
		if is {
			*to++
		}
	}
	for _, c := range all {
		inTime := !c.Open() && !c.WasLate()
		count(&n.Settled, !c.Open())
		count(&n.InTime, inTime)
		count(&n.Overdue, c.Overdue(r.Now()))
		count(&n.Good, inTime && c.Earlier == "" && c.Last(Dislike).Act == "")
		if c.Dossier != "" && !slices.Contains(n.Dossiers, c.Dossier) {
			n.Dossiers = append(n.Dossiers, c.Dossier)
		}
	}
	n.Received = len(all)
	return n, err
}
