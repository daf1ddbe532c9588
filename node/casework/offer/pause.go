package offer

import (
	"slices"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/tombstone"
)

// Pause says why no offer is sent: some deaths or refusals may be missing. The zero value is none.
type Pause struct {
	Loss   bool                 // they are not back after a loss of data
	Office directory.OfficeCode // this closed office has not handed them over
}

// Pause tells whether offers wait.
func (v *Survey) Pause() Pause { return v.stamp.pause }

func (s *Service) readPause(t *store.Tx) (Pause, error) {
	if status, err := tombstone.StatusIn(t); err != nil || !status.CaughtUp() {
		return Pause{Loss: true}, err
	}
	for _, office := range s.predecessors() {
		if awaited, err := s.awaits(t, office); err != nil || awaited {
			return Pause{Office: office}, err
		}
	}
	return Pause{}, nil
}

// predecessors are the closed offices for which this one stands, alone or with others.
func (s *Service) predecessors() []directory.OfficeCode {
	all := []directory.OfficeCode{s.Code}
	for i := 0; i < len(all); i++ {
		office, _ := s.Directory.Office(all[i])
		for _, act := range office.Acts {
			for _, other := range act.Others {
				heirs := directory.Standing(other, s.Today(), s.Directory.Office)
				if slices.Contains(heirs, s.Code) && !slices.Contains(all, other) {
					all = append(all, other)
				}
			}
		}
	}
	return all[1:]
}

// awaits tells whether a predecessor can still send rows that have not all come since it closed.
func (s *Service) awaits(t *store.Tx, office directory.OfficeCode) (bool, error) {
	if s.Routes.IsGone(string(office)) {
		return false, nil
	}
	c, _, err := custody.Copies.Get(t, string(office))
	sinceClosing := slices.Compare(c.Joined.Term, custody.Of(s.Env, office).Term[:1]) > 0
	return !sinceClosing || !c.Joined.Ended || c.Joined.Pages < c.Joined.Total, err
}
