package dualcontrol

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/warning"
)

// The warnings of what was filed by a code which an officer may have seen.
const (
	byOfferCode    warning.Kind = "offer_code"
	offerByProgram warning.Kind = "offer_code_program"
)

// OfferSender names the officer who may know the code by which a submission was filed, "" for nobody.
func (s *Service) OfferSender(filed dossier.Submission, corrections []dossier.Correction) (string, error) {
	who := filed.Applicant
	if len(corrections) > 0 { // the record is under the number that was filed
		who = corrections[0].Was.Applicant
	}
	all, err := s.find(who.Identity, standIn(filed.Code))
	for _, r := range all {
		if r.Submission == digest.Of([]byte(filed.Code)) {
			return r.Officer, nil
		}
	}
	return "", err
}

// checkOffer warns until an officer accepts the submission. A program is no second person.
func (s *Service) checkOffer(_ context.Context, about warning.Subject) (warning.List, error) {
	acceptsByKey := func(e dossier.Signed) bool {
		return e.Event.Kind == action.Accepted && isProgram(e.Event.Actor.Account)
	}
	kind := byOfferCode
	switch {
	case about.Dossier == nil:
		return nil, nil
	case slices.ContainsFunc(about.Events, acceptsByKey):
		kind = offerByProgram
	case about.Dossier.Code != "":
		return nil, nil
	}
	sender, err := s.OfferSender(about.Dossier.Submission, about.Dossier.Corrections)
	if sender == "" {
		return nil, err
	}
	return warning.List{warning.New(kind, sender)}, nil
}
