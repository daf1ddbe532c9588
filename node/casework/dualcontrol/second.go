package dualcontrol

import (
	"slices"

	"motcua/directory"
)

func (s *Service) maySecond(r Request, second directory.Account) bool {
	switch {
	case s.Rights.Barred(second):
		return false
	case r.Kind == WorkOffline:
		return s.isColleague(r.Officer, second)
	case r.Kind == ResumeWork: // a stale colleague may be the only one
		return s.mayWitness(r.Officer, second)
	case s.Accounts.Stale(second):
		return false
	case r.Kind == changeBooks, s.acceptsAnyColleague(r):
		return s.mayCountersign(r, second)
	}
	return s.areTwo(r.Officer, second)
}

// areTwo tells whether two accounts are surely two people. An admin makes clerks' accounts and sees their first
// passwords, but appoints no signatory or admin alone. So one of the two is a signatory who is no admin, or both are
// signatories or admins.
func (s *Service) areTwo(officer, second directory.Account) bool {
	if !s.isColleague(officer, second) {
		return false
	}
	return s.isIndependent(officer) || s.isIndependent(second) || s.isAppointed(officer) && s.isAppointed(second)
}

func (s *Service) isColleague(officer, other directory.Account) bool {
	return officer.ID != other.ID && !other.MustChange && len(s.Roles(other)) > 0
}

func (s *Service) isAppointed(a directory.Account) bool {
	return !a.MustChange && (s.Rights.IsAdmin(a) || a.HasOwn(s.Code, directory.Signatory, s.Today()))
}

// isIndependent tells whether somebody is a signatory and no admin, or stands in for such a one.
func (s *Service) isIndependent(a directory.Account) bool {
	if a.MustChange || s.Rights.IsAdmin(a) {
		return false
	}
	return s.isAppointed(a) || slices.ContainsFunc(a.Acting, s.isFromIndependent)
}

func (s *Service) isFromIndependent(d directory.Delegation) bool {
	if g := d.Grant; g.Office != s.Code || g.Role != directory.Signatory || !g.Valid.Contains(s.Today()) {
		return false
	}
	staff, _ := s.Rights.Staff() // in doubt it is not
	return slices.ContainsFunc(staff, func(a directory.Account) bool { return a.ID == d.From && !s.Rights.IsAdmin(a) })
}

// Seconds names those who may confirm a request.
func (s *Service) Seconds(r Request) (names []string, _ error) {
	staff, err := s.Rights.Staff()
	for _, a := range staff {
		if s.maySecond(r, a) {
			names = append(names, a.Name)
		}
	}
	return names, err
}
