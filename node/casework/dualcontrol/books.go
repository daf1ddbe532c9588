package dualcontrol

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/countersign"
)

// MaxNamed bounds the colleagues that a page names as second officers.
const MaxNamed = 6

// CheckStep is the office's [countersign.Check]. If nobody could confirm a step, it is allowed, and recorded as done
// alone.
func (s *Service) CheckStep(
	ctx context.Context, officer directory.Account, step countersign.Step,
) (countersign.Write, error) {
	if !s.Accounts.SecurityPolicy().Security().TwoPersons {
		return countersign.Unrecorded, nil
	}

	seconds, heldUntil, err := s.countersigners(officer)
	if err != nil {
		return nil, fmt.Errorf("find a second officer: %w", err)
	}
	if heldUntil != "" {
		return nil, secondOfficerRule(func(l i18n.Lang) string {
			return l.T("money.step.held", step.What.In(string(l)), l.Day(heldUntil))
		})
	}

	terms := digest.Of(fmt.Appendf(nil, "%q%q%q%q", step.Code, step.What.EN, step.Details, step.Key))
	name := countersign.StepName(s.Today(), terms)
	if at := step.First.Event.At; at != 0 {
		name = countersign.StepName(directory.DateOf(time.UnixMilli(at)), step.First.ID())
	}
	write := func(name string, by directory.Account) countersign.Write {
		signed := countersign.Countersignature{
			Code: step.Code, What: step.What, Reason: countersign.AskedBy(officer.Name),
			Account: by.ID, By: by.Name, At: s.Now().UnixMilli(),
		}
		return func(t *store.Tx) error { return countersign.Countersignatures.Put(t, name, signed) }
	}
	if len(seconds) == 0 {
		return write(countersign.Alone+name, officer), nil
	}

	r, err := s.Ask(ctx, officer, Action{Kind: changeBooks, Detail: terms.String(), Step: &step})
	switch {
	case err != nil:
		return nil, err
	case !r.isConfirmed():
		return nil, waitsFor(step, seconds)
	}
	return write(name, r.second), nil
}

func waitsFor(step countersign.Step, seconds []directory.Account) *dossier.Rule {
	var names []string
	for _, a := range seconds[:min(len(seconds), MaxNamed)] {
		names = append(names, a.Name)
	}

	return secondOfficerRule(func(l i18n.Lang) string {
		return l.T("money.step.waits", step.What.In(string(l)), strings.Join(names, ", "))
	})
}

func secondOfficerRule(words func(i18n.Lang) string) *dossier.Rule {
	return &dossier.Rule{Code: countersign.RuleSecondOfficer, Message: i18n.BothFrom(words)}
}

// countersigners returns those who may confirm an officer's step: all who are surely another person. In an office
// that has none, it is enough that one of the two leads the office. But an admin must not gain that by removing the
// signatory. So nobody may until heldUntil, if the office has lately lost a leader.
func (s *Service) countersigners(
	officer directory.Account,
) (_ []directory.Account, heldUntil directory.Date, _ error) {
	if isProgram(officer.ID) { // whatever its roles, an admin has made the key
		officer = directory.Account{ID: officer.ID}
	}

	var sure, others []directory.Account
	staff, err := s.Rights.Staff()
	for _, a := range staff {
		oneLeads := s.Rights.Leads(officer) || s.Rights.Leads(a)
		if s.areTwo(officer, a) {
			sure = append(sure, a)
		} else if oneLeads && s.isColleague(officer, a) {
			others = append(others, a)
		}
	}

	if err != nil || len(sure) > 0 {
		return sure, "", err
	}
	if heldUntil, err = s.Rights.LeaderGapEnd(); err != nil || heldUntil != "" {
		return nil, heldUntil, err
	}
	return others, "", nil
}

func (s *Service) mayCountersign(officer, second directory.Account) bool {
	all, _, err := s.countersigners(officer)
	return err == nil && slices.ContainsFunc(all, func(a directory.Account) bool { return a.ID == second.ID })
}
