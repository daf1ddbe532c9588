package privacy

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/replication"
)

// addPredecessors tells whose books this office keeps, and whether they have all arrived.
func (x *search) addPredecessors() error {
	x.Predecessors = map[directory.OfficeCode]bool{}
	closed := x.service.predecessors()
	return x.service.Store.View(func(t *store.Tx) (err error) {
		for _, office := range closed {
			if x.Predecessors[office], err = custody.IsWhole(x.service.Env, t, office); err != nil {
				return err
			}
		}
		return nil
	})
}

// predecessors are the closed offices whose books this one keeps. One that never had a node has none.
func (s *Service) predecessors() []directory.OfficeCode {
	all := s.officesFor(nil)
	// The acts also name those whose nodes are revoked.
	for i := 0; i < len(all); i++ {
		if custody.Of(s.Env, all[i]).Keeper() != s.Code {
			continue
		}
		office, _ := s.Directory.Office(all[i])
		for _, act := range office.Acts {
			for _, other := range act.Others {
				if !slices.Contains(all, other) {
					all = append(all, other)
				}
			}
		}
	}
	return slices.DeleteFunc(all, func(office directory.OfficeCode) bool {
		if office == s.Code || custody.Of(s.Env, office).Keeper() != s.Code {
			return true
		}
		_, err := s.Directory.Resolve(replication.Name(office))
		return errors.Is(err, replication.ErrUnknown)
	})
}

// booksArrived tells of each closed office that a successor has named whether one of them has all its books.
func booksArrived(holdings []Holding) map[directory.OfficeCode]bool {
	arrived := map[directory.OfficeCode]bool{}
	for _, h := range holdings {
		for office, whole := range h.Predecessors {
			arrived[office] = arrived[office] || whole
		}
	}
	return arrived
}

// addStranded adds the closed offices that have no node to ask, and whose books no successor has.
func (v *Survey) addStranded(arrived map[directory.OfficeCode]bool, asked []directory.OfficeCode) {
	for _, office := range sorting.Keys(arrived) {
		if !arrived[office] && !slices.Contains(asked, office) {
			v.Gaps = append(v.Gaps, Gap{Office: office, Why: Closed})
			v.Asked++
		}
	}
}
