package dualcontrol

import (
	"context"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/securitylog"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/countersign"
)

// checkSetting has a signatory approve a setting. In an office without one the admin acts alone, on record, but not
// by putting the signatory aside: a setting can wait for the next.
func (s *Service) checkSetting(
	ctx context.Context, officer directory.Account, step countersign.Step,
) (countersign.Write, error) {
	if own := s.signingGrants(officer); step.ByItsAsker && !isProgram(officer.ID) && step.Approves(own) {
		return countersign.Unrecorded, nil
	}

	seconds, err := s.approvers(officer, step)
	if err != nil {
		return nil, err
	}
	if len(seconds) == 0 {
		return func(t *store.Tx) error { return s.noteAlone(t, officer, step.What) }, nil
	}

	r, err := s.askFor(ctx, officer, step, seconds)
	if err != nil {
		return nil, err
	}
	if _, taken := s.takeConfirmed(r.ID); !taken { // another request was faster
		return nil, waitsFor(step, seconds)
	}
	securitylog.Write(ctx, s.Log, "approve_setting", securitylog.OK, r.second.ID, "target", string(officer.ID))
	return countersign.Unrecorded, nil
}

// approvers returns those who may confirm a setting: the other signatories whose grants reach as far, also before
// their first sign-in. It is empty where the officer acts alone: as the only such signatory, or in an office without
// any.
func (s *Service) approvers(officer directory.Account, step countersign.Step) ([]directory.Account, error) {
	staff, err := s.Rights.Staff()
	if err != nil {
		return nil, fmt.Errorf("find a signatory: %w", err)
	}

	var others []directory.Account
	hasSignatory, isApprover := false, false
	for _, a := range slices.DeleteFunc(staff, s.Rights.Barred) {
		grants := s.signingGrants(a)
		hasSignatory = hasSignatory || len(grants) > 0
		switch {
		case len(grants) == 0 || !step.Approves(grants):
		case a.ID == officer.ID:
			isApprover = true
		default:
			others = append(others, a)
		}
	}
	if len(others) > 0 {
		return others, nil
	}
	if isApprover {
		return nil, nil
	}
	if hasSignatory {
		return nil, secondOfficerRule(func(l i18n.Lang) string { return l.T("setting.beyond") })
	}

	heldUntil, err := s.Rights.RemovalEnd()
	if err != nil || heldUntil == "" {
		return nil, err
	}
	return nil, secondOfficerRule(func(l i18n.Lang) string {
		return l.T("money.step.held", step.What.In(string(l)), l.Day(heldUntil))
	})
}

// signingGrants are those with which somebody signs here today, also for a signatory who is no admin.
func (s *Service) signingGrants(a directory.Account) (all []directory.Grant) {
	for _, g := range a.Grants {
		if g.Office == s.Code && g.Role == directory.Signatory && g.Valid.Contains(s.Today()) {
			all = append(all, g)
		}
	}
	for _, d := range a.Acting {
		if s.isFromIndependent(d) && !s.Rights.IsAdmin(a) {
			all = append(all, d.Grant)
		}
	}
	return all
}
