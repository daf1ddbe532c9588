package state

import (
	"slices"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// addColleague is for the admin of an office. The same account again, as when an answer was lost, is no conflict.
func (t accountTable) addColleague(c *command.AddColleague) (any, error) {
	s, office := t.sheet(c.By.Actor), c.By.Actor.Office
	by, err := s.actor(c.By)
	if err != nil {
		return nil, err
	}
	if by.MustChange || !by.HasOwn(office, directory.Admin, t.today()) {
		return nil, verdict.ColleagueDenied.Refuse()
	}
	a := particulars(c.Account)
	a.Grants, a.MustChange = c.Account.Grants, true
	switch old, known, err := AccountByID(t, a.ID); {
	case err != nil:
		return nil, err
	case known && old.Serves(office) && old.Login == a.Login && old.Verifier == a.Verifier:
		return Amended{IDs: []directory.AccountID{a.ID}}, nil
	case known:
		return nil, verdict.AccountIDTaken.Refuse()
	}
	if err := t.withinStaffing(office, a.Grants); err != nil {
		return nil, err
	}
	s.note(s.add(a, true), directory.Change{Act: directory.ActMade, Grants: a.Grants})
	return s.finish()
}

func (t accountTable) withinStaffing(office directory.OfficeCode, grants []directory.Grant) error {
	annexes, err := Annexes(t)
	if err != nil {
		return err
	}
	rules := directory.StaffingOf(directory.AnnexOn(annexes, directory.StaffingAnnex, t.today()))
	for _, g := range grants {
		if g.Office != office || g.OfProvince() || !slices.Contains(rules.Roles, g.Role) {
			return verdict.ColleagueDenied.Refuse()
		}
	}
	staff, err := StaffOf(t, office)
	if err != nil {
		return err
	}
	if rules.Room(office, staff, t.today()) == 0 {
		return verdict.ColleaguesFull.Refuse()
	}
	return t.grantable(grants)
}
