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
	if step.Approves != nil {
		return s.checkSetting(ctx, officer, step)
	}

	seconds, err := s.countersigners(officer)
	if err != nil {
		return nil, fmt.Errorf("find a second officer: %w", err)
	}
	by := officer
	if len(seconds) > 0 {
		r, err := s.askFor(ctx, officer, step, seconds)
		if err != nil {
			return nil, err
		}
		by = r.second
	}

	// The admin makes clerks' accounts. So without the signatory whom the admin has put aside, two may be one.
	removed, err := s.Rights.RemovalEnd()
	if err != nil {
		return nil, err
	}
	isAlone := len(seconds) == 0 || removed != "" && !s.areTwo(officer, by)

	name := countersign.StepName(s.Today(), termsOf(step))
	if at := step.First.Event.At; at != 0 {
		name = countersign.StepName(directory.DateOf(time.UnixMilli(at)), step.First.ID())
	}
	alone := officer
	if by.ID != officer.ID {
		alone.Name += ", " + by.Name
	}
	if isAlone {
		name = countersign.Alone + name
		by = officer
	}
	signed := countersign.Countersignature{
		Code: step.Code, What: step.What, Reason: countersign.AskedBy(officer.Name),
		Account: by.ID, By: by.Name, At: s.Now().UnixMilli(),
	}
	return func(t *store.Tx) error {
		if err := countersign.Countersignatures.Put(t, name, signed); err != nil || !isAlone {
			return err
		}
		return s.noteAlone(t, alone, step.What)
	}, nil
}

func termsOf(step countersign.Step) digest.Digest {
	return digest.Of(fmt.Appendf(nil, "%q%q%q%q", step.Code, step.What.EN, step.Details, step.Key))
}

// askFor returns the confirmed request for a step, or the rule that names who may confirm it.
func (s *Service) askFor(
	ctx context.Context, officer directory.Account, step countersign.Step, seconds []directory.Account,
) (Request, error) {
	r, err := s.Ask(ctx, officer, Action{Kind: changeBooks, Detail: termsOf(step).String(), Step: &step})
	if err != nil {
		return r, err
	}

	s.drop(func(old Request) bool { // the officer has thought better of it
		isAlike := old.Step != nil && old.Step.Code == step.Code && (step.Code != "" || old.Step.What == step.What)
		return isAlike && old.Officer.ID == officer.ID && old.ID != r.ID && !old.isConfirmed()
	})
	if !r.isConfirmed() {
		return r, waitsFor(step, seconds)
	}
	return r, nil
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
// that has none, it is enough that one of the two leads the office.
func (s *Service) countersigners(officer directory.Account) ([]directory.Account, error) {
	if isProgram(officer.ID) { // whatever its roles, an admin has its key
		officer = directory.Account{ID: officer.ID}
	}

	var sure, others []directory.Account
	staff, err := s.Rights.Staff()
	for _, a := range slices.DeleteFunc(staff, s.Rights.Barred) {
		oneLeads := s.Rights.Leads(officer) || s.Rights.Leads(a)
		if s.areTwo(officer, a) {
			sure = append(sure, a)
		} else if oneLeads && s.isColleague(officer, a) {
			others = append(others, a)
		}
	}

	if len(sure) > 0 {
		return sure, err
	}
	return others, err
}

func (s *Service) mayCountersign(r Request, second directory.Account) bool {
	all, err := s.countersigners(r.Officer)
	if r.Step != nil && r.Step.Approves != nil {
		all, err = s.approvers(r.Officer, *r.Step)
	}
	isSecond := func(a directory.Account) bool { return a.ID == second.ID }
	return err == nil && !second.MustChange && slices.ContainsFunc(all, isSecond)
}
