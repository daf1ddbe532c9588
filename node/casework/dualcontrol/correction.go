package dualcontrol

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Correction is a change of a dossier's details.
type Correction struct {
	Procedure directory.Procedure
	Was, Now  dossier.Details
	Earlier   []dossier.Correction
	Changed   bool // the dossier has replaced one of another procedure, whose form may have named a payee
}

// ActionOf says what a correction does in the applicant's name. Its kind is "" if payee and contacts stay.
func (s *Service) ActionOf(c Correction) Action {
	was, now := c.Was.Applicant, c.Now.Applicant
	payee := s.otherPayee(c)
	a := Action{
		Name: was.Name, Identity: was.Identity,
		Known:  account.Contact{Phone: was.Phone, Email: was.Email},
		Detail: i18n.Address(now.Phone, now.Email, payee),
	}
	switch {
	case payee != "":
		a.Kind = ChangePayee
	case was.Phone != now.Phone || was.Email != now.Email:
		a.Kind = ChangeContact
	}
	return a
}

// otherPayee is "" for the first entry of a form on paper, which is ordinary intake.
func (s *Service) otherPayee(c Correction) string {
	if len(c.Now.Answers) == 0 {
		return ""
	}
	f, err := s.FormOf(c.Procedure)
	if err != nil || f == nil { // then no answer can be corrected
		return ""
	}

	isTyped := func(answers []byte) bool {
		return Payee(f, answers) != "" || !form.OnlyIdentifies(f, f.Values(answers))
	}
	wasTyped := func(k dossier.Correction) bool { return isTyped(k.Was.Answers) }
	isFirstEntry := !c.Changed && !isTyped(c.Was.Answers) && !slices.ContainsFunc(c.Earlier, wasTyped)

	payee := Payee(f, c.Now.Answers)
	if isFirstEntry || payee == Payee(f, c.Was.Answers) {
		return ""
	}
	return payee
}

// unconfirmed are the warnings of corrections for which the chain proves no confirmation.
var unconfirmed = map[Kind]warning.Kind{ChangePayee: "payee_unconfirmed", ChangeContact: "contact_unconfirmed"}

// checkCorrections reads the root chain, which every office that signs has. That chain does not
// say whether an officer or a program has sent the correction of an asked office.
func (s *Service) checkCorrections(ctx context.Context, about warning.Subject) (warning.List, error) {
	root := about.Root
	if root == nil {
		return nil, nil
	}
	found, err := s.checkReplaced(ctx, root.Submission.Changed)
	if err != nil || len(root.Corrections) == 0 {
		return found, err
	}

	events, err := s.rootEvents(about)
	if err != nil {
		return nil, err
	}
	p, _ := s.Catalogue.Procedure(root.Procedure, root.ProcVersion)
	for i, k := range root.Corrections {
		byProgram := func(e dossier.Signed) bool { return e.Event.Seq == k.Seq && isProgram(e.Event.Actor.Account) }
		if k.From.Office == "" && !slices.ContainsFunc(events, byProgram) {
			continue
		}
		a := s.ActionOf(Correction{
			Procedure: p, Was: k.Was, Now: k.Now, Earlier: root.Corrections[:i], Changed: root.Submission.Changed != nil,
		})
		if a.Kind != "" {
			found = append(found, warning.New(unconfirmed[a.Kind], k.By, i18n.VI.Time(env.Millis(k.At))))
		}
	}
	return found, nil
}

// checkReplaced finds the warnings from before a change of procedure. An office without that chain gets none.
func (s *Service) checkReplaced(ctx context.Context, changed *dossier.Changed) (warning.List, error) {
	if changed == nil {
		return nil, nil
	}

	var events []dossier.Signed
	var replaced dossier.State
	err := s.Store.View(func(t *store.Tx) (err error) {
		events, replaced, err = ledger.ReadChain(t, changed.Chain)
		return err
	})
	if errors.Is(err, store.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the replaced dossier %s: %w", changed.Code, err)
	}
	return s.checkCorrections(ctx, warning.Subject{Dossier: &replaced, Root: &replaced, Events: events})
}

func (s *Service) rootEvents(about warning.Subject) (events []dossier.Signed, err error) {
	if !about.Dossier.IsChild {
		return about.Events, nil
	}
	err = s.Store.View(func(t *store.Tx) (err error) {
		events, _, err = ledger.ReadChain(t, about.Root.Chain)
		return err
	})
	return events, err
}

// isProgram knows the account that package apikey gives a key.
func isProgram(id directory.AccountID) bool { return strings.HasPrefix(string(id), "program:") }
