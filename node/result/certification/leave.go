package certification

import (
	"motcua/directory"
	"motcua/node/dossier/certentry"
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

// Unattended is [Books.UnattendedIn] for a caller who has not read the pile.
func (b *Books) Unattended(a directory.Account) ([]certentry.Entry, error) {
	pile, err := b.Pile(a)
	if err != nil {
		return nil, err
	}
	return b.UnattendedIn(a, pile)
}

// UnattendedIn are the entries of somebody's [Books.Pile] that wait for signers on leave, in the open books in which
// he or she may sign. Their formulas name the absent signer, so they move only by [Books.Reassign].
func (b *Books) UnattendedIn(a directory.Account, pile []certentry.Entry) (out []certentry.Entry, _ error) {
	away, err := b.deputies()
	if err != nil || away[a.ID] != "" {
		return nil, err
	}

	for _, e := range pile {
		if away[e.Signer.Account] == "" || !b.MaySignIn(a, e.Ref.Book) || takesPart(a, e) {
			continue
		}
		s, err := b.Standing(e.Ref.Series)
		if err != nil {
			return nil, err
		}
		if s.Closing == nil {
			out = append(out, e)
		}
	}
	return out, nil
}
