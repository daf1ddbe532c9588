package certify

import (
	"motcua/directory"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/certification/certbook"
)

// deputies has the deputy of everybody who is on leave today.
func (b *Books) deputies() (map[directory.AccountID]directory.AccountID, error) {
	roster, err := b.Team.Roster()
	if err != nil {
		return nil, err
	}
	out := map[directory.AccountID]directory.AccountID{}
	for _, a := range roster.Absences {
		if a.Days.Contains(b.Today()) {
			out[a.Officer] = a.Deputy
		}
	}
	return out, nil
}

// Unattended lists at most [MaxListed] entries that wait for signers on leave, in the open books in which somebody
// may sign. Their formulas name the absent signer, so they move only by [Books.Reassign].
func (b *Books) Unattended(a directory.Account) (out []certbook.Entry, _ error) {
	away, err := b.deputies()
	if err != nil || away[a.ID] != "" {
		return nil, err
	}
	may := map[certbook.Series]bool{}
	for id := range away {
		pile, err := b.Pile(directory.Account{ID: id})
		if err != nil {
			return nil, err
		}
		for _, e := range pile {
			if _, known := may[e.Ref.Series]; !known {
				s, err := b.Standing(e.Ref.Series)
				if err != nil {
					return nil, err
				}
				may[e.Ref.Series] = s.Closing == nil && b.MaySignIn(a, e.Ref.Book)
			}
			if may[e.Ref.Series] && !takesPart(a, e) {
				out = append(out, e)
			}
		}
	}
	sorting.SortStableFunc(out, byTime)
	return out[:min(len(out), MaxListed)], nil
}
